package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * Whole runs of a small scenario through the command: files, codes, replay, interruption, crash.
 */
class RunTest {
    private static final String SMALL = """
            scenario: a small cluster under a light load
            horizon: 3s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 2 } } } }
            load: { kv: { workload: kv, clients: 4, rate: 20/s, keys: 5 } }
            expect:
              always: [linearizable(kv), no_lost_writes(kv)]
              overall: { kv.errors: 0, kv.p99: < %s }
            """;

    @TempDir
    private Path folder;

    private Path scenario(String limit) throws Exception {
        return Files.writeString(
                folder.resolve("small.yaml"),
                String.format(java.util.Locale.ROOT, SMALL, limit),
                StandardCharsets.UTF_8);
    }

    private Session session() {
        return new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
    }

    @Test
    void when_everythingHolds_then_theFolderIsCompleteAndAReplayHasTheSameTrace() throws Exception {
        Session first = session();
        assertThat(first.run(
                        "run", scenario("1s").toString(), "--seed=3", "--rows", "--summary=full"))
                .as(first.err())
                .isEqualTo(0);
        Path run = folder.resolve("store/small/20261123T100000.000Z-s3");
        assertThat(run.resolve("scenario.yaml")).content().contains("seed: 3", "read_percent: 80");
        assertThat(run.resolve("replay.txt")).content().contains("--seed 3", "build=", "trace=");
        assertThat(run.resolve("results.json")).exists();
        assertThat(run.resolve("report.html")).exists();
        assertThat(folder.resolve("store/latest").toRealPath()).isEqualTo(run.toRealPath());
        assertThat(first.out())
                .contains(
                        "seed=3",
                        "_elapsed___errors__ops/sec(inst)",
                        "__total",
                        "THRESHOLDS",
                        "PASSED")
                .contains("replay  biplane replay ")
                .doesNotContain("\u001b");

        Session replay = session();
        assertThat(replay.run("replay", run.toString(), "-q")).as(replay.err()).isEqualTo(0);
        assertThat(replay.err()).contains("the trace equals the recorded one");
        // The file may have been changed since.
        assertThat(replay.out())
                .containsPattern("replay  biplane replay \\S+/"
                        + folder.resolve("store/latest").toRealPath().getFileName() + "\n");

        String line = Files.readString(run.resolve("replay.txt"));
        Files.writeString(run.resolve("replay.txt"), line.replaceAll("trace=.", "trace=g"));
        Session diverged = session();
        assertThat(diverged.run("replay", run.toString(), "-q")).isEqualTo(5);
        assertThat(diverged.err())
                .contains(
                        "the replay diverged",
                        "the traces diverge after the last checkpoint, at 0s");
    }

    @Test
    void when_clientsHaveErrors_then_eachReportSaysWhichAndTheyAddUp() throws Exception {
        Path file = Files.writeString(folder.resolve("errors.yaml"), """
                scenario: refused logins, lost connections and time-outs
                horizon: 9s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 10/s, read_percent: 0, timeout: 2s } }
                timeline:
                  - { at: 1s, pause: n1, for: 3s }
                  - { at: 5s, disk_stall: n1 }
                  - { at: 5500ms, kill: n1 }
                expect: { overall: { kv.errors: 0 } }
                """);
        Session compact = session();
        assertThat(compact.run("run", file.toString(), "--summary", "compact")).isEqualTo(1);
        String[] told = {"08006 connection to n1 lost", "no answer within 2000 ms, never sent"};
        assertThat(compact.out()).contains(told);
        Path run = folder.resolve("store/latest");
        for (String report : List.of("report.html", "results.json", "junit.xml")) {
            assertThat(run.resolve(report)).content().contains(told);
        }
        int listed = Pattern.compile("kv, (\\d+) due")
                .matcher(compact.out())
                .results()
                .mapToInt(line -> Integer.parseInt(line.group(1)))
                .sum();
        assertThat(compact.out()).contains("kv.errors = " + listed + " ");
    }

    /** Another build's run is stood for by a digest that was changed at 10 s. */
    @Test
    void when_aReplayDiverges_then_itIsSaidBetweenWhichCheckpoints() throws Exception {
        Session recording = session();
        recording.run(
                "run", scenario("1s").toString(), "--duration=21s", "--set=load.kv.rate=2/s", "-q");
        Path run = folder.resolve("store/latest").toRealPath();
        Path line = run.resolve("replay.txt");
        Files.writeString(line, Files.readString(line).replaceAll("trace=.", "trace=g"));
        Path checkpoints = run.resolve("checkpoints.tsv");
        String recorded = Files.readString(checkpoints);
        assertThat(recorded).matches("\\t0\\t[0-9a-f]{16}\n\\t10\\t\\w{16}\n\\t20\\t\\w{16}\n");
        Files.writeString(
                checkpoints, recorded.replaceAll("(?m)^\\t([12]0)\\t.*$", "\t$1\tanother"));
        Session diverged = session();
        assertThat(diverged.run("replay", run.toString(), "-q")).isEqualTo(5);
        assertThat(diverged.err())
                .contains("the traces diverge between 0s and 10s of virtual time");
    }

    /** The account goes to standard error, and the run is the one it was. */
    @Test
    void when_timingsAreWanted_then_thePhasesArePrintedAndTheTraceIsTheSame() throws Exception {
        Session plain = session();
        plain.run("run", scenario("1s").toString(), "-q");
        AtomicLong clock = new AtomicLong();
        Session timed = session().with(() -> clock.addAndGet(3_000_000));
        assertThat(timed.run("run", scenario("1s").toString(), "-q", "--timings"))
                .isEqualTo(0);
        assertThat(timed.err().lines().map(String::strip).map(line -> line.split("  ")[0]))
                .containsExactly(
                        "timings",
                        "virtual machine",
                        "command line",
                        "language",
                        "boot",
                        "first row",
                        "run",
                        "checks",
                        "other variants",
                        "reports",
                        "rest",
                        "total");
        assertThat(plain.err()).doesNotContain("timings");
        assertThat(trace(timed)).isEqualTo(trace(plain));
    }

    private static String trace(Session session) {
        return session.out().replaceAll("(?s).*   trace (\\w+).*", "$1");
    }

    /** The stored history is judged by itself: with one read's value changed it is refused. */
    @Test
    void when_aStoredHistoryIsCheckedAgain_then_aChangedReadIsFound() throws Exception {
        session().run("run", scenario("1s").toString(), "--seed", "3", "-q");
        Path run = folder.resolve("store/latest");
        Session check = session();
        assertThat(check.run("check", run.toString())).as(check.err()).isEqualTo(0);
        assertThat(check.out()).contains("linearizable(kv)", "no_lost_writes(kv)");

        Path history = run.resolve("history.jsonl");
        String text = Files.readString(history);
        String changed = text.replaceFirst(
                "(\"type\":\"ok\",\"f\":\"read\",\"value\":\\[-?[0-9]+,\")", "$1never-written-");
        assertThat(changed).isNotEqualTo(text);
        Files.writeString(history, changed);
        Session again = session();
        assertThat(again.run("check", run.toString())).as(again.out()).isEqualTo(1);
        assertThat(again.out()).contains("FAIL linearizable(kv)");

        Files.writeString(history, text.substring(text.indexOf('\n') + 1));
        Session cut = session();
        assertThat(cut.run("check", run.toString())).as(cut.err()).isEqualTo(4);
        assertThat(cut.err()).contains("without having invoked it");
    }

    @Test
    void when_aStoredRunHasTheAnomalyThatItExpects_then_checkAgreesWithIt() throws Exception {
        Path file = Files.writeString(folder.resolve("anomaly.yaml"), """
                scenario: rows vanish behind the clients' backs
                clusters: { e: { nodes: 1, storage: heap } }
                horizon: 4s
                load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
                timeline: [{ at: 2s, sql: { statement: "DELETE FROM kv", virtual_cluster: main } }]
                expect: { always: [not linearizable(kv)] }
                """);
        assertThat(session().run("run", file.toString(), "-q")).isZero();
        Session check = session();

        assertThat(check.run("check", folder.resolve("store/latest").toString()))
                .as(check.out())
                .isZero();
        assertThat(check.out()).contains("failed, as expected");
    }

    @Test
    void when_aThresholdIsBroken_then_theCodeIs1AndTheLineOfTheFileIsNamed() throws Exception {
        Session session = session();
        int code = session.run(
                "run", scenario("1us").toString(), "--color", "always", "--annotate", "github");
        assertThat(code).as(session.err()).isEqualTo(1);
        assertThat(session.out())
                .contains(
                        "FAIL",
                        "kv.p99 < 1us",
                        "small.yaml:7:",
                        "FAILED",
                        "\u001b[31m",
                        "::error file=");
    }

    @Test
    void when_aStepsSqlIsWrong_then_sqlStateAndPositionAreShownAndTheStepOfTheFileIsNamed()
            throws Exception {
        Path file = Files.writeString(folder.resolve("sql.yaml"), """
                scenario: bad SQL
                horizon: 2s
                clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: {} } } }
                timeline:
                  - at: 1s
                    id: typo
                    sql: { virtual_cluster: main, statement: SELECT 1 FORM t }
                """);
        Session session = session();
        assertThat(session.run("run", file.toString())).isEqualTo(1);
        assertThat(session.out())
                .contains("refused: 42601 syntax error at or near \"t\" at character 15")
                .contains("sql.yaml:5:5");
    }

    @Test
    void when_theUserInterrupts_then_aPartialReportIsWrittenAndTheCodeIs130() throws Exception {
        Session session = session();
        Thread signal = new Thread(() -> {
            try {
                session.interruption().requestAndWait();
            } catch (InterruptedException over) {
                Thread.currentThread().interrupt();
            }
        });
        signal.start();
        while (!session.interruption().isRequested()) {
            Thread.onSpinWait();
        }
        assertThat(session.run(
                        "run",
                        scenario("1s").toString(),
                        "--set",
                        "expect={ sometimes: [drained], overall: { kv.operations: \">= 100\" } }"))
                .as(session.err())
                .isEqualTo(130);
        session.interruption().finish();
        signal.join();
        assertThat(session.out()).contains("INTERRUPTED");
        assertThat(folder.resolve("store/latest/results.json")).exists();
        assertThat(folder.resolve("store/latest/junit.xml"))
                .content()
                .as("what it has not reached")
                .contains("failures=\"0\"", "errors=\"1\"", "<error type=\"biplane.Interrupted\"");
    }

    @Test
    void when_aStepNeverFires_then_junitXmlHasThatAsSkipped() throws Exception {
        assertThat(session()
                        .run(
                                "run",
                                scenario("1s").toString(),
                                "--set",
                                "timeline=[{ when: dead(n2), id: late, kill: n1 }]"))
                .isEqualTo(3);
        assertThat(folder.resolve("store/latest/junit.xml")).content().contains("skipped=\"1\"");
    }

    @Test
    void when_aFlagHasSeveralLines_then_theRunCanBeReplayed() throws Exception {
        assertThat(session().run("run", scenario("1s").toString(), "--set", "description=one\ntwo"))
                .isZero();
        assertThat(session().run("replay", folder.resolve("store/latest").toString()))
                .isZero();
    }

    /**
     * Input of a session that finds no place is a divergence like a digest that differs, and no
     * crash.
     */
    @Test
    void when_recordedInputDoesNotFit_then_theReplayDiverged() throws Exception {
        Session first = session();
        first.run("run", scenario("1s").toString(), "--seed", "3", "-q");
        for (String command : List.of("run", "replay")) {
            Session session = session().with((request, observer) -> {
                throw new RunCrashed(
                        request.header().first().variant(), 1_500_000_000L, 4711, misplaced());
            });
            String target = command.equals("run")
                    ? scenario("1s").toString()
                    : folder.resolve("store/small/20261123T100000.000Z-s3").toString();
            assertThat(session.run(command, target)).isEqualTo(5);
            assertThat(session.err())
                    .contains("biplane: the replay diverged: input 1, on channel keys")
                    .doesNotContain("the simulator failed", "internal error");
        }
    }

    private static RuntimeException misplaced() {
        Simulation simulation = Simulation.builder().seed(1).build();
        simulation.inbox().replay(List.of(new RecordedInput(1, 1, "keys", "x")));
        return catchThrowableOfType(RuntimeException.class, () -> simulation.runUntil(2));
    }

    @Test
    void when_anErrorIsThrownOutsideARun_then_theCodeIs70() throws Exception {
        Session session = session().with((request, observer) -> {
            throw new NoClassDefFoundError("a jar is gone");
        });
        assertThat(session.run("run", scenario("1s").toString())).isEqualTo(70);
        assertThat(session.err()).contains("a jar is gone");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void when_theHeapIsFull_then_theRemedyIsNamed(boolean isAmidAnEvent) throws Exception {
        Session session = session().with((request, observer) -> {
            OutOfMemoryError full = new OutOfMemoryError("planted");
            if (isAmidAnEvent) {
                throw new RunCrashed(request.header().first().variant(), 1, 1, full);
            }
            throw full;
        });
        assertThat(session.run("run", scenario("1s").toString())).isEqualTo(70);
        assertThat(session.err()).contains("does not fit into", "BIPLANE_JAVA_OPTS=-Xmx");
    }

    @Test
    void when_theSimulatorFails_then_seedTimeEventAndReplayAreNamedAndTheCodeIs70()
            throws Exception {
        Session session = session().with((request, observer) -> {
            throw new RunCrashed(
                    request.header().first().variant(),
                    1_500_000_000L,
                    4711,
                    new IllegalStateException("two leaders"));
        });
        assertThat(session.run("run", scenario("1s").toString(), "--seed", "9", "--nodes", "5"))
                .isEqualTo(70);
        assertThat(session.err())
                .contains(
                        "two leaders",
                        "seed     9",
                        "1.500000s of the set-up, event 4711",
                        "--seed 9 --nodes 5");
        assertThat(folder.resolve("store/small/20261123T100000.000Z-s9/biplane.log"))
                .content()
                .contains("IllegalStateException");
    }

    @Test
    @Tag("slow")
    void when_aStepFiresOften_then_theSummaryHasTheWorstPhases_andTheMetricsOneSeries()
            throws Exception {
        Path file = Files.writeString(folder.resolve("often.yaml"), """
                scenario: many firings
                horizon: 32s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 10/s } }
                timeline:
                  - { between: [2s, 30s], every: 1s, id: nap, pause: n1, for: 200ms }
                  - { at: 30500ms, id: long, pause: n1, for: 900ms }
                """);
        Session session = session();

        assertThat(session.run("run", file.toString(), "--summary=full"))
                .as(session.err())
                .isZero();

        String phases = session.out().split("PHASES")[1].split("CAUSES")[0];
        assertThat(phases.lines().filter(line -> line.contains("s to "))).hasSize(40);
        assertThat(phases)
                .contains("before", "30.500s to 31.400s")
                .containsPattern("the worst 40 of \\d+ phases; results.csv has all");
        assertThat(Files.readAllLines(folder.resolve("store/latest/metrics.om")))
                .filteredOn(line ->
                        line.startsWith("biplane_step_active") && line.contains("step=\"nap"))
                .hasSize(32)
                .anyMatch(line -> line.contains("} 1 "))
                .anyMatch(line -> line.contains("} 0 "));
    }

    @Test
    void when_moreLeasesMoveThanHaveARow_then_theOthersAreCounted() throws Exception {
        Path file = Files.writeString(folder.resolve("many.yaml"), """
                scenario: many
                clusters: { east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 24 } } } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                timeline: [{ at: 1s, drain: n1, may_not_finish: true }]
                horizon: 4s
                """);
        Session session = session();

        assertThat(session.run("run", file.toString(), "--summary=full"))
                .as(session.err())
                .isZero();

        assertThat(session.out())
                .containsPattern("(?:    lease .*\n){6}    and \\d+ more that moved");
    }
}
