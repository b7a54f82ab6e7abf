package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.junit.threads.SeedThread;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** The daemons of libraries do not make a run wait for ever. */
class SeedThreadTest {
    private static final ThreadFactory DAEMONS = work -> {
        Thread thread = new Thread(work);
        thread.setDaemon(true);
        return thread;
    };

    @Test
    @Tag("slow")
    @Timeout(60)
    void a_run_that_waits_for_a_future_is_failed_beside_an_idle_daemon_and_an_inherited_one() {
        ScheduledExecutorService earlier = Executors.newSingleThreadScheduledExecutor(DAEMONS);
        ExecutorService idle = Executors.newSingleThreadExecutor(DAEMONS);
        CompletableFuture<String> never = new CompletableFuture<>();
        try {
            SeedThread.call("an earlier run", () -> earlier.schedule(() -> {}, 1, TimeUnit.HOURS));

            assertThatThrownBy(() -> SeedThread.call("the run", () -> {
                        idle.execute(() -> {});
                        return never.join();
                    }))
                    .hasMessageStartingWith("the run waits for a future");
        } finally {
            never.complete("over");
            earlier.shutdownNow();
            idle.shutdownNow();
        }
    }
}
