package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.contentOf;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The failure of a test is made smaller before it is told. */
class ShrinkingTest {
    @TempDir
    Path folder;

    /** Closes its doors when an order takes long, and never opens them again. */
    @LightLoad
    static class Shop {
        private boolean isOpen = true;

        @BiplaneTest(seeds = 2)
        void is_open_after_everything(Sql sql, Chaos chaos, SimClock clock) {
            sql.execute("CREATE TABLE orders (id INT PRIMARY KEY)");
            List<String> faults = List.of(
                    "slow_disk: { node: any_node, sync: 5ms }, for: 1s",
                    "pause: any_node, for: 100ms",
                    "slow_network: { from: n1, extra: 2ms }, for: 1s",
                    "isolate: n1, for: 2500ms",
                    "slow_disk: { node: any_node, sync: 3ms }, for: 1s",
                    "slow_cpu: { node: any_node, factor: 2 }, for: 1s");
            for (int i = 0; i < faults.size(); i++) {
                chaos.inject(faults.get(i));
                if (isOpen) {
                    long before = clock.now().toMillis();
                    sql.execute("INSERT INTO orders VALUES (" + i + ")");
                    isOpen = clock.now().toMillis() - before < 2_000;
                }
                clock.run("300ms");
            }
            assertThat(isOpen).isTrue();
        }
    }

    /** Seen to fail with a {@code Part} that leaves no step out: all six are told then. */
    @Test
    @Tag("slow")
    void a_failure_is_told_by_what_is_enough_for_it() {
        String told = failure("biplane.seeds", "1");
        assertThat(told)
                .contains("1 of 6 steps and 0 of ", "isolate n1")
                .doesNotContain("slow_disk", "slow_network", "slow_cpu", "pause");
        assertThat(folder.resolve("corpus"))
                .isDirectoryContaining(file -> contentOf(file.toFile())
                        .matches("1  AssertionFailedError at .*  only steps=fault-4:.*\n"));

        // What the message says to type shows the same run, event by event.
        Matcher replay =
                Pattern.compile("-Dbiplane.seed=1 -Dbiplane.only='(.*)'").matcher(told);
        assertThat(replay.find()).isTrue();
        String again = failure("biplane.seed", "1", "biplane.only", replay.group(1));
        assertThat(story(again)).isEqualTo(story(told)).contains("isolate n1");

        // What was enough before is tried first.
        assertThat(failure("biplane.seeds", "1")).contains(" are enough (1 run tried)");

        assertThat(failure("biplane.seed", "1")).contains("slow_disk", "pause", "isolate n1");
    }

    @LightLoad
    @Scenario(set = {"load.kv.timeout=1s", "timings.start=200ms"})
    static class KilledFirst {
        @BiplaneTest(seeds = 1)
        void test(Load load, Chaos chaos, SimClock clock) {
            Fault killed = chaos.kill("n1");
            killed.heal();
            clock.await(killed::isOver).within("20s");
            Duration before = clock.now();
            chaos.inject("pause: [n1, n2]");
            clock.run("2s");
            assertThat(load.since(before).acknowledged()).isGreaterThan(15);
        }
    }

    /**
     * With the kill left out, its heal is too; the pause was then refused as one of a dead node.
     */
    @Test
    @Tag("slow")
    void a_healed_kill_goes_though_a_later_step_names_its_node() {
        assertThat(Launched.run(KilledFirst.class, folder).messages())
                .singleElement()
                .asString()
                .contains("1 of 2 steps", "Errors of clients")
                .doesNotContain("kill n1");
    }

    @Nodes(1)
    @Scenario(set = "load.kv.timeout=1s")
    static class NothingToSpare {
        @BiplaneTest(seeds = 1)
        void test(Load load, Chaos chaos, SimClock clock) {
            Duration before = clock.now();
            chaos.inject("pause: all_nodes");
            clock.run("500ms");
            assertThat(load.since(before).acknowledged()).isGreaterThan(5);
        }
    }

    @Test
    @Tag("slow")
    void a_run_of_which_nothing_can_go_is_not_told_as_a_smaller_one() {
        assertThat(Launched.run(NothingToSpare.class, folder).messages())
                .singleElement()
                .asString()
                .contains("the run cannot be made smaller")
                .doesNotContain("biplane.only", "smallest");
    }

    @Nodes(1)
    static class Calm {
        @BiplaneTest(seeds = 1)
        void test(SimClock clock) {
            clock.run("1ms");
            throw new AssertionError("whatever happens");
        }
    }

    @Test
    @Tag("slow")
    void where_nothing_stands_out_the_few_operations_are_told() {
        assertThat(Launched.run(Calm.class, folder, "biplane.seed", "1", "biplane.only", "kv=1/1")
                        .messages())
                .singleElement()
                .asString()
                .containsPattern("What happened\\n.*process 0  invoke .*\\n.*process 0  ok ");
    }

    /** Its one seed uses up its budget. */
    @LightLoad
    static class Hurried {
        @BiplaneTest(seeds = 1, budget = "1ms")
        void test(Chaos chaos, SimClock clock) {
            chaos.inject("pause: n2, for: 10ms");
            clock.run("20ms");
            throw new AssertionError("whatever happens");
        }
    }

    @Test
    void a_failure_is_told_whole_when_the_budget_has_ended() {
        assertThat(Launched.run(Hurried.class, folder).messages())
                .singleElement()
                .asString()
                .contains("whatever happens", "pause n2")
                .doesNotContain(" tried)");
    }

    private String failure(String... settings) {
        return Launched.run(Shop.class, folder, settings).messages().get(0);
    }

    private static String story(String message) {
        return message.substring(message.indexOf("What happened"), message.indexOf("report  "));
    }

    @Test
    void a_part_that_is_none_is_refused() {
        assertThat(failure("biplane.seed", "1", "biplane.only", "steps=fault-1 sometimes"))
                .contains("biplane.only: 'sometimes' is no part of a run, such as");
        assertThat(failure("biplane.only", "even"))
                .contains(
                        "biplane.only selects a part of one seed's run: name the seed, such as -Dbiplane.seed=1");
        assertThat(failure("biplane.seed", "1", "biplane.only", "steps=falut-4"))
                .contains("there is no step 'falut-4': those of the test are fault-1 and so on");
    }

    /** The line of a failure that the test had when it had a seventh step. */
    @Test
    void a_part_whose_step_is_gone_shows_nothing() {
        assertThat(failure("biplane.seed", "1", "biplane.only", "steps=fault-7"))
                .contains(
                        "seed 1 passes, but tests nothing: fault-7 of biplane.only did not take place")
                .endsWith("-Dbiplane.seed=1");
    }

    @LightLoad
    @Nodes(1)
    static class Counted {
        @BiplaneTest(seeds = 1)
        void test(Chaos chaos, SimClock clock) {
            for (String step : List.of(
                    "pause: n1, for: 10ms",
                    "sql: CREATE TABLE t (id INT PRIMARY KEY)",
                    "sql: 'INSERT INTO t VALUES (1), (2)'",
                    "sql: { statement: SELECT count(*) FROM t, rows: ['3'] }")) {
                chaos.inject(step);
                clock.run("500ms");
            }
        }
    }

    @Test
    @Tag("slow")
    void a_statement_keeps_those_that_made_its_rows() {
        assertThat(withFewerSteps(Counted.class))
                .singleElement()
                .asString()
                .contains("3 of 4 steps", "rows were [[2]]");
    }

    @LightLoad
    static class Drawn {
        @BiplaneTest(seeds = 1)
        void test(Chaos chaos, SimClock clock) {
            chaos.inject("pause: n2, for: 10ms");
            Fault cut = chaos.inject("one_way: { from: n1, to: any_node }, for: 1s");
            clock.run("100ms");
            assertThat(cut.isOver()).isTrue();
        }
    }

    @Test
    @Tag("slow")
    void steps_go_beside_one_that_names_a_node_and_draws_another() {
        assertThat(withFewerSteps(Drawn.class)).singleElement().asString().contains("1 of 2 steps");
    }

    @LightLoad
    @Nodes(1)
    static class Looping {
        static final AtomicInteger LOOPS = new AtomicInteger();

        @BiplaneTest(seeds = 1)
        void test(Chaos chaos, SimClock clock, Cluster cluster) {
            chaos.kill("n1");
            while (cluster.node("n1").isRunning()) {
                clock.run("10s");
                assertThat(clock.now())
                        .as("no limit has ended the loop")
                        .isLessThan(Duration.ofMinutes(3));
                LOOPS.incrementAndGet();
            }
            throw new AssertionError("behind the loop");
        }
    }

    @Test
    @Tag("slow")
    void a_test_that_waits_for_its_step_in_a_loop_of_its_own_is_cut_short_without_it() {
        assertThat(Launched.run(Looping.class, folder, "biplane.shrink", "1").messages())
                .singleElement()
                .asString()
                .contains("behind the loop");
        assertThat(Looping.LOOPS).as("ten seconds each, for a minute").hasValue(6);
    }

    @LightLoad
    @Scenario(set = "timings.start=200ms")
    static class Restarted {
        @BiplaneTest(seeds = 1)
        void test(Chaos chaos, SimClock clock, Cluster cluster) {
            chaos.kill("n2");
            chaos.inject("restart: n2");
            clock.run("2s");
            chaos.inject("kill: n3, for: 20s");
            assertThat(cluster.nodes()).allMatch(node -> node.isRunning());
        }
    }

    @Test
    @Tag("slow")
    void a_kill_is_not_blamed_for_want_of_its_restart() {
        assertThat(withFewerSteps(Restarted.class))
                .singleElement()
                .asString()
                .contains("steps=fault-3")
                .doesNotContain("kill n2");
    }

    @Nodes(1)
    static class Reading {
        @BiplaneTest(seeds = 1)
        void test(Chaos chaos, SimClock clock, Sql sql) {
            chaos.inject("slow_disk: { node: n1, sync: 2ms }, for: 1s");
            long before = rows(sql);
            chaos.inject("pause: all_nodes, for: 2s");
            clock.run("2s");
            assertThat(rows(sql)).isGreaterThan(before + 8);
        }

        private static long rows(Sql sql) {
            return (Long) sql.query("SELECT count(*) FROM kv").get(0).get(0);
        }
    }

    @Test
    @Tag("slow")
    void a_test_that_reads_the_rows_of_its_clients_keeps_their_operations() {
        assertThat(told(Reading.class)).contains("steps=fault-2").doesNotContain(" kv=");
    }

    @Nodes(1)
    static class Stale {
        @BiplaneTest(seeds = 1)
        void test(Chaos chaos, SimClock clock, Load load) {
            chaos.inject("slow_disk: { node: n1, sync: 2ms }, for: 1s");
            chaos.inject("pause: all_nodes, for: 2s");
            Load since = load.since(clock.now());
            clock.run("1s");
            assertThat(since.acknowledged()).isGreaterThan(20);
        }
    }

    @Test
    @Tag("slow")
    void what_was_enough_for_another_failure_is_not_taken() throws IOException {
        told(Stale.class);
        try (Stream<Path> kept = Files.list(folder.resolve("corpus"))) {
            Files.writeString(
                    kept.findFirst().orElseThrow(), "1  another  only steps=fault-1 kv=1/22501\n");
        }

        assertThat(told(Stale.class)).contains("steps=fault-2").doesNotContain("slow_disk");
    }

    static class Compared {
        @BiplaneTest(seeds = 1)
        @Scenario("compared-pause.yaml")
        void test() {}
    }

    @Test
    @Tag("slow")
    void a_length_that_is_compared_is_not_told_as_cut() {
        assertThat(told(Compared.class)).contains("steps=still:2s");
    }

    static class Named {
        @BiplaneTest(seeds = 1)
        @Scenario("named-steps.yaml")
        void test(Chaos chaos, SimClock clock, Cluster cluster) {
            clock.run("1s");
            chaos.kill("n3");
            clock.await(() -> cluster.count("lease.transferred") > 0).within("500ms");
        }
    }

    /** Without the kill, and with the step that a bound names, it would fail when all is mended. */
    @Test
    @Tag("slow")
    void a_step_that_the_file_names_is_not_blamed_for_what_a_test_waits_for() {
        assertThat(told(Named.class)).contains("the test also fails without any step");
    }

    static class Chained {
        @BiplaneTest(seeds = 1)
        @Scenario("named-steps.yaml")
        void test(SimClock clock, Cluster cluster) {
            clock.run("1s");
            assertThat(cluster.node("n2").isRunning()).isTrue();
        }
    }

    @Test
    @Tag("slow")
    void steps_go_that_a_bound_a_heal_or_another_step_names_and_so_do_those_yet_to_come() {
        assertThat(withFewerSteps(Chained.class))
                .singleElement()
                .asString()
                .contains("steps=dies:", "1 of 4 steps");
    }

    static class Unanswered {
        @BiplaneTest(seeds = 1)
        @Scenario(value = "two-faults.yaml", set = "timeline=[]")
        @Nodes(1)
        void test(Chaos chaos, SimClock clock) {
            chaos.pause("all_nodes");
            clock.run("1ms");
            chaos.inject("resume: all_nodes");
            chaos.powerOff("all_nodes");
        }
    }

    @Test
    @Tag("slow")
    void a_load_without_an_answer_is_not_blamed_on_a_pause_whose_resume_has_gone() {
        assertThat(withFewerSteps(Unanswered.class))
                .singleElement()
                .asString()
                .contains("acknowledged(kv)", "steps=fault-3", "1 of 3 steps");
    }

    @Nodes(1)
    static class Wrapping {
        @BiplaneTest(seeds = 1)
        void test(SimClock clock) {
            assertThatNoException().isThrownBy(() -> clock.run("1s"));
        }
    }

    @Test
    void a_test_does_not_fail_by_being_cut_short() {
        assertThat(Launched.run(
                                Wrapping.class,
                                folder,
                                "biplane.seed",
                                "1",
                                "biplane.only",
                                "until=1500ms")
                        .messages())
                .isEmpty();
    }

    /** Steps go first, and ten runs are enough for four of them. */
    private List<String> withFewerSteps(Class<?> test) {
        return Launched.run(test, folder, "biplane.shrink", "10").messages();
    }

    private String told(Class<?> test) {
        return Launched.run(test, folder).messages().get(0);
    }
}
