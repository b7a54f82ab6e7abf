package io.biplane.cli.blame;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.cli.Planted;
import io.biplane.cli.Session;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.testbed.result.FaultWindow;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** {@code blame} of a run that an invariant has stopped. */
class BlamedInvariantTest {
    /** With a bad disk in n3 the run can be saved until it is drawn who loses power. */
    private static final String ONE_OF_THREE = """
            scenario: one node loses power
            clusters: { e: { nodes: 3, version: "24.1", storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 1, rate: 10/s, read_percent: 0, keys: 5, timeout: 1s } }
            timeline:
              - { at: 500ms, id: dark, power_off: any_node, for: 200ms }
            warmup: 0s
            lockstep: true
            """;

    /** Of the simulation, which boots before the run's zero. */
    private static final long BEHIND_NANOS = 4_000_000_000L;

    @TempDir
    private Path folder;

    /** Has a second mistake, which ends each run in which another node loses its power. */
    private static RunResult withTwoMistakes(RunRequest request, RunObserver observer) {
        return Planted.lostSyncs().run(request, Planted.observing((proxy, method, arguments) -> {
            if (method.getName().equals("stepFired")
                    && arguments[0] instanceof FaultWindow window
                    && !window.label().endsWith("n3")) {
                throw new InvariantViolation(window.label() + " is not survived");
            }
            return method.invoke(observer, arguments);
        }));
    }

    private String blame(String horizon) throws Exception {
        return blame(horizon, Planted.lostSyncs());
    }

    private String blame(String horizon, ScenarioEngine engine) throws Exception {
        Path file = Files.writeString(
                folder.resolve("dark.yaml"), ONE_OF_THREE + "horizon: " + horizon + "\n");
        Session session = new Session().with(engine);
        int code = session.run(
                "blame",
                file.toString(),
                "--seed=1",
                "--futures=4",
                "--moments=2",
                "--jobs=1",
                "--out=" + folder.resolve("dark.svg"));
        assertThat(code).as(session.out() + session.err()).isZero();
        return session.out();
    }

    @Test
    void futures_fail_once_the_node_with_the_bad_disk_has_lost_power() throws Exception {
        assertThat(blame("2s"))
                .startsWith("DurableStaysDurable: ")
                .contains("0.000s    1 of 4 ", "0.650s    4 of 4 ", "0.500s  dark: power_off n3")
                .doesNotContain("not counted");
    }

    @Test
    @Tag("slow")
    void the_folder_of_a_stopped_run_of_this_build_is_taken() throws Exception {
        Path file = Files.writeString(folder.resolve("dark.yaml"), ONE_OF_THREE + "horizon: 2s\n");
        Path store = folder.resolve("store");
        Session session = new Session().with(Planted.lostSyncs());
        assertThat(session.run("run", file.toString(), "--seed=1", "--out=" + store))
                .isOne();

        int code = session.run(
                "blame",
                store.resolve("current").toString(),
                "--futures=1",
                "--moments=1",
                "--out=" + folder.resolve("dark.svg"));

        assertThat(code).as(session.err()).isZero();
    }

    @Test
    void futures_that_fail_in_another_way_are_told() throws Exception {
        assertThat(blame("2s", BlamedInvariantTest::withTwoMistakes))
                .contains(
                        "0.000s    1 of 4 ",
                        "not counted: 3 futures fail in another way: power_off a node is not survived\n");
    }

    @Test
    @Tag("slow")
    void what_is_drawn_behind_the_horizon_is_not_blamed_on_the_moment_before() throws Exception {
        ScenarioEngine unlucky = (request, observer) -> {
            boolean isOwnDraw = request.reseeding().isEmpty();
            return Planted.in((scenario, simulation) -> simulation.at(BEHIND_NANOS, () -> {
                        if (isOwnDraw) {
                            throw new InvariantViolation("bad luck in the recovery");
                        }
                    }))
                    .run(request, observer);
        };

        assertThat(blame("1200ms", unlucky))
                .contains(
                        "1.200s    0 of 4 ", "depends only on random choices during the recovery");
    }

    /** The node comes back while the cluster recovers for the final reads. */
    @Test
    @Tag("slow")
    void an_invariant_that_breaks_behind_the_horizon_is_waited_for() throws Exception {
        assertThat(blame("1200ms"))
                .startsWith("DurableStaysDurable: ")
                .contains("0.000s    1 of 4 ", "0.600s    4 of 4 ", "0.500s  dark: power_off n3");
    }
}
