package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Points of {@code buggify} in a whole cluster. */
class BuggifyTest {
    /** A node is away while logs are cut, and needs snapshots. */
    private static final String AWAY = """
            scenario: a node that is away, and everything legal but rare
            horizon: 12s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 4, rate: 40/s, keys: 5, timeout: 8s } }
            timeline:
              - { at: 1s, power_off: n3, for: 3s }
              - { at: 7s, kill: n1, for: 100ms }
            expect: { always: [no_lost_writes(kv), linearizable(kv)] }
            buggify: all
            """;

    /** Each write is alone, and a twentieth waits to be overtaken by another. */
    private static final String RARE_WRITES = """
            scenario: rare writes
            horizon: 60s
            warmup: 5s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 1, rate: 2/s, read_percent: 0, keys: 5 } }
            expect: { overall: { kv.max: < 100ms } }
            buggify: proposal.overtaken
            """;

    private static VariantResult run(long seed) throws Exception {
        return run(AWAY, seed, Driver.TO_HORIZON);
    }

    private static VariantResult run(String text, long seed, Driver driver) throws Exception {
        ScenarioFile file = ScenarioFile.parse("away.yaml", text, Overrides.NONE);
        return ScenarioRuns.driven(file, seed, driver);
    }

    /**
     * A point that nothing passes would promise what it does not do. Seen to fail when
     * {@code sql.catalog_forgotten} stood where statements hardly ever come.
     */
    @Test
    @Tag("slow")
    void every_point_fires_every_promise_holds_and_a_run_repeats() throws Exception {
        Set<String> missing = Arrays.stream(BuggifyPoint.values())
                .map(BuggifyPoint::word)
                .collect(Collectors.toCollection(TreeSet::new));
        for (long seed = 1; seed <= 8 && !missing.isEmpty(); seed++) {
            VariantResult result = run(seed);
            if (seed == 1) {
                assertThat(run(seed).trace()).as("the same seed again").isEqualTo(result.trace());
            }
            result.course().buggified().forEach((point, count) -> {
                if (count > 0) {
                    missing.remove(point);
                }
            });
            assertThat(result.findings().checks())
                    .as("seed %d", seed)
                    .noneMatch(check -> check.outcome() == Outcome.BROKEN);
        }
        assertThat(missing).isEmpty();
    }

    /** Seen to fail when such a write waited for the next one, or to be proposed anew. */
    @Test
    void a_write_that_nobody_overtakes_waits_no_longer_than_a_disk() throws Exception {
        VariantResult result = run(RARE_WRITES, 1, Driver.TO_HORIZON);
        assertThat(result.course().buggified().get("proposal.overtaken")).isPositive();
        assertThat(result.findings().thresholds())
                .isNotEmpty()
                .allMatch(bound -> bound.outcome() == Outcome.HELD);
    }

    /** A holder that did not recover from a failed transfer would never finish its drain. */
    @Test
    void a_drain_moves_every_lease_though_some_transfers_fail() throws Exception {
        VariantResult result = run("""
                scenario: transfers that fail
                horizon: 15s
                warmup: 0s
                clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 30 } } } }
                load: { kv: { workload: kv, clients: 3, rate: 20/s } }
                timeline: [{ at: 500ms, id: leave, drain: { node: n1 } }]
                expect:
                  always: [no_lost_writes(kv)]
                  during leave: { duration: < 14s }
                  overall: { kv.max: < 2s }
                buggify: lease.transfer_fails
                """, 1, Driver.TO_HORIZON);
        assertThat(result.course().buggified().get("lease.transfer_fails")).isPositive();
        assertThat(result.findings().thresholds())
                .allMatch(bound -> bound.outcome() == Outcome.HELD);
        assertThat(result.findings().checks()).allMatch(check -> check.outcome() == Outcome.HELD);
    }

    /**
     * Seeds 201 and 266 of the standard scenario skipped a heartbeat long after their last fault,
     * and so broke a bound.
     */
    @Test
    void what_costs_a_lease_rests_from_a_heal_until_the_next_fault() throws Exception {
        VariantResult result = run("""
                scenario: leases that move unasked
                horizon: 20s
                clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 1, rate: 2/s, keys: 5 } }
                timeline:
                  - { at: 0s, heal: {} }
                  - { at: 10s, id: next, slow_cpu: { node: n1, factor: 2 }, for: 9s }
                warmup: 0s
                buggify: lease.moves
                """, 1, run -> {
            Simulation simulation = run.clusters().all().get(0).simulation();
            Map<BuggifyPoint, Long> inSetUp = simulation.buggified();
            run.runUntil(9_900_000_000L);
            assertThat(simulation.buggified()).isEqualTo(inSetUp);
            run.runUntil(run.scenario().horizonNanos());
            assertThat(simulation.buggified()).isNotEqualTo(inSetUp);
        });
        assertThat(result.findings().checks())
                .noneMatch(check -> check.outcome() == Outcome.BROKEN);
    }
}
