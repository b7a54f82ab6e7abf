package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.UnrewrittenLibrary;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.SimClock;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import javax.sql.DataSource;

/** Tests in which libraries start threads. */
public class WithLibraries {
    /** Awaitility starts the thread of the pool, which then runs the test's task too. */
    private static ExecutorService poolOfLibrary() {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        await().pollExecutorService(pool).dontCatchUncaughtExceptions().until(() -> true);
        return pool;
    }

    private static void fails() {
        throw new IllegalStateException("a task has failed");
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void is_healthy(DataSource db, SimClock clock) throws Exception {
        Duration later = clock.now().plusSeconds(20);
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(5))
                .until(() ->
                        Orders.number(db, "SELECT 1") == 1 && clock.now().compareTo(later) >= 0);
        poolOfLibrary().execute(WithLibraries::fails);
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void asks_for_no_exceptions(DataSource db, SimClock clock) {
        poolOfLibrary().execute(WithLibraries::fails);
        clock.run("1ms");
        Expect.noUncaughtExceptions();
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void has_an_error(DataSource db) {
        poolOfLibrary().execute(() -> assertThat("an assertion").isEmpty());
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void leaves_a_task(DataSource db) {
        poolOfLibrary().submit(() -> {
            new CountDownLatch(1).await();
            return null;
        });
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void connects_on_a_foreign_thread(DataSource db) throws Exception {
        UnrewrittenLibrary.inBackground(() -> {
            try {
                db.getConnection().close();
            } catch (SQLException swallowed) {
                // The test must fail anyway.
            }
        });
        new CountDownLatch(1).await();
    }
}
