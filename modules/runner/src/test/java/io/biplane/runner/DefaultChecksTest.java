package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

import java.util.List;

/** A load that no check names gets the safety checks of its workload. */
class DefaultChecksTest {
    private static final String ROBBED = """
            scenario: robbed
            clusters: { e: { nodes: 1, storage: heap } }
            load:
              bank: { workload: bank, clients: 2, rate: 10/s, accounts: 5%s }
            timeline:
              - { at: 1s, sql: { virtual_cluster: main, statement: "UPDATE bank SET balance = 0 WHERE true" } }
            horizon: 2s
            """;

    private static final String FAILOVER = """
            scenario: failover
            clusters:
              east: { nodes: 1, storage: heap }
              west: { nodes: 1, storage: heap }
            streams:
              dr: { from: east.main, to: west.main }
            load:
              kv: { cluster: east, workload: kv, clients: 2, rate: 5/s, keys: 30, read_percent: 40, span_percent: 20 }
              bank: { cluster: east, workload: bank, clients: 2, rate: 3/s }
              rec: { cluster: east, workload: records, clients: 2, rate: 3/s }
              lists: { cluster: east, workload: append, clients: 2, rate: 3/s }
            timeline:
              - { at: 12s, power_off: east.all_nodes }
              - { at: 13s, id: switch, failover: dr }
            %s
            horizon: 25s
            expect:
              overall: { dr.lost_writes: "> 5" }
            """;

    private static VariantResult run(String text) throws Exception {
        return ScenarioRuns.driven(
                ScenarioFile.parse("test.yaml", text, Overrides.NONE), 1, Driver.TO_HORIZON);
    }

    private static List<String> ofLoads(VariantResult result, Outcome outcome) {
        return result.findings().checks().stream()
                .filter(check -> check.outcome() == outcome)
                .map(CheckResult::name)
                .filter(name -> name.endsWith(")"))
                .toList();
    }

    @Test
    void when_aFileExpectsNothing_then_aWrongHistoryFailsIt() throws Exception {
        VariantResult result = run(ROBBED.formatted(""));
        assertThat(result.verdict()).isEqualTo(RunVerdict.FAILED);
        assertThat(ofLoads(result, Outcome.BROKEN)).contains("bank_total(bank)");
        assertThat(result.findings().remarks())
                .anyMatch(note -> note.contains("default_checks: false"));
    }

    @Test
    void when_aLoadTurnsThemOff_then_itsHistoryIsNotChecked() throws Exception {
        assertThat(run(ROBBED.formatted(", default_checks: false")).verdict())
                .isEqualTo(RunVerdict.PASSED);
    }

    @Test
    void when_aStepAddsRowsOfItsOwn_then_noneFails() throws Exception {
        VariantResult result = run("""
                scenario: other rows
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 20/s, read_percent: 30, span_percent: 30 } }
                timeline: [{ at: 500ms, sql: { virtual_cluster: main, statement: "INSERT INTO kv VALUES (1, 'x')" } }]
                horizon: 2s
                """);
        assertThat(result.verdict()).isEqualTo(RunVerdict.PASSED);
        assertThat(ofLoads(result, Outcome.HELD))
                .containsExactly("no_lost_writes(kv)", "linearizable(kv)");
    }

    @Test
    void when_aCheckNamesALoad_then_itGetsNoOther() throws Exception {
        VariantResult result =
                run(ROBBED.formatted("") + "expect: { always: [not bank_total(bank)] }");
        assertThat(result.verdict()).isEqualTo(RunVerdict.PASSED);
        assertThat(ofLoads(result, Outcome.HELD)).containsExactly("not bank_total(bank)");
    }

    @Test
    void when_oneCannotDecide_then_thatIsANoteAndTheRunPasses() throws Exception {
        VariantResult result = run("""
                scenario: only reads
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, read_percent: 100 } }
                horizon: 1s
                """);
        assertThat(result.verdict()).isEqualTo(RunVerdict.PASSED);
        assertThat(ofLoads(result, Outcome.HELD)).containsExactly("linearizable(kv)");
        assertThat(result.findings().allNotes())
                .containsExactly(
                        "default check no_lost_writes(kv) is undecided: no write was acknowledged");
    }

    @Test
    void when_aFailoverLosesWrites_then_noneFails() throws Exception {
        VariantResult result = run(FAILOVER.formatted(""));
        assertThat(ofLoads(result, Outcome.BROKEN)).isEmpty();
        assertThat(result.verdict()).isEqualTo(RunVerdict.PASSED);
        assertThat(ofLoads(result, Outcome.HELD))
                .contains(
                        "no_lost_writes(kv)",
                        "linearizable(kv)",
                        "span_counts(kv)",
                        "bank_total(bank)",
                        "rows_consistent(rec)",
                        "serializable(lists)");
    }

    @Test
    void when_theNewPrimaryLosesWrites_then_theyFail() throws Exception {
        VariantResult result = run(FAILOVER.formatted("""
                  - { at: 24s, sql: { virtual_cluster: west.main, statement: "DELETE FROM kv WHERE true" } }
                """));
        assertThat(ofLoads(result, Outcome.BROKEN)).contains("no_lost_writes(kv)");
    }
}
