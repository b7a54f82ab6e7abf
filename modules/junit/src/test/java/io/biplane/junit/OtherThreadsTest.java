package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.SimClock;
import io.biplane.kernel.sim.Simulation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Threads that byte code does not show, or that are allowed, are found while a test runs. */
class OtherThreadsTest {
    @TempDir
    Path folder;

    /** Nobody hears of what the task throws. */
    @RealTimeAllowed("to see what becomes of it")
    private static void elsewhere(Executor executor, Runnable task) {
        CompletableFuture.runAsync(task, executor).exceptionally(thrown -> null).join();
    }

    @RealTimeAllowed("to see what becomes of it")
    private static ExecutorService pool(String name, boolean isDaemon) {
        ExecutorService pool = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(isDaemon);
            return thread;
        });
        elsewhere(pool, () -> {});
        return pool;
    }

    /** The thread is older than the run, and the object was not injected itself. */
    static class AsksAnOldThread {
        static ExecutorService old;

        @BiplaneTest(seeds = 1)
        void test(Simulation simulation, SimClock clock) {
            clock.run("1s");
            SimClock.Await await = clock.await(() -> true);
            elsewhere(old, () -> await.within("1s"));
        }
    }

    static class ClaimsOnANewThread {
        @BiplaneTest(seeds = 1)
        void test(Simulation simulation) {
            simulation.runFor(1);
            ExecutorService own = pool("other", false);
            elsewhere(own, () -> Expect.sometimes(true, "it is told"));
            own.shutdown();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {AsksAnOldThread.class, ClaimsOnANewThread.class})
    void a_call_from_another_thread_fails_the_test(Class<?> tests) {
        AsksAnOldThread.old = pool("other", true);
        try {
            assertThat(Launched.run(tests, folder).messages())
                    .singleElement()
                    .asString()
                    .contains("no simulation runs on thread 'other'");
        } finally {
            AsksAnOldThread.old.shutdown();
        }
    }

    /**
     * Both tests run at the same time, and one of them leaves a thread behind. They wait for each
     * other with a limit: a long {@code join()} is taken for a test that hangs.
     */
    static class Neighbours {
        static final CompletableFuture<Boolean> TIDY_RUNS = new CompletableFuture<>();
        static final CompletableFuture<ExecutorService> LEFT = new CompletableFuture<>();
        static final CompletableFuture<ExecutorService> LIBRARY = new CompletableFuture<>();
    }

    static class Untidy {
        @BiplaneTest(seeds = 1)
        void test(Simulation simulation) throws Exception {
            simulation.runFor(1);
            Neighbours.TIDY_RUNS.get(5, TimeUnit.MINUTES);
            Neighbours.LEFT.complete(pool("forgotten", false));
        }
    }

    static class Tidy {
        @BiplaneTest(seeds = 1)
        void test(Simulation simulation) throws Exception {
            simulation.runFor(1);
            Neighbours.TIDY_RUNS.complete(true);
            Neighbours.LEFT.get(5, TimeUnit.MINUTES);
            Neighbours.LIBRARY.complete(pool("as-a-library-starts-it", true));
            pool("ended", false).shutdown();
        }
    }

    @Test
    void a_thread_that_is_left_behind_fails_its_own_test_and_no_other() {
        ExecutorService beside = pool("beside", true);
        try {
            CompletableFuture<Launched> tidy =
                    CompletableFuture.supplyAsync(() -> Launched.run(Tidy.class, folder), beside);
            tidy.whenComplete((launched, thrown) -> Neighbours.TIDY_RUNS.complete(false));
            assertThat(Launched.run(Untidy.class, folder).messages())
                    .singleElement()
                    .asString()
                    .contains("Untidy.test", "seed 1 leaves threads behind: 'forgotten';");
            assertThat(tidy.join().lines()).containsExactly("successful seeds 1 to 1");
            assertThat(folder.resolve("corpus")).doesNotExist();
        } finally {
            beside.shutdown();
            Neighbours.LEFT.thenAccept(ExecutorService::shutdown).getNow(null);
            Neighbours.LIBRARY.thenAccept(ExecutorService::shutdown).getNow(null);
        }
    }
}
