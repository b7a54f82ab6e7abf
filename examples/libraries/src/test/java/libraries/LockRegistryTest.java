package libraries;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.ExpectedToFail;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.*;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.jdbc.lock.LockRepository;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.scheduling.support.TaskUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/**
 * Spring Integration's {@code JdbcLockRegistry} works "across multiple application instances, such that only one instance can
 * manipulate the group at a time". A lock that is never released "can be expired by the other application on the next locking
 * invocation". Source: the reference manual, "JDBC Lock Registry". This class also compiles with release 5.4.
 */
@Nodes(1)
class LockRegistryTest {
    @EnableTransactionManagement
    static class Transactions {}

    @BeforeEach
    void createSchema(Database db) {
        Databases.createSchema(db, "org/springframework/integration/jdbc/schema-postgresql.sql");
    }

    @BiplaneTest(seeds = 100)
    void one_instance_holds_the_lock_at_a_time(Apps apps, Chaos chaos, SimClock clock) {
        var ledger = new Ledger(clock);
        for (String name : List.of("a", "b", "c")) {
            apps.start(name, db -> {
                Lock lock = lock(db, JdbcTransactionManager::new);
                Runnable task = TaskUtils.decorateTaskWithErrorHandler(() -> tryToWork(lock, name, ledger), null, true);
                return Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(task, 0, 400, MILLISECONDS);
            });
        }

        ledger.awaitWorker();
        Faults.strike(chaos, clock, apps.get(ledger.awaitWorker()));
        ledger.awaitWorker();
        clock.run("1s");

        assertEquals(List.of(), ledger.overlaps());
    }

    /** https://github.com/spring-projects/spring-integration/issues/3567 */
    @BiplaneTest(seeds = 1)
    void lock_retries_a_serialization_failure(Database db, Chaos chaos, Sql sql) {
        Lock lock = lock(db, DataSourceTransactionManager::new);
        chaos.failCommit("int_lock");
        lock.lock();
        assertEquals(List.of(List.of(1L)), sql.query("SELECT count(*) FROM int_lock"));
    }

    /** https://github.com/spring-projects/spring-integration/issues/3445 */
    @BiplaneTest(seeds = 1)
    void unlock_retries_a_serialization_failure(Database db, Chaos chaos, Sql sql) {
        Lock lock = lock(db, JdbcTransactionManager::new);
        lock.lock();
        chaos.failCommit("int_lock");
        lock.unlock();
        assertEquals(List.of(List.of(0L)), sql.query("SELECT count(*) FROM int_lock"));
    }

    /** The manual gives this exception one meaning: "the ownership of the lock is expired". */
    @BiplaneTest(seeds = 1)
    @ExpectedToFail(value = "unlock retries a delete that has committed", throwing = ConcurrentModificationException.class)
    void unlock_reports_only_a_real_expiry(Database db, Chaos chaos) {
        Lock lock = lock(db, DataSourceTransactionManager::new);
        lock.lock();
        chaos.loseCommitReply("int_lock");
        lock.unlock();
    }

    private static void tryToWork(Lock lock, String name, Ledger ledger) {
        if (lock.tryLock()) {
            try {
                ledger.work("group", name);
            } finally {
                lock.unlock();
            }
        }
    }

    /** A lock with the default time to live, 10 s. */
    private static Lock lock(Database db, Function<DataSource, PlatformTransactionManager> transactions) {
        DataSource pool = Databases.pool(db);
        var context = new AnnotationConfigApplicationContext();
        context.register(Transactions.class);
        context.registerBean(PlatformTransactionManager.class, () -> transactions.apply(pool));
        context.registerBean(DefaultLockRepository.class, () -> new DefaultLockRepository(pool));
        context.refresh();
        return new JdbcLockRegistry(context.getBean(LockRepository.class)).obtain("group");
    }
}
