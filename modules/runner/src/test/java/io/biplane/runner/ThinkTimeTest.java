package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.detail.OperationPath;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/** What the way of a transaction says of the time between its statements. */
class ThinkTimeTest {
    /** It was told as the result's way to the client, and the network was blamed. */
    @Test
    void thinking_is_no_time_on_the_network(@TempDir Path folder) throws Exception {
        String text = """
                scenario: clients that think
                horizon: 3s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { lists: { workload: append, clients: 2, rate: 2/s, think: 50ms } }
                """;
        List<OperationPath.Step> steps =
                ScenarioRuns.text(text, 1, folder)
                        .variants()
                        .get(0)
                        .details()
                        .explanations()
                        .slowest()
                        .stream()
                        .flatMap(slow -> slow.path().steps().stream())
                        .toList();
        assertThat(steps)
                .filteredOn(step -> step.nanos() > 40_000_000)
                .extracting(OperationPath.Step::part)
                .containsOnly(OperationPath.Part.THINK);
    }
}
