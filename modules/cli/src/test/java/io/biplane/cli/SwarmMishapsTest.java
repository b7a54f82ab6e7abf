package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.VariantResult;

import org.apache.maven.plugins.surefire.report.ReportTestCase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** A swarm of several files, and one around which something goes wrong, says what is so. */
class SwarmMishapsTest {
    private static final String TINY = """
            scenario: tiny
            horizon: 1s
            clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 1, rate: 20/s, keys: 5, read_percent: 50 } }
            timeline: [{ at: 300ms, id: still, pause: n1, for: 50ms }]
            warmup: 0s
            expect: { always: [no_lost_writes(kv)], overall: { kv.p99: < 5s } }
            """;

    private static final String BROKEN = TINY.replace("< 5s", "< 1us");

    private static final String COMPARED = "compare: { network.loss: [0%, 0.01%] }\n";

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private Path current() {
        return folder.resolve("store/current");
    }

    /** @param beforeRun is given the seed */
    private Session session(Session session, LongConsumer beforeRun) {
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        return session.with("BIPLANE_OUT", folder.resolve("store").toString())
                .with((request, observer) -> {
                    beforeRun.accept(request.header().first().seed());
                    return real.run(request, observer);
                });
    }

    private String told(Session session, int code, String... more) {
        List<String> arguments = new ArrayList<>(List.of("swarm", "--jobs=1"));
        arguments.addAll(List.of(more));
        int ended = session.run(arguments.toArray(String[]::new));
        assertThat(ended).as(session.out() + session.err()).isEqualTo(code);
        return session.out() + session.err();
    }

    private String told(int code, String... more) {
        return told(session(new Session(), seed -> {}), code, more);
    }

    private Session interruptedAt(long atSeed) {
        Session session = new Session();
        return session(session, seed -> {
            if (seed == atSeed) {
                session.interruption().signal();
            }
        });
    }

    @Test
    void a_bound_that_no_seed_has_had_is_not_tried() throws IOException {
        String chain = file(
                "chain.yaml",
                TINY.replace(
                                "for: 50ms }]",
                                "for: 50ms }, { after: still, id: next, pause: n1, for: 200ms }]")
                        .replace("overall:", "during next:"));
        String endless = file(
                "endless.yaml",
                TINY.replace("pause: n1, for: 50ms", "slow_cpu: { node: n1, factor: 2 }"));

        assertThat(told(3, chain, endless, "--seeds=3", "--gate", "--repeat=0"))
                .contains("nothing with which to check 'kv.p99 < 5s during next' with any seed of "
                        + chain)
                .contains("served: no run of " + endless);
    }

    @Test
    void what_is_expected_as_written_neither_breaks_a_gate_nor_is_missed() throws IOException {
        String written = file(
                "written.yaml",
                TINY.replace("overall:", "as_written: { before: { kv.max: < 1us } }, overall:"));

        assertThat(told(0, written, "--seeds=1", "--gate", "--repeat=0"))
                .contains("does not check the expectations under 'as_written' in " + written + ";");
        assertThat(told(0, file("plain.yaml", TINY), "--seeds=1", "--repeat=0"))
                .doesNotContain("as_written");

        for (String command : List.of("run", "replay")) {
            Session one = session(new Session(), seed -> {});
            assertThat(one.run(command, written, "--swarm")).isZero();
            assertThat(one.err()).contains("does not check the expectations under 'as_written'");
        }
    }

    @Test
    void a_flag_that_fits_only_some_files_names_the_others() throws IOException {
        String other = file("other.yaml", TINY.replace("id: still", "id: quiet"));

        assertThat(told(4, file("a.yaml", TINY), other, "--set=timeline.still.for=9ms"))
                .contains("for " + other + ": ")
                .doesNotContain("a.yaml");
    }

    @Test
    void the_pages_of_files_of_one_name_agree_with_their_swarm() throws IOException {
        String text = TINY.replace("overall:", "sometimes: [node_joined], after still for main:")
                .replace("at: 300ms,", "every: 100ms..300ms, between: [100ms, 800ms],");
        String one = file("x/f.yaml", text);
        String other = file("y/f.yaml", text);

        told(3, one, other, "--seeds=1..4", "--gate", "--repeat=0");

        assertThat(current().resolve("summary.html"))
                .content()
                .contains(one + ": node_joined", other + ": node_joined");
        assertThat(current().resolve("1-f/summary.html"))
                .content()
                .contains("a swarm</a> whose verdict is <b>INCONCLUSIVE</b>")
                .containsOnlyOnce("after still")
                .doesNotContain("(still#");
    }

    @Test
    void a_storm_that_moves_nothing_has_tried_nothing() throws IOException {
        String storm = file(
                "storm.yaml",
                TINY.replace(
                        "at: 300ms, id: still, pause: n1, for: 50ms",
                        "every: 200ms, between: [100ms, 400ms], transfer_lease: { range: main.kv, to: n1 }"));

        assertThat(told(3, storm, "--seeds=1", "--gate", "--repeat=0"))
                .contains("transfer_lease took effect 0 times");
    }

    @Test
    void a_fault_that_spares_one_of_its_nodes_has_been_tried() throws IOException {
        String part = file(
                "part.yaml",
                TINY.replace("nodes: 1,", "nodes: 4, replicas: { main.kv: [n1, n3, n4] },")
                        .replace(
                                "pause: n1,",
                                "stall_actor: { node: [n1, n2], actor: replica(main.kv) },"));

        assertThat(told(0, part, "--seeds=1", "--gate", "--repeat=0")).contains("stall_actor 1");
    }

    @Test
    void a_blind_canary_is_told_at_its_file_and_each_floor_has_a_name_of_its_own()
            throws Exception {
        String seeing = file("seeing.yaml", TINY);
        String blind = file(
                "blind.yaml",
                TINY.replace("pause: n1,", "disk_stall: n1,")
                        .replace("50 }", "50, default_checks: false }")
                        .replace("always: [no_lost_writes(kv)], ", ""));

        String told = told(
                3,
                seeing,
                blind,
                "--seeds=1",
                "--gate",
                "--repeat=0",
                "--annotate=github",
                "--floor=faults=9");

        assertThat(told.lines().filter(line -> line.contains("::canary: ")))
                .singleElement()
                .asString()
                .containsPattern("^::error file=[^,]*blind.yaml,");
        assertThat(SurefireReport.of(folder.resolve("store/latest/junit.xml"))
                        .get("swarm.floors")
                        .getTestCases())
                .extracting(ReportTestCase::getName)
                .doesNotHaveDuplicates()
                .contains("faults", "faults 2");
    }

    @Test
    void a_closed_load_that_hangs_since_before_the_last_fault_is_not_served() throws IOException {
        String stuck = file("stuck.yaml", """
                scenario: stuck
                horizon: 13s
                clusters: { e: { nodes: 3, storage: heap } }
                load:
                  kv: { workload: kv, clients: 1, model: closed, rate: 30/s, timeout: 60s }
                  web: { workload: bank, clients: 3, rate: 10/s, timeout: 2s }
                timeline:
                  - { at: 1s, id: k, power_off: gateway(kv-1) }
                  - { at: 10s, id: slow, slow_cpu: { node: n2, factor: 2 }, for: 100ms }
                expect: { always: [bank_total(web)] }
                """);

        assertThat(told(3, stuck, "--seeds=5", "--gate", "--repeat=0"))
                .contains("power_off 1", "slow_cpu 1", "after the last fault in 0 of 1 runs")
                .contains("served: kv ends amid an outage; see biplane replay " + stuck);
    }

    @Test
    void a_load_whose_writes_stay_refused_is_not_served_by_its_reads() throws IOException {
        String setting = "{ at: %s, set_setting: { virtual_cluster: main, setting: %s } }, ";
        String steps = setting.formatted(
                        "0s", "kv.transaction.reject_over_max_intents_budget.enabled, value: true")
                + setting.formatted("200ms", "kv.transaction.max_intents_bytes, value: 1");
        String refused = file(
                "refused.yaml",
                TINY.replace("timeline: [", "timeline: [" + steps).replace("20/s", "100/s"));

        assertThat(told(3, refused, "--seeds=1", "--gate", "--repeat=0", "--floor=canary=0"))
                .contains(
                        "served: no write of kv is acknowledged after the faults; see biplane replay "
                                + refused + " --seed 1");
    }

    @Test
    @Tag("slow")
    void nodes_that_never_come_back_are_no_fault_that_lasts() throws IOException {
        String dead = file("dead.yaml", """
                scenario: dead
                horizon: 25s
                clusters: { e: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 4/s, keys: 5 } }
                timeline:
                  - { at: 500ms, id: a, kill: n3 }
                  - { at: 4s, id: b, damage_disk: { node: n2, store: log } }
                  - { after: b, id: c, kill: [n1, n2], for: 200ms }
                expect: { always: [raft_safety] }
                """);

        assertThat(told(3, dead, "--seeds=1", "--gate", "--repeat=0", "--floor=canary=0"))
                .contains("served: kv ends amid an outage");
    }

    @Test
    @Tag("slow")
    void a_load_of_which_some_clients_never_get_in_again_is_not_served() throws IOException {
        String full = file("full.yaml", """
                scenario: full
                horizon: 10s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 8/s, keys: 20, timeout: 1s } }
                timeline:
                  - at: 1s
                    set_setting:
                      { virtual_cluster: main, setting: server.max_connections_per_gateway, value: 1 }
                  - { at: 2s, connection_storm: kv }
                expect: { always: [no_lost_writes(kv)] }
                """);

        assertThat(told(3, full, "--seeds=1", "--gate", "--repeat=0", "--floor=canary=0"))
                .contains("served: kv has errors to its end: no answer within");
    }

    @Test
    @Tag("slow")
    void operations_that_the_end_of_a_run_cuts_off_are_no_errors_to_its_end() throws IOException {
        String hasty = file(
                "hasty.yaml",
                TINY.replace(
                                "clients: 1, rate: 20/s, keys: 5",
                                "clients: 12, rate: 100/s, keys: 500")
                        + "grace: 0s\nnetwork: { clients: 30ms }\n");

        told(0, hasty, "--seeds=1", "--gate", "--repeat=0", "--floor=canary=0");
    }

    @Test
    void what_a_variant_has_broken_stands_when_the_budget_ends_in_the_next() throws IOException {
        String two = file("two.yaml", BROKEN + "compare: { horizon: [1s, 2s] }\n");
        AtomicLong now = new AtomicLong();
        Session session =
                behindEachVariant(new Session().with(now::get), () -> now.set(3_600_000_000_000L));

        assertThat(told(session, 1, two, "--seeds=1", "--budget=1m"))
                .contains("kv.p99 < 1us", "not run in a fresh process");

        AtomicLong made = new AtomicLong();
        Session resumed = new Session();
        told(
                session(resumed, seed -> {
                    made.incrementAndGet();
                    resumed.interruption().signal();
                }),
                130,
                two,
                "--seeds=1",
                "--resume=" + current());
        assertThat(made).as("runs that are made again").hasValue(1);
    }

    @Test
    @Tag("slow")
    void a_load_that_ends_amid_an_outage_is_not_served() throws IOException {
        // The leaseholder answers a few reads before all clients wait for writes. The horizon
        // leaves restarted nodes the time to start, for which their old leases have to expire.
        String text = """
                scenario: late
                horizon: 10s
                clusters: { e: { nodes: 3, storage: heap, replicas: { main.kv: [n1, n2, n3] } } }
                load: { kv: { workload: kv, clients: 6, rate: 30/s, keys: 20, read_percent: 80 } }
                timeline:
                  - { at: 0s, transfer_lease: { range: main.kv, to: n1 } }
                  - { at: 1s, kill: [n2, n3]%s }
                expect: { always: [linearizable(kv)] }
                """;
        String lost = file("lost.yaml", text.formatted(""));
        String back = file("back.yaml", text.formatted(", for: 200ms"));

        assertThat(told(3, lost, "--seeds=1", "--gate", "--repeat=0", "--floor=canary=0"))
                .contains(
                        "served again after the last fault in 0 of 1 runs",
                        "kv ends amid an outage");
        told(0, back, "--seeds=1", "--gate", "--repeat=0", "--floor=canary=0");
    }

    @Test
    @Tag("slow")
    void a_load_of_which_one_range_stays_dark_is_not_served() throws IOException {
        String half = file("half.yaml", """
                scenario: half
                horizon: 18s
                clusters:
                  e:
                    nodes: 5
                    storage: heap
                    virtual_clusters: { main: { ranges: 2 } }
                    replicas: { main.kv/1: [n1, n2, n3], main.kv/2: [n3, n4, n5] }
                load: { kv: { workload: kv, clients: 6, rate: 6/s, keys: 10, timeout: 1s } }
                timeline: [{ at: 100ms, kill: [n1, n2] }]
                expect: { always: [linearizable(kv)] }
                """);

        assertThat(told(3, half, "--seeds=1", "--gate", "--repeat=0", "--floor=canary=0"))
                .contains("served again after the last fault in 0 of 1 runs");
    }

    @Test
    void a_seed_is_forgotten_only_when_it_holds_with_the_same_flags() throws IOException {
        String tiny = file("tiny.yaml", TINY);
        Path corpus = Path.of(file("store/swarm-corpus.tsv", "1\tx --set horizon=2s\t" + tiny));
        String again = folder + "/./tiny.yaml";

        told(0, tiny, "--seeds=1", "--repeat=0");
        assertThat(corpus).content().contains("--set horizon=2s");
        assertThat(told(0, again, tiny, "--seeds=1", "--repeat=0", "--set", "horizon=2s"))
                .contains("1 of 1");
        assertThat(corpus).isEmptyFile();
    }

    @Test
    void a_run_on_a_full_disk_does_not_blame_the_simulator() throws IOException {
        Session full = session(new Session(), seed -> {
            throw new UncheckedIOException(new IOException("No space left on device"));
        });

        assertThat(full.run("run", file("tiny.yaml", TINY))).isEqualTo(2);
        assertThat(full.err()).contains("cannot write results to", "No space left");
    }

    @Test
    void a_seed_keeps_a_fault_beside_work_that_repeats() throws IOException {
        String busy = file(
                "busy.yaml",
                TINY.replace(
                        "timeline: [",
                        "timeline: [{ every: 200ms, between: [100ms, 400ms], id: work, sql: SELECT 1 }, "));
        told(0, busy, "--seeds=1..8", "--repeat=0");

        assertThat(Files.readAllLines(folder.resolve("store/latest/seeds.tsv")).subList(1, 9))
                .allMatch(line -> line.contains("pause"));
    }

    @Test
    @Tag("slow")
    void no_file_makes_up_for_the_runs_of_another() throws IOException {
        String quick = file("quick.yaml", TINY);
        String slow = file("slow.yaml", TINY);

        assertThat(told(
                        slowWith("slow.yaml"),
                        3,
                        quick,
                        slow,
                        "--seeds=1..2",
                        "--repeat=0",
                        "--seed-budget=1s",
                        "--floor=runs=2"))
                .contains("runs: 0 of " + slow + " came to a verdict, 1 of each file have to");
    }

    @Test
    void a_file_may_be_called_as_the_links_of_the_store() throws IOException {
        Session session = session(new Session(), seed -> {});
        assertThat(session.run("run", file("latest.yaml", TINY)))
                .as(session.err())
                .isZero();
        assertThat(folder.resolve("store/latest/junit.xml")).isRegularFile();
    }

    @Test
    void no_file_makes_up_for_what_another_has_not_tried() throws IOException {
        String good = file("good.yaml", TINY);
        String idle = file("idle.yaml", TINY.replace("at: 300ms", "when: dead(n1)"));
        String blind = file(
                "blind.yaml",
                TINY.replace("pause: n1,", "disk_stall: n1,")
                        .replace("50 }", "50, default_checks: false }")
                        .replace("no_lost_writes(kv)", "raft_safety"));
        String unjudged = file("unjudged.yaml", TINY.replace("kv.p99", "kv.span.p99"));

        assertThat(told(3, good, idle, blind, unjudged, "--seeds=1", "--gate", "--repeat=0")
                        .replaceAll("(?s).*NOT TRIED ENOUGH", ""))
                .contains("pause took effect with no seed of " + idle)
                .contains(blind + " with seed 1: found by nothing")
                .contains("nothing with which to check 'kv.span.p99 < 5s' with any seed of "
                        + unjudged)
                .doesNotContain(good);
    }

    @Test
    @Tag("slow")
    void runs_of_each_file_are_made_again() throws IOException {
        told(0, file("one.yaml", TINY), file("two.yaml", TINY), "--seeds=1..2", "--repeat=2");

        assertThat(Files.readAllLines(current().resolve("results.jsonl")))
                .filteredOn(line -> line.contains("\"same\""))
                .satisfiesExactly(
                        line -> assertThat(line).contains("one.yaml"),
                        line -> assertThat(line).contains("two.yaml"));
    }

    @Test
    @Tag("slow")
    void a_swarm_of_few_runs_makes_one_again() throws IOException {
        Session session = session(new Session().withRealChildren(), seed -> {});

        assertThat(told(session, 0, file("tiny.yaml", TINY), "--seeds=1..2"))
                .containsPattern("same in another process +1 of 1");
    }

    @Test
    void a_failure_with_sql_files_is_confirmed_and_its_folder_replays_without_them()
            throws IOException {
        String schema = file("schema.sql", "CREATE TABLE t (k INT)");
        String script = file("add.sql", "INSERT INTO t VALUES (:iteration)");
        String scenario = file("own.yaml", """
                scenario: own
                horizon: 1s
                clusters: { e: { nodes: 1, storage: heap } }
                setup: schema.sql
                load: { app: { workload: sql, clients: 1, rate: 10/s, scripts: { add.sql: 1 } } }
                expect: { always: [{ name: empty, sql: SELECT k FROM t, rows: [] }] }
                """);

        Session swarm = session(new Session().withRealChildren(), seed -> {});
        assertThat(told(swarm, 1, scenario, "--seeds=1"))
                .contains("sql(empty)", "reproduced in a fresh process")
                .doesNotContain("has changed", "not run in a fresh process");

        Path run = current().resolve("failures/own-s1/latest").toRealPath();
        for (String path : List.of(schema, script, scenario)) {
            Files.delete(Path.of(path));
        }
        Session replay = session(new Session(), seed -> {});
        assertThat(replay.run("replay", run.toString())).as(replay.err()).isEqualTo(1);
        assertThat(replay.out()).contains("sql(empty)");
    }

    /** The files change while it runs, so that no other process is started. */
    @Test
    void files_of_one_name_are_told_apart_and_one_that_has_changed_is_no_divergence()
            throws IOException {
        String one = file("my own/bad.yaml", BROKEN);
        String other = file("other/bad.yaml", BROKEN);
        Session editing = session(new Session(), seed -> {
            try {
                Files.writeString(Path.of(one), TINY);
                Files.deleteIfExists(Path.of(other));
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
        });

        assertThat(told(editing, 1, one, other, "--seeds=1"))
                .contains("broken   " + other + " seed 1", one + " has changed since")
                .contains("biplane replay '" + one + "' --seed 1");
        assertThat(current().resolve("failures/1-bad-s1/bad.yaml")).hasContent(BROKEN);
        assertThat(current().resolve("failures/2-bad-s1/bad.yaml")).hasContent(BROKEN);
        assertThat(current().resolve("junit.xml")).content().contains("swarm " + other);
    }

    @Test
    void the_run_of_a_file_whose_name_needs_quotes_is_made_again() throws IOException {
        String file = file("it's mine.yaml", TINY);
        Session session = session(new Session(), seed -> {});

        assertThat(session.run("run", file, "--seed=1", "-q")).isZero();
        assertThat(session.run("explain", current().toString())).isZero();
        assertThat(session.out()).contains("it'\\''s mine.yaml' --seed 1");
        assertThat(session.err()).contains("running " + file + " with seed 1 again");
    }

    @Test
    @Tag("slow")
    void an_interrupted_swarm_is_not_green_and_a_damaged_journal_costs_one_run()
            throws IOException {
        String file = file("tiny.yaml", TINY);
        assertThat(told(interruptedAt(4), 130, file, "--seeds=1..4"))
                .contains("continue with --resume", "INTERRUPTED  3 of 4 runs");
        assertThat(current().resolve("results.jsonl")).content().hasLineCount(3);
        assertThat(current().resolve("junit.xml")).content().contains("interrupted: after 3 of 4");
        Path journal = current().resolve("journal.jsonl");
        List<String> lines = new ArrayList<>(Files.readAllLines(journal));
        lines.set(2, lines.get(2).substring(0, 40));
        lines.add(lines.get(1));
        Files.write(journal, lines);
        List<Long> made = new ArrayList<>();

        assertThat(told(
                        session(new Session(), made::add),
                        0,
                        file,
                        "--seeds=1..4",
                        "--repeat=0",
                        "--resume=" + current()))
                .contains("journal.jsonl:3 is damaged", "HELD  4 of 4 runs");
        assertThat(made).containsExactly(2L, 4L);
    }

    @Test
    @Tag("slow")
    void a_gate_that_is_interrupted_behind_its_last_run_goes_on() throws IOException {
        String file = file("tiny.yaml", TINY);
        Session session = new Session();
        AtomicLong runs = new AtomicLong();
        session(session, seed -> {
            if (runs.incrementAndGet() == 2) {
                session.interruption().signal();
            }
        });

        told(session, 130, file, "--seeds=1", "--gate");
        told(0, file, "--seeds=1", "--repeat=0", "--gate", "--resume=" + current());
    }

    @Test
    void a_swarm_that_is_not_the_one_to_resume_is_told_what_that_was() throws IOException {
        String file = file("tiny.yaml", TINY);
        told(interruptedAt(1), 130, file, "--seeds=1..2", "--set", "horizon=2s");
        String resume = "--resume=" + current().toRealPath();

        assertThat(told(2, file, "--seeds=1..2", resume))
                .contains("It was '" + file + " --seeds 1..2 --set horizon=2s' with the build ");
        file("tiny.yaml", BROKEN);
        assertThat(told(2, file, "--seeds=1..2", "--set", "horizon=2s", resume))
                .contains("the text of a file has changed");
    }

    @Test
    void a_swarm_has_told_its_folder_before_its_first_run() throws IOException {
        Session session = new Session();
        List<String> before = new ArrayList<>();
        session(session, seed -> before.add(session.out()));

        told(session, 0, file("tiny.yaml", TINY), "--seeds=1", "--repeat=0", "-q");

        assertThat(before.get(0))
                .contains("folder " + current().resolveSibling(Files.readSymbolicLink(current())));
    }

    /** Results name their file, also in each check: another process has to come to the same. */
    @Test
    @Tag("slow")
    void a_swarm_goes_on_with_its_file_under_another_path() throws IOException {
        told(interruptedAt(2), 130, file("a \"b\"/tiny.yaml", TINY), "--seeds=1..2");
        String resume = "--resume=" + current().toRealPath();
        told(2, file("other.yaml", TINY), "--seeds=1..2", resume);
        List<Long> made = new ArrayList<>();
        Session moved = session(new Session(), made::add);

        assertThat(told(moved, 0, file("tiny.yaml", TINY), "--seeds=1..2", "--repeat=1", resume))
                .containsPattern("same in another process +2 of 2");
        assertThat(made).containsExactly(2L);
    }

    @Test
    void a_step_that_fired_with_no_seed_is_named_without_a_gate() throws IOException {
        String file = file("waits.yaml", """
                scenario: waits
                horizon: 1s
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 1, rate: 20/s } }
                timeline:
                  - { at: 100ms, id: early, mark: early }
                  - { when: down(n1), id: late, sql: { virtual_cluster: main, statement: SELECT 1 } }
                """);

        assertThat(told(0, file, "--seeds=1", "--repeat=0"))
                .contains("STEPS that never fired\n    late\n");
        assertThat(current().resolve("summary.html")).content().contains("that never fired: late<");
    }

    @Test
    void a_decision_that_no_seed_has_taken_is_named() throws IOException {
        String file = file("decided.yaml", TINY + "decisions: [disk.n1/0=0, disk.n1/999999=0]\n");

        assertThat(told(0, file, "--seeds=1..2", "--repeat=0"))
                .contains("DECISIONS that no seed used\n    disk.n1/999999=0\n");
        assertThat(current().resolve("summary.html"))
                .content()
                .contains("no seed used: disk.n1/999999=0<");
    }

    @Test
    void the_distributions_of_a_file_know_the_seeds_that_were_given_up() throws IOException {
        AtomicLong step = new AtomicLong();
        AtomicLong now = new AtomicLong();
        Session slow = session(new Session(), seed -> step.set(seed == 2 ? 1_000_000_000L : 0))
                .with(() -> now.addAndGet(step.get()));

        told(slow, 0, file("tiny.yaml", TINY), "--seeds=1..2", "--repeat=0", "--seed-budget=3s");

        assertThat(current().resolve("1-tiny/seeds.tsv")).content().contains("\n2\t\tRAN_OUT\t");
        assertThat(current().resolve("1-tiny/summary.json"))
                .content()
                .containsIgnoringWhitespaces(
                        "\"seeds_given_up\": [2]", "\"verdict\": \"inconclusive\"");
    }

    @Test
    void the_files_of_a_swarm_tell_its_budget_from_an_interruption() throws IOException {
        String file = file("tiny.yaml", TINY);
        AtomicLong now = new AtomicLong();
        Session late =
                session(new Session().with(now::get), seed -> now.addAndGet(40_000_000_000L));

        told(late, 0, file, "--seeds=1..3", "--budget=1m", "--repeat=0");
        assertThat(current().resolve("1-tiny/summary.json"))
                .content()
                .containsIgnoringWhitespaces("\"verdict\": \"inconclusive\"");
        for (String page : List.of("summary.html", "1-tiny/summary.html")) {
            assertThat(current().resolve(page))
                    .content()
                    .contains("; the budget ended the swarm, 3 were wanted");
        }

        told(interruptedAt(2), 130, file, "--seeds=1..3");
        assertThat(current().resolve("1-tiny/summary.json")).content().contains("interrupted");
        assertThat(current().resolve("summary.html")).content().doesNotContain("the budget");
    }

    @Test
    void the_distributions_of_a_file_know_the_seeds_that_were_vacuous() throws IOException {
        String idle = file(
                "idle.yaml",
                TINY.replace("pause: n1, for: 50ms", "transfer_lease: { range: main.kv, to: n1 }")
                        .replace("at: 300ms,", "every: 200ms, between: [100ms, 400ms],"));

        told(0, file("tiny.yaml", TINY), idle, "--seeds=1", "--repeat=0");

        assertThat(current().resolve("1-tiny/seeds.tsv")).content().contains("\n1\t\tPASSED\t");
        assertThat(current().resolve("2-idle/seeds.tsv")).content().contains("\n1\t\tVACUOUS\t");
        assertThat(current().resolve("2-idle/summary.json"))
                .content()
                .containsIgnoringWhitespaces("\"seeds_vacuous\": [1]");
    }

    @Test
    void what_ran_out_is_made_again_with_the_budget_of_the_next_process() throws IOException {
        String file = file("tiny.yaml", TINY);
        AtomicLong now = new AtomicLong();
        Session slow = interruptedAt(2).with(() -> now.addAndGet(1_000_000_000L));
        assertThat(told(slow, 130, file, "--seeds=1..2", "--seed-budget=3s")).contains("1 ran out");

        assertThat(told(0, file, "--seeds=1..2", "--repeat=0", "--resume=" + current()))
                .contains("HELD  2 of 2 runs\n");
    }

    @Test
    void a_swarm_that_goes_on_elsewhere_keeps_the_draws_of_its_corpus() throws IOException {
        String file = file("tiny.yaml", TINY);
        file("store/swarm-corpus.tsv", "2\tunknown\t" + file + "\t7,9,4@0.5s\n");
        AtomicLong now = new AtomicLong();
        Session late = session(new Session(), seed -> {}).with(() -> now.addAndGet(1_000_000_000L));
        assertThat(told(late, 3, file, "--seeds=1..2", "--budget=1ms"))
                .contains("--budget has ended; continue with --resume");

        Path other = folder.resolve("other");
        told(0, file, "--seeds=1..2", "--repeat=0", "--resume=" + current(), "--out=" + other);

        assertThat(other.resolve("current/results.jsonl"))
                .content()
                .contains("--draws-of 7,9,4@0.5s");
    }

    @Test
    void a_gate_is_not_green_over_a_run_that_its_budget_has_ended() throws IOException {
        String tiny = file("tiny.yaml", TINY);
        String hangs = file("hangs.yaml", TINY);

        assertThat(told(
                        slowWith("hangs.yaml"),
                        3,
                        tiny,
                        hangs,
                        "--seeds=1",
                        "--seed-budget=1s",
                        "--gate",
                        "--repeat=0",
                        "--floor=runs=1",
                        "--floor=faults=0",
                        "--floor=served=0",
                        "--floor=sometimes=0"))
                .contains("give a longer --seed-budget");
    }

    @Test
    void a_file_that_is_named_in_two_ways_is_one() throws IOException {
        String file = file("tiny.yaml", TINY);
        Path link = Files.createSymbolicLink(folder.resolve("link.yaml"), Path.of(file));

        assertThat(told(0, file, link.toString(), "--seeds=1", "--repeat=0"))
                .contains("1 of 1 run");
    }

    @Test
    void draws_that_broke_a_file_with_other_flags_do_not_replace_its_own() throws IOException {
        String file = file("tiny.yaml", TINY);
        Path corpus = Path.of(
                file("store/swarm-corpus.tsv", "1\tx --nodes 5\t" + file + "\t3\n1\tx\t" + file));

        told(0, file, "--seeds=1", "--repeat=0");

        assertThat(corpus).as("its own has held").hasContent("1\tx --nodes 5\t" + file + "\t3");
    }

    @Test
    void a_gate_is_green_only_when_each_known_failure_of_a_seed_has_run() throws IOException {
        String file = file("tiny.yaml", TINY);
        file("store/swarm-corpus.tsv", "1\tx\t" + file + "\t3\n1\tx\t" + file + "\t4\n");
        String[] gate = {file, "--seeds=1", "--gate", "--repeat=0", "--floor=canary=0"};

        assertThat(told(3, gate))
                .contains("corpus: failed before, and not run in that way now: seed 1 of");
        told(0, gate);
    }

    @Test
    void a_gate_is_not_green_over_a_known_failure_that_tries_nothing_now() throws IOException {
        String file = file("idle.yaml", TINY.replace("at: 300ms", "when: dead(n1)"));
        String holds = file("tiny.yaml", TINY);
        String floors =
                "--seeds=1 --gate --repeat=0 --floor=canary=0 --floor=faults=0 --floor=served=0";
        List<String> gate = new ArrayList<>(List.of(floors.split(" ")));
        gate.addAll(List.of(file, holds));
        told(0, gate.toArray(String[]::new));

        file("store/swarm-corpus.tsv", "1\tx\t" + file);
        gate.add("--no-explore");
        assertThat(told(3, gate.toArray(String[]::new)))
                .contains("corpus: failed before, and undecided now: seed 1 of " + file);
    }

    @Test
    void draws_that_a_file_no_longer_allows_are_told_and_fail_no_gate() throws IOException {
        String file = file("changed.yaml", TINY.replace("for: 50ms }]", "for: 10ms..1300ms }]"));
        String line = "2\tx\t" + file + "\t5";
        Path corpus = Path.of(file("store/swarm-corpus.tsv", line));

        assertThat(told(0, file, "--seeds=2", "--gate", "--repeat=0", "--floor=canary=0"))
                .contains("not possible in the current file: seed 2 of");
        assertThat(corpus).hasContent(line);
    }

    @Test
    void a_gate_says_that_no_fault_is_repeated_behind_the_mark() throws IOException {
        String file = file(
                "seldom.yaml",
                TINY.replace(
                        "{ at: 300ms,",
                        "{ at: 500ms, mark: m }, { every: 1s, between: [100ms, 800ms],"));

        assertThat(told(3, file, "--seeds=1", "--from=m", "--gate", "--repeat=0"))
                .contains("faults: with seed 1 of the mark no fault is repeated after it")
                .doesNotContain("none to try");
    }

    /** Its load, whose sessions and statements alone reach all that, has ended at the mark. */
    @Test
    void what_all_seeds_have_before_the_mark_is_not_reached_by_each() throws IOException {
        String file = file(
                "early.yaml",
                TINY.replace("50 }", "50, until: 400ms }")
                                .replace("{ at: 300ms,", "{ at: 700ms, mark: m }, { at: 800ms,")
                                .replace("always: [no_lost_writes(kv)]", "sometimes: [plan_cold]")
                        + "buggify: sql.plan_forgotten\ndecisions: [buggify=0, buggify.sql.plan_forgotten@0s/0=1]\n");
        String flags = "--seeds=1..2 --repeat=0 --floor=canary=0 --floor=served=0"
                + " --floor=plan_cold=1 --floor=sql.plan_forgotten=1";
        List<String> gate = new ArrayList<>(List.of(flags.split(" ")));
        gate.add(file);
        told(0, gate.toArray(String[]::new));

        gate.add("--from=m");
        assertThat(told(3, gate.toArray(String[]::new)))
                .contains("operations: 0 were acknowledged")
                .contains("plan_cold: was reached in 0 runs")
                .contains("sql.plan_forgotten: was reached in 0 runs")
                .as("what a script has to lead to is seen, once")
                .containsPattern("plan_cold +1 of 2")
                .doesNotContain("sometimes: ");
    }

    @Test
    void a_point_that_fires_in_the_set_up_alone_is_not_reached() throws IOException {
        String file = file(
                "early.yaml",
                TINY
                        + "buggify: proposal.twice, raft.small_messages\ndecisions: [buggify=0, buggify.proposal.twice/0=1, buggify.raft.small_messages/0=1]\n");
        Session run = session(new Session(), seed -> {});
        assertThat(run.run("run", file, "--summary=full"))
                .as(run.out() + run.err())
                .isZero();
        assertThat(run.out()).contains("proposal.twice 1");

        assertThat(told(
                        3,
                        file,
                        "--seeds=1",
                        "--repeat=0",
                        "--floor=canary=0",
                        "--floor=proposal.twice=1",
                        "--floor=raft.small_messages=1"))
                .contains("proposal.twice: was reached in 0 runs")
                .as("it holds for as long as its replica lives")
                .doesNotContain("raft.small_messages: was");
    }

    /** Time passes fast while that file runs, and not at all otherwise. */
    private Session slowWith(String name) {
        AtomicLong step = new AtomicLong();
        AtomicLong now = new AtomicLong();
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        return session(new Session().with(() -> now.addAndGet(step.get())), seed -> {})
                .with((request, observer) -> {
                    step.set(request.header().file().endsWith(name) ? 2_000_000_000L : 0);
                    try {
                        return real.run(request, observer);
                    } finally {
                        step.set(0);
                    }
                });
    }

    /** The budget of its run ends while the first of two variants is judged. */
    private Session slowBehindTheFirstVariant() {
        AtomicLong step = new AtomicLong();
        AtomicLong now = new AtomicLong();
        return behindEachVariant(
                new Session().with(() -> now.addAndGet(step.get())),
                () -> step.set(2_000_000_000L));
    }

    private Session behindEachVariant(Session session, Runnable action) {
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        RunObserver acting = new RunObserver() {
            @Override
            public void variantEnded(VariantResult result) {
                action.run();
            }
        };
        return session(session, seed -> {}).with((request, observer) -> real.run(request, acting));
    }

    @Test
    void a_run_whose_second_variant_was_not_begun_has_not_held() throws IOException {
        String file = file("two.yaml", TINY + COMPARED);

        assertThat(told(slowBehindTheFirstVariant(), 3, file, "--seeds=1", "--seed-budget=1s"))
                .contains("1 ran out");
        assertThat(current().resolve("junit.xml")).content().contains("none passed");
        told(0, file, "--seeds=1", "--repeat=0", "--resume=" + current());
    }

    @Test
    @Tag("slow")
    void what_the_first_variant_has_broken_stands_without_the_second() throws IOException {
        String file = file("two.yaml", BROKEN + COMPARED);

        assertThat(told(slowBehindTheFirstVariant(), 1, file, "--seeds=1", "--seed-budget=1s"))
                .containsPattern("same in another process +1 of 1");
    }

    @Test
    void a_gate_whose_budget_ends_behind_its_last_run_goes_on() throws IOException {
        String file = file("tiny.yaml", TINY);
        AtomicLong now = new AtomicLong();
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Session late = session(new Session().with(now::get), seed -> {})
                .with((request, observer) -> {
                    RunResult result = real.run(request, observer);
                    now.set(120_000_000_000L);
                    return result;
                });

        assertThat(told(late, 3, file, "--seeds=1", "--gate", "--budget=1m"))
                .contains("budget: it ended");
        told(0, file, "--seeds=1", "--repeat=0", "--gate", "--resume=" + current());
    }

    @Test
    @Tag("slow")
    void a_run_that_took_another_course_is_not_forgotten_by_the_next_process() throws IOException {
        String file = file("tiny.yaml", TINY);

        Session session = new Session();
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        session(session, seed -> {}).with((request, observer) -> {
            if (request.canary().isPresent()) {
                session.interruption().signal();
            }
            RunResult result = real.run(request, observer);
            boolean isOther = request.header().first().seed() == 1;
            return isOther ? new RunResult(result.header(), List.of(), result.verdict()) : result;
        });

        assertThat(told(session, 130, file, "--seeds=1..2", "--gate", "--repeat=1"))
                .contains("DIVERGED");
        told(5, file, "--seeds=1..2", "--repeat=0", "--resume=" + current());
    }

    @Test
    void a_process_that_has_stood_still_has_not_used_up_a_seeds_budget() throws IOException {
        AtomicLong now = new AtomicLong();
        Session stopped = session(new Session().with(now::get), seed -> now.set(60_000_000_000L));

        told(stopped, 0, file("tiny.yaml", TINY), "--seeds=1", "--repeat=0", "--seed-budget=20s");
    }

    @Test
    @Tag("slow")
    void a_failure_that_was_confirmed_is_not_again_and_keeps_its_report() throws IOException {
        String file = file("bad.yaml", BROKEN);
        told(interruptedAt(2), 130, file, "--seeds=1..2");
        Path report = Path.of("failures/bad-s1/latest/report.html");
        Files.writeString(current().resolve(report), "of the first process");

        told(interruptedAt(2), 130, file, "--seeds=1..2", "--resume=" + current());

        assertThat(current().resolve(report)).hasContent("of the first process");
        assertThat(current().resolve("journal.jsonl")).content().hasLineCount(2);
    }

    @Test
    @Tag("slow")
    void a_confirmation_that_was_owed_is_written_down_and_waits_for_a_budget() throws IOException {
        String file = file("bad.yaml", BROKEN);
        told(interruptedAt(2), 130, file, "--seeds=1..2");
        Path journal = current().resolve("journal.jsonl");
        Files.writeString(journal, Files.readString(journal).replace("SAME", "MISSING"));

        AtomicLong now = new AtomicLong();
        Session late =
                session(new Session().with(() -> now.addAndGet(120_000_000_000L)), seed -> {});
        told(late, 1, file, "--seeds=1..2", "--budget=1m", "--resume=" + current());
        assertThat(current().resolve("failures/bad-s1")).doesNotExist();

        told(interruptedAt(2), 130, file, "--seeds=1..2", "--resume=" + current());
        assertThat(current().resolve("journal.jsonl")).content().contains("SAME");
    }
}
