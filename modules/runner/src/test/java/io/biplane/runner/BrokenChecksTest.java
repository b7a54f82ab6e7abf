package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.CheckResult;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** What a broken check says beside its words: where to look, and what kind of failure it is. */
final class BrokenChecksTest {
    @TempDir
    private Path folder;

    private CheckResult firstBroken(String scenario) throws Exception {
        return ScenarioRuns.text(scenario, 1, folder).variants().get(0).findings().checks().stream()
                .filter(check -> check.outcome() == Outcome.BROKEN)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_check_of_a_history_points_to_the_line_of_the_operation_that_shows_it() throws Exception {
        CheckResult check = firstBroken("""
                scenario: money is taken behind the back of the clients
                clusters: { e: { nodes: 1, storage: heap } }
                horizon: 3s
                load:
                  kv: { workload: kv, clients: 1, rate: 20/s, keys: 4 }
                  bank: { workload: bank, clients: 1, rate: 40/s, accounts: 3 }
                timeline:
                  - { at: 1s, sql: { virtual_cluster: main, statement: DELETE FROM bank WHERE id = 1 } }
                expect: { always: [bank_total(bank)] }
                """);

        String[] pointer = check.pointer().orElseThrow().split(":");
        assertThat(Files.readAllLines(folder.resolve(pointer[0]))
                        .get(Integer.parseInt(pointer[1]) - 1))
                .contains("\"balance\"", "\"ok\"", ":" + check.atNanos().orElseThrow() + ",");
    }

    @Test
    void a_quiet_window_is_known_by_what_is_lacking_and_not_by_its_ranges() throws Exception {
        CheckResult check = firstBroken("""
                scenario: a disk is lost
                clusters: { e: { nodes: 3, storage: heap } }
                horizon: 12s
                timeline: [{ at: 1s, wipe: n2, for: 1s }]
                budget: { quiet: [[3s, 12s]] }
                """);

        assertThat(check.detail()).startsWith("under-replicated: system.");
        assertThat(check.signature()).isEqualTo("under-replicated");
    }
}
