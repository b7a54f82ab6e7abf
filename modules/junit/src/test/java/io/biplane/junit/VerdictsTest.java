package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Step;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A test is red when it has not shown what it says, and tells each thing that is wrong. */
class VerdictsTest {
    private static final String FILE = "now-and-then.yaml";

    /** A timeline without its last bracket. */
    private static final String PAUSES = "timeline=[{ at: 100ms, id: a, pause: n1, for: 1s },"
            + " { at: 200ms, id: b, pause: n2, for: 1s }, { at: 1500ms, id: c, pause: n3, for: 10ms },"
            + " { at: 1600ms, id: d, pause: n1, for: 10ms }";

    @TempDir
    Path folder;

    private Launched launch(String name, String... settings) {
        Method method = Arrays.stream(Cases.class.getDeclaredMethods())
                .filter(one -> one.getName().equals(name))
                .findFirst()
                .orElseThrow();
        return Launched.run(DiscoverySelectors.selectMethod(Cases.class, method), folder, settings);
    }

    /** Takes a row that is not there, at the end. */
    public static final class BadEnd implements Workload {
        private static ClientOperation row(int index) {
            return ClientOperation.oneByOne(
                    "look",
                    index,
                    new Step.Statement(
                            "SELECT 1", List.of(), rows -> new Step.Result(rows.get(index))));
        }

        @Override
        public List<String> schema() {
            return List.of();
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return row(0);
        }

        @Override
        public List<ClientOperation> finalReads() {
            return List.of(row(1));
        }
    }

    static class Cases {
        private static void loseWrites(Sql sql, SimClock clock) {
            sql.execute("DELETE FROM kv");
            clock.run("200ms");
        }

        @BiplaneTest(seeds = 1)
        @Nodes(1)
        void skipped_behind_a_loss(Sql sql, SimClock clock) {
            loseWrites(sql, clock);
            assumeTrue(false);
        }

        @BiplaneTest(seeds = 1)
        @Nodes(1)
        void failed_behind_a_loss(Sql sql, SimClock clock) {
            loseWrites(sql, clock);
            fail("slow");
        }

        @BiplaneTest(seeds = 1)
        @Compare(
                key = "clusters.*.nodes",
                values = {"1", "3"})
        @LightLoad
        void first_variant_skipped(Cluster cluster) {
            assumeTrue(cluster.nodes().size() == 3);
            fail("with three");
        }

        @BiplaneTest(seeds = 2)
        void true_where_skipped(Simulation simulation) {
            simulation.runFor(1);
            Expect.sometimes(simulation.seed() == 1, "it was hard");
            assumeTrue(simulation.seed() == 2);
        }

        @BiplaneTest(seeds = 1)
        @Scenario(value = FILE, set = "expect.sometimes=[snapshot_sent]")
        @Swarm
        void never_in_a_swarm() {}

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {
                    "timeline=[{ at: 1s, pause: all_nodes }]",
                    "expect={ overall: { kv.errors: 0 } }"
                })
        @Nodes(1)
        void with_errors() {}

        @BiplaneTest(seeds = 4)
        @Scenario(FILE)
        void now_and_then() {}

        @BiplaneTest(seeds = 1)
        @Scenario(value = FILE, set = "expect={ overall: { kv.span.p99: < 1us } }")
        @Nodes(1)
        void nothing_to_judge() {}

        @BiplaneTest(seeds = 1)
        @Scenario(FILE)
        @Nodes(1)
        void behind_the_horizon(Chaos chaos, SimClock clock) {
            clock.run("3s");
            chaos.kill("n1");
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {"expect={}", "timeline=[{ when: dead(n3), id: late, mark: m }]"})
        void never_fired() {}

        /** Seed 1 omits that step, seed 2 others. */
        @BiplaneTest(seeds = 2)
        @Scenario(
                value = FILE,
                set = {"expect={}", PAUSES + ", { when: dead(n3), id: late, kill: n1 }]"})
        @Swarm
        void never_fired_in_a_swarm() {}

        @BiplaneTest(seeds = 2)
        @Scenario(
                value = FILE,
                set = {"expect={}", PAUSES + "]"})
        @Swarm
        void heals_what_is_omitted(Chaos chaos, SimClock clock) {
            clock.run("500ms");
            List.of("a", "b", "c", "d").forEach(step -> chaos.inject("heal: " + step));
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {"expect={}", PAUSES + "]"})
        @Swarm
        void heals_what_is_not_there(Chaos chaos) {
            chaos.inject("heal: e");
        }

        /** A seed that omits the first pause has something to compare with. */
        @BiplaneTest(seeds = 4)
        @Scenario(
                value = FILE,
                set = {
                    "expect={ overall: { kv.p99: < 9000x before } }",
                    "warmup=500ms",
                    "timeline=[{ at: 200ms, pause: n1, for: 1s }, { at: 2s, pause: n2, for: 10ms }]"
                })
        @Swarm
        void step_within_the_warm_up() {}

        @BiplaneTest(seeds = 1)
        @Scenario(FILE)
        @Nodes(1)
        void upgrade_behind_the_horizon(Chaos chaos, SimClock clock) {
            clock.run("3s");
            chaos.inject("upgrade_binary: { node: n1, version: \"25.4\" }");
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {
                    "expect={}",
                    "timeline=[{ at: 1s, pause: all_nodes }, { at: 2s, id: ask, sql: { statement: SELECT 1, rows: [2] } }, { at: 2500ms, kill: all_nodes }]"
                })
        @Nodes(1)
        void never_answered() {}

        @BiplaneTest(seeds = 1)
        @Scenario(set = {"clusters.*.spare_nodes=1", "strict=false"})
        @LightLoad
        void fault_of_nobody(Chaos chaos, SimClock clock) {
            chaos.kill("n4");
            clock.run("100ms");
        }

        @BiplaneTest(seeds = 1)
        @Scenario(set = {"clusters.*.spare_nodes=1", "strict=false"})
        @LightLoad
        void one_fault_of_nobody(Chaos chaos, SimClock clock) {
            chaos.kill("n4");
            chaos.pause("n3");
            clock.run("100ms");
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {"expect={}", "timeline=[{ at: 1s, id: slow, sql: SELECT pg_sleep(600) }]"})
        @Nodes(1)
        void unfinished_step() {}

        @BiplaneTest(seeds = 1)
        @Scenario(set = {"strict=false", "clusters.*.nodes=1"})
        void loses_its_disk(Chaos chaos, SimClock clock) {
            clock.run("100ms");
            chaos.inject("wipe: n1");
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        void stop_under_way(Chaos chaos, SimClock clock) {
            chaos.inject("stop: n2");
            clock.run("20ms");
        }

        @BiplaneTest(seeds = 1)
        @Nodes(1)
        void times_of_nothing(Load load, SimClock clock) {
            clock.run("100ms");
            assertThat(load.since(Duration.ofMinutes(1)).p99()).isLessThan(Duration.ofSeconds(1));
        }

        @BiplaneTest(seeds = 1)
        @Scenario(set = "expect.always=[raft_safety]")
        @Nodes(1)
        void times_of_refusals(Load load, Sql sql, SimClock clock) {
            sql.execute("DROP TABLE kv");
            Load after = load.since(clock.now());
            clock.run("500ms");
            assertThat(after.p99()).isLessThan(Duration.ofMillis(50));
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {
                    "timeline=[]",
                    "load.kv={ workload: kv, clients: 3, model: closed, rate: 50/s }"
                })
        void closed_and_waiting(Load load, Chaos chaos, SimClock clock) {
            clock.run("300ms");
            chaos.pause("follower(main.kv)");
            clock.run("300ms");
            Load after = load.since(clock.now());
            clock.run("1s");
            assertThat(after.slowest()).as("one of three waits").isLessThan(Duration.ofSeconds(1));
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {"timeline=[]", "load.kv.timeout=500ms"})
        @Nodes(1)
        void given_up(Load load, Chaos chaos, SimClock clock) {
            clock.run("300ms");
            chaos.pause("all_nodes");
            clock.run("1s");
            assertThat(load.slowest()).isLessThan(Duration.ofSeconds(30));
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {"timeline=[]", "load.kv.until=2s", "load.kv.timeout=500ms"})
        @Nodes(1)
        void outage_outlasts_the_load(Load load, Chaos chaos, SimClock clock) {
            clock.run("300ms");
            chaos.kill("all_nodes");
            clock.run("10s");
            assertThat(load.unavailable()).isLessThan(Duration.ofSeconds(5));
        }

        @BiplaneTest(seeds = 1)
        @Nodes(1)
        void awaits_a_latency(Load load, Chaos chaos, SimClock clock) {
            Load after = load.since(clock.now());
            clock.run("100ms");
            chaos.pause("all_nodes");
            clock.run("100ms");
            clock.await(() -> after.p99().toMillis() < 900).within("200ms");
        }

        @BiplaneTest(seeds = 1)
        @Nodes(1)
        void awaits_service(Load load, Chaos chaos, SimClock clock) {
            chaos.kill("all_nodes");
            Load after = load.since(clock.now().plusMillis(10));
            clock.run("100ms");
            clock.await(() -> after.unavailable().toMillis() < 900).within("200ms");
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {"expect={}", "horizon=2s", "timeline=[]", "budget={ quiet: [[0s, 1s]] }"})
        @Nodes(1)
        void asks_while_its_fault_waits(Chaos chaos, Load load, SimClock clock) {
            clock.run("100ms");
            chaos.inject("pause: all_nodes, for: 500ms");
            clock.run("600ms");
            assertThat(load.slowest()).isLessThan(Duration.ofMillis(200));
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {
                    "expect={}",
                    "horizon=1s",
                    "timeline=[{ at: 800ms, mark: here }]",
                    "from={ mark: here, seed: 7 }"
                })
        @Nodes(1)
        void asks_before_the_mark(Load load, SimClock clock) {
            clock.run("500ms");
            assertThat(load.errors()).isZero();
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {"expect={}", "horizon=1s", "timeline=[{ at: 800ms, pause: all_nodes }]"})
        @Nodes(1)
        void asks_before_the_story(Load load, SimClock clock) {
            clock.run("500ms");
            assertThat(load.errors()).isZero();
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {
                    "expect={}",
                    "horizon=1s",
                    "timeline=[]",
                    "load.kv.until=400ms",
                    "load.more={ workload: bank, clients: 1, rate: 5/s }"
                })
        @Nodes(1)
        void asks_who_has_stopped(Cluster cluster, Chaos chaos, SimClock clock) {
            Load load = cluster.load("kv");
            clock.run("600ms");
            chaos.inject("pause: all_nodes, for: 100ms");
            clock.run("200ms");
            assertThat(load.errors()).isZero();
        }

        @BiplaneTest(seeds = 1)
        @Scenario(
                value = FILE,
                set = {"expect={}", "horizon=1s", "timeline=[{ at: 300ms, pause: n1, for: 50ms }]"})
        @Nodes(1)
        void counts_behind_the_story(Load load, SimClock clock) {
            clock.run("200ms");
            assertThat(load.errors()).isZero();
            clock.run("600ms");
            assertThat(load.acknowledged()).isGreaterThan(5);
        }

        @BiplaneTest(seeds = 1)
        void stalls_nobody(Simulation simulation) {
            boot(simulation, Behaviors.empty());
            simulation.host("a").begin(new HostFault.StalledActor("/user/chlid"));
            simulation.host("a").begin(new HostFault.StalledActor("/user/child"));
            simulation.runFor(1);
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void lost_for_refused(Chaos chaos, Sql sql) {
            sql.execute("CREATE TABLE t (k INT PRIMARY KEY)");
            chaos.stallDisk("all_nodes");
            sql.refusal("INSERT INTO t VALUES (1)");
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void begun_for_nothing(Sql sql) {
            sql.execute("BEGIN");
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void not_awaited(SimClock clock) {
            clock.run("1ms");
            clock.await(() -> false);
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void no_time_but_a_step(Chaos chaos) {
            chaos.kill("n1");
        }

        @BiplaneTest(seeds = 1)
        @ExpectedToFail("rows are lost")
        @LightLoad
        @Nodes(1)
        void mistyped(Sql sql) {
            sql.execute("CREAT TABLE t (k INT PRIMARY KEY)");
        }

        @BiplaneTest(seeds = 1)
        @Nodes(5)
        @Scenario(set = "clusters.*.nodes=4")
        void four_or_five() {}

        private static void boot(Simulation simulation, Behavior<Object> child) {
            simulation
                    .addHost("a", HostSpec.defaults())
                    .boot(services -> Behaviors.setup(context -> {
                        context.spawn(child, "child").tell("hello");
                        return Behaviors.empty();
                    }));
            simulation.runFor(1_000_000);
        }

        @BiplaneTest(seeds = 1)
        void asserted_in_a_set_up(Simulation simulation) {
            boot(simulation, Behaviors.setup(context -> fail("while it starts")));
        }

        @BiplaneTest(seeds = 1)
        void claimed_under_supervision(Simulation simulation) {
            Behavior<Object> claiming = Behaviors.receiveMessage(message -> {
                Expect.never("a greeting");
                return Behaviors.same();
            });
            boot(
                    simulation,
                    Behaviors.supervise(claiming)
                            .onFailure(Throwable.class, SupervisorStrategy.restart()));
            assumeTrue(false);
        }

        @BiplaneTest(seeds = 1)
        @Clients(BadEnd.class)
        @Nodes(1)
        void final_read_throws(SimClock clock) {
            clock.run("10ms");
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        void waits_for_its_fault(Cluster cluster, Chaos chaos, SimClock clock) {
            String old = cluster.node("leaseholder(main.kv)").name();
            chaos.kill(old);
            clock.await(() -> cluster.hasLeaseholder("main.kv")
                            && !cluster.node("leaseholder(main.kv)").name().equals(old))
                    .within("200ms");
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void answered_too_late(Sql sql, Chaos chaos, SimClock clock) {
            chaos.inject("pause: all_nodes, for: 500ms");
            clock.await(() -> !sql.query("SELECT 1").isEmpty()).within("100ms");
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void mistyped_and_caught(Sql sql) {
            assertThrows(AssertionError.class, () -> sql.execute("INSERT INTO kv VALUE (1)"));
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void committed_within(Sql sql, SimClock clock) {
            clock.run("1ms");
            assertThrows(
                    AssertionError.class, () -> sql.transaction("SELECT 1", " /* now */ commit"));
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void set_for_nothing(Sql sql) {
            assertThrows(AssertionError.class, () -> sql.execute("SET application_name = 'shop'"));
        }

        @BiplaneTest(seeds = 1)
        @Nodes(1)
        void times_of_the_future(Load load, SimClock clock) {
            clock.run("100ms");
            assertThat(load.errors()).isZero();
            assertThat(load.since(clock.now().plusSeconds(1)).errors()).isZero();
        }

        @BiplaneTest(seeds = 1)
        @Nodes(1)
        void future_by_a_helper(Load load, SimClock clock) {
            clock.run("100ms");
            isCalm(load, Duration.ZERO);
            isCalm(load, clock.now().plusSeconds(1));
        }

        private static void isCalm(Load load, Duration from) {
            assertThat(load.since(from).errors()).isZero();
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void no_load_and_caught(Cluster cluster, SimClock clock) {
            clock.run("1ms");
            assertThrows(AssertionError.class, () -> cluster.load("nope").errors());
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        void one_for_all(Cluster cluster) {
            assertThrows(AssertionError.class, () -> cluster.node("all_nodes"));
        }

        @BiplaneTest(seeds = 1)
        @LightLoad
        @Nodes(1)
        void needs_its_fault(Cluster cluster, Chaos chaos) {
            chaos.kill("n1");
            assertThat(cluster.node("n1").isRunning()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            skipped_behind_a_loss | no_lost_writes(kv): key
            failed_behind_a_loss  | no_lost_writes(kv): key
            failed_behind_a_loss  | the test has failed too: AssertionFailedError at VerdictsTest.java
            first_variant_skipped | nodes=3: with three
            true_where_skipped    | vacuous: with none of 2 seeds it was hard
            never_in_a_swarm      | vacuous: with none of 1 seeds snapshot_sent happened
            with_errors           | Errors of clients
            nothing_to_judge      | vacuous: with none of 1 seeds there was something with which to check 'kv.span.p99
            behind_the_horizon    | no client would meet 'kill': they have stopped at the scenario's horizon of 3s
            never_fired           | vacuous: with none of 1 seeds step late fired
            never_fired_in_a_swarm | vacuous: with none of 2 seeds step late fired
            heals_what_is_not_there | called 'e'
            heals_what_is_not_there | the swarm chose
            step_within_the_warm_up | the first step fired before the warm-up was over
            upgrade_behind_the_horizon | no client would meet 'upgrade_binary'
            never_answered        | there was an answer with which to check step ask
            fault_of_nobody       | vacuous: with none of 1 seeds the test's kill took effect
            one_fault_of_nobody   | vacuous: with none of 1 seeds the test's kill took effect
            unfinished_step       | sql had not finished after
            loses_its_disk        | are lost for good
            stop_under_way        | strict fault-1: cut off
            times_of_nothing      | an operation of kv was due in the time that the test asks about
            times_of_refusals     | vacuous: with none of 1 seeds an operation of kv got or awaited an answer
            closed_and_waiting    | one of three waits
            given_up              | Load.ENDLESS: clients of kv have given up after their timeout of 500ms
            outage_outlasts_the_load | Load.ENDLESS: load kv has ended amid an outage
            awaits_a_latency      | had not come by
            awaits_service        | had not come by
            asks_before_the_story | a fault had begun when the test asked what clients got
            asks_while_its_fault_waits | budget had let a fault of the test begin when it asked
            asks_before_the_mark  | before which all seeds are one, had passed when the test asked
            asks_who_has_stopped  | a load that the test asks about still ran when the first fault began
            stalls_nobody         | with none of 1 seeds there was an actor /user/chlid to stall
            times_of_the_future   | that the test asks about at VerdictsTest.java:
            future_by_a_helper    | , called at VerdictsTest.java:
            no_load_and_caught    | there is no load 'nope'
            answered_too_late     | , not within 100ms
            mistyped_and_caught   | 42601
            committed_within      | commits by itself
            set_for_nothing       | would do nothing
            one_for_all           | all_nodes is n1, n2, n3 now
            lost_for_refused      | is not refused, and may have been carried out
            begun_for_nothing     | 'BEGIN' would do nothing
            not_awaited           | alone waits for nothing
            no_time_but_a_step    | the test lets no time pass
            mistyped              | This is not what @ExpectedToFail expects
            asserted_in_a_set_up  | while it starts at io.biplane.junit.VerdictsTest
            claimed_under_supervision | never a greeting: it happened
            final_read_throws     | BadEnd: what follows in look threw IndexOutOfBoundsException
            four_or_five          | @Nodes(5) and @Scenario(set = "clusters.*.nodes=4") conflict
            """)
    void it_is_red_and_says_why(String test, String why) {
        Launched launched = launch(test, "biplane.shrink", "0");

        assertThat(launched.lines()).last().asString().startsWith("failed ");
        assertThat(launched.messages()).singleElement().asString().contains(why);
    }

    @Test
    void what_a_file_wants_sometimes_need_not_happen_with_each_seed() {
        assertThat(launch("now_and_then").lines()).containsExactly("successful seeds 1 to 4");
    }

    @Test
    void a_count_of_answers_behind_a_fault_is_a_look_at_it() {
        assertThat(launch("counts_behind_the_story").lines())
                .containsExactly("successful seeds 1 to 1");
    }

    @Test
    void a_test_may_heal_a_step_that_its_seed_omits() {
        assertThat(launch("heals_what_is_omitted").lines())
                .containsExactly("successful seeds 1 to 2");
    }

    @Test
    @Tag("slow")
    void a_test_that_waits_for_its_fault_keeps_it() {
        assertThat(launch("waits_for_its_fault").messages().get(0))
                .contains("also fails without any step", "timeline  kill n")
                .doesNotContain("biplane.only");
    }

    @Test
    @Tag("slow")
    void shrinking_that_is_cut_short_says_so_and_the_report_has_the_failure() throws IOException {
        Files.writeString(folder.resolve("corpus"), "no folder");

        String message =
                launch("needs_its_fault", "biplane.shrink", "1").messages().get(0);

        assertThat(message).contains("biplane.shrink was used up", "The seed is not saved: ");
        Path report = Path.of(message.replaceFirst("(?s).*\nreport  ([^\n]+).*", "$1"));
        assertThat(report.resolveSibling("junit.xml"))
                .content()
                .contains("failures=\"1\"", "Expecting value to be true");
    }

    /** Each seed fails in a way of its own. */
    abstract static class Inherited {
        private static void helper(boolean isWell) {
            assertThat(isWell).isTrue();
        }

        @BiplaneTest(seeds = 4)
        void test(Simulation simulation) {
            long seed = simulation.seed();
            helper(seed != 1);
            helper(seed != 2);
            assertAll(
                    () -> assertThat(seed)
                            .as("the first of two that are asked together")
                            .isNotEqualTo(3),
                    () -> assertThat(seed)
                            .as("the second of two that are asked together")
                            .isNotEqualTo(4));
        }
    }

    static class Inheriting extends Inherited {}

    @Test
    void failures_are_told_apart_by_the_line_and_by_who_has_called_it() {
        assertThat(Launched.run(Inheriting.class, folder).lines())
                .filteredOn(line -> line.startsWith("failed seed "))
                .hasSize(4)
                .first()
                .asString()
                .matches(".* at VerdictsTest.java:\\d+ from VerdictsTest.java:\\d+");
    }

    interface Waiting {
        @BeforeEach
        default void before() {
            System.nanoTime();
        }
    }

    static class Prepared implements Waiting {
        @BiplaneTest
        void test(Simulation simulation) {}
    }

    @Test
    void real_time_is_found_in_what_an_interface_does_before() {
        assertThat(Launched.run(Prepared.class, folder).messages().get(0))
                .contains("System.nanoTime");
    }

    static class Tidy {
        static final AtomicInteger CALLS = new AtomicInteger();

        @BiplaneTest
        @Seed(1)
        void test(Simulation simulation) {
            simulation.runFor(1);
            CALLS.set(0);
        }

        @AfterEach
        void one() {
            fail("call " + CALLS.incrementAndGet());
        }

        @AfterEach
        void other() {
            fail("call " + CALLS.incrementAndGet());
        }
    }

    @Test
    void all_that_comes_after_a_test_is_called_though_one_throws() {
        assertThat(Launched.run(Tidy.class, folder).messages().get(0)).contains("call 1");
        assertThat(Tidy.CALLS).hasValue(2);
    }
}
