package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunResult;
import io.biplane.testbed.result.OperationTotal;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** A simulated core does as much as a core of the modelled system. */
final class CoreThroughputTest {
    /**
     * Of the load kv95, on one node with 32 vCPUs, which are 16 cores: 68,000 reads a second, and 5
     * % writes beside them. Source: cockroachdb/cockroach#62998.
     */
    private static final double PUBLISHED_PER_SECOND = 68_000 / 0.95 / 16;

    @TempDir
    private Path folder;

    @Test
    void one_core_answers_as_many_operations_as_published() throws Exception {
        RunResult result = ScenarioRuns.text("""
                scenario: as many operations as one core bears
                horizon: 1s
                clusters:
                  east:
                    nodes: 1
                    cores: 1
                    replication: 1
                    storage: heap
                load: { kv: { workload: kv, clients: 16, model: closed, read_percent: 95 } }
                """, 1, folder);
        long answered = result.variants().get(0).traffic().virtualClusters().stream()
                .mapToLong(OperationTotal::ok)
                .sum();
        assertThat(answered / PUBLISHED_PER_SECOND).isBetween(0.9, 1.1);
    }
}
