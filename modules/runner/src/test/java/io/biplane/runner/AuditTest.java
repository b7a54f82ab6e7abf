package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** What the final audit finds without being asked, and what a file can allow. */
class AuditTest {
    private static final String ONE_NODE = "clusters: { e: { nodes: 1, storage: heap } }\n";

    private static final String PAIR = """
            clusters:
              a: { nodes: 1, storage: heap, version: "25.2" }
              b: { nodes: 1, storage: heap, version: "25.2" }
            """;

    private static final String STREAM =
            PAIR + "streams: { dr: { from: a.main, to: b.main, starts_complete: true } }\n";

    private static RunResult runOf(ScenarioFile file) throws Exception {
        RunHeader header = new RunHeader(file.scenarios(1), file.file(), "test", List.of());
        return new BiplaneEngine().run(RunRequest.measuring(header, () -> false), RunObserver.NONE);
    }

    private static ScenarioFile file(String text) throws Exception {
        return ScenarioFile.parse("test.yaml", "scenario: audit\n" + text, Overrides.NONE);
    }

    private static VariantResult run(String text) throws Exception {
        return runOf(file(text)).variants().getFirst();
    }

    private static List<String> unmet(VariantResult result) {
        return result.findings().checks().stream()
                .filter(check -> check.outcome() != Outcome.HELD)
                .map(check -> check.outcome() + " " + check.name() + ": " + check.detail())
                .toList();
    }

    private static void assertPasses(VariantResult result) {
        assertThat(unmet(result)).isEmpty();
        assertThat(result.verdict()).isEqualTo(RunVerdict.PASSED);
    }

    @Test
    void when_aDiskIsWipedLongAfterItsNodeDied_then_theLossStillHasNamesAndBytes()
            throws Exception {
        RunResult result = runOf(file("""
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { data: 2GB } } } }
                timeline: [{ at: 1s, kill: n1 }, { at: 2s, wipe: n1 }]
                horizon: 3s
                """));
        assertThat(unmet(result.variants().getFirst()))
                .singleElement()
                .asString()
                .matches("BROKEN no_lost_ranges: \\d+ ranges with 2 GB of main.main_data.* are lost"
                        + " for good: .*main.main_data/1.*");
        assertThat(SwarmRun.of("test.yaml", result).verdict()).isEqualTo(SwarmRun.Verdict.BROKEN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expect: { overall: { ranges_lost: at least 1 } }                               | PASSED
            expect: { before wipe: { ranges_lost: 0 } }                                    | FAILED
            budget: { safety_only: true }                                                  | FAILED
            budget: { safety_only: true }; expect: { overall: { ranges_lost: at least 1 } } | PASSED
            """)
    void when_aBoundCountsTheWholeLoss_then_itDecides(String rest, RunVerdict verdict)
            throws Exception {
        String text = ONE_NODE + "timeline: [{ at: 1s, wipe: n1 }]\nhorizon: 2s\n";
        assertThat(run(text + rest.replace("; ", "\n")).verdict()).isEqualTo(verdict);
    }

    @Test
    void when_aBoundForbidsTheLoss_then_itIsNamedWithTheBytesOfItsTablesAlone() throws Exception {
        VariantResult result = run(ONE_NODE + """
                setup: [s.sql]
                files:
                  s.sql: |
                    CREATE DATABASE a; CREATE TABLE a.t (k INT PRIMARY KEY); INSERT INTO a.t VALUES (1);
                    CREATE DATABASE b; CREATE TABLE b.t (k INT PRIMARY KEY);
                timeline: [{ at: 1s, wipe: n1 }]
                horizon: 2s
                expect: { overall: { ranges_lost: 0 } }
                """);
        assertThat(unmet(result).getFirst())
                .containsPattern(
                        "no_lost_ranges: \\d+ ranges with \\d\\d? B of main.a.t, main.b.t are");
    }

    @Test
    void when_aLossIsExpectedAsWritten_then_aSwarmAllowsIt() throws Exception {
        ScenarioFile file = file(ONE_NODE + """
                timeline: [{ at: 1s, wipe: n1 }]
                horizon: 2s
                expect: { as_written: { after wipe: { ranges_lost: at least 1 } } }
                """);
        assertPasses(runOf(file.withoutAsWritten()).variants().getFirst());
    }

    @Test
    void when_nodesAreOnlyDown_then_rangesWithoutAQuorumAreNamedAndFailNothing() throws Exception {
        VariantResult result = run("""
                clusters: { e: { nodes: 3, storage: heap } }
                timeline: [{ at: 1s, wipe: n1 }, { at: 1200ms, kill: n2 }]
                horizon: 1500ms
                """);
        assertPasses(result);
        assertThat(result.course().withoutQuorum()).contains("system.meta", "system.liveness");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { at: 3s, wipe: a.n1 }, { at: 4s, failover: dr } | PASSED
            { at: 3s, wipe: a.n1 }                           | FAILED
            { at: 3s, id: f, failover: dr }, { after: f, wipe: b.n1 } | FAILED
            """)
    void when_aFailoverReplacesThePrimary_then_onlyItsRangesMayBeLost(
            String steps, RunVerdict verdict) throws Exception {
        VariantResult result = run(STREAM + "horizon: auto\ntimeline: [" + steps + "]");
        assertThat(result.verdict()).as("%s", unmet(result)).isEqualTo(verdict);
        assertThat(unmet(result).stream().anyMatch(text -> text.contains("no_lost_ranges")))
                .isEqualTo(verdict == RunVerdict.FAILED);
    }

    @ParameterizedTest
    @CsvSource({"2s, 3s, PASSED", "8s, 2s, FAILED"})
    void when_aRestoreEndsBeforeTheLossAndClientsStay_then_itReplacesNothing(
            String wipedAt, String restoredAt, RunVerdict verdict) throws Exception {
        VariantResult result = run(PAIR + """
                load: { kv: { cluster: a, workload: kv, clients: 1, rate: 5/s } }
                timeline:
                  - { at: 1s, backup: { virtual_cluster: a.main, into: s3://b/main } }
                  - { at: %s, wipe: a.n1 }
                  - { at: %s, restore: { virtual_cluster: b.main, from: s3://b/main } }
                horizon: 9s
                """.formatted(wipedAt, restoredAt));
        assertThat(result.verdict()).as("%s", unmet(result)).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, INCONCLUSIVE, RAN_OUT",
        "false, true,  FAILED,       BROKEN",
        "true,  false, PASSED,       HELD",
        "true,  true,  PASSED,       HELD"
    })
    void when_aStepHasNotFinished_then_onlyItsOwnKeyLetsTheRunPass(
            boolean mayNotFinish, boolean isStrict, RunVerdict verdict, SwarmRun.Verdict ofSwarm)
            throws Exception {
        RunResult result = runOf(file(ONE_NODE + """
                load: { kv: { workload: kv, clients: 1, rate: 20/s } }
                timeline: [{ at: 500ms, sql: SELECT pg_sleep(60), may_not_finish: %s }]
                strict: %s
                horizon: 1s
                """.formatted(mayNotFinish, isStrict)));
        assertThat(result.verdict()).isEqualTo(verdict);
        assertThat(SwarmRun.of("test.yaml", result).verdict()).isEqualTo(ofSwarm);
    }

    @Test
    void when_aStatementLosesItsConnectionOrAFaultLasts_then_nothingIsUnfinished()
            throws Exception {
        assertPasses(run(ONE_NODE + """
                timeline: [{ at: 500ms, sql: SELECT pg_sleep(60) }, { at: 1s, kill: n1, for: 1s }]
                horizon: 2s
                """));
    }

    @ParameterizedTest
    @CsvSource({
        "'', 18.0, PASSED",
        "max_horizon: 12s, 12.0, PASSED",
        "max_horizon: 4s, 4.0, INCONCLUSIVE"
    })
    void when_theHorizonIsAuto_then_theRunEndsTenSecondsAfterItsLastStep(
            String limit, double seconds, RunVerdict verdict) throws Exception {
        VariantResult result = run(ONE_NODE + """
                load: { kv: { workload: kv, clients: 1, rate: 2/s } }
                timeline: [{ at: 1s, slow_cpu: { node: n1, factor: 2 } }, { at: 1s, sql: SELECT pg_sleep(7) }]
                horizon: auto
                expect: { overall: { kv.errors: 0, kv.throughput: at least 1.8/s } }
                """ + limit);
        assertThat(result.trace().endedAtNanos() / 1e9).isBetween(seconds, seconds + 0.1);
        assertThat(result.verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"app.errors, INCONCLUSIVE", "app.pay.errors, PASSED"})
    void when_aScriptNeverSucceeds_then_aThresholdHasToNameIt(String metric, RunVerdict verdict)
            throws Exception {
        VariantResult result = run(ONE_NODE + """
                files: { look.sql: SELECT 1;, pay.sql: SELECT pg_sleep(3); }
                load:
                  app: { workload: sql, clients: 4, rate: 4/s, timeout: 500ms, scripts: { look.sql: 1, pay.sql: 1 } }
                horizon: 3s
                expect: { overall: { %s: at least 1 } }
                """.formatted(metric));
        assertThat(result.verdict()).as("%s", unmet(result)).isEqualTo(verdict);
    }

    @Test
    void when_anInvariantRaisesItsOwnErrorForAWhile_then_theRunFails() throws Exception {
        VariantResult result = run(ONE_NODE + """
                timeline:
                  - { at: 1100ms, sql: { virtual_cluster: main, statement: CREATE TABLE leader (who INT) } }
                  - { at: 2100ms, sql: { virtual_cluster: main, statement: "INSERT INTO leader VALUES (1), (2)" } }
                  - { at: 3500ms, sql: { virtual_cluster: main, statement: DELETE FROM leader WHERE who = 2 } }
                horizon: 4s
                expect: { always: [{ name: one, sql: SELECT (SELECT who FROM leader) IS DISTINCT FROM 2, every: 1s }] }
                """);
        assertThat(unmet(result))
                .singleElement()
                .asString()
                .startsWith("BROKEN sql(one)")
                .contains("21000");
    }

    private static final String STOPPED = ONE_NODE + """
            load:
              kv: { workload: kv, clients: 1, rate: 10/s, read_percent: 50, until: 2s }
              bank: { workload: bank, clients: 1, rate: 10/s, until: 2s }
              rec: { workload: records, clients: 1, rate: 10/s, until: 2s }
              lists: { workload: append, clients: 1, rate: 10/s, until: 2s }
            horizon: 15s
            timeline:
              - { at: 3s, sql: { virtual_cluster: system, statement: ALTER VIRTUAL CLUSTER main STOP SERVICE } }
            """;

    @Test
    void when_theClusterGivesNoFinalAnswer_then_defaultChecksReadTheDisks() throws Exception {
        VariantResult result = run(STOPPED);
        assertPasses(result);
        assertThat(result.findings().checks())
                .filteredOn(check -> check.detail().endsWith("(read from the surviving disks)"))
                .extracting(CheckResult::name)
                .containsExactly(
                        "no_lost_writes(kv)",
                        "linearizable(kv)",
                        "bank_total(bank)",
                        "no_lost_writes(bank)",
                        "rows_consistent(rec)",
                        "serializable(lists)",
                        "linearizable(lists)");
    }

    @Test
    void when_theDisksLackAnAcknowledgedWrite_then_theDefaultCheckFails() throws Exception {
        VariantResult result = run(
                STOPPED
                        + "  - { at: 2500ms, sql: { virtual_cluster: main, statement: DELETE FROM kv WHERE true } }");
        assertThat(unmet(result)).anyMatch(text -> text.startsWith("BROKEN no_lost_writes(kv)"));
    }

    @ParameterizedTest
    @CsvSource({"true, INCONCLUSIVE", "false, PASSED"})
    void when_noDiskIsLeftToRead_then_aDefaultCheckIsInconclusive(
            boolean hasChecks, RunVerdict verdict) throws Exception {
        VariantResult result = run(ONE_NODE + """
                load: { kv: { workload: kv, clients: 1, rate: 10/s, read_percent: 0, until: 1s, default_checks: %s } }
                timeline: [{ at: 1500ms, wipe: n1 }]
                horizon: 2s
                expect: { overall: { ranges_lost: at least 1 } }
                """.formatted(hasChecks));
        assertThat(result.verdict()).isEqualTo(verdict);
    }

    @Test
    void when_thePrimaryIsFinalizedBeforeItsStandby_then_theRunFails() throws Exception {
        VariantResult result = run(STREAM + """
                timeline:
                  - { at: 1s, id: up, restart: { node: a.n1, version: "25.4" } }
                  - { after: up, id: system, finalize: { virtual_cluster: a.system, version: "25.4" } }
                  - { after: system, finalize: { virtual_cluster: a.main, version: "25.4" } }
                horizon: auto
                """);
        assertThat(unmet(result))
                .singleElement()
                .asString()
                .startsWith("BROKEN standby_version(dr): b at 25.2 could not serve a.main at 25.4")
                .contains("the standby first");
    }
}
