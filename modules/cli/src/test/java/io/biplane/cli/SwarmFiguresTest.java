package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** A swarm's summary counts what has happened, under the name of what made it happen. */
class SwarmFiguresTest {
    @TempDir
    private Path folder;

    private String summary(String timeline) throws Exception {
        return summary(timeline, "--seeds 1..1", 0);
    }

    private String summary(String timeline, String flags, int exitCode) throws Exception {
        Files.writeString(folder.resolve("a.yaml"), """
                scenario: one node under a light load
                horizon: 6s
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
                timeline: [%s]
                """.formatted(timeline));
        Session session =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        assertThat(session.runIn(folder, "swarm ./a.yaml --repeat 0 --jobs 1 " + flags))
                .as(session.out() + session.err())
                .isEqualTo(exitCode);
        return Files.readString(folder.resolve("store/latest/summary.json"));
    }

    @Test
    @Tag("slow")
    void an_outage_by_a_restart_is_none_before_the_first_fault() throws Exception {
        assertThat(summary("{ at: 1s, restart: n1, may_not_finish: true }"))
                .contains("during restart");
    }

    /** No power is lost, so nothing tears. */
    @Test
    void no_change_counts_as_seen_during_a_fault_without_effect() throws Exception {
        assertThat(
                        summary(
                                "{ at: 0s, torn_tail: n1, for: 5s }, { at: 0s, pause: n1, for: 4s }, { at: 5500ms, mark: end }"))
                .contains("\"torn_tail\" : 0")
                .doesNotContain("\"torn_tail\" : 1");
    }

    @Test
    void a_kill_lasts_until_a_step_starts_its_node() throws Exception {
        assertThat(summary("{ at: 1s, kill: n1 }, { at: 3s, restart: n1, may_not_finish: true }"))
                .contains("during kill");
    }

    private static final String PAUSE = "{ at: 1s, pause: n1, for: 100ms }";

    @Test
    void a_gate_that_has_no_fault_to_try_is_not_green() throws Exception {
        assertThat(summary(PAUSE, "--seeds 1 --faults kill --gate --floor canary=0", 3))
                .contains("faults: there is none to try");
        assertThat(folder.resolve("store/latest/1-a/source.yaml"))
                .as("for 'compare'")
                .content()
                .contains("# with --faults kill", PAUSE);
    }

    @Test
    @Tag("slow")
    void missed_floors_count_the_seeds_and_name_a_check_that_fits_the_load() throws Exception {
        assertThat(summary(
                        PAUSE,
                        "--seeds 1..2 --gate --floor sometimes=3 --set expect.sometimes=[plan_cold]"
                                + " --set load={\"l\":{\"workload\":append,\"clients\":2,\"rate\":10/s,"
                                + "\"default_checks\":false}}",
                        3))
                .contains("happened with 2 of 2 seeds", "has to with 3", "such as serializable(l)");
    }

    /** These seeds draw the pause alone. */
    @Test
    void the_fault_that_a_seed_keeps_is_one_that_is_carried_out() throws Exception {
        summary(
                "{ at: 1s, id: a, slow_cpu: { node: n1, factor: 2 }, for: 1s }, { at: 3s, id: b, pause: n1, for: 100ms }",
                "--seeds 4..5 --faults slow_cpu --gate --floor canary=0 --floor faults=2",
                0);
    }

    @Test
    @Tag("slow")
    void a_step_that_fires_with_no_seed_misses_a_floor() throws Exception {
        assertThat(summary(
                        "{ at: 1s, id: a, pause: n1, for: 100ms }, { when: drained(n1), id: b, pause: n1, for: 100ms }",
                        "--seeds 3..4 --gate --floor canary=0",
                        3))
                .contains("faults: step b fired with no seed");
    }

    @Test
    @Tag("slow")
    void a_statement_that_is_sent_with_no_seed_misses_it_too() throws Exception {
        assertThat(summary(
                        "{ at: 1s, pause: n1, for: 100ms }, { when: drained(n1), id: b, sql: SELECT 1 }",
                        "--seeds 3..4 --gate --floor canary=0",
                        3))
                .contains("faults: step b fired with no seed");
    }

    /**
     * This seed has all steps; the second pause finds no node, and the kill cuts the statement off.
     */
    @Test
    void so_do_a_step_that_has_no_effect_and_rows_that_nobody_has_seen() throws Exception {
        assertThat(summary(
                        "{ at: 1s, id: a, pause: n1, for: 100ms }, { at: 2s, id: dead, kill: n1, for: 1s },"
                                + " { at: 2100ms, id: b, pause: any_node, for: 100ms },"
                                + " { at: 1999900us, id: ask, sql: { statement: SELECT 1, rows: [7] } }",
                        "--seeds 1..1 --gate --floor canary=0 --floor served=0",
                        3))
                .contains(
                        "faults: step b took effect with no seed",
                        "there was nothing with which to check 'step ask'");
    }

    @Test
    @Tag("slow")
    void a_broken_run_is_told_with_its_variant() throws Exception {
        summary(
                "{ at: 1s, id: a, pause: n1, for: 100ms }, { at: 2s, id: ask, sql: { statement: SELECT 1, rows: [1] } }",
                "--seeds 1..1 --set compare={timeline.ask.sql.statement:[VALUES(1),VALUES(7)]}",
                1);
        assertThat(folder.resolve("store/latest/junit.xml"))
                .content()
                .contains(" [statement=VALUES(7)]\"")
                .doesNotContain("rows were #");
        assertThat(folder.resolve("store/latest/summary.html"))
                .content()
                .contains(", with statement=VALUES(7)</td>");
        assertThat(folder.resolve("store/latest/summary.json"))
                .content()
                .containsPattern("\"variants\" : \\[\\s*\"statement=VALUES\\(7\\)\"\\s*]")
                .containsPattern(
                        "(?s)\"to_look_at\".*\"longest_outage_nanos\" : \\d+,.*--seed 1 .*--swarm");
    }

    /** These seeds draw the first pause alone. */
    @Test
    @Tag("slow")
    void a_step_that_every_seed_leaves_out_misses_it_too() throws Exception {
        assertThat(summary(
                        "{ at: 1s, id: a, pause: n1, for: 100ms }, { at: 3s, id: b, pause: n1, for: 100ms }",
                        "--seeds 2,6 --gate --floor canary=0",
                        3))
                .contains("faults: step b fired with no seed");
    }

    @Test
    @Tag("slow")
    void a_run_whose_bound_an_outage_leaves_undecided_has_run_out() throws Exception {
        Files.writeString(folder.resolve("a.yaml"), """
                scenario: it ends amid an outage
                horizon: 4s
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
                timeline: [{ at: 2s, id: end, kill: n1 }]
                expect: { after end: { kv.p99: < 8s } }
                """);
        Session session =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());

        int code = session.runIn(folder, "swarm ./a.yaml --repeat 0 --jobs 1 --seeds 1..1");

        assertThat(code).as(session.out() + session.err()).isEqualTo(3);
        assertThat(session.out()).contains("ran out  a seed 1  kv.p99 < 8s after end: ");
        assertThat(folder.resolve("store/latest/junit.xml"))
                .content()
                .contains("<skipped message=\"ran out: kv.p99 ");
    }
}
