package io.biplane.cli.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class OrdersTest {
    @Test
    void other_processes_get_the_text_that_was_checked_here(@TempDir Path folder) throws Exception {
        String text = "scenario: tiny\nhorizon: 1s\nclusters: { e: { nodes: 1 } }\n";
        Path file = Files.writeString(folder.resolve("tiny.yaml"), text);
        Orders orders = new Orders(List.of(ScenarioFile.load(file, Overrides.NONE)), List.of(1L));
        Files.writeString(file, text.replace("1s", "2s"));

        assertThat(orders.order("build", List.of(), 1, true).files().get(0).text())
                .isEqualTo(text);
    }
}
