package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.stream.Stream;

/** No failure hides behind another one, and no annotation switches off what a test has to show. */
class SecondFailuresTest {
    @TempDir
    Path folder;

    static class LostBefore {
        @BiplaneTest(seeds = 1)
        @Compare(
                key = "clusters.*.nodes",
                values = {"1", "2"})
        void runs(Sql sql, Cluster cluster, SimClock clock) {
            clock.run("10ms");
            if (cluster.nodes().size() == 2) {
                fail("own");
            }
            sql.execute("DELETE FROM kv WHERE true");
        }
    }

    @Nodes(1)
    static class BehindACheck {
        @BiplaneTest(seeds = 1)
        @ExpectedToFail("writes are lost")
        void runs(Sql sql) {
            sql.execute("DELETE FROM kv WHERE true");
            throw new IllegalStateException("other");
        }
    }

    static class BehindABound {
        @BiplaneTest(seeds = 1)
        @ExpectedToFail(value = "slow", saying = "kv.p99")
        @Scenario(value = "too-slow.yaml", set = "expect.overall={ kv.p99: < 1us, kv.p50: < 1us }")
        void runs() {}
    }

    static class Caught {
        @BiplaneTest(seeds = 1)
        @ExpectedToFail(value = "bug", saying = "known")
        void runs(Simulation simulation) {
            assertThrows(AssertionError.class, () -> Expect.never("other"));
            fail("known");
        }
    }

    static class AllAtOnce {
        @BiplaneTest(seeds = 1)
        @ExpectedToFail(value = "bug", saying = "known")
        void runs(Simulation simulation) {
            assertAll(() -> fail("known"), () -> fail("other"));
        }
    }

    static class Afterwards {
        @BiplaneTest(seeds = 1)
        @ExpectedToFail("bug")
        void runs(Simulation simulation) {
            fail("known");
        }

        @AfterEach
        void tidy() {
            throw new IllegalStateException("other");
        }
    }

    @LightLoad
    static class InALaterVariant {
        @BiplaneTest(seeds = 1)
        @ExpectedToFail(value = "bug", saying = "known")
        @Compare(
                key = "clusters.*.nodes",
                values = {"1", "2"})
        void runs(Cluster cluster) {
            fail(cluster.nodes().size() == 1 ? "known" : "other");
        }
    }

    static class Pinned {
        @BiplaneTest
        @Seed(1)
        void runs(Simulation simulation) {
            simulation.runFor(1);
            Expect.sometimes(false, "it rained");
        }
    }

    static class PinnedAndMended {
        @BiplaneTest
        @Seed(1)
        @ExpectedToFail("bug")
        void runs(Simulation simulation) {
            simulation.runFor(1);
        }
    }

    static class Allowed {
        @BiplaneTest(seeds = 1)
        @RealTimeAllowed("it may")
        void runs(Simulation simulation) {
            simulation.runFor(1);
            if (simulation.nowNanos() > 1) {
                Expect.sometimes(true, "it got late");
            }
        }
    }

    /** Seed 1 omits that step. */
    static class BoundLeftOut {
        @BiplaneTest(seeds = 1)
        @Swarm
        @Scenario(value = "two-faults.yaml", set = "expect={ during p: { kv.p99: < 1us } }")
        void runs() {}
    }

    static Stream<Arguments> tests() {
        return Stream.of(
                Arguments.of(LostBefore.class, "no_lost_writes"),
                Arguments.of(BehindACheck.class, "add throwing = IllegalStateException.class"),
                Arguments.of(BehindABound.class, "it does not say 'kv.p99' for every failure"),
                Arguments.of(Caught.class, "it does not say 'known' for every failure"),
                Arguments.of(AllAtOnce.class, "it does not say 'known' for every failure"),
                Arguments.of(Afterwards.class, "and then: IllegalStateException"),
                Arguments.of(InALaterVariant.class, "nodes=2: other"),
                Arguments.of(Pinned.class, "seeds it rained"),
                Arguments.of(
                        PinnedAndMended.class,
                        "remove @ExpectedToFail if the bug is fixed, or else remove @Seed"),
                Arguments.of(Allowed.class, "seeds it got late"),
                Arguments.of(
                        BoundLeftOut.class, "there was something with which to check 'kv.p99"));
    }

    @ParameterizedTest
    @MethodSource("tests")
    void it_fails_and_says_why(Class<?> test, String words) {
        Launched launched = Launched.run(test, folder, "biplane.shrink", "0");

        assertThat(launched.lines()).anyMatch(line -> line.startsWith("failed "));
        assertThat(launched.messages().get(0)).contains(words);
    }

    static class PinnedBug {
        @BiplaneTest
        @Seed(1)
        @ExpectedToFail(value = "bug", saying = "known", throwing = IllegalStateException.class)
        void runs(Simulation simulation) {
            throw new IllegalStateException(
                    assertThrows(AssertionError.class, () -> Expect.never("known"))
                            .getMessage());
        }
    }

    @Test
    void a_known_bug_may_be_pinned_to_its_seed_and_be_thrown_as_something_else() {
        assertThat(Launched.run(PinnedBug.class, folder).lines()).containsExactly("aborted seed 1");
    }

    static class Omits {
        @BiplaneTest(seeds = 1)
        @Swarm
        @Scenario("two-faults.yaml")
        void runs(Chaos chaos, SimClock clock) {
            chaos.pause("n3").heal();
            clock.run("500ms");
            fail("whatever happens");
        }
    }

    @Test
    void a_seed_that_omits_a_step_can_do_without_others() {
        assertThat(Launched.run(
                                Omits.class,
                                folder,
                                "biplane.seed",
                                "1",
                                "biplane.only",
                                "steps=fault-1")
                        .messages()
                        .get(0))
                .contains("whatever happens");
    }
}
