package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.App;
import io.biplane.junit.sim.Apps;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.InstanceDownException;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.junit.jupiter.api.BeforeEach;

import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** What each fault does to an instance. */
@Nodes(1)
public class Fleet {
    private final List<String> events = new ArrayList<>();
    private final Apps apps;
    private final Chaos chaos;
    private final SimClock clock;
    private final Sql sql;

    /** Has one connection, and ticks ten times a second. */
    private final class Worker implements AutoCloseable {
        private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
        private final Connection connection;
        private int ticks;

        Worker(Database db) throws SQLException {
            connection = db.dataSource().getConnection();
            events.add("started");
        }

        void tick() {
            var _ = timer.scheduleWithFixedDelay(() -> ticks++, 0, 100, TimeUnit.MILLISECONDS);
        }

        void execute(String text) throws SQLException {
            try (Statement statement = connection.createStatement()) {
                statement.execute(text);
            }
        }

        @Override
        public void close() throws SQLException {
            events.add("closed");
            connection.close();
        }
    }

    Fleet(Apps apps, Chaos chaos, SimClock clock, Sql sql) {
        this.apps = apps;
        this.chaos = chaos;
        this.clock = clock;
        this.sql = sql;
    }

    @BeforeEach
    void createTable() {
        sql.execute("CREATE TABLE t (k INT8 PRIMARY KEY)");
    }

    private Duration timeOf(App<Worker> app, String statement) throws Exception {
        Duration from = clock.now();
        app.run(worker -> worker.execute(statement));
        return clock.now().minus(from);
    }

    @BiplaneTest(seeds = 2)
    void a_kill_stops_all_code_and_frees_locks(ExecutorService threads) throws Exception {
        App<Worker> a = apps.start("a", Worker::new);
        App<Worker> b = apps.start("b", Worker::new);
        Worker first = a.get();
        // The pool's thread is the instance's, though the test's call starts it.
        first.tick();
        Thread hook = new Thread(() -> {});
        Future<?> request = threads.submit(() -> a.call(worker -> {
            try {
                Runtime.getRuntime().addShutdownHook(hook);
                assertThat(Runtime.getRuntime().removeShutdownHook(hook)).isTrue();
                Runtime.getRuntime().addShutdownHook(hook);
                worker.execute("BEGIN; INSERT INTO t VALUES (1)");
                Thread.sleep(2_000);
                return true;
            } finally {
                events.add("finally");
            }
        }));
        clock.run("1s");
        Fault kill = chaos.kill(a);
        int ticks = first.ticks;

        assertThatThrownBy(request::get).cause().isInstanceOf(InstanceDownException.class);
        assertThatThrownBy(a::get).hasMessageContaining("instance 'a', which was killed at 2.");
        assertThat(timeOf(b, "INSERT INTO t VALUES (1)")).isLessThan(Duration.ofMillis(500));
        clock.run("2s");
        assertThat(kill.isOver() || a.isRunning()).isFalse();
        kill.heal();
        assertThat(a.get()).isNotSameAs(first);
        assertThat(kill.isOver() && a.isRunning()).isTrue();

        // The reset of the old connection must not end the new one.
        for (int k = 2; k < 6; k++) {
            chaos.restart(a);
            timeOf(a, "INSERT INTO t VALUES (" + k + ")");
        }
        assertThat(first.ticks).isPositive().isEqualTo(ticks);
        assertThat(events).hasSize(7).containsOnly("started");
        assertThat(Runtime.getRuntime().removeShutdownHook(hook)).isFalse();
    }

    @BiplaneTest(seeds = 1)
    void outages_overlap_and_the_dead_wait_for_nothing() throws Exception {
        Semaphore permits = new Semaphore(0, true);
        BlockingQueue<String> broker = new SynchronousQueue<>();
        Lock lock = new ReentrantLock();
        Condition signal = lock.newCondition();
        ThreadLocal<String> inherited = new InheritableThreadLocal<>();
        inherited.set("started with another thread's value");
        App<?> a = apps.start("a", _ -> {
            events.add(Objects.requireNonNullElse(inherited.get(), "started"));
            ExecutorService pool = Executors.newCachedThreadPool();
            return List.of(
                    pool.submit(
                            () -> permits.tryAcquire(1, TimeUnit.HOURS) && events.add("permit")),
                    pool.submit(() -> events.add(broker.take())),
                    pool.submit(() -> {
                        lock.lock();
                        try {
                            return signal.await(1, TimeUnit.HOURS) && events.add("signal");
                        } finally {
                            lock.unlock();
                        }
                    }));
        });
        clock.run("1ms");
        Fault kill = chaos.kill(a, "10ms");
        chaos.powerOff(a, "20ms");
        Fault last = chaos.kill(a);
        clock.run("30ms");
        assertThat(kill.isOver()).isTrue();
        assertThat(a.isRunning()).isFalse();
        chaos.restart(a);
        clock.run("1ms");
        assertThat(last.isOver()).isTrue();

        permits.release();
        assertThat(broker.offer("message")).isTrue();
        lock.lock();
        try {
            signal.signal();
        } finally {
            lock.unlock();
        }
        clock.run("1ms");
        assertThat(events)
                .containsExactlyInAnyOrder("started", "started", "permit", "message", "signal");
    }

    @BiplaneTest(seeds = 1)
    void after_a_power_loss_locks_stay_until_the_keep_alive_fails() throws Exception {
        App<Worker> a = apps.start("a", Worker::new);
        App<Worker> b = apps.start("b", Worker::new);
        timeOf(a, "BEGIN; INSERT INTO t VALUES (1)");
        chaos.powerOff(a);
        assertThat(timeOf(b, "INSERT INTO t VALUES (1)"))
                .isBetween(Duration.ofSeconds(25), Duration.ofSeconds(55));
    }

    @BiplaneTest(seeds = 1)
    void a_pause_stops_threads_and_a_cut_stops_statements(ExecutorService threads)
            throws Exception {
        App<Worker> a = apps.start("a", Worker::new);
        a.run(Worker::tick);
        Fault pause = chaos.pause(a, "2s");
        int ticks = a.get().ticks;
        clock.run("1s");
        assertThat(a.get().ticks).isEqualTo(ticks);
        assertThat(timeOf(a, "SELECT 1"))
                .isBetween(Duration.ofMillis(999), Duration.ofMillis(1010));
        assertThat(pause.isOver()).isTrue();

        chaos.isolate(a, "2s");
        assertThat(timeOf(a, "SELECT 1")).isGreaterThan(Duration.ofSeconds(2));
        assertThat(a.get().ticks).isGreaterThan(ticks + 19);

        chaos.slowNetwork(a, "200ms");
        assertThat(timeOf(a, "SELECT 1")).isBetween(Duration.ofMillis(400), Duration.ofMillis(450));
        chaos.healAll();
        assertThat(timeOf(a, "SELECT 1")).isLessThan(Duration.ofMillis(50));
        a_reply_that_arrives_during_a_pause_is_no_timeout(threads);
    }

    private void a_reply_that_arrives_during_a_pause_is_no_timeout(ExecutorService threads)
            throws Exception {
        App<Connection> a = apps.start(
                "impatient",
                db -> DriverManager.getConnection(
                        db.url() + "&socketTimeout=1&options=-cstatement_timeout=9s"));
        Future<Boolean> reply = threads.submit(() ->
                a.call(connection -> connection.createStatement().execute("SELECT k FROM t")));
        clock.run("100us");
        chaos.pause(a, "2s");
        assertThat(reply.get()).isTrue();
    }

    private static long aheadMillis(App<?> app) throws Exception {
        return app.call(_ -> System.currentTimeMillis()) - System.currentTimeMillis();
    }

    @BiplaneTest(seeds = 1)
    void each_instance_has_its_own_clock() throws Exception {
        App<Worker> a = apps.start("a", Worker::new);
        App<Worker> b = apps.start("b", Worker::new);
        Fault jump = chaos.jumpClock(a, "-30s");
        chaos.skewClock(b, 100_000);
        clock.run("1s");
        chaos.restart(a);
        assertThat(aheadMillis(a)).isEqualTo(-30_000);
        assertThat(aheadMillis(b)).isBetween(99L, 110L);
        assertThat(a.<Long>call(_ -> System.nanoTime())).isEqualTo(System.nanoTime());
        jump.heal();
        assertThat(aheadMillis(a)).isZero();
    }

    @BiplaneTest(seeds = 1)
    void faults_strike_at_the_commit_of_their_instance_and_table() throws Exception {
        sql.execute("CREATE TABLE other (k INT8)");
        App<Worker> a = apps.start("a", Worker::new);
        App<Worker> b = apps.start("b", Worker::new);
        Fault before = chaos.beforeCommit("t").kill(a);
        timeOf(b, "INSERT INTO t VALUES (1)");
        timeOf(a, "INSERT INTO other VALUES (1)");
        timeOf(a, "BEGIN; INSERT INTO t VALUES (2)");
        assertThatThrownBy(() -> timeOf(a, "COMMIT")).isInstanceOf(InstanceDownException.class);
        before.heal();

        chaos.afterCommit().kill(a, "100ms");
        assertThatThrownBy(() -> timeOf(a, "INSERT INTO t VALUES (3)"))
                .isInstanceOf(InstanceDownException.class);
        chaos.afterCommit().pause(b, "1s");
        assertThat(timeOf(b, "INSERT INTO t VALUES (4)")).isGreaterThan(Duration.ofSeconds(1));

        chaos.afterCommit().isolate(b, "100ms");
        assertThat(timeOf(b, "INSERT INTO t VALUES (5)")).isGreaterThan(Duration.ofMillis(100));
        b.run(worker -> worker.connection.setNetworkTimeout(Runnable::run, 100));
        chaos.afterCommit().isolate(b);
        assertThatThrownBy(() -> timeOf(b, "INSERT INTO t VALUES (6)"))
                .hasCauseInstanceOf(SocketTimeoutException.class);
        assertThat(sql.query("SELECT k FROM t ORDER BY k"))
                .map(List::getFirst)
                .containsExactly(1L, 3L, 4L, 5L, 6L);
        assertThat(a.isRunning()).isTrue();
    }
}
