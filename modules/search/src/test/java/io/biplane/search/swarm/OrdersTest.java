package io.biplane.search.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

class OrdersTest {
    @ParameterizedTest
    @CsvSource({"1, 100, 5", "10, 10, 5", "2, 12, 1", "40, 1, 2", "3, 7, 1", "7, 200, 70"})
    void each_twentieth_run_is_one_however_many_files_there_are(int files, int seeds, int repeated)
            throws Exception {
        ScenarioFile file = ScenarioFile.parse(
                "tiny.yaml", "scenario: tiny\nclusters: { e: { nodes: 1 } }\n", Overrides.NONE);
        Orders orders = new Orders(
                Collections.nCopies(files, file),
                LongStream.rangeClosed(1, seeds).boxed().toList());

        assertThat(IntStream.range(0, orders.count()).filter(run -> orders.isLastOf(20, run)))
                .hasSize(repeated);
    }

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
