package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.fail;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.kernel.sim.Simulation;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** What a test says is heeded wherever it stands, or the test is refused; it never just passes. */
class NothingIsIgnoredTest {
    @TempDir
    Path folder;

    @Scenario("missing.yaml")
    abstract static class WithFile {}

    static class Inherits extends WithFile {
        @BiplaneTest(seeds = 1)
        void runs(SimClock clock) {}
    }

    @Scenario(value = "too-slow.yaml", set = "load.kv.clients=3")
    static class SetsAndCompares {
        @BiplaneTest(seeds = 1)
        @Scenario(set = "horizon=300ms")
        @Compare(
                key = "load.kv.clients",
                values = {"1", "2"})
        void runs(SimClock clock) {}
    }

    @Scenario(set = "load.kv.rat=3")
    static class SetsForAll {
        @BiplaneTest(seeds = 1)
        @Scenario("too-slow.yaml")
        void runs(SimClock clock) {}
    }

    @Compare(
            key = "nodes",
            values = {"1", "0"})
    static class ComparesForAll {
        @BiplaneTest(seeds = 1)
        @Compare(
                key = "load.kv.clients",
                values = {"1", "2"})
        void runs(SimClock clock) {}
    }

    static class ComparesBySet {
        @BiplaneTest(seeds = 1)
        @Nodes(3)
        @Scenario(set = "compare.nodes=[3, 4]")
        void runs(SimClock clock) {}
    }

    static class SetsItsSeed {
        @BiplaneTest(seeds = 1)
        @Scenario(set = "seed=7")
        void runs(SimClock clock) {}
    }

    static class Contradicts {
        @BiplaneTest
        @Scenario(set = "version=24.3")
        @Compare(
                key = "clusters.sim.version",
                values = {"24.1", "25.2"})
        void runs(SimClock clock) {}
    }

    static class Plain {
        @Test
        @Seed(3)
        void runs() {}
    }

    @ParameterizedClass
    @ValueSource(booleans = true)
    static class Cases {
        @Parameter
        boolean isBroken;

        @BiplaneTest
        void runs(SimClock clock) {}
    }

    static class BehindTheHorizon {
        @BiplaneTest(seeds = 1)
        @Scenario(
                value = "too-slow.yaml",
                set = {"load.kv.keys=10", "expect={}"})
        void runs(Load load) {
            assertEquals(0, load.since(Duration.ofSeconds(1)).errors());
        }
    }

    static class BehindTheLoad {
        @BiplaneTest(seeds = 1)
        @Scenario(
                value = "too-slow.yaml",
                set = {"load.kv.until=100ms", "expect={}"})
        void runs(Chaos chaos, SimClock clock) {
            clock.run("200ms");
            chaos.kill("n1");
        }
    }

    static class AlwaysHeldBack {
        @BiplaneTest(seeds = 1)
        @Scenario(
                value = "too-slow.yaml",
                set = {"horizon=3s", "budget.quiet=[[100ms, 2s]]", "expect={}"})
        void runs(Chaos chaos, SimClock clock) {
            clock.run("200ms");
            chaos.isolate("n1").heal();
        }
    }

    static class Prepared {
        private static long began;

        @BeforeAll
        static void begin() {
            began = System.nanoTime();
        }

        @BiplaneTest
        void runs(SimClock clock) {
            clock.run(began % 2 + 1 + "s");
        }
    }

    static class Sleeps {
        static class Worker extends Thread {}

        @BiplaneTest
        void runs(SimClock clock) throws InterruptedException {
            Worker.sleep(1);
        }
    }

    static class Waits {
        @BiplaneTest
        void runs(SimClock clock) throws InterruptedException {
            assertEquals(false, new CountDownLatch(1).await(1, TimeUnit.MILLISECONDS));
        }
    }

    static class NeverGetsThere {
        @BiplaneTest(seeds = 2)
        void runs(Simulation simulation, SimClock clock) {
            clock.run("1s");
            if (clock.now().isZero()) {
                Expect.sometimes(true, "time stood still");
            }
        }
    }

    static class DropsItsFuture {
        @BiplaneTest(seeds = 1)
        void runs(Simulation simulation, SimClock clock) {
            CompletableFuture.completedFuture(1)
                    .thenAccept(one -> assertEquals(2, one))
                    .thenRun(() -> {});
            clock.run("1s");
        }
    }

    static class AnotherBug {
        @BiplaneTest(seeds = 1)
        @ExpectedToFail(value = "money is lost", saying = "cents")
        void runs(Simulation simulation) {
            fail("no ticket");
        }
    }

    static class AnotherBugOnTheSameLine {
        @BiplaneTest(seeds = 2)
        @ExpectedToFail(value = "money is lost", saying = "cents")
        void runs(Simulation simulation) {
            fail(simulation.seed() == 1 ? "cents" : "no ticket");
        }
    }

    @Nodes(1)
    static class AnotherBugInTheSameRun {
        @BiplaneTest(seeds = 1)
        @ExpectedToFail(value = "money is lost", saying = "cents")
        void runs(Sql sql, SimClock clock) {
            clock.run("1s");
            sql.execute("DELETE FROM kv");
            fail("cents");
        }
    }

    static class Concurrent {
        @BiplaneTest
        @Execution(ExecutionMode.CONCURRENT)
        void runs(SimClock clock) {}
    }

    @Retention(RetentionPolicy.RUNTIME)
    @BiplaneTest(seeds = 1)
    @Scenario("missing.yaml")
    @Nodes(3)
    @interface OutageTest {}

    @Retention(RetentionPolicy.RUNTIME)
    @Scenario(set = "strict=false")
    @interface Lenient {}

    @Retention(RetentionPolicy.RUNTIME)
    @Nodes(5)
    @interface Large {}

    @Retention(RetentionPolicy.RUNTIME)
    @Scenario("too-slow.yaml")
    @interface TooSlow {}

    @Scenario("missing.yaml")
    interface Outage {}

    static class SetsWhatIsComposed {
        @OutageTest
        @Scenario(set = "strict=false")
        void runs(SimClock clock) {}
    }

    static class ComposedTwice {
        @Lenient
        @OutageTest
        void runs(SimClock clock) {}
    }

    static class TwoFiles {
        @TooSlow
        @OutageTest
        void runs(SimClock clock) {}
    }

    static class TwoSizes {
        @Large
        @OutageTest
        void runs(SimClock clock) {}
    }

    @Retention(RetentionPolicy.RUNTIME)
    @BiplaneTest(seeds = 3)
    @interface Thrice {}

    static class TwoSearches {
        @Thrice
        @OutageTest
        void runs(SimClock clock) {}
    }

    @Lenient
    static class Implements implements Outage {
        @BiplaneTest(seeds = 1)
        void runs(SimClock clock) {}
    }

    static class PlainAndComposed {
        @Test
        @TooSlow
        void runs() {}
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class LooksAtTheEnd {
        @AfterAll
        void look() {}

        @BiplaneTest(seeds = 1)
        void runs(SimClock clock) {}
    }

    static class TimesByTheWall {
        @BiplaneTest(seeds = 1)
        void runs(SimClock clock) {
            assertTimeout(Duration.ofSeconds(30), () -> clock.run("1s"));
        }
    }

    static Stream<Arguments> it_is_red() {
        return Stream.of(
                Arguments.of(Inherits.class, "@Scenario(\"missing.yaml\"): there is no such file"),
                Arguments.of(SetsWhatIsComposed.class, "there is no such file"),
                Arguments.of(ComposedTwice.class, "there is no such file"),
                Arguments.of(Implements.class, "there is no such file"),
                Arguments.of(TwoFiles.class, "conflict: name the file on the test itself"),
                Arguments.of(TwoSizes.class, "neither takes precedence: put @Nodes"),
                Arguments.of(TwoSearches.class, "neither takes precedence: put @BiplaneTest"),
                Arguments.of(SetsForAll.class, "'rat'"),
                Arguments.of(ComparesForAll.class, "@Compare(key = \"nodes\")"),
                Arguments.of(ComparesBySet.class, "[3, 4]\") conflict"),
                Arguments.of(SetsItsSeed.class, "name one by @Seed"),
                Arguments.of(PlainAndComposed.class, "@TooSlow does nothing to this test"),
                Arguments.of(LooksAtTheEnd.class, "@AfterAll look() reads an instance"),
                Arguments.of(TimesByTheWall.class, "Assertions.assertTimeout"),
                Arguments.of(SetsAndCompares.class, "keys=20,clients=2 kv.p99 < 1"),
                Arguments.of(Contradicts.class, "@Scenario(set = \"version=24.3\") conflict"),
                Arguments.of(Plain.class, "@Seed does nothing to this test"),
                Arguments.of(Cases.class, "@BiplaneTest and @ParameterizedClass conflict"),
                Arguments.of(BehindTheHorizon.class, "no operation is due from 1s on"),
                Arguments.of(BehindTheLoad.class, "stopped at their load's 'until' of 100ms"),
                Arguments.of(AlwaysHeldBack.class, "budget let a fault of the test begin"),
                Arguments.of(Prepared.class, "System.nanoTime"),
                Arguments.of(Sleeps.class, "Worker.sleep"),
                Arguments.of(Waits.class, "CountDownLatch.await"),
                Arguments.of(NeverGetsThere.class, "with none of 2 seeds time stood still"),
                Arguments.of(DropsItsFuture.class, "a future that is never checked"),
                Arguments.of(Concurrent.class, "@Execution(CONCURRENT) conflict"),
                Arguments.of(AnotherBugInTheSameRun.class, "it does not say 'cents'"),
                Arguments.of(AnotherBug.class, "it does not say 'cents'"));
    }

    @ParameterizedTest
    @MethodSource
    void it_is_red(Class<?> test, String told) {
        assertThat(Launched.run(test, folder, "biplane.shrink", "0").messages())
                .singleElement()
                .asString()
                .contains(told);
    }

    static class Pinned {
        @BiplaneTest
        @Seed(Long.MAX_VALUE)
        void runs(Simulation simulation) {
            fail("with " + simulation.seed());
        }
    }

    @Test
    void a_seed_of_nineteen_digits_can_be_asked_for_and_an_empty_one_is_none() {
        assertThat(Launched.run(Pinned.class, folder, "biplane.seed", "5842316790123456789")
                        .messages())
                .singleElement()
                .asString()
                .contains("with 5842316790123456789");
        assertThat(Launched.run(Pinned.class, folder, "biplane.seed", " ").messages())
                .singleElement()
                .asString()
                .contains("with " + Long.MAX_VALUE);
    }

    @Test
    void a_known_bug_hides_no_other_of_its_kind() {
        assertThat(Launched.run(AnotherBugOnTheSameLine.class, folder).lines())
                .satisfiesExactly(
                        search -> assertThat(search).startsWith("successful"),
                        other -> assertThat(other).startsWith("failed seed 2"),
                        known -> assertThat(known).startsWith("aborted seed 1"));
    }

    static class FailsAndThenHangs {
        @BiplaneTest(seeds = 2)
        void runs(Simulation simulation) {
            assertEquals(2, simulation.seed());
            new CompletableFuture<>().join();
        }
    }

    @Test
    @Tag("slow")
    void a_seed_that_ends_the_search_loses_no_earlier_failure() {
        assertThat(Launched.run(FailsAndThenHangs.class, folder).messages())
                .satisfiesExactly(
                        search -> assertThat(search).contains("seed 2 waits for a future"),
                        first -> assertThat(first).contains("-Dbiplane.seed=1"));
        assertThat(folder.resolve("corpus")
                        .resolve(FailsAndThenHangs.class.getName() + ".runs.seeds"))
                .content()
                .startsWith("1  AssertionFailedError");
    }

    static class LooksAtItsFuture {
        @BiplaneTest(seeds = 1)
        void runs(Simulation simulation, SimClock clock) {
            CompletableFuture<Integer> one = CompletableFuture.completedFuture(1);
            one.thenAccept(seen -> assertEquals(1, seen)).join();
            one.thenAccept(seen -> Expect.always(seen == 1, "it is one"));
            SoftAssertions softly = new SoftAssertions();
            one.thenAccept(seen -> softly.assertThat(seen).isOne());
            List<Object> kept = new ArrayList<>();
            one.thenAccept(seen -> kept.add(new AssertionError("kept")));
            one.thenAccept(seen -> kept.add((Runnable) () -> fail("later")));
            Expect.sometimes(true, kept.size() == 2 ? "both are kept" : "one is not");
            clock.run("1s");
        }
    }

    static class OwnActors {
        OwnActors(SimRandom random) {
            random.nextLong();
        }

        @BeforeEach
        void boot(Simulation simulation) {}

        @BiplaneTest(seeds = 1)
        void runs(SimClock clock) {
            assertEquals(Duration.ZERO, clock.now());
            clock.run("1s");
        }
    }

    @RealTimeAllowed("it is printed")
    static class Allowed {
        @Nested
        class Inside {
            @BiplaneTest(seeds = 1)
            void runs(Simulation simulation, SimClock clock) {
                System.nanoTime();
                clock.run("1s");
            }
        }
    }

    abstract static class Dozes {
        @BeforeEach
        void prepare() throws InterruptedException {
            Thread.sleep(1);
        }
    }

    static class Awake extends Dozes {
        @Override
        @BeforeEach
        void prepare() {}

        @BiplaneTest(seeds = 1)
        void runs(Simulation simulation, SimClock clock) {
            clock.run("1s");
        }
    }

    @RealTimeAllowed("it stands for smaller runs that take long")
    @LightLoad
    @Nodes(1)
    static class SlowToShrink {
        private static final AtomicInteger RUNS = new AtomicInteger();

        @BiplaneTest(seeds = 1)
        @Timeout(10)
        void runs(Chaos chaos, SimClock clock) throws InterruptedException {
            if (RUNS.incrementAndGet() > 2) {
                new CountDownLatch(1).await();
            }
            chaos.kill("n1");
            clock.run("100ms");
            fail("broken");
        }
    }

    @Test
    @Tag("slow")
    void a_timeout_hides_no_failure_that_is_being_made_smaller() {
        assertThat(Launched.run(SlowToShrink.class, folder).messages())
                .singleElement()
                .asString()
                .startsWith("mvn test")
                .contains("broken", "was interrupted, as by @Timeout");
    }

    @ParameterizedTest
    @ValueSource(classes = {Awake.class, LooksAtItsFuture.class, OwnActors.class, Allowed.class})
    void it_is_green(Class<?> test) {
        assertThat(Launched.run(test, folder).lines()).containsExactly("successful seeds 1 to 1");
    }

    abstract static class Contract {
        @Nested
        class Inside {
            @BiplaneTest(seeds = 1)
            void runs(Simulation simulation) {
                fail("broken");
            }
        }
    }

    static class Implementation extends Contract {}

    @Test
    void an_inherited_inner_class_is_that_of_its_heir() {
        String heir = Implementation.class.getName();

        assertThat(Launched.run(Implementation.class, folder).messages())
                .singleElement()
                .asString()
                .startsWith(
                        "mvn test -Dtest='" + heir + "#runs," + Contract.Inside.class.getName());
        assertThat(folder.resolve("corpus").resolve(heir + "$Inside.runs.seeds"))
                .exists();
    }

    @Test
    void a_search_that_is_run_alone_tells_what_has_failed() {
        String search =
                Launched.run(Implementation.class, folder).nodes().get(0).getUniqueId();

        assertThat(Launched.run(DiscoverySelectors.selectUniqueId(search), folder)
                        .messages())
                .singleElement()
                .asString()
                .contains("-Dbiplane.seed=1\nseed 1: AssertionFailedError");
    }

    static class Mistaken {
        @BiplaneTest(seeds = 1)
        void runs(Simulation simulation, SimClock clock) {
            clock.run("10");
        }
    }

    @Test
    void a_mistake_of_the_test_keeps_no_seed() {
        assertThat(Launched.run(Mistaken.class, folder).messages())
                .singleElement()
                .asString()
                .contains("write it like 250ms")
                .doesNotContain("not kept");
        assertThat(folder.resolve("corpus")).doesNotExist();
    }
}
