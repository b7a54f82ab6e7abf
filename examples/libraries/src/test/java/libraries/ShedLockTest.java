package libraries;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.*;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.provider.sql.DatabaseProduct;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.support.TaskUtils;

/**
 * "ShedLock makes sure that your scheduled tasks are executed at most once at the same time", and "the lock is released even
 * if the node dies". With {@code usingDbTime()}, it uses the database's clock. Source: https://github.com/lukas-krecan/ShedLock
 */
@Nodes(1)
class ShedLockTest {
    private static final Duration LOCK_AT_MOST_FOR = Duration.ofSeconds(10);

    @BiplaneTest(seeds = 100)
    void a_task_runs_on_one_instance_at_a_time(Database db, Apps apps, Chaos chaos, SimClock clock) {
        Databases.createSchema(db, "shedlock.sql");
        var ledger = new Ledger(clock);
        for (String name : List.of("a", "b", "c")) {
            apps.start(name, own -> schedule(own, name, ledger));
        }

        chaos.jumpClock(apps.get("b"), "1m");
        ledger.awaitWorker();
        Faults.strike(chaos, clock, apps.get(ledger.awaitWorker()));
        ledger.awaitWorker();
        clock.run("1s");

        assertEquals(List.of(), ledger.overlaps());
    }

    private static Future<?> schedule(Database db, String name, Ledger ledger) {
        var locks = new DefaultLockingTaskExecutor(new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(new JdbcTemplate(Databases.pool(db)))
                .withLockedByValue(name)
                .withDatabaseProduct(DatabaseProduct.COCKROACH_DB)
                .usingDbTime()
                .build()));
        Runnable report = () -> ledger.work("report", name);
        Runnable locked = () -> locks.executeWithLock(report, new LockConfiguration(Instant.now(), "report", LOCK_AT_MOST_FOR, Duration.ZERO));
        // As with @Scheduled, an exception is logged and the schedule goes on.
        Runnable logged = TaskUtils.decorateTaskWithErrorHandler(locked, null, true);
        return Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(logged, 0, 400, MILLISECONDS);
    }
}
