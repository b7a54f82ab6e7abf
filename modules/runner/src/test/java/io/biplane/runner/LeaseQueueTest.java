package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** Leases go to nodes that have few. */
final class LeaseQueueTest {
    @TempDir
    private Path folder;

    /**
     * A dead node's share, 13 or 14 of 40 leases, is with the two others. It is suspect for 30 s,
     * then gets leases back, one a second from each, until it has nearly as many; with a threshold
     * of a whole mean nobody ever has too many.
     */
    @Test
    void a_node_that_came_back_gets_leases_again() throws Exception {
        RunResult result = ScenarioRuns.text("""
                scenario: a node dies and comes back
                horizon: 60s
                clusters:
                  east:
                    nodes: 3
                    version: "24.1"
                    storage: heap
                    virtual_clusters: { main: { ranges: 40 } }
                load: { kv: { workload: kv, clients: 2, rate: 10/s, keys: 100 } }
                timeline: [{ at: 2s, kill: n3, for: 8s }]
                compare: { settings."kv.allocator.lease_rebalance_threshold": ["0.05", "1"] }
                expect:
                  within 5s of kill with kv.allocator.lease_rebalance_threshold=0.05: { lease_transferred: at least 6 }
                  within 5s of kill with kv.allocator.lease_rebalance_threshold=1: { lease_transferred: 0 }
                """, 1, folder);
        assertThat(result.variants())
                .hasSize(2)
                .extracting(VariantResult::verdict)
                .containsOnly(RunVerdict.PASSED);
    }

    /**
     * 17 leases a node, one more or less, are even. Comparing two nodes by the ranges they share,
     * of which they hold more or fewer by chance, moved dozens.
     */
    @Test
    void what_is_even_stays_where_it_is() throws Exception {
        RunResult result = ScenarioRuns.text("""
                scenario: nobody has too many
                horizon: 30s
                clusters:
                  east:
                    nodes: 9
                    version: "24.1"
                    storage: heap
                    virtual_clusters: { main: { ranges: 150 } }
                load: { kv: { workload: kv, clients: 2, rate: 10/s, keys: 100 } }
                expect:
                  overall: { lease_transferred: 0 }
                """, 1, folder);
        assertThat(result.variants())
                .extracting(VariantResult::verdict)
                .containsExactly(RunVerdict.PASSED);
    }
}
