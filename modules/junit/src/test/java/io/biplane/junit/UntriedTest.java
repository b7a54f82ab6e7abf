package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Injected;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;

/** What a test names and never tries is told, and what it has tried counts. */
class UntriedTest {
    @TempDir
    Path folder;

    private Launched launch(Class<?> tests, String name, String... settings) {
        return Launched.run(Launched.method(tests, name), folder, settings);
    }

    @Nodes(1)
    @Scenario(set = "load.more={ workload: bank, clients: 1, rate: 20/s }")
    static class TwoLoads {
        @BiplaneTest(seeds = 1)
        void unnamed(Load load, SimClock clock) {
            clock.run("200ms");
            assertThat(load.errors()).isZero();
        }

        @BiplaneTest(seeds = 1)
        void named(Cluster cluster, SimClock clock) {
            clock.run("200ms");
            assertThat(cluster.load("more").errors()).isZero();
        }
    }

    @Test
    void when_a_scenario_has_several_loads_then_a_test_has_to_name_one() {
        assertThat(launch(TwoLoads.class, "unnamed").messages())
                .singleElement()
                .asString()
                .contains("TestMistake at UntriedTest.java:", "kv, more", "cluster.load(\"kv\")");
        assertThat(launch(TwoLoads.class, "named").lines())
                .containsExactly("successful seeds 1 to 1");
    }

    @Compare(
            key = "clusters.*.nodes",
            values = {"1", "2"})
    static class Variants {
        @BiplaneTest(seeds = 2)
        void always(Cluster cluster, SimClock clock) {
            assumeTrue(cluster.nodes().size() == 2, "it takes two");
            clock.run("200ms");
        }

        @BiplaneTest
        @Seed(3)
        void pinned(Cluster cluster, SimClock clock) {
            always(cluster, clock);
        }

        /** Seed 1 skips both, and seed 2 none. */
        @BiplaneTest(seeds = 2)
        void once(SimClock clock, SimRandom random) {
            assumeTrue(random.nextLong() != new SimRandom(1, Injected.RANDOM_STREAM).nextLong());
            clock.run("200ms");
        }
    }

    @Test
    void when_each_seed_skips_a_variant_then_it_has_a_skipped_line() {
        Launched launched = launch(Variants.class, "always");

        assertThat(launched.lines())
                .containsExactly("successful seeds 1 to 2", "aborted variant nodes=1");
        assertThat(launched.messages())
                .singleElement()
                .asString()
                .contains("each seed skips nodes=1", "at UntriedTest.java:", "it takes two");
        assertThat(launch(Variants.class, "pinned").lines())
                .containsExactly("successful seed 3", "aborted variant nodes=1");
    }

    @Test
    void when_one_seed_runs_a_variant_then_it_is_not_missed() {
        Launched launched = launch(Variants.class, "once");

        assertThat(launched.entries()).contains("biplane.seeds=2 of 2, 1 skipped");
        assertThat(launched.lines()).containsExactly("successful seeds 1 to 2");
    }

    static class Events {
        private static final long SECOND = 1_000_000_000L;

        private static void cutAt(long atNanos, Simulation simulation) {
            simulation.at(atNanos, () -> simulation.network().isolate("bank"));
        }

        private static void tick(Simulation simulation) {
            simulation.after(SECOND, () -> tick(simulation));
        }

        @BeforeEach
        void there_is_a_bank(Simulation simulation) {
            simulation.addHost("bank", HostSpec.defaults());
        }

        @BiplaneTest(seeds = 2)
        void too_late(Simulation simulation, SimClock clock) {
            cutAt(SECOND, simulation);
            cutAt(20 * SECOND, simulation);
            clock.run("10s");
        }

        @BiplaneTest(seeds = 2)
        void too_late_behind_another(Simulation simulation, SimClock clock) {
            simulation.at(SECOND, () -> cutAt(20 * SECOND, simulation));
            clock.run("10s");
        }

        @BiplaneTest(seeds = 2)
        void meant(Simulation simulation, SimClock clock) {
            tick(simulation);
            cutAt(simulation.seed() * 7 * SECOND, simulation);
            Simulation.ControlEvent alarm =
                    simulation.after(60 * SECOND, () -> Expect.never("late"));
            clock.run("10s");
            alarm.cancel();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"too_late", "too_late_behind_another"})
    void when_an_event_is_due_behind_the_end_with_each_seed_then_the_test_is_vacuous(String test) {
        assertThat(launch(Events.class, test).messages())
                .singleElement()
                .asString()
                .matches("vacuous: with none of 2 seeds the event that is set at"
                        + " UntriedTest.java:\\d+, called at UntriedTest.java:\\d+ came before the"
                        + " test's end \\(let more time pass, or cancel it\\)");
    }

    @Test
    void when_an_event_repeats_or_is_cancelled_or_comes_with_one_seed_then_it_is_not_missed() {
        assertThat(launch(Events.class, "meant").lines())
                .containsExactly("successful seeds 1 to 2");
    }

    static class Timeless {
        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void with_a_cluster(Chaos chaos) {
            chaos.kill("n1");
        }

        @BiplaneTest(seeds = 1)
        void with_actors(Simulation simulation) {
            simulation.addHost("bank", HostSpec.defaults());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"with_a_cluster", "with_actors"})
    void when_the_test_itself_has_a_mistake_then_its_run_is_not_made_smaller(String test) {
        assertThat(launch(Timeless.class, test).messages())
                .singleElement()
                .asString()
                .contains("the test lets no time pass")
                .doesNotContain(" tried)", "biplane.only", "the mildest random choices");
    }

    static class SoonerOrAtOnce {
        @BiplaneTest(seeds = 4)
        @LightLoad
        @Nodes(1)
        void with_a_cluster(SimClock clock, SimRandom random) {
            Duration due = clock.now().plusMillis(random.nextLong(2));
            Expect.sometimes(due.equals(clock.now()), "it was there at once");
            clock.await(() -> clock.now().compareTo(due) >= 0).within("1s");
        }

        @BiplaneTest(seeds = 4)
        void with_actors(Simulation simulation, SimClock clock, SimRandom random) {
            with_a_cluster(clock, random);
        }
    }

    /** As seed 124 of a node that ends at the first sync that fails. */
    @ParameterizedTest
    @ValueSource(strings = {"with_a_cluster", "with_actors"})
    void when_what_is_awaited_is_there_at_once_with_one_seed_then_that_is_no_mistake(String test) {
        assertThat(launch(SoonerOrAtOnce.class, test).lines())
                .containsExactly("successful seeds 1 to 4");
    }

    static class KeepsACluster {
        private final Cluster cluster;

        KeepsACluster(Cluster cluster) {
            this.cluster = cluster;
        }

        @BiplaneTest(seeds = 1)
        void test(Simulation simulation) {
            cluster.nodes();
        }
    }

    @Test
    void when_a_test_of_actors_asks_a_cluster_then_no_seed_is_kept() {
        assertThat(launch(KeepsACluster.class, "test").messages())
                .singleElement()
                .asString()
                .contains("has no cluster: remove one of the two");
        assertThat(folder.resolve("corpus")).doesNotExist();
    }

    @Swarm
    @Scenario("seldom-drawn.yaml")
    static class Swarming {
        @BiplaneTest
        void seldom() {}

        /** The seed of the mark omits step 'a', and so do all others. */
        @BiplaneTest
        @Scenario(
                set = {
                    "timeline=[{ id: a, every: 100ms, between: [0s, 150ms], pause: n1, for: 10ms },"
                            + " { id: b, every: 100ms, between: [0s, 150ms], slow_cpu: { node: n1, factor: 2 }, for: 10ms },"
                            + " { at: 200ms, mark: here }, { at: 300ms, pause: n1, for: 10ms }]",
                    "from={ mark: here, seed: 4 }"
                })
        void shared() {}
    }

    @Test
    @Tag("slow")
    void when_ten_seeds_omit_a_step_then_the_test_is_vacuous_until_it_has_enough() {
        assertThat(launch(Swarming.class, "seldom").messages())
                .containsExactly("vacuous: each of 10 seeds of the swarm omits step d; give the"
                        + " test 13 seeds at least");

        Launched enough = launch(Swarming.class, "seldom", "biplane.seeds", "13");
        assertThat(enough.lines()).containsExactly("successful seeds 1 to 13");
        assertThat(enough.entries()).containsExactly("biplane.seeds=13 of 13");
    }

    @Test
    void when_a_few_seeds_omit_a_step_then_that_is_told_and_no_failure() {
        Launched launched = launch(Swarming.class, "seldom", "biplane.seeds", "3");

        assertThat(launched.lines()).containsExactly("successful seeds 1 to 3");
        assertThat(launched.entries()).contains("biplane.omitted=step slow_cpu-1, step d");
    }

    @Test
    @Tag("slow")
    void when_more_seeds_would_omit_a_step_too_then_that_is_told_and_no_failure() {
        Launched launched = launch(Swarming.class, "shared");

        assertThat(launched.lines()).containsExactly("successful seeds 1 to 10");
        assertThat(launched.entries()).contains("biplane.omitted=step a");
    }

    @Scenario("no-load.yaml")
    static class WithoutLoad {
        @BiplaneTest(seeds = 1)
        void sends(Sql sql, SimClock clock) {
            sql.execute("CREATE TABLE t (k INT PRIMARY KEY)");
            clock.run("500ms");
            assertThat(sql.query("SELECT * FROM t")).isEmpty();
        }

        @BiplaneTest(seeds = 1)
        @Scenario(set = "timeline=[]")
        void is_refused(Sql sql) {
            assertThat(sql.refusal("SELECT * FROM t")).isEqualTo("42P01");
        }

        @BiplaneTest(seeds = 1)
        void sends_nothing() {}

        @BiplaneTest(seeds = 1)
        void sends_in_vain(Sql sql, SimClock clock) {
            clock.run("500ms");
            assertThrows(AssertionError.class, () -> sql.execute("SELECT * FROM t"));
        }

        @BiplaneTest(seeds = 1)
        void sends_too_early(Sql sql) {
            sql.query("SELECT 1");
        }

        @BiplaneTest(seeds = 1)
        @Compare(
                key = "clusters.*.nodes",
                values = {"1", "2"})
        void sends_in_one_variant(Cluster cluster, Sql sql, SimClock clock) {
            if (cluster.nodes().size() == 1) {
                sends(sql, clock);
            }
        }

        @BiplaneTest(seeds = 1)
        @Scenario(set = "expect.always=[cluster_isolation]")
        void is_undecided(Sql sql, SimClock clock) {
            sends(sql, clock);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sends", "is_refused"})
    void when_a_scenario_has_no_load_then_the_statements_of_the_test_count(String test) {
        assertThat(launch(WithoutLoad.class, test).lines())
                .containsExactly("successful seeds 1 to 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sends_nothing        | in a scenario without a load, a statement of the test
            sends_in_vain        | in a scenario without a load, a statement of the test
            sends_in_one_variant | in a scenario without a load, a statement of the test
            sends_too_early      | a fault had begun when a statement of the test was answered
            is_undecided         | a check is undecided, cluster_isolation
            """)
    void when_a_scenario_has_no_load_then_the_test_still_has_to_show_something(
            String test, String why) {
        assertThat(launch(WithoutLoad.class, test).messages())
                .singleElement()
                .asString()
                .contains(why);
    }
}
