package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.ChangesSeen;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Workload;
import io.biplane.testkit.Golden;

import org.apache.maven.plugins.surefire.report.ReportTestCase;
import org.apache.maven.plugins.surefire.report.ReportTestSuite;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Semaphore;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code biplane swarm}: what it finds, what it is worth, and that none of it is lost. */
class SwarmTest {
    /** Seeds 1 and 3 cut the client's load longer than the bound allows. */
    private static final String SMALL = """
            scenario: a small cluster with faults
            horizon: 4s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
            timeline:
              - { at: 1s, id: crash, kill: { node: leaseholder(main.kv) }, for: 500ms }
              - { at: 1s, id: still, pause: n2, for: 500ms }
            expect:
              sometimes: [%s]
              overall: { kv.unavailable: < %s }
            """;

    @TempDir
    private Path folder;

    private Path scenario(String bound) throws Exception {
        return scenario("lease_acquired", bound);
    }

    /** The bound is decided with each seed, so that none runs out. */
    private Path outlastingItsOutage(String sometimes) throws Exception {
        Path file = scenario(sometimes, "20s");
        return Files.writeString(
                file, Files.readString(file).replace("horizon: 4s", "horizon: 8s"));
    }

    private Path scenario(String sometimes, String bound) throws Exception {
        return Files.writeString(
                folder.resolve("small.yaml"),
                String.format(java.util.Locale.ROOT, SMALL, sometimes, bound),
                StandardCharsets.UTF_8);
    }

    private Session session(String store) {
        return new Session()
                .with("BIPLANE_OUT", folder.resolve(store).toString())
                .with("LANG", "C.UTF-8");
    }

    /** Nothing is made again: another process would not have the engine of a test. */
    private int run(Session session, String... more) {
        List<String> arguments = new ArrayList<>(
                List.of("swarm", folder.resolve("small.yaml").toString(), "--repeat", "0"));
        arguments.addAll(List.of(more));
        return session.run(arguments.toArray(String[]::new));
    }

    /** Files of the latest swarm, those of single failures apart. */
    private Map<String, String> files(String store) throws Exception {
        Path latest = folder.resolve(store).resolve("latest").toRealPath();
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> walk = Files.walk(latest)) {
            for (Path file : walk.filter(Files::isRegularFile).toList()) {
                String name = latest.relativize(file).toString();
                if (!name.startsWith("failures")
                        && !List.of("biplane.log", "timings.json").contains(name)) {
                    files.put(name, Files.readString(file));
                }
            }
        }
        return files;
    }

    /**
     * A broken seed is run again in another process, whose report is complete; the next swarm
     * begins with it; and what the files say does not depend on how many ran at a time.
     *
     * <p>Seen to fail with seed 1, whose clocks drift, while a leader's promise was worked out anew
     * by whoever looked at it first, the report's pictures included.
     */
    @Test
    @Tag("slow")
    void what_is_broken_is_confirmed_and_comes_first_the_next_time() throws Exception {
        scenario("1ms");
        Session one = session("a");
        assertThat(run(
                        one,
                        "--seeds",
                        "1..3",
                        "--jobs",
                        "1",
                        "--set",
                        "load.kv.keys=4",
                        "--annotate",
                        "github"))
                .as(one.out() + one.err())
                .isEqualTo(1);
        assertThat(one.out())
                .contains(
                        "broken   small seed 2  kv.unavailable < 1ms  (reproduced in a fresh process)")
                .contains("small.yaml --seed 1 --set load.kv.keys=4 --swarm")
                .contains("shrink  biplane shrink ", "seeds per core-hour")
                .containsPattern("::error file=.*small.yaml,line=10,.*kv.unavailable.* of 3 runs");
        assertThat(folder.resolve("a/latest/failures/small-s2/latest/report.html"))
                .exists();
        assertThat(folder.resolve("a/latest/summary.html"))
                .content()
                .contains("<a href=\"failures/small-s2/latest/report.html\">2</a>");
        assertThat(files("a"))
                .containsKeys("summary.html", "summary.json", "junit.xml", "seeds.tsv")
                .hasEntrySatisfying(
                        "results.jsonl",
                        lines -> assertThat(lines.lines())
                                .hasSize(3)
                                .allMatch(line -> line.contains("\"repeated\":\"same\"")));
        assertThat(SurefireReport.of(folder.resolve("a/latest/failures/small-s2/latest/junit.xml"))
                        .values())
                .flatMap(ReportTestSuite::getTestCases)
                .filteredOn(ReportTestCase::hasFailure)
                .singleElement()
                .matches(bound -> bound.getName().contains("kv.unavailable")
                        && bound.getFailureMessage().startsWith("biplane replay "));
        assertThat(SurefireReport.of(folder.resolve("a/latest/junit.xml"))
                        .get("swarm.small")
                        .getTestCases())
                .hasSize(3)
                .allMatch(seed -> seed.hasFailure()
                        && seed.getFailureMessage().startsWith("biplane replay ")
                        && seed.getFailureMessage().contains("--" + seed.getName()));

        List<Long> order = new ArrayList<>();
        Session again = session("a").with((request, observer) -> {
            order.add(request.header().first().seed());
            return Canned.PASSING.run(request, observer);
        });
        outlastingItsOutage("lease_acquired");
        assertThat(run(again, "--seeds", "2..5", "--jobs", "1")).isEqualTo(0);
        assertThat(order).containsExactly(2L, 3L, 4L, 5L);
        assertThat(folder.resolve("a/swarm-corpus.tsv"))
                .as("with other flags they are other runs")
                .content()
                .hasLineCount(3);
        assertThat(run(
                        session("a").with(Canned.PASSING),
                        "--seeds",
                        "2..3",
                        "--jobs",
                        "1",
                        "--set",
                        "load.kv.keys=4"))
                .isEqualTo(0);
        assertThat(folder.resolve("a/swarm-corpus.tsv"))
                .as("seeds that held since are forgotten")
                .content()
                .startsWith("1\t")
                .hasLineCount(1);
        Files.writeString(
                folder.resolve("a/swarm-corpus.tsv"), "4\tx\t" + folder.resolve("small.yaml"));
        order.clear();
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Session known = session("a").with((request, observer) -> {
            order.add(request.header().first().seed());
            return real.run(request, observer);
        });
        assertThat(run(known, "--seeds", "2..5", "--jobs", "1")).isEqualTo(0);
        assertThat(order).containsExactly(4L, 2L, 3L, 5L);
        assertThat(known.err()).contains("has seeds that failed with another build (x)");
        assertThat(again.err()).doesNotContain("another build");
        Map<String, String> alone = files("a");
        assertThat(run(session("b"), "--seeds", "2..5", "--jobs", "2")).isEqualTo(0);
        assertThat(files("b")).isEqualTo(alone);
    }

    /** The same run with another trace, or other traffic. */
    private static RunResult with(
            RunResult result, VariantResult.Trace trace, VariantResult.Traffic traffic) {
        VariantResult only = result.variants().get(0);
        VariantResult changed = new VariantResult(
                only.variant(),
                only.verdict(),
                trace,
                traffic,
                only.findings(),
                only.course(),
                only.details());
        return new RunResult(result.header(), List.of(changed), result.verdict());
    }

    /** Reads or writes, as the clock of the machine says. */
    static final class Hasty implements Workload {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABLE numbers (id INT8 PRIMARY KEY)");
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return System.nanoTime() / 64 % 2 == 0
                    ? ClientOperation.read(
                            "look",
                            "SELECT count(*) FROM numbers",
                            List.of(),
                            0L,
                            rows -> rows.get(0).get(0))
                    : ClientOperation.write(
                            "add",
                            "UPSERT INTO numbers VALUES ($1)",
                            List.of((int) number),
                            number);
        }
    }

    /** Seen to fail with a comparison that finds all runs the same. */
    @Test
    @Tag("slow")
    void some_runs_are_made_again_by_another_process() throws Exception {
        Path file = outlastingItsOutage("lease_acquired");
        Session same = session("a");
        assertThat(same.run("swarm", file.toString(), "--seeds", "1..4", "--repeat", "2"))
                .as(same.out() + same.err())
                .isZero();
        assertThat(same.out()).containsPattern("same in another process +2 of 2");
        // The budget ends the search with its third run, and has time left for the repetition.
        long[] now = {0};
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Session late = session("c").with(() -> now[0]).with((request, observer) -> {
            now[0] += 10_000_000_000L;
            return real.run(request, observer);
        });
        assertThat(late.run("swarm", file.toString(), "--repeat=2", "--jobs=1", "--budget=1m"))
                .isZero();
        assertThat(late.out()).containsPattern("same in another process +1 of 1");
        assertThat(files("a")).doesNotContainKey("repeated/output.txt");

        Files.writeString(
                file,
                Files.readString(file)
                        .replace("workload: kv", "workload: " + Hasty.class.getName())
                        .replace(", keys: 5", ""));
        Session other = session("b");
        assertThat(other.run(
                        "swarm",
                        file.toString(),
                        "--seeds",
                        "1..2",
                        "--repeat",
                        "2",
                        "--annotate=github"))
                .as(other.out() + other.err())
                .isEqualTo(5);
        assertThat(other.out())
                .containsPattern("same in another process +0 of 1")
                .containsPattern("DIVERGED in another process: .*--seed 2 --swarm")
                .containsPattern("replay  biplane replay .*--seed 2")
                .containsPattern("::error .*seed 2 diverged");
        assertThat(files("b").get("junit.xml")).contains("failures=\"1\"", "diverged");
    }

    /**
     * Nothing is simulated; new things are rare, and come from few seeds.
     *
     * @param made what was run, by seed
     */
    private ScenarioEngine quick(Map<Long, String> made) throws Exception {
        scenario("20s");
        return (request, observer) -> {
            long seed = request.header().first().seed();
            made.put(seed, request.header().scenarios().toString());
            RunResult result = Canned.PASSING.run(request, observer);
            return result.variants().isEmpty()
                    ? result
                    : reaching(result, request, "state.s" + Long.numberOfTrailingZeros(seed));
        };
    }

    /** Each of those runs can be had again by what the files name. */
    @Test
    @Tag("slow")
    void later_runs_have_draws_of_earlier_ones_that_reached_something_new() throws Exception {
        Map<Long, String> made = new ConcurrentSkipListMap<>();
        ScenarioEngine quick = quick(made);
        Session whole = session("a").with(quick);
        assertThat(run(whole, "--seeds", "1..520")).isZero();
        assertThat(whole.out()).containsPattern("REACHED\n.*; [0-9]+ runs explored");

        String explored = files("a")
                .get("results.jsonl")
                .lines()
                .filter(line -> line.contains("--draws-of"))
                .findFirst()
                .orElseThrow();
        Matcher again = Pattern.compile("--seed ([0-9]+) --swarm --draws-of ([0-9,@.s]+)")
                .matcher(explored);
        assertThat(again.find()).isTrue();
        String before = made.remove(Long.parseLong(again.group(1)));
        session("c")
                .with(quick)
                .run(
                        "run",
                        folder.resolve("small.yaml").toString(),
                        "--seed",
                        again.group(1),
                        "--swarm",
                        "--draws-of",
                        again.group(2));
        assertThat(made.get(Long.parseLong(again.group(1)))).isEqualTo(before);

        // Broken once by its own draws, it has those again, and is the first however late its turn.
        Files.writeString(
                folder.resolve("a/swarm-corpus.tsv"),
                again.group(1) + "\tx\t" + folder.resolve("small.yaml"));
        made.clear();
        Session known = session("a");
        known.with((request, observer) -> {
            known.interruption().signal();
            return quick.run(request, observer);
        });
        assertThat(run(known, "--seeds", "1..520", "--jobs", "1")).isEqualTo(130);
        assertThat(made)
                .containsOnlyKeys(Long.parseLong(again.group(1)))
                .doesNotContainValue(before);
    }

    /**
     * Another build learns otherwise, and might never make that run again.
     *
     * <p>Seen to fail with a corpus of seeds alone.
     */
    @Test
    @Tag("slow")
    void a_run_that_was_broken_with_draws_of_others_has_them_again() throws Exception {
        Map<Long, String> made = new ConcurrentSkipListMap<>();
        ScenarioEngine quick = quick(made);
        String file = folder.resolve("small.yaml").toString();
        session("x")
                .with(quick)
                .run("run", file, "--seed", "3", "--swarm", "--draws-of", "17,402,9@0.5s");
        String drawn = made.remove(3L);
        Path corpus = Files.createDirectory(folder.resolve("a")).resolve("swarm-corpus.tsv");
        Files.writeString(corpus, "3\tx\t" + file + "\t17,402,9@0.5s\n");

        assertThat(run(session("a").with(quick), "--seeds", "1..3", "--no-explore"))
                .isZero();
        assertThat(made.get(3L)).as("each seed draws for itself").isNotEqualTo(drawn);
        assertThat(corpus)
                .as("which says nothing of that run")
                .content()
                .endsWith("\t17,402,9@0.5s\n");

        Session failing = session("a").with((request, observer) -> {
            RunResult result = quick.run(request, observer);
            if (request.header().first().seed() == 3) {
                // A file that has changed is not run again, which spares a process.
                assertThat(Path.of(file).toFile().delete()).isTrue();
                throw new IllegalStateException("planted");
            }
            return result;
        });
        run(failing, "--seeds", "1..3");
        assertThat(made.get(3L)).isEqualTo(drawn);
        assertThat(corpus)
                .content()
                .hasLineCount(1)
                .doesNotStartWith("3\tx\t")
                .endsWith("\t17,402,9@0.5s\n");

        scenario("20s");
        assertThat(run(session("a").with(quick), "--seeds", "1..3")).isZero();
        assertThat(corpus).as("it has held").isEmptyFile();
    }

    /**
     * Later generations are made of what earlier ones reached, whoever was quicker, and also when
     * the swarm was interrupted.
     *
     * <p>Seen to fail with a generation that learns from runs as they end, with two at a time.
     */
    @Test
    @Tag("slow")
    void what_is_learnt_depends_on_neither_threads_nor_interruptions() throws Exception {
        ScenarioEngine quick = quick(new ConcurrentSkipListMap<>());
        assertThat(run(session("a").with(quick), "--seeds", "1..600", "--jobs", "1"))
                .isZero();

        Session first = session("b");
        first.with((request, observer) -> {
            if (request.header().first().seed() == 560) {
                first.interruption().signal();
            }
            return quick.run(request, observer);
        });
        assertThat(run(first, "--seeds", "1..600", "--jobs", "2")).isEqualTo(130);
        String begun = folder.resolve("b/current").toRealPath().toString();
        assertThat(run(
                        session("b").with(quick),
                        "--seeds",
                        "1..600",
                        "--jobs",
                        "2",
                        "--resume",
                        begun))
                .isZero();
        assertThat(files("b")).isEqualTo(files("a"));

        Session plain = session("d").with(quick);
        assertThat(run(plain, "--seeds", "1..600", "--no-explore")).isZero();
        assertThat(files("d").get("results.jsonl")).doesNotContain("--draws-of");
    }

    private static RunResult reaching(RunResult result, RunRequest request, String kind) {
        VariantResult only = result.variants().get(0);
        VariantResult changed = new VariantResult(
                only.variant(),
                only.verdict(),
                only.trace(),
                only.traffic(),
                only.findings(),
                new VariantResult.Course(
                        only.course().faults(),
                        List.of(),
                        List.of(),
                        List.of(),
                        ChangesSeen.of(Map.of(
                                ChangesSeen.WHOLE_RUN,
                                Map.of(kind, new ChangesSeen.Count().add(0)))),
                        Map.of()),
                only.details());
        return new RunResult(request.header(), List.of(changed), result.verdict());
    }

    /** The real engine runs in the fresh process. */
    @Test
    @Tag("slow")
    void a_failure_that_does_not_repeat_is_a_fault_of_the_simulator() throws Exception {
        scenario("1ms");
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Session session = session("a").with((request, observer) -> {
            RunResult result = real.run(request, observer);
            VariantResult.Trace trace = result.variants().get(0).trace();
            return with(
                    result,
                    new VariantResult.Trace(
                            trace.endedAtNanos(), "0000000000000000", trace.eventCount()),
                    result.variants().get(0).traffic());
        });
        assertThat(run(session, "--seeds", "2", "--jobs", "1")).isEqualTo(5);
        assertThat(session.out()).contains("DIVERGED", "DIVERGED");
    }

    @Test
    @Tag("slow")
    void a_gate_is_not_green_before_enough_was_tried() throws Exception {
        outlastingItsOutage(
                "lease_acquired, drained, \"event(node.moved)\", \"event(session.opened)\"");
        Session gate = session("a");
        assertThat(run(
                        gate,
                        "--seeds",
                        "1..3",
                        "--jobs",
                        "1",
                        "--gate",
                        "--floor",
                        "faults=50",
                        "--floor=operations=9999",
                        "--floor=session_moved=1",
                        "--floor=node_joined=1",
                        "--floor=log.cut_early=4"))
                .isEqualTo(3);
        assertThat(gate.out())
                .contains("faults: kill took effect ", " times, the minimum is 50")
                .contains("sometimes: drained happened with no seed of ")
                .contains("sometimes: event(node.moved) happened with no seed of ")
                .contains(" were acknowledged, 9999 have to be")
                .contains(
                        "node_joined: was reached in 0 runs, the minimum is 1",
                        "log.cut_early: was")
                .doesNotContain(
                        "runs:", "served:", "sometimes: event(session.opened)", "session_moved:");
        ReportTestSuite floors =
                SurefireReport.of(folder.resolve("a/latest/junit.xml")).get("swarm.floors");
        assertThat(floors.getTestCases())
                .allMatch(ReportTestCase::hasFailure)
                .extracting(ReportTestCase::getName)
                .contains("faults", "sometimes", "operations");

        // The clock says that the budget ends while the third seed runs.
        long[] now = {0};
        Session late = session("b").with(() -> now[0]).with((request, observer) -> {
            now[0] += 25_000_000_000L;
            return Canned.PASSING.run(request, observer);
        });
        outlastingItsOutage("lease_acquired");
        assertThat(run(late, "--seeds", "1..9", "--jobs", "1", "--gate", "--budget", "1m"))
                .isEqualTo(3);
        assertThat(late.out()).contains("runs: 2 came to a verdict, 9 have to", "2 of 9 runs");
        now[0] = 0;
        assertThat(run(late, "--seeds", "1..9", "--jobs", "1", "--budget", "1m"))
                .as("without a gate a budget is how a search ends")
                .isEqualTo(0);
        String few =
                "--seeds=1..9 --jobs=1 --budget=1m --floor=runs=2 --floor=faults=0 --floor=sometimes=0 --floor=served=0 --floor=canary=0";
        now[0] = 0;
        assertThat(run(late, few.split(" "))).as("also with floors").isZero();
        now[0] = 0;
        assertThat(run(late, (few + " --gate").split(" "))).isEqualTo(3);
        assertThat(late.out()).contains("budget: it ended before the gate did");
        now[0] = 0;
        assertThat(run(late, few.replace("runs=2", "runs=5").split(" "))).isEqualTo(3);
        assertThat(late.out())
                .contains("budget: it ended before the coverage minimums were reached");
    }

    /** The lease is on n1 already, so only the variant that names n2 hands it over. */
    @Test
    void what_one_variant_saw_does_not_count_for_another() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                scenario: only one variant has a lease to hand over
                horizon: 2s
                clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 5 } }
                timeline:
                  - { at: 500ms, id: moves, transfer_lease: { range: main.kv, to: n1 } }
                compare: { timeline.moves.transfer_lease.to: [n1, n2] }
                expect:
                  sometimes: [lease_transferred with to=n1, lease_transferred with to=n2, event(lease.transferred)]
                """);
        Session gate = session("a");
        assertThat(run(gate, "--seeds", "1", "--gate", "--floor=canary=0", "--floor=served=0"))
                .as(gate.out() + gate.err())
                .isEqualTo(3);
        assertThat(gate.out())
                .contains("sometimes: lease_transferred with to=n1 happened with no seed of ")
                .contains("sometimes: event(lease.transferred) with to=n1 happened with no seed")
                .containsPattern("lease_transferred with to=n2 +1 of 1")
                .doesNotContain("to=n2 happened");
    }

    @Test
    @Tag("slow")
    void a_gate_is_not_green_when_service_does_not_come_back_or_nobody_sees_it() throws Exception {
        Path file = scenario("20s");
        String head = Files.readString(file).split("timeline:")[0] + "timeline:\n";
        Files.writeString(file, head + "  - { at: 1s, pause: n2 }\n");
        Session unhealed = session("a");
        assertThat(run(unhealed, "--seeds", "1", "--gate", "--floor=canary=0")).isEqualTo(3);
        assertThat(unhealed.out()).contains("served: no run went on after its last fault");

        Files.writeString(file, head + "  - { at: 1s, kill: [n1, n2, n3] }\n");
        Session unserved = session("b");
        assertThat(run(unserved, "--seeds", "1", "--gate", "--floor=canary=0")).isEqualTo(3);
        assertThat(unserved.out()).contains("after the last fault in 0 of 1 runs");

        // A load that asks for nothing any more is not left waiting.
        Files.writeString(
                file,
                head.replace(
                                "load: { ",
                                "load: { early: { workload: kv, clients: 1, rate: 9/s, until: 1s }, ")
                        + "  - { at: 2s, pause: n2, for: 100ms }\n");
        Session served = session("c");
        assertThat(run(served, "--seeds", "1", "--gate", "--floor=canary=0"))
                .as(served.out())
                .isZero();

        // No other node can take the replicas: the administrator waits to the end, clients do not.
        Files.writeString(
                file,
                head + "  - { at: 500ms, decommission: { node: n3, checks: skip } }\n"
                        + "  - { at: 2s, pause: n2, for: 100ms }\n");
        Session leaving = session("d");
        run(leaving, "--seeds", "1", "--floor=canary=0");
        assertThat(leaving.out()).containsPattern("served after the last fault +1 of 1");

        // The quiet window starts the node; the restart, which lasts to the end, is no part of the
        // kill.
        Files.writeString(
                file,
                head + "  - { at: 100ms, kill: n3 }\n  - { at: 3900ms, restart: n3 }\n"
                        + "budget: { quiet: [[200ms, 3800ms]] }\n");
        Session quiet = session("e");
        run(quiet, "--seeds", "1", "--floor=canary=0");
        assertThat(quiet.out()).containsPattern("served after the last fault +1 of 1");
        assertThat(folder.resolve("e/latest/summary.html")).content().contains("during kill");
    }

    /** Without room for its report, no other process is started. */
    @Test
    void a_failure_names_its_file_and_what_else_broke_though_its_report_has_no_room()
            throws Exception {
        Path other = Files.move(scenario("1ms, kv.write.max: < 1us"), folder.resolve("other.yaml"));
        scenario("1m");
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Session session = session("a").with((request, observer) -> {
            try {
                Files.writeString(folder.resolve("a/current/failures"), "");
            } catch (IOException unexpected) {
                throw new UncheckedIOException(unexpected);
            }
            return real.run(request, observer);
        });
        assertThat(run(session, other.toString(), "--seeds", "1")).isEqualTo(1);
        assertThat(session.out())
                .contains("seed 1  kv.unavailable < 1ms  (not run in a fresh process)")
                .containsSubsequence("other: 1 run, seed 1", "also failed, in 1: kv.write.max");
        assertThat(session.err()).contains("no report of seed 1 in ");
        Map<String, String> files = files("a");
        assertThat(files.get("summary.html"))
                .contains("other: kv.unavailable", "also failed, in 1: kv.write.max");
        assertThat(files.get("summary.json")).containsPattern("\"kv.write.max < 1us\" ?: 1");
        assertThat(files.get("junit.xml")).contains("; kv.write.max");
    }

    @Test
    void a_full_disk_is_told_with_its_place_and_loses_nothing() throws Exception {
        Path full = Path.of("/dev/full");
        Assumptions.assumeTrue(Files.exists(full), "Linux has a device that is always full");
        ScenarioEngine quick = quick(new ConcurrentSkipListMap<>());
        Session session = session("a").with((request, observer) -> {
            if (request.header().first().seed() == 3) {
                try {
                    Path results = folder.resolve("a/current/results.jsonl");
                    Files.delete(results);
                    Files.createSymbolicLink(results, full);
                } catch (IOException unexpected) {
                    throw new UncheckedIOException(unexpected);
                }
            }
            return quick.run(request, observer);
        });
        assertThat(run(session, "--seeds", "1..5", "--jobs", "1")).isEqualTo(2);
        Matcher told = Pattern.compile(
                        "cannot write results to (\\S+): .*make room.* --resume \\1\n")
                .matcher(session.err());
        assertThat(told.find()).as(session.err()).isTrue();

        List<Long> made = new ArrayList<>();
        Session again = session("b").with((request, observer) -> {
            made.add(request.header().first().seed());
            return quick.run(request, observer);
        });
        assertThat(run(again, "--seeds", "1..5", "--jobs", "1", "--resume", told.group(1)))
                .isZero();
        assertThat(made).containsExactly(4L, 5L);
        assertThat(files("b").get("results.jsonl")).hasLineCount(5);
    }

    /**
     * A gate makes runs that held again, with a violation in them. Without the check that would see
     * it the same run holds, and the gate is not green.
     *
     * <p>Seen to fail also with checks that are there and blind: {@code noLostKvWrites} that never
     * tells of a key without a value, and invariants that forget what was acknowledged.
     */
    @Test
    @Tag("slow")
    void a_gate_is_not_green_when_nobody_looks() throws Exception {
        Path file = outlastingItsOutage("leader_changed");
        String unchecked =
                Files.readString(file).replace("keys: 5", "keys: 5, default_checks: false");
        String checked =
                unchecked.replace("expect:\n", "expect:\n  always: [no_lost_writes(kv)]\n");
        Files.writeString(file, checked);
        String[] gate = {"--seeds", "1..3", "--gate", "--floor", "faults=0"};
        Session looking = session("a");
        assertThat(run(looking, gate)).as(looking.out()).isZero();
        assertThat(looking.out())
                .contains("with seed 1: found by no_lost_writes(kv)")
                .contains("with seed 1: found by an invariant of the cluster")
                .doesNotContain("n# serves");
        assertThat(files("a").get("summary.json")).contains("\"found_by\"");
        assertThat(files("a").get("summary.html"))
                .contains("found by an invariant of the cluster")
                .doesNotContain("n# serves")
                .containsSubsequence(
                        ">Distributions</h2>", ">Worst seeds</h2>", "<dt>vacuous</dt>");

        Files.writeString(file, unchecked);
        Session blind = session("b");
        assertThat(run(blind, gate)).isEqualTo(3);
        assertThat(blind.out())
                .contains("canary: an acknowledged write that no node has")
                .contains("found by nothing; let 'always' have a check of the load");
        assertThat(run(
                        session("c"),
                        "--seeds",
                        "1..3",
                        "--gate",
                        "--floor=faults=0",
                        "--floor=canary=0"))
                .isZero();
    }

    @Test
    void a_run_that_saw_nothing_is_vacuous_and_one_without_time_ran_out() throws Exception {
        scenario("20s");
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Session idle = session("a").with((request, observer) -> {
            RunResult result = real.run(request, observer);
            return with(result, result.variants().get(0).trace(), VariantResult.Traffic.NONE);
        });
        assertThat(run(idle, "--seeds", "1")).isEqualTo(3);
        assertThat(idle.out()).contains("vacuous  small seed 1");

        long[] now = {0};
        Session slow = session("b").with(() -> now[0] += 1_000_000_000L);
        assertThat(run(slow, "--seeds", "1", "--seed-budget", "3s")).isEqualTo(3);
        assertThat(slow.out()).contains("ran out  small seed 1", "1 of 1 runs, 1 ran out");

        // It counts for none of the floors that a gate has when nobody names any.
        assertThat(run(slow, "--seeds", "1", "--seed-budget", "3s", "--gate")).isEqualTo(3);
        assertThat(slow.out())
                .contains(
                        "runs: 0 came to a verdict, 1 have to",
                        "faults: kill took effect 0 times, the minimum is 1",
                        "operations: 0 were acknowledged, 1 have to be",
                        "served: no run came to its end");
    }

    @Test
    void the_help_says_what_there_is() throws Exception {
        Session session = new Session();
        assertThat(session.run("swarm", "--help")).isZero();
        Golden.check(Path.of("src/test/resources/help/swarm.txt"), session.out());
    }

    @Test
    void wrong_usage_says_what_to_write() throws Exception {
        scenario("20s");
        String[][] wrong = {
            {"--seeds", "10..1", "the range 10..1 runs backwards; write 1..10"},
            {"--seed", "4", "a swarm takes --seeds, not --seed"},
            {"--budget", "0s", "--budget has to be more than 0"},
            {"--budget", "10", "--budget: "},
            {"--gate", "--floor=rums=3", "there is no coverage minimum 'rums'"},
            {"--gate", "--floor=runs=101", "cannot be reached: files and --seeds make 100 runs"},
            {"--jobs", "0", "--jobs has to be 1 or more"},
        };
        for (String[] one : wrong) {
            Session session = session("a");
            assertThat(run(session, one[0], one[1])).as(one[1]).isEqualTo(2);
            assertThat(session.err()).contains(one[2]);
        }
        assertThat(folder.resolve("a")).as("nothing was begun").doesNotExist();
        Files.createDirectory(folder.resolve("a"));
        Files.writeString(folder.resolve("a/swarm-corpus.tsv"), "what\n");
        Session spoilt = session("a");
        assertThat(run(spoilt, "--seeds", "1")).isEqualTo(2);
        assertThat(spoilt.err()).contains("'what'; remove the line, or the file");
    }

    @Test
    @Tag("slow")
    void a_class_of_failure_has_a_budget_and_what_was_found_is_kept() throws Exception {
        scenario("1ms");
        Session session = session("a");
        assertThat(run(session, "--seeds", "1..9", "--jobs", "1", "--class-budget", "1"))
                .isEqualTo(1);
        assertThat(session.err()).contains("--class-budget 1 is used up", "kv.unavailable < 1ms");
        assertThat(files("a").get("results.jsonl")).hasLineCount(1);
        assertThat(folder.resolve("a/latest/timings.json"))
                .content()
                .contains("\"wall_ns\"", "\"runs\" : 1,", "\"attempts\" : [ \"coordinator\" ]");
        assertThat(run(session("a"), "--class-budget", "0")).isEqualTo(2);

        // The second seed is over first, and broken in the same way.
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Semaphore later = new Semaphore(0);
        Session overtaken = session("b").with((request, observer) -> {
            long seed = request.header().first().seed();
            if (seed == 1) {
                later.acquireUninterruptibly();
            }
            RunResult result = real.run(request, observer);
            later.release();
            return result;
        });
        assertThat(run(overtaken, "--seeds", "1..9", "--jobs", "2", "--class-budget", "1"))
                .isEqualTo(1);
        assertThat(files("b").get("summary.json")).isEqualTo(files("a").get("summary.json"));
        assertThat(files("b").get("results.jsonl")).isEqualTo(files("a").get("results.jsonl"));

        // The order is that with which it was begun, whatever the corpus has learnt since.
        Files.writeString(
                folder.resolve("b/swarm-corpus.tsv"),
                "2\tx\t" + folder.resolve("small.yaml") + "\n");
        String ended = folder.resolve("b/latest").toString();
        assertThat(run(session("b"), "--seeds", "1..9", "--class-budget", "1", "--resume", ended))
                .isEqualTo(1);
        assertThat(files("b").get("results.jsonl")).isEqualTo(files("a").get("results.jsonl"));
    }

    @Test
    void a_search_begins_at_a_mark() throws Exception {
        Path file = scenario("20s");
        Session unmarked = session("a");
        assertThat(run(unmarked, "--from", "busy")).isEqualTo(4);
        assertThat(unmarked.out() + unmarked.err()).contains("no mark 'busy'");
        assertThat(run(session("a"), "--from", "busy:")).isEqualTo(2);
        Files.writeString(
                file,
                Files.readString(file)
                        .replace("timeline:", "timeline:\n  - { at: 500ms, mark: busy }"));
        assertThat(run(session("a"), "--seeds", "1..2", "--from", "busy:7")).isEqualTo(0);
        assertThat(files("a").get("results.jsonl"))
                .contains("--seed 2 --set 'from={ mark: busy, seed: 7 }' --swarm");
    }

    @Test
    void faults_before_the_mark_do_not_make_up_for_those_behind_it() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                scenario: a kill on each side of the mark
                clusters: { e: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 20/s, timeout: 1s } }
                horizon: 3s
                timeline:
                  - { at: 500ms, kill: n3 }
                  - { at: 1s, mark: gone }
                  - { at: 2s, kill: n2 }
                """);
        Session session = session("a");
        assertThat(run(session, "--seeds", "3..4", "--from", "gone:2", "--floor", "faults=3"))
                .isEqualTo(3);
        assertThat(session.out() + session.err())
                .contains("kill took effect 2 times, the minimum is 3");
    }

    @Test
    @Tag("slow")
    void a_run_is_vacuous_if_a_step_across_the_mark_fires_only_before_it() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                scenario: a pause that seldom comes again
                clusters: { e: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 20/s } }
                horizon: 3s
                timeline:
                  - { every: 1s..10m, between: [500ms, 2s], pause: any_node, for: 50ms }
                  - { at: 1s, mark: m }
                """);
        Session session = session("a");
        assertThat(run(session, "--seeds", "3..4", "--from", "m", "--floor", "faults=1"))
                .isEqualTo(3);
        assertThat(session.out()).contains("vacuous  small seed 3", "vacuous  small seed 4");
    }

    @Test
    void a_step_that_fires_in_one_variant_does_not_count_for_another() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                scenario: one variant is never tried
                clusters: { e: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 10/s } }
                horizon: 1s
                timeline: [{ when: "event(plan.cold)", id: still, pause: n3, for: 100ms }]
                compare: { timeline.still.when: ["event(kv.proxy)", "event(plan.cold)"] }
                """);
        Session gate = session("a");
        assertThat(run(gate, "--seeds", "1", "--floor=faults=1")).isEqualTo(3);
        assertThat(gate.out())
                .contains("step still with when=event(kv.proxy) fired with no seed")
                .doesNotContain("event(plan.cold) fired");
    }

    @Test
    void what_happens_while_a_killed_node_is_down_happens_during_its_kill() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                scenario: killed for good
                clusters: { e: { nodes: 3, version: "25.2", storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                horizon: 10s
                timeline: [{ at: 1s, kill: leaseholder(main.kv) }]
                """);
        assertThat(run(session("a"), "--seeds", "1")).isEqualTo(0);
        assertThat(files("a").get("summary.json"))
                .containsIgnoringWhitespaces("\"lease.acquired\": {\"during\": {\"kill\": 1}");
    }

    @Test
    void a_gate_says_that_the_seed_of_the_mark_has_left_a_step_out() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                scenario: a fault on each side of the mark
                clusters: { e: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s } }
                horizon: 2s
                timeline:
                  - { every: 200ms, between: [100ms, 900ms], pause: n3, for: 50ms }
                  - { every: 200ms, between: [100ms, 900ms], isolate: n2, for: 50ms }
                  - { at: 500ms, mark: still }
                  - { at: 700ms, slow_cpu: { node: n2, factor: 2 }, for: 100ms }
                """);
        Session gate = session("a");
        assertThat(run(gate, "--seeds", "1..2", "--from", "still:1", "--floor=faults=1"))
                .isEqualTo(3);
        assertThat(gate.out())
                .contains("isolate took effect 0 times", "if seed 1 leaves it out: try another");
    }

    @Test
    void a_kill_of_two_nodes_is_not_over_when_one_is_back() throws Exception {
        Files.writeString(folder.resolve("small.yaml"), """
                scenario: one of two comes back
                clusters:
                  e:
                    nodes: 5
                    version: "25.2"
                    storage: heap
                    replicas: { main.kv: { nodes: [n1, n2, n3], lease: n3 } }
                timings: { start: 100ms }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                horizon: 10s
                timeline: [{ at: 1s, kill: [n3, n5] }, { at: 1100ms, restart: n5 }]
                """);
        assertThat(run(session("a"), "--seeds", "1")).isEqualTo(0);
        assertThat(files("a").get("summary.json"))
                .containsIgnoringWhitespaces("\"lease.acquired\": {\"during\": {\"kill\": 1}");
    }

    @Test
    void a_step_that_the_seed_of_the_mark_leaves_out_is_missed_beside_others_of_its_verb()
            throws Exception {
        String across = """
                scenario: pauses on each side of the mark
                clusters: { e: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s } }
                horizon: 2s
                timeline:
                  - { every: 200ms, between: [10ms, 300ms], id: early, pause: n3, for: 50ms }
                  - { every: 200ms, between: [100ms, 900ms], id: across, pause: n2, for: 50ms }
                  - { at: 500ms, mark: still }
                """;
        Files.writeString(folder.resolve("small.yaml"), across);
        Session alone = session("a");
        assertThat(run(alone, "--seeds", "1", "--from", "still:2")).isEqualTo(3);
        assertThat(files("a").get("results.jsonl")).contains("vacuous");
        Files.writeString(
                folder.resolve("small.yaml"),
                across + "  - { at: 700ms, id: late, pause: n1, for: 50ms }\n");
        Session beside = session("b");
        assertThat(run(beside, "--seeds", "1", "--from", "still:2", "--floor=faults=1"))
                .isEqualTo(3);
        assertThat(beside.out()).contains("step across fired with no seed", "leaves it out");
    }
}
