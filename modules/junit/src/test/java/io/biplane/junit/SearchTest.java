package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.SimClock;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One invocation for the search, one for each kind of failure, one for each seed that was kept. */
class SearchTest {
    @TempDir
    Path folder;

    /** Which node dies differs from seed to seed. */
    @LightLoad
    static class Dies {
        @BiplaneTest(seeds = 4)
        void second_node_lives(Cluster cluster, Chaos chaos, SimClock clock) {
            chaos.kill("any_node");
            clock.run("1ms");
            assertThat(cluster.node("n2").isRunning()).isTrue();
        }
    }

    @Test
    void a_kind_of_failure_is_shown_once_and_kept() throws IOException {
        Launched first = Launched.run(Dies.class, folder, "biplane.shrink", "5");

        assertThat(first.lines()).hasSize(2);
        assertThat(first.lines().get(0)).isEqualTo("successful seeds 1 to 4");
        assertThat(first.lines().get(1))
                .matches("failed seed \\d: AssertionFailedError at"
                        + " SearchTest.java:\\d+(, with \\d seeds)?");
        String message = first.messages().get(0);
        assertThat(message)
                .startsWith("mvn test -Dtest='io.biplane.junit.SearchTest$Dies"
                        + "#second_node_lives' -Dsurefire.failIfNoSpecifiedTests=false"
                        + " -Dbiplane.seed=")
                .contains("Expecting value to be true", "What happened", "report.html");
        String report = message.substring(message.lastIndexOf("report  ") + 8).strip();
        assertThat(Path.of(report)).content().contains("-Dbiplane.seed=");
        assertThat(first.attached())
                .singleElement()
                .satisfies(attached -> assertThat(attached.resolve("report.html"))
                        .startsWith(folder.resolve("junit"))
                        .hasSameTextualContentAs(Path.of(report)));

        String seed = first.lines().get(1).split("[ :]+")[2];
        assertThat(Launched.run(Dies.class, folder, "biplane.shrink", "5").lines())
                .containsExactly(
                        "successful seeds 1 to 4", "failed seed " + seed + ": failed before");
        assertThat(Files.list(folder.resolve("corpus"))).hasSize(1);

        assertThat(Launched.run(Dies.class, folder, "biplane.seed", seed).lines())
                .containsExactly("failed seed " + seed);
    }

    /** Each seed has an instance, and methods around the test of its own. */
    @LightLoad
    static class Around {
        static final List<String> CALLS = new ArrayList<>();
        private final SimClock kept;
        private int count;

        Around(SimClock clock) {
            this.kept = clock;
        }

        @BeforeEach
        void before(Cluster cluster) {
            CALLS.add("before " + count++ + " at " + kept.now() + " "
                    + cluster.nodes().size());
        }

        @BiplaneTest(seeds = 2)
        void test() {
            kept.run("1s");
            CALLS.add("test " + count++ + " at " + kept.now());
            Expect.sometimes(kept.now().toSeconds() == 2, "a second has gone by");
        }

        @AfterEach
        void after() {
            CALLS.add("after " + count);
        }
    }

    @Test
    void each_seed_has_an_instance_of_its_own() {
        Around.CALLS.clear();
        assertThat(Launched.run(Around.class, folder).lines())
                .containsExactly("successful seeds 1 to 2");
        assertThat(Around.CALLS)
                .containsExactly(
                        "before 0 at PT1S 3",
                        "test 1 at PT2S",
                        "after 2",
                        "before 0 at PT1S 3",
                        "test 1 at PT2S",
                        "after 2");
    }

    /** Never holds what it says that it holds sometimes. */
    @LightLoad
    @Nodes(1)
    static class Vacuous {
        @BiplaneTest(seeds = 2)
        void test(Cluster cluster, SimClock clock) {
            clock.run("1s");
            Expect.sometimes(cluster.nodes().size() > 3, "there is a fourth node");
        }
    }

    /** Stops after its first seed. */
    @LightLoad
    @Nodes(1)
    static class Hurried {
        @BiplaneTest(seeds = 50, budget = "1ms")
        void test(SimClock clock) {
            clock.run("100ms");
        }
    }

    @Test
    void a_search_that_shows_nothing_fails() {
        assertThat(Launched.run(Vacuous.class, folder).messages())
                .containsExactly("vacuous: with none of 2 seeds there is a fourth node");
        assertThat(Launched.run(Hurried.class, folder).messages())
                .singleElement()
                .asString()
                .startsWith("ran out: the budget ended after 1 of 50 seeds")
                .containsPattern("this machine runs [0-9]+\\.[0-9]{2} per second");
    }

    /** Expects what there is nothing to check of: one cluster has no border to another. */
    static class Undecided {
        @BiplaneTest(seeds = 1)
        @Scenario("undecided.yaml")
        void test() {}
    }

    /** Once the seed alone passed, of which the search had said that nothing was decided. */
    @Test
    void what_is_undecided_does_not_pass() {
        assertThat(Launched.run(Undecided.class, folder).messages())
                .singleElement()
                .asString()
                .contains("a check is undecided");
        assertThat(Launched.run(Undecided.class, folder, "biplane.seed", "1").messages())
                .singleElement()
                .asString()
                .contains("a check is undecided");
    }

    /** Each release is run. */
    @LightLoad
    @Nodes(1)
    static class Compared {
        @BiplaneTest(seeds = 1)
        @Compare(
                key = "clusters.*.version",
                values = {"24.1", "25.2"})
        void test(SimClock clock) {
            clock.run("1s");
        }
    }

    /** Once they lay in a folder of that name in the folder of that name. */
    @Test
    void each_variant_has_a_folder() {
        Launched.run(Compared.class, folder, "biplane.seed", "1");
        Path report = folder.resolve("out")
                .resolve(Compared.class.getName() + ".test")
                .resolve("s1");
        assertThat(report.resolve("version=24.1/history.jsonl")).exists();
        assertThat(report.resolve("version=25.2/history.jsonl")).exists();
    }
}
