package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.Measure;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.history.HistoryEvent;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/**
 * The measures of a failover, against an oracle that knows only the history: no key is written
 * twice, so the final reads show each loss.
 */
class FailoverMeasuresTest {
    private static final String SCENARIO = """
            scenario: a failover to the past, from a primary that is wiped
            clusters:
              east: { nodes: 1, storage: heap }
              west: { nodes: 1, storage: heap }
            streams: { dr: { from: east.main, to: west.main } }
            load: { kv: { cluster: east, workload: kv, clients: 2, rate: 10/s, read_percent: 0, keys: 1000000 } }
            timeline:
              - { at: 35s, wipe: east.n1 }
              - { at: 38s, failover: { stream: dr, to: 3s } }
            horizon: 55s
            """;

    @Test
    void when_aFailoverLosesWrites_then_theMeasuresAreThoseOfTheHistory(@TempDir Path folder)
            throws Exception {
        VariantResult result = ScenarioRuns.text(SCENARIO, 1, folder).variants().get(0);

        List<HistoryEvent> answers = result.details().history().stream()
                .filter(event -> event.type() == HistoryEvent.Type.OK)
                .toList();
        List<Object> kept = answers.stream()
                .filter(event -> event.f().equals("read-final"))
                .<Object>flatMap(event -> ((List<?>) event.value()).stream())
                .toList();
        List<HistoryEvent> writes =
                answers.stream().filter(event -> event.f().equals("write")).toList();
        List<HistoryEvent> lost =
                writes.stream().filter(write -> !kept.contains(write.value())).toList();
        long lastByOld = lost.get(lost.size() - 1).atNanos();
        long firstByNew = writes.stream()
                .filter(write -> write.node().startsWith("west."))
                .findFirst()
                .orElseThrow()
                .atNanos();

        assertThat(result.verdict())
                .as("%s", result.findings().checks())
                .isEqualTo(RunVerdict.PASSED);
        assertThat(value(result, "dr.lost_writes")).isEqualTo(lost.size()).isGreaterThan(300);
        // From the failover time until the wipe.
        assertThat(value(result, "dr.rpo")).isEqualTo(32e9);
        assertThat(firstByNew - lastByOld - value(result, "dr.rto")).isBetween(0.0, 100e6);
    }

    @Test
    void when_aTrialFailoverIsUndone_then_onlyTheRealOneIsMeasured(@TempDir Path folder)
            throws Exception {
        String trial = """
                scenario: a trial, and then a planned failover
                clusters:
                  east: { nodes: 1, storage: heap }
                  west: { nodes: 1, storage: heap }
                streams: { dr: { from: east.main, to: west.main } }
                load: { kv: { cluster: east, workload: kv, clients: 2, rate: 2/s, read_percent: 50, keys: 100, timeout: 60s } }
                timeline:
                  - { at: 15s, sql: { virtual_cluster: west.system, statement: ALTER VIRTUAL CLUSTER main COMPLETE REPLICATION TO LATEST } }
                  - at: 30s
                    sql:
                      virtual_cluster: west.system
                      statement: ALTER VIRTUAL CLUSTER main START REPLICATION OF main ON 'postgresql://root@east'
                  - { at: 35s, failover: { stream: dr, planned: true } }
                horizon: 70s
                strict: true
                expect: { always: [no_lost_writes(kv)] }
                """;

        VariantResult result = ScenarioRuns.text(trial, 1, folder).variants().get(0);

        assertThat(result.verdict())
                .as("%s", result.findings().checks())
                .isEqualTo(RunVerdict.PASSED);
        assertThat(value(result, "dr.lost_writes")).isZero();
        assertThat(value(result, "dr.rpo")).isZero();
    }

    @Test
    void when_theLoadIsLongOver_then_theRpoEndsWithThePrimaryOrElseWithTheFailover(
            @TempDir Path folder) throws Exception {
        String quiet = """
                scenario: nobody writes after the recovery point
                clusters:
                  east: { nodes: 1, storage: heap }
                  west: { nodes: 1, storage: heap }
                streams: { dr: { from: east.main, to: west.main, starts_complete: true } }
                load: { kv: { cluster: east, workload: kv, clients: 1, rate: 2/s, until: 2s } }
                timeline:
                  - { at: 10s, kill: east.n1, for: 1s }
                  - { at: 35s, id: lost, kill: east.n1 }
                  - { at: 38s, failover: { stream: dr, to: 3s } }
                horizon: 50s
                compare: { timeline.lost.at: [35s, 49s] }
                """;

        List<VariantResult> results = ScenarioRuns.text(quiet, 1, folder).variants();

        assertThat(value(results.get(0), "dr.rpo")).isEqualTo(32e9);
        assertThat(value(results.get(1), "dr.rpo")).isBetween(35e9, 35.1e9);
    }

    private static double value(VariantResult result, String name) {
        return result.findings().measures().stream()
                .filter(measure -> measure.name().equals(name))
                .map(Measure::value)
                .findFirst()
                .orElseThrow()
                .orElseThrow();
    }
}
