package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.SimClock;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

import javax.sql.DataSource;

/** Two threads that send statements at the same time. */
@Nodes(1)
public class Interleaved {
    public static final int STATEMENTS = 6;

    /** For each run, the threads in the order in which their statements ended: {@code abba…}. */
    public static final List<String> ORDERS = new ArrayList<>();

    private static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Callable<Void> inserts(Connection connection, char thread, StringBuilder order) {
        return () -> {
            for (int i = 0; i < STATEMENTS; i++) {
                execute(connection, "INSERT INTO t VALUES ('" + thread + i + "')");
                order.append(thread);
            }
            return null;
        };
    }

    private static String order(DataSource db, ExecutorService threads) throws Exception {
        StringBuilder order = new StringBuilder();
        try (Connection a = db.getConnection();
                Connection b = db.getConnection()) {
            execute(a, "CREATE TABLE t (k STRING PRIMARY KEY)");
            execute(a, "SELECT * FROM t");
            execute(b, "SELECT * FROM t");
            for (Future<Void> done :
                    threads.invokeAll(List.of(inserts(a, 'a', order), inserts(b, 'b', order)))) {
                done.get();
            }
        }
        return order.toString();
    }

    @BiplaneTest
    void records_the_order(DataSource db, ExecutorService threads) throws Exception {
        ORDERS.add(order(db, threads));
    }

    @BiplaneTest
    void fails(DataSource db, ExecutorService threads) throws Exception {
        fail(order(db, threads));
    }

    @BiplaneTest(seeds = 2)
    void a_busy_thread_delays_another_by_100_ms_at_most(
            DataSource db, ExecutorService threads, SimClock clock) throws Exception {
        Duration start = clock.now();
        Callable<Duration> busy = () -> {
            Duration longest = Duration.ZERO;
            try (Connection connection = db.getConnection()) {
                while (clock.now().minus(start).toMillis() < 300) {
                    Duration before = clock.now();
                    execute(connection, "SELECT 1");
                    Duration took = clock.now().minus(before);
                    longest = took.compareTo(longest) > 0 ? took : longest;
                }
            }
            return longest;
        };
        for (Future<Duration> longest : threads.invokeAll(List.of(busy, busy, busy, busy))) {
            assertThat(longest.get()).isLessThan(Duration.ofMillis(110));
        }
    }
}
