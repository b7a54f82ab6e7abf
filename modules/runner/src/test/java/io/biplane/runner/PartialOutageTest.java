package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/** {@code unavailable} shows the outage of some ranges while the others answer. */
class PartialOutageTest {
    /** A region and one more node hold a quorum of some ranges of the table. */
    private static final String LOST_RANGES = """
            scenario: some ranges are lost
            clusters:
              prod: { nodes: 9, regions: [a, b, c], storage: heap, virtual_clusters: { main: { ranges: 9 } } }
            load:
              app: { workload: kv, region: b, clients: 20, rate: 10/s, timeout: 2s }
            timeline:
              - { at: 3s, id: lost, power_off: [region(a), n3] }
            horizon: 20s
            expect:
              overall: { app.unavailable: < 10s, app.read.unavailable: < 60s }
              before: { app.unavailable: < 1s }
            """;

    @Test
    void when_rangesAreLostForGood_then_theirOutageIsMeasuredAndExplained(@TempDir Path folder)
            throws Exception {
        VariantResult result =
                ScenarioRuns.text(LOST_RANGES, 1, folder).variants().getFirst();

        List<ThresholdResult> bounds = result.findings().thresholds();
        assertThat(bounds)
                .extracting(ThresholdResult::outcome)
                .containsExactly(Outcome.BROKEN, Outcome.UNKNOWN, Outcome.HELD);
        assertThat(bounds.get(1).measured()).contains("ends amid an outage");
        assertThat(result.details().explanations().outages())
                .filteredOn(outage -> outage.untilNanos() - outage.fromNanos() > 10e9)
                .singleElement()
                .satisfies(outage -> assertThat(Cause.words(outage.chain())).contains("power_off"));

        // A seed of a sweep follows no operation through the layers.
        ScenarioFile file = ScenarioFile.parse("test.yaml", LOST_RANGES, Overrides.NONE);
        assertThat(ScenarioRuns.driven(file, 1, Driver.TO_HORIZON).findings().thresholds())
                .isEqualTo(bounds);
    }

    @Test
    void when_allReplicasOfARangeAreDown_then_theOutageIsThatRangesAndNotTheMetaRanges(
            @TempDir Path folder) throws Exception {
        VariantResult result = ScenarioRuns.text("""
                scenario: a range has no replica to ask
                clusters:
                  e:
                    nodes: 3
                    storage: heap
                    replication: 1
                    virtual_clusters: { main: { ranges: 2 } }
                    replicas: { main.kv/1: n1, main.kv/2: n3 }
                load:
                  kv: { workload: kv, clients: 16, rate: 10/s, span_percent: 20, timeout: 1s }
                timeline:
                  - { at: 2s, kill: n3, for: 4s }
                horizon: 16s
                """, 1, folder).variants().getFirst();

        assertThat(result.details().explanations().outages())
                .filteredOn(outage -> outage.untilNanos() - outage.fromNanos() > 4e9)
                .singleElement()
                .satisfies(outage -> {
                    assertThat(outage.ranges()).containsExactly("main.kv/2");
                    assertThat(Cause.words(outage.chain())).contains("kill n3");
                });
    }

    @Test
    void when_rangesAreRarelyUsedAndTransactionsConflict_then_thereIsNoOutage() throws Exception {
        ScenarioFile file = ScenarioFile.parse("test.yaml", """
                scenario: no fault
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 8 } } } }
                load:
                  rare: { workload: kv, clients: 1, rate: 2/s }
                  lists: { workload: append, clients: 8, rate: 40/s, lists: 8 }
                horizon: 5s
                expect:
                  overall: { rare.unavailable: < 200ms, lists.unavailable: < 1s }
                """, Overrides.NONE);
        assertThat(ScenarioRuns.driven(file, 1, Driver.TO_HORIZON).findings().thresholds())
                .extracting(ThresholdResult::outcome)
                .containsExactly(Outcome.HELD, Outcome.HELD);
    }
}
