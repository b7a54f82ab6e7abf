package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A run that an invariant or an exception stops says what happened until then, as any other. */
public class StoppedRunTest {
    private static final String DARK = """
            scenario: a node loses power
            clusters: { e: { nodes: 3, version: "24.1", storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 1, rate: 10/s, read_percent: 0, keys: 5, timeout: 1s } }
            timeline:
              - { at: 500ms, id: dark, power_off: n3, for: 200ms }
              - { at: 1100ms, id: still, pause: n2, for: 10ms }
            expect: { always: [raft_safety, no_lost_writes(kv)], overall: { kv.p99: < 5s } }
            warmup: 0s
            lockstep: true
            """;

    @TempDir
    private Path folder;

    private String file(String name, String more) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), DARK + more).toString();
    }

    private Path latest() {
        return folder.resolve("store/latest");
    }

    /** What a command has printed, on both streams. */
    private String told(ScenarioEngine engine, int code, String... command) {
        Session session = new Session()
                .with("BIPLANE_OUT", folder.resolve("store").toString())
                .with(engine);
        int ended = session.run(command);
        assertThat(ended).as(session.out() + session.err()).isEqualTo(code);
        return session.out() + session.err();
    }

    private String told(int code, String... command) {
        return told(Planted.lostSyncs(), code, command);
    }

    /** Throws within an event: the one that makes the change of state of that number. */
    private static ScenarioEngine throwingAt(int change) {
        return Planted.in((scenario, simulation) -> {
            int[] changes = {0};
            simulation.trace().onStateChange(event -> {
                if (++changes[0] == change) {
                    throw new InvariantViolation("two leaders");
                }
            });
        });
    }

    @Test
    void a_broken_invariant_is_a_failed_run_with_its_history_and_reports() throws Exception {
        String told = told(1, "run", file("dark", "horizon: 5s\n"), "--seed=1", "--summary=full");

        assertThat(told)
                .containsPattern("invariant +DurableStaysDurable: .* \\(in the Raft group of"
                        + " \\w+\\.\\S+, on n3, event \\d+; n3 had lost synced writes, which Raft need not survive\\),"
                        + " first at 1\\.\\d+s")
                .contains(
                        "FAILED", "its expectations are not checked", "  explain biplane explain ")
                .doesNotContain("simulator failed", "raft_safety", "kv.p99", "virtual time");
        assertThat(latest().resolve("history.jsonl")).content().contains("\"write\"");
        assertThat(latest().resolve("junit.xml")).content().contains("failures=\"1\"");
        assertThat(latest().resolve("results.json")).content().contains("\"invariant\"");
        assertThat(latest().resolve("report.html")).content().contains("DurableStaysDurable");
        assertThat(latest().resolve("events.jsonl")).content().doesNotContain("fault.host.kill");
        assertThat(latest().resolve("biplane.log")).content().contains("\tat io.biplane.raft.");
    }

    /** Nothing is answered from 1 s on; the run stops three seconds later. */
    @Test
    @Tag("slow")
    void what_is_still_waited_for_has_no_answer() throws Exception {
        String file = Files.writeString(folder.resolve("still.yaml"), """
                scenario: all stand still
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 5, timeout: 20s } }
                timeline: [{ at: 1s, pause: n1, for: 10s }]
                horizon: 20s
                """).toString();
        ScenarioEngine engine = breakingAfter(4_000_000_000L, scenario -> true);

        assertThat(told(engine, 1, "run", file, "--seed=1", "--summary=full"))
                .contains(
                        "kv had no answer for 3.0 s from 1.0 s", "the run has stopped at 4.000 s");
        assertThat(latest().resolve("report.html")).content().contains("an invariant was violated");
    }

    @Test
    @Tag("slow")
    void its_folder_is_taken_by_the_commands_that_make_a_run_again() throws Exception {
        told(1, "run", file("dark", "horizon: 5s\n"), "--seed=1", "-q");
        String run = latest().toRealPath().toString();

        assertThat(told(1, "replay", run, "-q")).contains("the trace equals the recorded one");
        assertThat(told(1, "report", run)).contains("the trace equals the recorded one");
        assertThat(told(0, "explain", run)).containsSubsequence("At 1.", "DurableStaysDurable");
        assertThat(told(0, "explain", run, "--op=1")).contains("a write of kv-");
        assertThat(told(1, "replay", run, "--until=4s"))
                .containsPattern("invariant: DurableStaysDurable: .*\nstopped at 1\\.");
        assertThat(told(0, "replay", run, "--until=1s")).doesNotContain("invariant");
        assertThat(latest().resolve("junit.xml")).content().contains("\nscenario.yaml:");
        assertThat(told(2, "explain", run, "--at=4s"))
                .contains("4s is outside the run, which lasts from 0s to 1.");
    }

    @Test
    @Tag("slow")
    void the_files_and_seeds_behind_it_are_run_and_the_code_is_that_of_a_failure()
            throws Exception {
        String dark = file("dark", "horizon: 5s\n");

        assertThat(told(1, "run", dark, file("next", "horizon: 5s\n"), "--seed=1", "-q"))
                .containsSubsequence("FAILED  dark", "FAILED  next");
        assertThat(told(1, "run", dark, "--seeds=1..2", "--jobs=1"))
                .containsPattern("2  FAILED +1\\.\\d+s, event \\d+, on n3: DurableStaysDurable");
    }

    /** Breaks an invariant so long after the zero, in the runs that are meant. */
    private static ScenarioEngine breakingAfter(long nanos, Predicate<Scenario> isMeant) {
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        return (request, observer) -> {
            Map<String, Simulation> simulations = new ConcurrentHashMap<>();
            return real.run(request, Planted.observing((proxy, method, arguments) -> {
                if (arguments[0] instanceof Scenario scenario && isMeant.test(scenario)) {
                    String label = scenario.variant().label();
                    if (method.getName().equals("simulationMade")) {
                        simulations.put(label, (Simulation) arguments[1]);
                    } else if (method.getName().equals("progress") && arguments[1].equals(0L)) {
                        simulations.get(label).after(nanos, () -> {
                            throw new InvariantViolation("two leaders");
                        });
                    }
                }
                return method.invoke(observer, arguments);
            }));
        };
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {1, 3})
    void the_other_variants_run_to_their_end(int jobs) throws Exception {
        String file = file("dark", "horizon: 2s\ncompare: { load.kv.keys: [4, 5, 6] }\n");
        ScenarioEngine engine = breakingAfter(
                300_700_000L, scenario -> scenario.variant().label().endsWith("5"));

        told(engine, 1, "run", file, "--seed=1", "--jobs=" + jobs, "-q");

        assertThat(latest().resolve("junit.xml"))
                .content()
                .containsSubsequence(
                        "keys=4", "raft_safety", "keys=5", "two leaders", "keys=6", "raft_safety");
        assertThat(told(engine, 0, "explain", latest().toString(), "--at=1s"))
                .containsSubsequence("keys=5", "the run is over, since 0.301 s", "keys=6");
    }

    @Test
    @Tag("slow")
    void statistics_keep_the_variants_that_did_not_stop() throws Exception {
        String file = file("dark", "horizon: 1200ms\ncompare: { load.kv.keys: [4, 5] }\n");
        ScenarioEngine engine = breakingAfter(
                300_700_000L,
                scenario -> scenario.seed() == 2 && scenario.variant().label().endsWith("5"));

        assertThat(told(engine, 1, "run", file, "--seeds=1..2", "--jobs=1", "--annotate=github"))
                .contains("two leaders: failed in 1 of 2 runs");

        assertThat(latest().resolve("seeds.tsv"))
                .content()
                .containsPattern("\n2\tkeys=4\t[A-Z]+\t\\w{16}\t")
                .contains("\n2\tkeys=5\tFAILED\t\t");
        assertThat(latest().resolve("summary.json"))
                .content()
                .contains("\"longest_outage_ns\" : null");
    }

    @Test
    @Tag("slow")
    void the_time_that_is_printed_can_be_asked_about_though_it_is_rounded_up() throws Exception {
        ScenarioEngine engine = breakingAfter(300_700_000L, scenario -> true);

        assertThat(told(engine, 1, "run", file("dark", "horizon: 2s\n"), "--seed=1"))
                .contains("failed at 0.301 s");
        assertThat(told(engine, 0, "explain", latest().toString(), "--at=0.301s"))
                .contains("every node is live");
    }

    @Test
    void the_commands_that_its_report_offers_show_the_stop() throws Exception {
        ScenarioEngine engine = breakingAfter(300_400_000L, scenario -> true);
        told(engine, 1, "run", file("dark", "horizon: 2s\n"), "--seed=1");

        assertThat(latest().resolve("report.html"))
                .content()
                .contains(
                        "biplane explain . <span>--at 0.300s",
                        "<span>--step</span> <span>--from 0.200s</span> <span>--until 0.301s");
    }

    @Test
    void the_events_behind_the_horizon_can_be_stepped_through() throws Exception {
        ScenarioEngine engine = breakingAfter(2_550_000_000L, scenario -> true);
        told(engine, 1, "run", file("dark", "horizon: 1200ms\n"), "--seed=1");
        String run = latest().toString();

        assertThat(told(engine, 2, "explain", run, "--at=2.55s"))
                .contains("biplane replay " + run + " --step --from 2.55s");
        assertThat(told(engine, 1, "replay", run, "--step", "--from=2s"))
                .containsPattern("\n +2\\.\\d{9}s .*\n(.*\n)*invariant: two leaders")
                .doesNotContainPattern("\n +1\\.\\d{9}s ");
    }

    @Test
    @Tag("slow")
    void among_seeds_it_is_worse_than_a_broken_bound_and_what_it_reached_counts() throws Exception {
        String file = Files.writeString(
                        folder.resolve("tight.yaml"),
                        DARK.replace("< 5s", "< 1us") + "horizon: 2s\n")
                .toString();
        ScenarioEngine engine = breakingAfter(900_000_000L, scenario -> scenario.seed() == 2);

        assertThat(told(engine, 1, "run", file, "--seeds=1..3", "--jobs=1"))
                .contains("worst   seed 2, FAILED", "passed with every seed that ran to its end");
        assertThat(latest().resolve("summary.html"))
                .content()
                .containsPattern("two leaders</td><td[^>]*>1 of 3");
        assertThat(latest().resolve("summary.json"))
                .content()
                .containsPattern("(?s)\"stops\".*two leaders.*\"variants\"");
        // The process that is to confirm it has nothing planted.
        told(
                breakingAfter(900_000_000L, scenario -> true),
                5,
                "swarm",
                file,
                "--seeds=1",
                "--jobs=1",
                "--no-explore");
        assertThat(latest().resolve("results.jsonl"))
                .content()
                .containsPattern("\"acknowledged\":[1-9]");
    }

    /**
     * Whatever the horizon, it stops at 1.55 s: before that it would while the cluster recovers.
     */
    @Test
    @Tag("slow")
    void a_shrunk_run_stops_within_its_horizon() throws Exception {
        ScenarioEngine engine = breakingAfter(1_550_000_000L, scenario -> true);
        Path shrunk = folder.resolve("shrunk.yaml");

        // The process that is to confirm it has nothing planted.
        told(
                engine,
                5,
                "shrink",
                file("dark", "horizon: 1200ms\n"),
                "--seed=1",
                "--jobs=1",
                "--out=" + shrunk);

        assertThat(shrunk).content().contains("horizon: 1.6s");
    }

    @Test
    void of_a_run_that_stops_in_its_set_up_nothing_is_said_to_be_well() throws Exception {
        ScenarioEngine engine = throwingAt(1);
        told(engine, 1, "run", file("dark", "horizon: 1200ms\n"), "--seed=1");
        String run = latest().toString();

        assertThat(told(engine, 0, "explain", run, "--at=0s"))
                .contains("not got beyond its set-up");
        assertThat(told(engine, 2, "explain", run, "--op=1")).contains("history.jsonl is empty");
        assertThat(told(
                        engine,
                        0,
                        "blame",
                        run,
                        "--futures=2",
                        "--moments=1",
                        "--jobs=1",
                        "--out=" + folder.resolve("blame.svg")))
                .contains("biplane shrink");
    }

    @Test
    @Tag("slow")
    void a_run_that_was_interrupted_is_made_again_as_far_as_it_came() throws Exception {
        String file = file("dark", "horizon: 2s\ncompare: { load.kv.keys: [4, 5, 6] }\n");
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        Session session =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        session.with((request, observer) ->
                real.run(request, Planted.observing((proxy, method, arguments) -> {
                    if (method.getName().equals("progress")
                            && arguments[1].equals(800_000_000L)
                            && ((Scenario) arguments[0]).variant().label().endsWith("5")) {
                        session.interruption().signal();
                    }
                    return method.invoke(observer, arguments);
                })));
        assertThat(session.run("run", file, "--seed=1", "--jobs=1")).isEqualTo(130);
        String run = latest().toRealPath().toString();

        assertThat(told(real, 0, "explain", run)).contains("keys=5").doesNotContain("keys=6");
        assertThat(told(real, 0, "explain", run, "--at=2s")).contains("over, since 0.800 s");
        assertThat(told(real, 130, "report", run)).contains("the trace equals the recorded one");
        assertThat(told(real, 0, "replay", run, "-q"))
                .contains("recorded run was interrupted", "checkpoints differs (2 compared)");
        assertThat(told(real, 0, "diff", run, run)).contains("all events are the same");
        assertThat(told(real, 0, "diff", run, file, "--seed=1"))
                .contains(
                        "at 800ms of variant 2, and is now made to its end",
                        "all events are the same");
        assertThat(Path.of(run, "results.json"))
                .content()
                .contains("it is due at 1.1s, and the run ended at 800ms");
        Path checkpoints = Path.of(run, "checkpoints.tsv");
        Files.writeString(checkpoints, Files.readString(checkpoints).replaceFirst("\n", "0\n"));
        assertThat(told(real, 5, "replay", run, "-q")).contains("diverge before 0s");
        Files.delete(checkpoints);
        assertThat(told(real, 0, "replay", run, "-q")).contains("no checkpoint could be compared");
    }

    /** From the set-up to the recovery behind the horizon. */
    @Test
    @Tag("slow")
    void wherever_it_stops_all_reports_are_written() throws Exception {
        String file = file("dark", "horizon: 1200ms\n");
        List<Double> seconds = new ArrayList<>();
        for (int change = 1; seconds.stream().noneMatch(at -> at > 1.2); change += 11) {
            String told = told(throwingAt(change), 1, "run", file, "--seed=1", "--summary=full");

            assertThat(latest().resolve("report.html")).content().contains("two leaders");
            Matcher at = Pattern.compile("two leaders .*(of the set-up|first at ([0-9.]+)s)")
                    .matcher(told);
            assertThat(at.find()).as(told).isTrue();
            seconds.add(at.group(2) == null ? -1 : Double.parseDouble(at.group(2)));
        }
        assertThat(seconds).isSorted().contains(-1.0).anyMatch(at -> at >= 0 && at <= 1.2);
    }

    /** Has nothing to do. */
    public static final class Idle implements Workload {
        @Override
        public List<String> schema() {
            return List.of();
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            throw new NoSuchElementException("of " + number);
        }
    }

    @Test
    void a_workload_that_throws_is_neither_an_invariant_nor_the_simulator() throws Exception {
        String file = Files.writeString(
                        folder.resolve("idle.yaml"), """
                scenario: idle
                clusters: { e: { nodes: 1, storage: heap } }
                load: { own: { workload: %s, rate: 5/s } }
                horizon: 2s
                """.formatted(Idle.class.getName()))
                .toString();
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();

        assertThat(told(real, 1, "run", file, "--seed=1", "--summary=full"))
                .containsPattern("exception +Idle: next threw NoSuchElementException at ")
                .doesNotContain("invariant", "simulator");
        assertThat(told(real, 1, "run", file, "--seeds=1..2", "--jobs=1"))
                .contains("NoSuchElementException in Idle   seeds 1, 2");
    }

    @Test
    @Tag("slow")
    void code_that_throws_has_a_report_too_and_the_code_of_an_internal_error() throws Exception {
        String file = file("dark", "horizon: 2s\n");
        ScenarioEngine engine = Planted.in((scenario, simulation) ->
                simulation.at(2_500_000_000L, () -> List.of().get(0)));

        assertThat(told(engine, 70, "run", file, "--seed=1"))
                .containsPattern("crash failed at [0-9.]+ s: \\w+Exception in\\s+StoppedRunTest")
                .containsPattern("the simulator failed: .*\n(.*\n)*  time     0\\.\\d+s, event");
        assertThat(latest().resolve("history.jsonl")).isNotEmptyFile();
        told(engine, 70, "report", latest().toString());
        assertThat(told(engine, 70, "swarm", file, "--seeds=1", "--jobs=1")).contains("BROKEN");
    }
}
