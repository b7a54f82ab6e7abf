package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.result.Phase;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/** Phases are named after what happened, not after what was wanted. */
final class PhaseNamesTest {
    @TempDir
    private Path folder;

    @Test
    void what_was_refused_is_no_beginning_of_another_time() throws Exception {
        String text = """
                scenario: refused
                lockstep: true
                horizon: 6s
                warmup: 0s
                clusters: { e: { nodes: 3, storage: heap, version: "24.2", virtual_clusters: { main: {} } } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s } }
                timeline:
                  - { at: 1s, finalize: { virtual_cluster: main, version: "24.3", expect_error: "55000" } }
                  - { at: 2s, upgrade_binary: { node: n1, version: "23.2", expect_error: incompatible } }
                """;
        assertThat(ScenarioRuns.text(text, 1, folder)
                        .variants()
                        .get(0)
                        .traffic()
                        .phases())
                .extracting(Phase::name)
                .containsExactly(
                        "before",
                        "after finalize main 24.3, refused",
                        "during upgrade n1 to 23.2, refused",
                        "after upgrade n1 to 23.2, refused");
    }

    @Test
    void a_statement_that_waits_for_a_fault_leaves_it_its_recovery() throws Exception {
        String text = """
                scenario: amid
                horizon: 9s
                warmup: 0s
                clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: {} } } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s } }
                timeline:
                  - { at: 1s, pause: all_nodes, for: 3s }
                  - { at: 2s, sql: "CREATE TABLE t (k INT PRIMARY KEY)" }
                """;
        assertThat(ScenarioRuns.text(text, 1, folder)
                        .variants()
                        .get(0)
                        .traffic()
                        .phases())
                .extracting(Phase::name)
                .containsExactly("before", "during pause n1,n2,n3", "after pause n1,n2,n3");
    }

    @Test
    void a_kill_is_not_refused_by_a_start_that_fails_and_a_statement_that_is_held_up_lasts()
            throws Exception {
        String text = """
                scenario: held-up
                horizon: 9s
                warmup: 0s
                clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: {} } } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s } }
                timeline:
                  - { at: 1s, damage_disk: { node: n3, store: records, by: misdirected_write } }
                  - { at: 2s, kill: n3, for: 1s }
                  - { at: 5s, id: statement, sql: "CREATE TABLE t (k INT PRIMARY KEY)" }
                  - { at: 5001ms, pause: all_nodes, for: 2s }
                """;
        List<Phase> phases =
                ScenarioRuns.text(text, 1, folder).variants().get(0).traffic().phases();
        assertThat(phases).extracting(Phase::name).contains("during kill n3");
        assertThat(phases)
                .filteredOn(phase -> phase.step().equals("statement"))
                .first()
                .matches(phase -> phase.name().startsWith("during "));
    }
}
