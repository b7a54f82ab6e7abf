package shop;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.Sql;

import org.junit.jupiter.api.AfterEach;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

/** Three requests under {@code chaos.random()}, to a correct service and to faulty ones. */
public class RandomOrders {
    private static final List<Long> REQUESTS = List.of(1L, 2L, 3L);

    private final List<Long> mails = new ArrayList<>();

    private interface Service {
        void place(DataSource db, long request) throws Exception;
    }

    private interface Work {
        void run() throws Exception;
    }

    /** Three attempts, as retry libraries make by default. */
    private static void retrying(Work work) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                work.run();
                return;
            } catch (SQLException failed) {
                if (attempt == 3
                        || !String.valueOf(failed.getSQLState()).matches("08...|57P01|4000[13]")) {
                    throw failed;
                }
                Thread.sleep(10L * attempt);
            }
        }
    }

    private static void insertOnce(Connection connection, long request) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO orders SELECT " + request
                    + " WHERE NOT EXISTS (SELECT 1 FROM orders WHERE request = " + request + ")");
        }
    }

    private static void transaction(DataSource db, long request, Work beforeCommit)
            throws Exception {
        try (Connection connection = db.getConnection()) {
            connection.setAutoCommit(false);
            insertOnce(connection, request);
            beforeCommit.run();
            connection.commit();
        }
    }

    private void check(Database db, Sql sql, Chaos chaos, Service service) throws Exception {
        sql.execute("CREATE TABLE orders (request INT8)");
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(db.url());
        try (HikariDataSource pool = new HikariDataSource(config)) {
            Thread.sleep(400); // The pool fills.
            chaos.random();
            for (long request : REQUESTS) {
                service.place(pool, request);
            }
            assertThat(sql.query("SELECT request FROM orders ORDER BY request"))
                    .as("orders")
                    .isEqualTo(REQUESTS.stream().map(List::of).toList());
            assertThat(mails).as("mails").doesNotHaveDuplicates();
        }
    }

    /** It makes no retries, so it fails if faults outlast the test method. */
    @AfterEach
    void cleanUp(Database db) throws SQLException {
        try (Connection connection = db.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM orders");
        }
    }

    @BiplaneTest(seeds = 8)
    void correct(Database db, Sql sql, Chaos chaos) throws Exception {
        check(db, sql, chaos, (pool, request) -> {
            retrying(() -> transaction(pool, request, () -> {}));
            mails.add(request);
        });
    }

    @BiplaneTest(seeds = 3)
    void retry_inside_the_transaction(Database db, Sql sql, Chaos chaos) throws Exception {
        check(db, sql, chaos, (pool, request) -> {
            try (Connection connection = pool.getConnection()) {
                connection.setAutoCommit(false);
                retrying(() -> insertOnce(connection, request));
                connection.commit();
            }
        });
    }

    @BiplaneTest(seeds = 3)
    void blind_retry(Database db, Sql sql, Chaos chaos) throws Exception {
        check(
                db,
                sql,
                chaos,
                (pool, request) -> retrying(() -> {
                    try (Connection connection = pool.getConnection();
                            Statement statement = connection.createStatement()) {
                        statement.execute("INSERT INTO orders VALUES (" + request + ")");
                    }
                }));
    }

    @BiplaneTest(seeds = 3)
    void mail_before_the_commit(Database db, Sql sql, Chaos chaos) throws Exception {
        check(
                db,
                sql,
                chaos,
                (pool, request) ->
                        retrying(() -> transaction(pool, request, () -> mails.add(request))));
    }
}
