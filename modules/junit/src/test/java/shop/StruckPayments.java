package shop;

import static io.biplane.junit.Faults.EVERY_COMMIT;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Sql;

import org.junit.jupiter.api.BeforeEach;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

/** Services that pay once, most with a bug. The tests fail only if the call does. */
@Nodes(1)
public class StruckPayments {
    private static final String PAY = "INSERT INTO payments (request) VALUES (?)";
    private static final String ORDER = "INSERT INTO orders (request) VALUES (?)";

    private DataSource db;

    private interface Work {
        void run(Connection connection) throws Exception;
    }

    @BeforeEach
    void open(DataSource source, Sql sql) {
        db = source;
        sql.execute("CREATE TABLE payments (id UUID PRIMARY KEY DEFAULT gen_random_uuid(),"
                + " request STRING, token STRING DEFAULT 'hunter2')");
        sql.execute("CREATE TABLE orders (request STRING PRIMARY KEY, attempts INT8)");
    }

    private static int update(Connection connection, String sql, Object... values)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement.executeUpdate();
        }
    }

    private void autoCommitted(Work work) throws Exception {
        try (Connection connection = db.getConnection()) {
            work.run(connection);
        }
    }

    private static Work transaction(Work work) {
        return connection -> {
            connection.setAutoCommit(false);
            work.run(connection);
            connection.commit();
        };
    }

    /** Makes a second attempt, on a new connection, after an error with such a code. */
    private void retrying(String codes, Work work) throws Exception {
        try {
            autoCommitted(work);
        } catch (SQLException failed) {
            if (!failed.getSQLState().matches(codes)) {
                throw failed;
            }
            Thread.sleep(1_000);
            autoCommitted(work);
        }
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void retries_blindly() throws Exception {
        retrying(".*", connection -> update(connection, PAY, "r1"));
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void swallows_errors() throws Exception {
        try {
            autoCommitted(connection -> update(connection, PAY, "r1"));
        } catch (SQLException _) {
            // The bug.
        }
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void retries_into_its_own_row() throws Exception {
        retrying(".*", connection -> update(connection, ORDER, "r1"));
    }

    /** It also forgets the rollback when its commit fails, which does no harm. */
    @BiplaneTest(faults = EVERY_COMMIT)
    void retries_inside_the_transaction() throws Exception {
        autoCommitted(transaction(connection -> {
            try {
                update(connection, PAY, "r1");
            } catch (SQLException _) {
                update(connection, PAY, "r1");
            }
        }));
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void mails_in_each_attempt() throws Exception {
        List<String> mails = new ArrayList<>();
        retrying("40001", connection -> {
            mails.add("thank you");
            update(connection, PAY, "r1");
        });
        assertThat(mails).as("mails").hasSize(1);
    }

    /** After 40001 it waits for ever, and after 40003 it retries for ever. */
    @BiplaneTest(faults = EVERY_COMMIT)
    void hangs() throws Exception {
        try {
            autoCommitted(connection -> update(connection, ORDER, "r1"));
        } catch (SQLException failed) {
            if (failed.getSQLState().equals("40001")) {
                new CountDownLatch(1).await();
            }
            while (failed.getSQLState().equals("40003")) {
                Thread.sleep(10_000);
            }
            throw failed;
        }
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void leaks_its_connection() throws Exception {
        Connection connection = db.getConnection();
        transaction(open -> update(open, PAY, "r1")).run(connection);
        connection.close();
    }

    /** Its later calls are no retries of the first, though the test goes on. */
    @BiplaneTest(faults = EVERY_COMMIT)
    void reports_its_errors() throws Exception {
        List<SQLException> errors = new ArrayList<>();
        for (String request : List.of("r1", "r2", "r3")) {
            try {
                autoCommitted(connection -> update(connection, PAY, request));
            } catch (SQLException failed) {
                errors.add(failed);
            }
        }
        assertThat(errors).isEmpty();
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void counts_its_attempts() throws Exception {
        int[] attempts = {0};
        retrying(
                ".*",
                connection ->
                        update(connection, "UPSERT INTO orders VALUES ('r1', ?)", ++attempts[0]));
    }

    /** Its repetition finds its own row, and so commits other writes. */
    @BiplaneTest(faults = EVERY_COMMIT)
    void inserts_or_adds() throws Exception {
        retrying(".*", transaction(connection -> {
            if (update(connection, "UPDATE orders SET attempts = attempts + 1") == 0) {
                update(connection, "INSERT INTO orders VALUES ('r1', 1)");
            }
        }));
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void retries_two_transactions() throws Exception {
        retrying("40001", connection -> {
            update(connection, PAY, "r1");
            update(connection, ORDER, "r1");
        });
    }

    /** A correct service, each of whose attempts takes and releases a lock row. */
    @BiplaneTest(faults = EVERY_COMMIT)
    void locks_in_each_attempt(Sql sql) throws Exception {
        sql.execute("CREATE TABLE locks (name STRING PRIMARY KEY)");
        retrying(".*", connection -> {
            update(connection, "UPSERT INTO locks VALUES ('orders')");
            update(connection, "UPSERT INTO orders VALUES ('r1', 1)");
            update(connection, "DELETE FROM locks");
        });
    }

    /** Its table is an outbox, which is empty at the end. */
    @BiplaneTest(faults = EVERY_COMMIT)
    void publishes_in_each_attempt() throws Exception {
        retrying(".*", connection -> update(connection, PAY, "r1"));
        autoCommitted(connection -> update(connection, "DELETE FROM payments"));
    }

    /** A correct service with generated values, an outbox in another database, and a heartbeat. */
    @Nodes(1)
    public static class Generated {
        private final StruckPayments shop = new StruckPayments();

        @BeforeEach
        void open(DataSource db, Sql sql) {
            shop.db = db;
            sql.execute("CREATE SEQUENCE ids");
            sql.execute("CREATE TABLE orders (id INT8 PRIMARY KEY, request STRING UNIQUE,"
                    + " number UUID, at TIMESTAMPTZ DEFAULT now(), day DATE DEFAULT current_date,"
                    + " minute INT8, serial SERIAL)");
            sql.execute("CREATE DATABASE mail");
            sql.execute("CREATE TABLE mail.outbox (order_id INT8, subject STRING)");
        }

        @BiplaneTest(faults = EVERY_COMMIT)
        void places_an_order() throws Exception {
            shop.retrying(".*", transaction(Generated::place));
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    Thread.sleep(2_000);
                    shop.retrying(
                            ".*", connection -> update(connection, "DELETE FROM mail.outbox"));
                } catch (Exception failed) {
                    throw new IllegalStateException(failed);
                }
            });
        }

        private static void place(Connection connection) throws SQLException {
            long id;
            try (Statement statement = connection.createStatement();
                    ResultSet next = statement.executeQuery("SELECT nextval('ids')")) {
                next.next();
                id = next.getLong(1);
            }
            int added = update(
                    connection,
                    "INSERT INTO orders (id, request, number, minute) VALUES (?, 'r1', ?, ?)"
                            + " ON CONFLICT DO NOTHING",
                    id,
                    UUID.randomUUID(),
                    System.currentTimeMillis() / 60_000);
            if (added == 1) {
                update(connection, "INSERT INTO mail.outbox VALUES (?, 'thanks')", id);
            }
        }
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void only_reads_and_sets_up(Sql sql) throws Exception {
        sql.execute("INSERT INTO orders VALUES ('r1')");
        autoCommitted(connection -> {
            update(connection, "CREATE TABLE flyway_schema_history (version INT8)");
            update(connection, "INSERT INTO flyway_schema_history VALUES (1)");
        });
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void never_stops_writing() {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    autoCommitted(connection -> update(connection, PAY, "beat"));
                    Thread.sleep(4_000);
                }
            } catch (Exception failed) {
                throw new IllegalStateException(failed);
            }
        });
    }

    @BiplaneTest(faults = EVERY_COMMIT)
    void has_its_own_fault(Chaos chaos) throws Exception {
        chaos.failCommit();
        retrying(".*", connection -> update(connection, PAY, "r1"));
    }

    @BiplaneTest(faults = EVERY_COMMIT, seeds = 3)
    void has_seeds() {}
}
