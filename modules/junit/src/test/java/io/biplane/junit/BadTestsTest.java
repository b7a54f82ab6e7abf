package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** What makes no sense is told by its annotation, with a way out. */
class BadTestsTest {
    @TempDir
    Path folder;

    static class NoSeeds {
        @BiplaneTest(seeds = 0)
        void test(SimClock clock) {}
    }

    static class NoUnit {
        @BiplaneTest(budget = "30")
        void test(SimClock clock) {}
    }

    static class NoFile {
        @BiplaneTest
        @Scenario("nowhere.yaml")
        void test(SimClock clock) {}
    }

    static class BadFile {
        @BiplaneTest
        @Scenario("two-mistakes.yaml")
        void test(SimClock clock) {}
    }

    static class NoNodes {
        @BiplaneTest
        @Nodes(0)
        void test(SimClock clock) {}
    }

    static class NothingToDraw {
        @BiplaneTest
        @Swarm
        void test(SimClock clock) {}
    }

    static class Repeated {
        @BiplaneTest
        @RepeatedTest(3)
        void test(SimClock clock) {}
    }

    static class Parameterized {
        @BiplaneTest
        @ParameterizedTest
        @CsvSource("1")
        void test(int number) {}
    }

    static class SeedAndSeeds {
        @BiplaneTest(seeds = 5)
        @Seed(3)
        void test(Simulation simulation) {
            simulation.runFor(1);
        }
    }

    static class SeedAndUsualSeeds {
        @BiplaneTest(seeds = TestPlan.SEEDS_DEFAULT)
        @Seed(3)
        void test(Simulation simulation) {
            simulation.runFor(1);
        }
    }

    static class SeedAndBudget {
        @BiplaneTest(budget = "5s")
        @Seed(3)
        void test(Simulation simulation) {
            simulation.runFor(1);
        }
    }

    static class TimelessActors {
        @BiplaneTest(seeds = 1)
        void test(Simulation simulation) {}
    }

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class PreparedOnce {
        @BeforeAll
        void prepare() {}

        @BiplaneTest(seeds = 1)
        void test(Simulation simulation) {
            simulation.runFor(1);
        }
    }

    static class Unknown {
        @BiplaneTest(seeds = 1)
        void test(SimCluster cluster) {}
    }

    static class Timeless {
        @BiplaneTest(seeds = 1)
        void test(SimClock clock) {}
    }

    static class WaitsForNothing {
        @BiplaneTest(seeds = 2)
        void test(SimClock clock) {
            clock.await(() -> true).within("1s");
        }
    }

    static class BothWorlds {
        @BiplaneTest(seeds = 1)
        void test(Simulation simulation, Cluster cluster, SimClock clock) {
            clock.run("1s");
        }
    }

    static class UpperAndLower {
        @BiplaneTest
        void testA(SimClock clock) {}

        @BiplaneTest
        void testa(SimClock clock) {}
    }

    static class BadStep {
        @BiplaneTest(seeds = 1)
        void test(Chaos chaos) {
            chaos.kill("n9");
        }
    }

    static class Sleeps {
        @BiplaneTest(seeds = 1)
        void test(SimClock clock) {
            List.of(clock).forEach(one -> nap());
        }

        private static void nap() {
            try {
                Thread.sleep(1);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }
    }

    static class SleepsBefore {
        @BeforeEach
        void before() {
            Sleeps.nap();
        }

        @BiplaneTest(seeds = 1)
        void test(SimClock clock) {}
    }

    static class SleepsAfter {
        @AfterEach
        void after() {
            Sleeps.nap();
        }

        @BiplaneTest(seeds = 1)
        void test(SimClock clock) {}
    }

    static class BeginsNow {
        private final Instant begin = Instant.now();

        @BiplaneTest(seeds = 1)
        void test(SimClock clock) {
            throw new AssertionError(begin);
        }
    }

    abstract static class Prepared {
        abstract void prepare();

        @BiplaneTest(seeds = 1)
        void test(SimClock clock) {
            prepare();
        }
    }

    /** The method that is called is not that of the class that calls it. */
    static class PreparedByChance extends Prepared {
        @Override
        void prepare() {
            throw new AssertionError(Math.random());
        }
    }

    static class SlowClients {
        /** What a test of its own clients may not do, they may not either. */
        static class Naps implements Workload {
            @Override
            public List<String> schema() {
                return List.of("CREATE TABLE t (id INT8 PRIMARY KEY)");
            }

            @Override
            public ClientOperation next(int client, long number, SimRandom random) {
                Sleeps.nap();
                return ClientOperation.write("add", "INSERT INTO t VALUES (1)", List.of(), 1L);
            }
        }

        @BiplaneTest(seeds = 1)
        @Clients(Naps.class)
        void test(SimClock clock) {
            clock.run("1s");
        }
    }

    static class NoCluster {
        @BiplaneTest
        @Nodes(5)
        void test(Simulation simulation) {}
    }

    static class NegativeSeed {
        @BiplaneTest
        @Seed(-3)
        void test(SimClock clock) {}
    }

    static class MisspeltKind {
        @BiplaneTest(seeds = 1)
        void test(Cluster cluster, SimClock clock) {
            clock.run("100ms");
            assertThat(cluster.count("breaker.triped")).isZero();
        }
    }

    static class MisspeltFault {
        @BiplaneTest(seeds = 1)
        void test(Cluster cluster, SimClock clock) {
            clock.run("100ms");
            assertThat(cluster.count("fault.host.kill")).isZero();
            assertThat(cluster.count("fault.disk.partly_writen")).isZero();
        }
    }

    static class NothingToCompare {
        @BiplaneTest
        @Compare(key = "clusters.*.version", values = "24.1")
        void test(SimClock clock) {}
    }

    static class MisspeltKey {
        @BiplaneTest
        @Compare(
                key = "clusters.*.versoin",
                values = {"24.1", "25.2"})
        void test(SimClock clock) {}
    }

    static class NobodysType {
        @BiplaneTest(seeds = 1)
        void test(Path path) {}
    }

    static class UnitLeftOut {
        @BiplaneTest(seeds = 1)
        void test(SimClock clock) {
            clock.run("10");
        }
    }

    static class Inherited {
        @BiplaneTest
        void test(SimClock clock) {}
    }

    static class Namesakes extends Inherited {
        @BiplaneTest
        void test(SimClock clock, Chaos chaos) {}
    }

    static Stream<Arguments> tests() {
        return Stream.of(
                Arguments.of(NoSeeds.class, "@BiplaneTest(seeds = 0): at least one seed"),
                Arguments.of(NoUnit.class, "@BiplaneTest(budget = \"30\")"),
                Arguments.of(NoFile.class, "@Scenario(\"nowhere.yaml\"): there is no such file"),
                Arguments.of(BadFile.class, "two-mistakes.yaml:2:"),
                Arguments.of(BadFile.class, "two-mistakes.yaml:4:"),
                Arguments.of(NoNodes.class, "@Nodes(0)"),
                Arguments.of(NothingToDraw.class, "@Swarm chooses among the faults"),
                Arguments.of(Repeated.class, "@BiplaneTest and @RepeatedTest conflict"),
                Arguments.of(Parameterized.class, "@BiplaneTest and @ParameterizedTest conflict"),
                Arguments.of(SeedAndSeeds.class, "@Seed(3) and @BiplaneTest(seeds = 5) conflict"),
                Arguments.of(SeedAndUsualSeeds.class, "and @BiplaneTest(seeds = 10) conflict"),
                Arguments.of(SeedAndBudget.class, "and @BiplaneTest(budget = \"5s\") conflict"),
                Arguments.of(TimelessActors.class, "lets no time pass"),
                Arguments.of(PreparedOnce.class, "@BeforeAll prepare() prepares an instance that"),
                Arguments.of(Unknown.class, "is given no io.biplane.testbed.cluster.SimCluster"),
                Arguments.of(Timeless.class, "@BiplaneTest: the test lets no time pass"),
                Arguments.of(WaitsForNothing.class, "with none of 2 seeds time passed in this"),
                Arguments.of(BothWorlds.class, "has no cluster, and so no Cluster: remove one"),
                Arguments.of(UpperAndLower.class, "would save their seeds in one file"),
                Arguments.of(NoFile.class, "put it into src/test/resources"),
                Arguments.of(BadFile.class, "@Scenario(\"two-mistakes.yaml\") has mistakes"),
                Arguments.of(BadStep.class, "n9"),
                Arguments.of(MisspeltKind.class, "did you mean 'breaker.tripped'"),
                Arguments.of(MisspeltFault.class, "did you mean 'fault.disk.partly_written'"),
                Arguments.of(Sleeps.class, "BadTestsTest.java:"),
                Arguments.of(Sleeps.class, "Thread.sleep"),
                Arguments.of(SleepsBefore.class, "Thread.sleep"),
                Arguments.of(SleepsAfter.class, "Thread.sleep"),
                Arguments.of(BeginsNow.class, "Instant.now"),
                Arguments.of(PreparedByChance.class, "Math.random"),
                Arguments.of(SlowClients.class, "Thread.sleep"),
                Arguments.of(
                        NoCluster.class, "@Nodes is about a cluster, and a test that is given"),
                Arguments.of(NegativeSeed.class, "@Seed(-3): use a whole number of 0 or more"),
                Arguments.of(NothingToCompare.class, "version\"): name at least two values"),
                Arguments.of(MisspeltKey.class, "@Compare(key = \"clusters.*.versoin\"):1:2: "),
                Arguments.of(NobodysType.class, "may have parameters of the types SimClock"),
                Arguments.of(UnitLeftOut.class, "'10' has no unit, write it like 250ms or 10s"),
                Arguments.of(Namesakes.class, "two tests with @BiplaneTest have this name"));
    }

    /** Once 9,999,999,999 seeds were 1,410,065,407, and more than the memory holds. */
    @ParameterizedTest
    @CsvSource({
        "biplane.seeds, many, 'from 1 to 1000000, or a range of at most so many seeds, such as 101..200'",
        "biplane.seeds, 9999999999, 'from 1 to 1000000, or a range of at most so many seeds, such as 101..200'",
        "biplane.seed, -1, from 0 on",
        "biplane.jobs, 0, from 1 to 1000"
    })
    void a_setting_is_refused(String key, String value, String range) {
        assertThat(Launched.run(Timeless.class, folder, key, value).messages())
                .containsExactly(key + "=" + value + ": set a whole number " + range);
    }

    @ParameterizedTest
    @MethodSource("tests")
    void is_refused(Class<?> tests, String message) {
        assertThat(Launched.run(tests, folder).messages())
                .anySatisfy(thrown -> assertThat(thrown).contains(message));
    }
}
