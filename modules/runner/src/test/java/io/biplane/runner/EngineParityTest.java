package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** A run is the same on either engine, which is why no swarm draws {@code storage}. */
class EngineParityTest {
    /**
     * Rows are written, deleted and indexed; losses of power take writes back; and a node that was
     * away is sent snapshots.
     */
    private static final String BOTH = """
            scenario: the same faults on both engines
            horizon: 14s
            clusters: { e: { nodes: 3, virtual_clusters: { main: { ranges: 1 } } } }
            load:
              kv: { workload: kv, clients: 3, rate: 30/s, read_percent: 50, keys: 5 }
              rows: { workload: records, clients: 3, rate: 20/s, read_percent: 40, rows: 6 }
            timings: { raft_log_truncation_threshold: 4KiB }
            timeline:
              - { at: 1s, power_off: n3, for: 4s }
              - { at: 10s, power_off: all_nodes, for: 100ms }
            lockstep: true
            compare: { storage: [heap, chronicle] }
            expect:
              always: [no_lost_writes(kv), linearizable(kv), rows_consistent(rows)]
              sometimes: [snapshot_sent]
            """;

    @Test
    @Tag("slow")
    void both_engines_make_the_same_run_event_for_event(@TempDir Path folder) throws Exception {
        RunResult result = ScenarioRuns.text(BOTH, 1, folder);

        assertThat(result.variants().get(1).trace())
                .isEqualTo(result.variants().get(0).trace());
        assertThat(result.verdict()).isEqualTo(RunVerdict.PASSED);
    }
}
