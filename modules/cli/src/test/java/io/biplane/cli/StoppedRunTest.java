package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.testbed.runner.api.ScenarioEngine;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A run that an invariant or an exception stops says what happened until then, as any other. */
class StoppedRunTest {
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
        String told = told(1, "run", file("dark", "horizon: 5s\n"), "--seed=1");

        assertThat(told)
                .containsPattern("invariant +DurableStaysDurable: .* \\(on n3, event \\d+\\),"
                        + " first at 1\\.\\d+s")
                .contains("FAILED", "what it expects is not judged", "  explain biplane explain ")
                .doesNotContain("simulator failed", "raft_safety", "kv.p99", "virtual time");
        assertThat(latest().resolve("history.jsonl")).content().contains("\"write\"");
        assertThat(latest().resolve("junit.xml")).content().contains("failures=\"1\"");
        assertThat(latest().resolve("results.json")).content().contains("\"invariant\"");
        assertThat(latest().resolve("report.html")).content().contains("DurableStaysDurable");
        assertThat(latest().resolve("biplane.log")).content().contains("\tat io.biplane.raft.");
    }

    /** Nothing is answered from 1 s on; the run stops three seconds later. */
    @Test
    void what_is_still_waited_for_has_no_answer() throws Exception {
        String file = Files.writeString(folder.resolve("still.yaml"), """
                scenario: all stand still
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 5, timeout: 20s } }
                timeline: [{ at: 1s, pause: n1, for: 10s }]
                horizon: 20s
                """).toString();
        ScenarioEngine real = ScenarioEngine.installed().orElseThrow();
        ScenarioEngine engine = (request, observer) ->
                real.run(request, Planted.observing((proxy, method, arguments) -> {
                    if (method.getName().equals("progress")
                            && arguments[1].equals(4_000_000_000L)) {
                        throw new InvariantViolation("two leaders");
                    }
                    return method.invoke(observer, arguments);
                }));

        assertThat(told(engine, 1, "run", file, "--seed=1"))
                .contains("kv had no answer from 1.0s to 4.0s", "the run has stopped at 4.000 s");
        assertThat(latest().resolve("report.html")).content().contains("an invariant is broken");
    }

    @Test
    void its_folder_is_taken_by_the_commands_that_make_a_run_again() throws Exception {
        told(1, "run", file("dark", "horizon: 5s\n"), "--seed=1", "-q");
        String run = latest().toRealPath().toString();

        assertThat(told(1, "replay", run, "-q")).contains("the trace equals the recorded one");
        assertThat(told(1, "report", run)).contains("the trace equals the recorded one");
        assertThat(told(0, "explain", run)).containsSubsequence("At 1.", "DurableStaysDurable");
        assertThat(told(0, "explain", run, "--op=1")).contains("a write of kv-");
        assertThat(told(2, "explain", run, "--at=4s"))
                .contains("4s lies outside the run, which goes from 0s to 1.");
    }

    @Test
    void the_files_and_seeds_behind_it_are_run_and_the_code_is_that_of_a_failure()
            throws Exception {
        String dark = file("dark", "horizon: 5s\n");

        assertThat(told(1, "run", dark, file("next", "horizon: 5s\n"), "--seed=1", "-q"))
                .containsSubsequence("FAILED  dark", "FAILED  next");
        assertThat(told(1, "run", dark, "--seeds=1..2", "--jobs=1"))
                .containsPattern("2  FAILED +1\\.\\d+s, event \\d+, on n3: DurableStaysDurable");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void variants_before_it_keep_their_results_and_those_behind_it_have_none(int jobs)
            throws Exception {
        String file = file("dark", "horizon: 2s\ncompare: { load.kv.keys: [4, 5, 6] }\n");
        ScenarioEngine engine = Planted.in((scenario, simulation) -> {
            if (scenario.variant().label().endsWith("5")) {
                simulation.at(1_000_000_000L, () -> {
                    throw new InvariantViolation("two leaders");
                });
            }
        });

        told(engine, 1, "run", file, "--seed=1", "--jobs=" + jobs, "-q");

        assertThat(latest().resolve("junit.xml"))
                .content()
                .containsSubsequence("keys=4", "raft_safety", "keys=5", "two leaders")
                .doesNotContain("keys=6");
    }

    /** From the set-up to the recovery behind the horizon. */
    @Test
    void wherever_it_stops_all_reports_are_written() throws Exception {
        String file = file("dark", "horizon: 1200ms\n");
        List<Double> seconds = new ArrayList<>();
        for (int change = 1; seconds.stream().noneMatch(at -> at > 1.2); change += 11) {
            String told = told(throwingAt(change), 1, "run", file, "--seed=1");

            assertThat(latest().resolve("report.html")).content().contains("two leaders");
            Matcher at = Pattern.compile("two leaders .*(of the set-up|first at ([0-9.]+)s)")
                    .matcher(told);
            assertThat(at.find()).as(told).isTrue();
            seconds.add(at.group(2) == null ? -1 : Double.parseDouble(at.group(2)));
        }
        assertThat(seconds).isSorted().contains(-1.0).anyMatch(at -> at >= 0 && at <= 1.2);
    }

    @Test
    void code_that_throws_has_a_report_too_and_the_code_of_an_internal_error() throws Exception {
        String file = file("dark", "horizon: 2s\n");
        ScenarioEngine engine = Planted.in((scenario, simulation) ->
                simulation.at(2_500_000_000L, () -> List.of().get(0)));

        assertThat(told(engine, 70, "run", file, "--seed=1"))
                .containsPattern("exception +\\w+Exception in StoppedRunTest")
                .containsPattern("the simulator failed: .*\n(.*\n)*  time     0\\.\\d+s, event");
        assertThat(latest().resolve("history.jsonl")).isNotEmptyFile();
        assertThat(told(engine, 70, "swarm", file, "--seeds=1", "--jobs=1")).contains("BROKEN");
    }
}
