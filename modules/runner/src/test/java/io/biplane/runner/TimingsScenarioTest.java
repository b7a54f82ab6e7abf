package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/** What {@code timings} do to a run. */
final class TimingsScenarioTest {
    @TempDir
    private Path folder;

    /**
     * Elections take less than a second; what is left of an outage is the life of the dead node's
     * liveness record, of which at least half is still to come.
     */
    @Test
    void an_outage_lasts_as_long_as_the_lease_of_the_dead() throws Exception {
        RunResult result = ScenarioRuns.text("""
                scenario: a leaseholder is killed, and leases are short or long
                horizon: 13s
                clusters:
                  east:
                    nodes: 3
                    version: "24.1"
                    storage: heap
                    virtual_clusters: { main: { ranges: 1 } }
                load: { kv: { workload: kv, clients: 8, rate: 24/s, keys: 100 } }
                timings: { raft_tick: 100ms }
                timeline: [{ at: 2s, kill: leaseholder(main.kv), for: 10s }]
                compare: { timings.range_lease: [2s, 6s] }
                expect:
                  always: [linearizable(kv)]
                  overall with range_lease=2s: { kv.unavailable: < 2.8s }
                  overall with range_lease=6s: { kv.unavailable: at least 3s }
                """, 1, folder);
        assertThat(result.variants())
                .hasSize(2)
                .extracting(VariantResult::verdict)
                .containsOnly(RunVerdict.PASSED);
    }
}
