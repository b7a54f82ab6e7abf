package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** {@code biplane shrink}, from the command line to the file that is left. */
@Execution(ExecutionMode.CONCURRENT)
class ShrinkTest {
    /** Only the third fault makes clients wait for so long. */
    private static final String FAULTS = """
            scenario: one of many faults makes clients wait
            clusters: { east: { nodes: 3, storage: heap } }
            load: { kv: { workload: kv, clients: 4, rate: 20/s, keys: 20 } }
            timeline:
              - { at: 1s, id: moved, transfer_lease: { range: main.kv, to: n2 } }
              - { at: 2s, id: slow, slow_disk: { node: n1, sync: 5ms }, for: 2s }
              - { at: 4s, id: still, pause: leaseholder(main.kv), for: 4s }
              - { at: 5s, id: jumped, clock_jump: { node: n3, by: 50ms }, for: 1s }
              - { at: 7s, id: later, transfer_lease: { range: main.kv, to: n3 } }
            horizon: 8s
            expect:
              always: [no_lost_writes(kv)]
              overall: { kv.unavailable: < 2s, kv.p50: < 100ms }
            """;

    @TempDir
    private Path folder;

    private Path file() throws Exception {
        return Files.writeString(folder.resolve("many.yaml"), FAULTS);
    }

    /** The expectation is broken by one fault; it is the one that is left, and its file replays. */
    @Test
    @Tag("slow")
    void a_failing_run_shrinks_to_the_fault_that_matters() throws Exception {
        Path out = folder.resolve("small.yaml");
        Session session = new Session().withRealChildren();

        int code = session.run("shrink", file().toString(), "--seed", "1", "--out", out.toString());

        assertThat(code).as(session.out() + session.err()).isZero();
        assertThat(session.out())
                .startsWith("kv.unavailable < 2s with 40 operations, 1 step, ")
                .contains("was 160 operations, 5 steps, 8.0 s")
                .containsSubsequence("still: n1 stands still", "'s write is due", "Why: ");
        assertThat(Files.readString(out))
                .startsWith("# Shrunk by biplane: kv.unavailable < 2s with 40 operations, 1 step, ")
                .contains("id: still", "biplane replay " + out + " --seed 1")
                .doesNotContain("moved", "slow", "jumped", "later", "p50");
        Session replay =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        assertThat(replay.run("replay", out.toString())).isEqualTo(1);
        assertThat(replay.out()).contains("kv.unavailable < 2s");
    }

    /** Without those who were served, the one client of the node that is cut off would do. */
    @Test
    @Tag("slow")
    void a_time_in_which_nobody_is_served_keeps_the_fault_that_made_it() throws Exception {
        assertThat(shrunk("""
                scenario: one fault befalls a client, another all
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 4, rate: 12/s } }
                timeline:
                  - { at: 1s, id: harmless, isolate: n1, for: 14s }
                  - { at: 20s, id: outage, pause: [n1, n2, n3], for: 8s }
                horizon: 34s
                expect: { overall: { kv.unavailable: < 7.5s } }
                """)).contains("id: outage").doesNotContain("id: harmless");
    }

    /** Without the last step the bound would be about what the harmless fault leaves behind. */
    @Test
    @Tag("slow")
    void a_bound_after_all_steps_keeps_its_window() throws Exception {
        assertThat(shrunk("""
                scenario: the second fault is felt behind the last step
                clusters: { east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 3, rate: 20/s, keys: 10, timeout: 2s } }
                timeline:
                  - { at: 1s, id: harmless, isolate: n1, for: 1s }
                  - { after: harmless, wait: 5s, id: last, sql: { virtual_cluster: main, statement: SELECT 1 } }
                  - { at: 3500ms, id: cause, partition: { between: [n1, n2, n3] }, for: 3400ms }
                horizon: 10s
                expect: { after: { kv.max: < 50ms } }
                """)).contains("id: cause", "id: last").doesNotContain("id: harmless");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"1s, ends unknown", "20s, is given up: the run is over"})
    void a_time_out_behind_the_horizon_is_not_told_as_the_end_of_the_run(
            String timeout, String told) throws Exception {
        Path given = Files.writeString(folder.resolve("end.yaml"), """
                scenario: nobody is answered at the end
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 2/s, timeout: %s } }
                timeline: [{ at: 1200ms, pause: n1 }]
                horizon: 1900ms
                grace: 2s
                expect: { overall: { kv.errors: 0 } }
                """.formatted(timeout));

        assertThat(Shrinks.shrink(given, 1, folder.resolve("small.yaml"))).contains(told);
    }

    /** One operation that hangs at the node which still stands would break the bound as before. */
    @Test
    @Tag("slow")
    void an_outage_that_is_mended_keeps_its_bound_in_the_small_file() throws Exception {
        String small = shrunk("""
                scenario: two of three stand still
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 6, rate: 30/s, read_percent: 0, timeout: 30s } }
                timeline: [{ at: 1s, pause: [n1, n2], for: 14s }]
                horizon: 16s
                expect: { overall: { kv.unavailable: < 12s } }
                """);

        assertThat(small).contains("pause: [n1, n2]", "only: ");
        for (String node : List.of("n1", "n2", "n3")) {
            Path mended = Files.writeString(
                    folder.resolve(node + ".yaml"), small.replace("[n1, n2]", node));
            Session run =
                    new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
            assertThat(run.run("run", mended.toString())).as(run.out()).isZero();
        }
    }

    @Test
    @Tag("slow")
    void of_what_is_compared_only_that_stays_which_the_broken_bound_names() throws Exception {
        assertThat(shrunk("""
                scenario: two keys are compared
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                timeline: [{ at: 1s, id: other, pause: n1, for: 200ms }]
                compare: { load.kv.keys: [10, 20], timeline.other.for: [100ms, 200ms] }
                warmup: 0s
                horizon: 2s
                expect: { overall with keys=10: { kv.max: < 1us } }
                """)).contains("load.kv.keys").doesNotContain("other");
    }

    /** A write takes three times as long as a read, with the fault or without. */
    @Test
    @Tag("slow")
    void a_ratio_keeps_what_it_compares_with_and_holds_without_its_fault() throws Exception {
        String small = shrunk("""
                scenario: a slow network under mostly reads
                clusters: { east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                disk: { sync: 5ms }
                load: { kv: { workload: kv, clients: 3, rate: 50/s, read_percent: 80, keys: 50 } }
                timeline:
                  - { at: 2s, id: slow, slow_network: { from: n1, to: [n2, n3], extra: 20ms }, for: 2s }
                horizon: 5s
                expect: { during slow: { kv.p95: < 2x before } }
                """);

        assertThat(small).contains("extra: 20ms", "only: ");
        Path mended = Files.writeString(
                folder.resolve("mended.yaml"), small.replace("extra: 20ms", "extra: 1us"));
        Session run = new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        assertThat(run.run("run", mended.toString())).as(run.out()).isZero();
    }

    @Test
    @Tag("slow")
    void a_ratio_is_not_broken_by_thinning_in_a_window_in_which_it_held() throws Exception {
        assertThat(shrunk("""
                scenario: two windows
                clusters: { east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                disk: { sync: 5ms }
                load: { kv: { workload: kv, clients: 3, rate: 50/s, read_percent: 60, keys: 50 } }
                timeline:
                  - { at: 2s, slow_network: { from: n1, to: [n2, n3], extra: 1us }, for: 1500ms }
                  - { at: 4s, slow_network: { from: n1, to: [n2, n3], extra: 30ms }, for: 200ms }
                horizon: 5s
                expect: { during slow_network: { kv.max: < 2x before } }
                """)).contains("extra: 30ms").doesNotContain("extra: 1us");
    }

    /** A drain that has only just begun is not over either. */
    @Test
    @Tag("slow")
    void a_step_that_takes_too_long_keeps_its_time_and_its_cause() throws Exception {
        assertThat(shrunk("""
                scenario: a drain waits for a transaction
                clusters: { east: { nodes: 3, storage: heap } }
                timeline:
                  - { at: 1s, id: open, abandon_transaction: { node: n3, statement: "SELECT 1" } }
                  - { at: 2s, id: leave, drain: n3 }
                horizon: 16s
                expect: { during leave: { duration: < 8s } }
                """)).contains("id: open");
    }

    /** Whatever is under way at a horizon has no answer. */
    @Test
    @Tag("slow")
    void errors_are_not_made_by_an_earlier_end() throws Exception {
        assertThat(shrunk("""
                scenario: a gateway dies while its client waits
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 20, timeout: 30s } }
                timeline:
                  - { at: 1s, id: k, kill: [n2, n3], for: 8s }
                  - { at: 8s, id: culprit, kill: n1, for: 1s }
                horizon: 20s
                expect: { during k: { kv.errors: 0 } }
                """)).contains("id: culprit");
    }

    @Test
    @Tag("slow")
    void a_statement_keeps_the_settings_that_it_shows() throws Exception {
        assertThat(shrunk("""
                scenario: a setting is not what it should be
                clusters: { east: { nodes: 1, storage: heap, settings: { server.shutdown.initial_wait: 2s } } }
                timeline:
                  - { at: 1s, id: culprit, set_setting: { setting: server.shutdown.initial_wait, value: 3s } }
                  - { at: 2s, sql: { statement: SHOW CLUSTER SETTING server.shutdown.initial_wait, rows: [2s] } }
                horizon: 3s
                """)).contains("id: culprit", "initial_wait: 2s");
    }

    @Test
    @Tag("slow")
    void a_harmless_pause_is_not_blamed_for_want_of_its_resume() throws Exception {
        assertThat(shrunk("""
                scenario: a short pause and a slow disk
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 10 } }
                timeline:
                  - { at: 500ms, id: blip, pause: n1 }
                  - { at: 550ms, id: back, resume: n1 }
                  - { at: 2s, id: culprit, slow_disk: { node: n1, sync: 800ms }, for: 1s }
                warmup: 0s
                horizon: 6s
                expect: { overall: { kv.max: < 500ms } }
                """)).contains("id: culprit").doesNotContain("id: blip");
    }

    @Test
    @Tag("slow")
    void a_remedy_behind_the_failure_goes_with_the_end_of_the_run() throws Exception {
        assertThat(shrunk("""
                scenario: a late heal
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 5/s } }
                timeline:
                  - { at: 1s, id: culprit, slow_cpu: { node: n1, factor: 1000 } }
                  - { at: 2s, id: seen, slow_disk: { node: n1, sync: 2ms }, for: 2s }
                  - { at: 20s, id: calm, heal: {} }
                horizon: 25s
                expect: { during seen: { kv.max: < 100ms } }
                """)).contains("id: culprit").doesNotContain("id: calm");
    }

    @Test
    @Tag("slow")
    void a_refused_decommission_keeps_the_steps_before_it() throws Exception {
        assertThat(shrunk("""
                scenario: one too many leaves
                clusters: { east: { nodes: 4, storage: heap } }
                timeline:
                  - { at: 1s, id: culprit, decommission: n4 }
                  - { at: 1s, decommission: n3 }
                horizon: 2s
                """)).contains("id: culprit", "nodes: 4");
    }

    @Test
    @Tag("slow")
    void the_worst_failure_of_all_variants_is_taken_and_its_random_value_drawn() throws Exception {
        assertThat(shrunk("""
                scenario: one variant is slow, and the other loses rows
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s, read_percent: 0, until: 1s } }
                compare: { omit: [gone, slow], timeline.gone.at: [2s..2500ms] }
                timeline:
                  - { at: 500ms, id: slow, pause: n1, for: 300ms }
                  - { at: 2s, id: gone, sql: { virtual_cluster: main, statement: DELETE FROM kv } }
                horizon: 3s
                expect: { always: [no_lost_writes(kv)], overall: { kv.max: < 100ms } }
                """)).contains("no_lost_writes(kv)").doesNotContain("kv.max", "..");
    }

    @Test
    @Tag("slow")
    void what_stays_compared_has_the_value_that_runs() throws Exception {
        assertThat(shrunk("""
                scenario: a length is compared
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                timeline: [{ at: 1s, id: p, pause: n1, for: 1s }]
                compare: { timeline.p.for: [100ms, 2s] }
                horizon: 4s
                expect: { overall with for=2s: { kv.max: < 1s } }
                """)).contains("    for: 2s\n");
    }

    @Test
    @Tag("slow")
    void a_quiet_window_without_an_answer_needs_few_operations() throws Exception {
        assertThat(shrunk("""
                scenario: a service stays off
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                timeline: [{ at: 1s, sql: ALTER VIRTUAL CLUSTER main STOP SERVICE }]
                budget: { quiet: [[4s, 7s]] }
                horizon: 8s
                """))
                // One that is acknowledged: without any, that would be the failure.
                .containsPattern("only: \\[1/[0-9]+, 1/[0-9]+]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect: { always: [not linearizable(kv)] }",
                "warmup: 0s\nexpect: { overall: { kv.availability: < 10% } }",
                "strict: true\ntimeline: [{ when: dead(n1), mark: m }]"
            })
    void what_did_not_happen_is_not_shrunk_to_nothing(String end) throws Exception {
        Path file = Files.writeString(folder.resolve("given.yaml"), """
                scenario: all goes well
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                horizon: 1s
                """ + end);
        Session session = new Session();

        assertThat(session.run("shrink", "" + file, "--out", "" + folder.resolve("small.yaml")))
                .isEqualTo(2);
        assertThat(session.err()).contains("something did not happen that had to");
    }

    @Test
    @Tag("slow")
    void a_demand_of_a_loads_table_keeps_the_load() throws Exception {
        assertThat(shrunk("""
                scenario: five keys are not six
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 20/s, keys: 5, read_percent: 0 } }
                timeline: [{ at: 2s, sql: { virtual_cluster: main, statement: "SELECT count(*) FROM kv", rows: ["6"] } }]
                horizon: 3s
                """)).contains("keys: 5", "nodes: 1").doesNotContain("only");
        assertThat(shrunk("""
                scenario: a setting is no table
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                timeline: [{ at: 1s, sql: { statement: SHOW CLUSTER SETTING kv.rangefeed.enabled, rows: [no] } }]
                horizon: 2s
                """)).doesNotContain("load:");
    }

    /** Without its keys and steps, any cluster would show something else. */
    @Test
    @Tag("slow")
    void a_demand_of_what_the_cluster_says_of_itself_keeps_the_cluster() throws Exception {
        assertThat(shrunk("""
                scenario: one virtual cluster too many
                clusters: { east: { nodes: 1, storage: heap, virtual_clusters: { main: {}, other: {} } } }
                timeline:
                  - { at: 1s, id: culprit, sql: CREATE VIRTUAL CLUSTER extra }
                  - at: 2s
                    sql:
                      statement: SHOW VIRTUAL CLUSTERS
                      rows: [[1, system, ready, shared], [3, main, ready, shared], [4, other, ready, shared]]
                horizon: 3s
                """)).contains("id: culprit", "other: {}");
    }

    /** Alone, the last step is refused by no cluster. */
    @Test
    @Tag("slow")
    void a_refusal_that_is_demanded_keeps_what_went_before() throws Exception {
        assertThat(shrunk("""
                scenario: the system is not finalized, so its old binary starts
                clusters: { east: { nodes: 1, storage: heap, version: "24.1" } }
                timeline:
                  - { at: 1s, id: up, restart: { node: n1, version: "24.2" } }
                  - { at: 8s, id: back, restart: { node: n1, version: "24.1", expect_error: incompatible } }
                horizon: 15s
                """)).contains("id: up", "id: back");
    }

    @Test
    @Tag("slow")
    void a_step_that_is_cut_off_keeps_its_time_and_its_cause() throws Exception {
        assertThat(shrunk("""
                scenario: a drain waits for a transaction
                clusters: { east: { nodes: 1, storage: heap } }
                timeline:
                  - { at: 1s, id: open, abandon_transaction: { node: n1, statement: "SELECT 1" } }
                  - { at: 2s, id: leave, drain: n1 }
                horizon: 6s
                strict: true
                """)).contains("id: open", "horizon: 6s");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"overall", "overall with omit=first"})
    void steps_that_a_variant_omits_hold_nothing_back(String scope) throws Exception {
        assertThat(shrunk("""
                scenario: one of two steps is omitted
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                compare: { omit: [first, second] }
                timeline:
                  - { at: 1s, id: first, pause: n1, for: 100ms }
                  - { at: 2s, id: second, pause: n1, for: 1s }
                  - { at: 4s, id: innocent, pause: n1, for: 100ms }
                horizon: 5s
                expect:
                  during innocent: { kv.errors: 0 }
                  SCOPE: { kv.max: < 500ms }
                """.replace("SCOPE", scope)))
                .contains("id: second")
                .doesNotContain("innocent");
    }

    @Test
    @Tag("slow")
    void a_check_of_one_variant_is_all_that_stays_expected() throws Exception {
        assertThat(shrunk("""
                scenario: rows are deleted
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s, read_percent: 0, until: 1s } }
                compare: { load.kv.keys: [10, 20] }
                timeline:
                  - { at: 1200ms, id: innocent, pause: n1, for: 100ms }
                  - { at: 2s, sql: { virtual_cluster: main, statement: DELETE FROM kv } }
                horizon: 3s
                expect:
                  always: [no_lost_writes(kv) with keys=10]
                  during innocent: { kv.errors: 0 }
                """)).contains("no_lost_writes(kv)").doesNotContain("innocent");
    }

    @Test
    @Tag("slow")
    void a_load_without_an_answer_is_not_blamed_on_a_pause_whose_resume_has_gone()
            throws Exception {
        assertThat(shrunk("""
                scenario: unanswered
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s, keys: 5, from: 500ms } }
                timeline:
                  - { at: 100ms, id: innocent, pause: n1 }
                  - { at: 200ms, resume: n1 }
                  - { at: 300ms, power_off: n1 }
                horizon: 2s
                """)).contains("power_off").doesNotContain("innocent");
    }

    /**
     * Each holds without its step {@code guilty}, and so has what is left of it: else the story
     * would be that of another failure.
     */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource(delimiter = '|', textBlock = """
            a cold client           | 1 | 5s  | expect: { after m: { count(plan.cold): 0 } } \
            | { at: 2s, id: m, mark: warm }, \
              { at: 2500ms, id: guilty, crash_sql_server: { node: n1 } }
            a start as slow as usual, in a quiet window | 3 | 8s | budget: { quiet: [[6s, 8s]] } \
            | { at: 500ms, id: guilty, damage_disk: { node: n2, store: log } }, { at: 1s, kill: n2 }
            a start as slow as usual, under strict | 3 | 3s | strict: true \
            | { at: 1s, kill: n2, for: 500ms }, { at: 1100ms, id: guilty, disk_stall: n2 }
            a service that stays stopped | 1 | 16s | expect: { overall: { kv.unavailable: < 6s } } \
            | { at: 1s, sql: ALTER VIRTUAL CLUSTER main STOP SERVICE }, \
              { at: 3s, sql: ALTER VIRTUAL CLUSTER main START SERVICE SHARED }, \
              { at: 8s, id: guilty, pause: all_nodes, for: 7s }
            a node that is not drained | 3 | 12s | expect: { overall: { kv.max: < 1500ms } } \
            | { at: 1s, drain: n1 }, { at: 5s, pause: n1, for: 3s }, \
              { at: 9s, id: guilty, pause: [n2, n3], for: 2s }
            """)
    void nothing_takes_the_place_of_the_guilty_step(
            String what, int nodes, String horizon, String wanted, String steps) throws Exception {
        shrunk("""
                scenario: guilty
                clusters: { east: { nodes: %d, storage: heap } }
                timings: { start: 200ms }
                load: { kv: { workload: kv, clients: 3, rate: 10/s, read_percent: 100, keys: 20 } }
                horizon: %s
                timeline: [%s]
                %s
                """.formatted(nodes, horizon, steps, wanted));
        Session mended = new Session();

        int code = mended.run(
                "run",
                folder.resolve("small.yaml").toString(),
                "--set=omit=guilty",
                "--out=" + folder.resolve("store"));

        assertThat(code).as(what + "\n" + mended.out() + mended.err()).isZero();
    }

    /** The first read of a client takes 82 ms here, with or without the pause. */
    @Test
    @Tag("slow")
    void a_client_stays_warm_where_the_bound_is_about_the_guilty_step() throws Exception {
        shrunk("""
                scenario: during
                clusters:
                  east: { nodes: 3, storage: heap, replicas: { main.kv: { nodes: [n1, n2, n3], lease: n3 } } }
                network: { between_zones: 20ms }
                load: { kv: { workload: kv, clients: 3, rate: 10/s, read_percent: 100, keys: 1 } }
                timeline: [{ at: 3500ms, id: guilty, pause: n2, for: 500ms }]
                horizon: 5s
                expect: { during guilty: { kv.max: < 60ms } }
                """);

        assertThat(folder.resolve("small.yaml")).content().containsPattern("only: \\[\\S+, ");
    }

    @Test
    @Tag("slow")
    void a_remedy_behind_a_failure_goes_and_so_does_a_drain_that_was_over() throws Exception {
        assertThat(shrunk("""
                scenario: long before and after
                clusters: { east: { nodes: 3, storage: heap } }
                timings: { start: 200ms }
                load: { kv: { workload: kv, clients: 3, rate: 5/s, keys: 20, timeout: 1s } }
                timeline:
                  - { at: 1s, drain: n1 }
                  - { at: 4s, restart: n1 }
                  - { at: 10s, pause: all_nodes }
                  - { at: 25s, resume: all_nodes }
                horizon: 26s
                expect: { overall: { kv.errors: 0 } }
                """)).contains("pause").doesNotContain("drain", "restart", "resume");
    }

    /** With the failed operation alone, nothing would be acknowledged. */
    @Test
    @Tag("slow")
    void a_result_has_no_worse_failure_than_its_own() throws Exception {
        shrunk("""
                scenario: errors
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s, keys: 5, timeout: 1s } }
                timeline: [{ at: 1s, pause: n1, for: 2s }]
                horizon: 6s
                expect: { overall: { kv.errors: 0 } }
                """);
        assertThat(folder.resolve("small.yaml")).content().doesNotContain("acknowledged(kv)");
    }

    @Test
    @Tag("slow")
    void a_story_with_a_line_break_stays_a_comment() throws Exception {
        assertThat(shrunk("""
                scenario: a row with two lines
                clusters: { east: { nodes: 1, storage: heap } }
                timeline: [{ at: 1s, sql: { statement: "SELECT 'a\\nb\\e'", rows: ["c"] } }]
                horizon: 2s
                """).strip()).startsWith("scenario:");
    }

    @Test
    @Tag("slow")
    void a_strict_run_is_cut_behind_its_failure() throws Exception {
        assertThat(shrunk("""
                scenario: a long step goes on behind the failure
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, read_percent: 0 } }
                timeline:
                  - { at: 500ms, kill: n3, for: 5s }
                  - { at: 1s, id: slow, slow_disk: { node: [n1, n2], sync: 80ms }, for: 1s }
                horizon: 20s
                strict: true
                expect: { during slow: { kv.p99: < 50ms } }
                """)).contains("horizon: 2s");
    }

    private String shrunk(String scenario) throws Exception {
        Path file = Files.writeString(folder.resolve("given.yaml"), scenario);
        Path out = folder.resolve("small.yaml");
        Shrinks.shrink(file, 1, out);
        return Files.readString(out).replaceAll("(?m)^#.*", "");
    }

    /** As an open one it would queue, and might break the bound for that alone. */
    @Test
    @Tag("slow")
    void a_load_stays_closed_when_what_is_broken_is_a_bound() throws Exception {
        Path file = Files.writeString(
                folder.resolve("closed.yaml"),
                FAULTS.replace("workload: kv,", "workload: kv, model: closed,"));

        assertThat(Shrinks.shrink(file, 1, folder.resolve("small.yaml")))
                .startsWith("kv.unavailable < 2s with 1 closed load, 1 step, ");
    }

    @Test
    void the_help_says_what_there_is() throws Exception {
        Session session = new Session();
        assertThat(session.run("shrink", "--help")).isZero();
        Golden.check(Path.of("src/test/resources/help/shrink.txt"), session.out());
    }

    private static final ScenarioEngine HOLDS =
            (request, observer) -> RunResult.of(request.header(), List.of());

    private void assertRefused(int code, String message, String... arguments) throws Exception {
        Session session = new Session().with(HOLDS);
        assertThat(session.run(arguments)).as(session.err()).isEqualTo(code);
        assertThat(session.err()).contains(message).doesNotContain("internal error");
    }

    @Test
    void what_cannot_be_shrunk_is_refused_with_a_remedy() throws Exception {
        String file = file().toString();
        String out = folder.resolve("out.yaml").toString();
        assertRefused(
                2,
                "nothing fails with seed 7; find a seed that does: biplane run " + file
                        + " --seeds 1..200",
                "shrink",
                file,
                "--seed",
                "7",
                "--out",
                out);
        assertRefused(2, "--budget has to be more than 0s", "shrink", file, "--budget", "0s");
        assertRefused(2, "--budget: '0' has no unit", "shrink", file, "--budget", "0");
        assertRefused(2, "--jobs has to be 1 or more", "shrink", file, "--jobs", "0");
        assertRefused(
                2,
                "there is no variant 'version=25.2'; the file compares nothing",
                "shrink",
                file,
                "--out",
                out,
                "--variant",
                "version=25.2");
        assertRefused(
                2,
                "it is a folder; name another file with --out",
                "shrink",
                file,
                "--out",
                folder.toString());
        assertRefused(
                2,
                "there is no folder " + folder.resolve("no"),
                "shrink",
                file,
                "--out",
                folder.resolve("no/out.yaml").toString());
        assertRefused(2, "no result of this command", "shrink", file, "--out", file);
        assertRefused(2, "is no run's folder", "shrink", folder.toString());
        assertRefused(2, "there is no file", "shrink", folder + "/none.yaml");
        assertRefused(4, "horizon", "shrink", file, "--out", out, "--duration", "1s");
        assertThat(Path.of(out)).doesNotExist();
        assertThat(Files.readString(Path.of(file))).isEqualTo(FAULTS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_run_of_another_build_is_told_apart(boolean isStopped) throws Exception {
        Path run = Files.createDirectories(folder.resolve("run"));
        Files.writeString(
                run.resolve("scenario.yaml"),
                FAULTS.replace("horizon: 8s", "horizon: 8s\nseed: 3"));
        Files.writeString(
                run.resolve("replay.txt"),
                "biplane replay many.yaml --seed 3  # seed=3 build=0.0.1-old trace=00000000000000aa\n");
        Session session = new Session().with(Planted.in((scenario, simulation) -> {
            if (isStopped) {
                simulation.at(4_000_000_000L, () -> {
                    throw new InvariantViolation("another failure");
                });
            }
        }));

        int code = session.run(
                "shrink", run.toString(), "--out", folder.resolve("out.yaml").toString());

        assertThat(code).as(session.err()).isEqualTo(5);
        assertThat(session.err())
                .contains(
                        "it was recorded by 0.0.1-old",
                        "shrink the file: biplane shrink many.yaml --seed 3");
    }

    /**
     * The user has had enough after the third run: what was found until then is written. Seen to
     * fail when latencies are made even last.
     */
    @Test
    void an_interruption_keeps_the_smallest_so_far() throws Exception {
        Session session = new Session();
        int[] runs = {0};
        ScenarioEngine failing = (request, observer) -> {
            runs[0]++;
            if (runs[0] == 3) {
                session.interruption().signal();
            }
            throw new RunCrashed(
                    request.header().first().variant(), 1, 1, new InvariantViolation("lost"));
        };
        Path out = folder.resolve("out.yaml");

        int code = session.with(failing)
                .run("shrink", file().toString(), "--out", out.toString(), "--jobs", "1");

        assertThat(code).as(session.out() + session.err()).isEqualTo(130);
        assertThat(Files.readString(out))
                .contains("scenario: one of many faults")
                .as("latencies are made even before operations are looked at one by one")
                .contains("within_zone: 0.25ms")
                .doesNotContain("±");
        assertThat(session.out()).contains("lost with 0 operations, ");
    }

    /** Each has a harmless part which breaks its bound once something else is left out. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "drained",
                "joined",
                "handed-over",
                "behind-a-fault",
                "near-regions",
                "percentile",
                "waiting",
                "fallen-back",
                "two-of-five",
                "bystanders"
            })
    void what_is_left_is_the_culprit(String name) throws Exception {
        String given = Files.readString(Path.of("src/test/resources/culprits", name + ".yaml"));
        String small = shrunk(given);

        assertThat(small).contains("id: culprit").doesNotContain("harmless");
        given.lines()
                .filter(line -> line.startsWith("# stays: "))
                .forEach(line -> assertThat(small).contains(line.substring("# stays: ".length())));
    }
}
