package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** Replicas go to a node that has few. */
final class RebalancingTest {
    @TempDir
    private Path folder;

    /** With a threshold of a whole mean nobody ever has too many, or too few. */
    @Test
    void a_node_that_joins_gets_replicas_unless_the_threshold_is_high() throws Exception {
        RunResult result = ScenarioRuns.text("""
                scenario: a node joins
                horizon: 15s
                clusters:
                  east: { nodes: 3, spare_nodes: 1, zones_per_region: 1, storage: heap }
                load: { kv: { workload: kv, clients: 1, rate: 2/s, keys: 100 } }
                timeline: [{ at: 1s, add_node: n4 }]
                compare: { settings."kv.allocator.range_rebalance_threshold": ["0.05", "1"] }
                expect:
                  overall with kv.allocator.range_rebalance_threshold=0.05: { snapshot_sent: at least 3 }
                  overall with kv.allocator.range_rebalance_threshold=1: { replicas_changed: 0 }
                """, 1, folder);
        assertThat(result.variants())
                .hasSize(2)
                .extracting(VariantResult::verdict)
                .containsOnly(RunVerdict.PASSED);
    }

    /** Only the few ranges of the system could move. Without the pin, 20 replicas do. */
    @Test
    void ranges_that_a_scenario_has_placed_stay() throws Exception {
        RunResult result = ScenarioRuns.text("""
                scenario: a node joins beside a pinned table
                horizon: 30s
                clusters:
                  east:
                    nodes: 3
                    spare_nodes: 1
                    zones_per_region: 1
                    storage: heap
                    virtual_clusters: { main: { ranges: 24 } }
                    replicas: { main.kv: [n1, n2, n3] }
                load: { kv: { workload: kv, clients: 1, rate: 2/s, keys: 100 } }
                timeline: [{ at: 1s, add_node: n4 }]
                expect:
                  overall: { snapshot_sent: at most 8, lease_transferred: at most 8 }
                """, 1, folder);
        assertThat(result.variants())
                .extracting(VariantResult::verdict)
                .containsExactly(RunVerdict.PASSED);
    }
}
