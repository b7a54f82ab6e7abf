package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.History;
import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Seeds that run at the same time come to what they come to one after another. */
class ParallelSeedsTest {
    /** What the clients of each run saw. */
    private static final Queue<String> HISTORIES = new ConcurrentLinkedQueue<>();

    /** No run goes on before so many have begun: that they run at the same time is no luck. */
    private static volatile CountDownLatch together = new CountDownLatch(0);

    @TempDir
    Path folder;

    static class TwoClasses {
        @Nested
        class Kills {
            @BiplaneTest(seeds = 2)
            void test(Chaos chaos, History history, SimClock clock) throws InterruptedException {
                suffer("kill: any_node", chaos, history, clock);
            }
        }

        @Nested
        class Delays {
            @BiplaneTest(seeds = 2)
            void test(Chaos chaos, History history, SimClock clock) throws InterruptedException {
                suffer("slow_network: { from: n1, extra: 1ms..9ms }", chaos, history, clock);
            }
        }

        @RealTimeAllowed("runs wait for each other, and no longer than a minute")
        private static void suffer(String step, Chaos chaos, History history, SimClock clock)
                throws InterruptedException {
            together.countDown();
            assertThat(together.await(1, TimeUnit.MINUTES)).isTrue();
            chaos.inject(step);
            clock.run("300ms");
            HISTORIES.add(history.events().toString());
        }
    }

    @Test
    void clients_see_the_same_with_jobs_in_parallel_classes() {
        List<String> serial = histories(1);
        assertThat(serial).hasSize(4).doesNotHaveDuplicates();
        assertThat(histories(
                        4,
                        "biplane.jobs",
                        "2",
                        "junit.jupiter.execution.parallel.enabled",
                        "true",
                        "junit.jupiter.execution.parallel.mode.default",
                        "concurrent",
                        "junit.jupiter.execution.parallel.config.strategy",
                        "fixed",
                        "junit.jupiter.execution.parallel.config.fixed.parallelism",
                        "3"))
                .containsExactlyInAnyOrderElementsOf(serial);
    }

    private List<String> histories(int atOnce, String... settings) {
        HISTORIES.clear();
        together = new CountDownLatch(atOnce);
        assertThat(Launched.run(TwoClasses.class, folder, settings).lines())
                .containsExactly("successful seeds 1 to 2", "successful seeds 1 to 2");
        return List.copyOf(HISTORIES);
    }

    /** With two jobs, seed 2 has ended when seed 3 begins, and seed 1 ends after that. */
    static class Overtaken {
        static volatile CountDownLatch third = new CountDownLatch(0);

        @BiplaneTest(seeds = 3)
        @RealTimeAllowed("one run waits for another, and no longer than a minute")
        void test(Simulation simulation) throws InterruptedException {
            if (simulation.seed() == 3) {
                third.countDown();
            } else if (simulation.seed() == 1) {
                assertThat(third.await(1, TimeUnit.MINUTES)).isTrue();
            }
            throw new AssertionError("with each seed");
        }
    }

    @Test
    void the_lowest_seed_is_shown_whichever_ends_first() {
        Launched serial = Launched.run(Overtaken.class, folder, "biplane.corpus", corpus("one"));
        Overtaken.third = new CountDownLatch(1);
        Launched parallel = Launched.run(
                Overtaken.class, folder, "biplane.corpus", corpus("two"), "biplane.jobs", "2");
        assertThat(serial.lines().get(1)).startsWith("failed seed 1:").endsWith("with 3 seeds");
        assertThat(parallel.lines()).isEqualTo(serial.lines());
        assertThat(parallel.messages()).isEqualTo(serial.messages());
    }

    private String corpus(String name) {
        return folder.resolve(name).toString();
    }
}
