package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Cluster;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;
import io.biplane.testbed.cluster.NodeStatus;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import javax.sql.DataSource;

/** The real effect of each fault that is aimed at an application. */
public class WeakMoments {
    static void insert(Connection connection, long key) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
            insert.setLong(1, key);
            insert.executeUpdate();
        }
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static Connection transaction(String url, long key) throws SQLException {
        Connection connection = DriverManager.getConnection(url);
        connection.setAutoCommit(false);
        insert(connection, key);
        return connection;
    }

    private static String state(ThrowingCallable call) {
        return catchThrowableOfType(SQLException.class, call).getSQLState();
    }

    private static List<Object> keys(Sql sql) {
        return sql.query("SELECT k FROM t ORDER BY k").stream()
                .map(row -> row.get(0))
                .toList();
    }

    @BiplaneTest(seeds = 1)
    void commits_and_connections(Database db, Sql sql, Chaos chaos) throws SQLException {
        sql.execute("CREATE TABLE t (k INT8 PRIMARY KEY)");
        for (String mode : List.of("extended", "simple")) {
            String url = db.url() + "&preferQueryMode=" + mode;
            try (Connection connection = transaction(url, 1)) {
                // Often enough for the driver to prepare its COMMIT on the server.
                for (int i = 0; i < 7; i++) {
                    Fault fault = chaos.failCommit();
                    assertThat(fault.isOver()).isFalse();
                    assertThat(state(connection::commit)).isEqualTo("40001");
                    assertThat(fault.isOver()).isTrue();
                    insert(connection, 1);
                }
                connection.rollback();
                assertThat(keys(sql)).isEmpty();

                chaos.failCommit().heal();
                insert(connection, 2);
                connection.commit();

                chaos.failCommit();
                chaos.loseCommitReply();
                insert(connection, 3);
                assertThat(state(() -> execute(connection, "commit;"))).isEqualTo("40001");
                insert(connection, 4);
                assertThat(state(connection::commit)).isEqualTo("08006");
                assertThat(connection.isClosed()).isTrue();
            }
            chaos.dropConnection();
            try (Connection connection = transaction(url, 5)) {
                assertThat(state(() -> insert(connection, 6))).isEqualTo("08006");
            }
            chaos.dropConnection();
            try (Connection connection = transaction(url, 7)) {
                assertThat(state(connection::commit)).isEqualTo("08006");
            }
            assertThat(keys(sql)).containsExactly(2L, 4L);
            sql.execute("DELETE FROM t");
        }
    }

    @BiplaneTest(seeds = 1)
    void faults_wait_for_a_commit_that_suits_them(Database db, Sql sql, Chaos chaos)
            throws SQLException {
        sql.execute("CREATE TABLE t (k INT8 PRIMARY KEY)");
        Fault lost = chaos.loseCommitReply();
        try (Connection connection = DriverManager.getConnection(db.url())) {
            connection.setAutoCommit(false);
            // A write skew: the other session reads what this one writes, and the reverse.
            execute(connection, "SELECT * FROM t WHERE k = 1");
            sql.execute("INSERT INTO t VALUES (1)");
            sql.query("SELECT * FROM t WHERE k = 2");
            insert(connection, 2);
            assertThat(state(connection::commit)).isEqualTo("40001");
            assertThat(lost.isOver()).isFalse();

            // The fault that was asked for first has precedence.
            chaos.failCommit();
            insert(connection, 4);
            assertThat(state(connection::commit)).isEqualTo("08006");
        }
        try (Connection connection = transaction(db.url(), 5)) {
            assertThat(state(connection::commit)).isEqualTo("40001");
        }
        assertThat(keys(sql)).containsExactly(1L, 4L);

        // A step of the timeline strikes the application too.
        chaos.inject("ambiguous_commit: { table: t }");
        try (Connection connection = transaction(db.url(), 6)) {
            assertThat(state(connection::commit)).isEqualTo("40003");
        }
        assertThat(keys(sql)).containsExactly(1L, 4L, 6L);
    }

    @BiplaneTest(seeds = 1)
    void auto_commits_and_releases(Database db, Sql sql, Chaos chaos) throws SQLException {
        sql.execute("CREATE TABLE t (k INT8 PRIMARY KEY)");
        for (String mode : List.of("extended", "simple")) {
            String url = db.url() + "&preferQueryMode=" + mode;
            try (Connection connection = DriverManager.getConnection(url)) {
                // Often enough for the driver to prepare the statement on the server.
                for (int i = 0; i < 7; i++) {
                    chaos.failCommit();
                    assertThat(state(() -> insert(connection, 1))).isEqualTo("40001");
                }
                insert(connection, 2);

                Fault failed = chaos.failCommit();
                assertThat(state(() -> insert(connection, 2))).isEqualTo("23505");
                assertThat(failed.isOver()).isFalse();
                assertThat(state(() -> execute(
                                connection,
                                "DELETE FROM t; INSERT INTO t VALUES (3) RETURNING k -- both")))
                        .isEqualTo("40001");

                chaos.loseCommitReply();
                assertThat(state(() -> insert(connection, 4))).isEqualTo("08006");
            }
            chaos.dropConnection();
            try (Connection connection = DriverManager.getConnection(url)) {
                assertThat(state(() -> insert(connection, 5))).isEqualTo("08006");
            }
            String release = "RELEASE SAVEPOINT cockroach_restart";
            try (Connection connection = DriverManager.getConnection(url)) {
                connection.setAutoCommit(false);
                chaos.failCommit();
                chaos.loseCommitReply();
                execute(connection, "SAVEPOINT cockroach_restart");
                insert(connection, 6);
                assertThat(state(() -> execute(connection, release))).isEqualTo("40001");
                execute(connection, "ROLLBACK TO SAVEPOINT cockroach_restart");
                insert(connection, 7);
                assertThat(state(() -> execute(connection, release))).isEqualTo("08006");
            }
            assertThat(keys(sql)).containsExactly(2L, 4L, 7L);
            sql.execute("DELETE FROM t");
        }
    }

    @BiplaneTest(seeds = 1)
    void what_writes_nothing_is_spared(Database db, Sql sql, Chaos chaos) throws SQLException {
        sql.execute("CREATE TABLE t (k INT8 PRIMARY KEY)");
        sql.execute("INSERT INTO t VALUES (1)");
        try (Connection connection = DriverManager.getConnection(db.url())) {
            Fault dropped = chaos.dropConnection();
            List<Fault> faults = List.of(chaos.failCommit(), chaos.loseCommitReply());
            execute(connection, "SELECT * FROM t");
            connection.setAutoCommit(false);
            execute(connection, "SELECT * FROM t");
            execute(connection, "/* locks */ SELECT * FROM t FOR UPDATE");
            connection.commit();
            assertThat(dropped.isOver()).isFalse();
            dropped.heal();

            execute(connection, "DELETE FROM t WHERE k = 9");
            var savepoint = connection.setSavepoint();
            insert(connection, 2);
            connection.rollback(savepoint);
            connection.commit();
            connection.setAutoCommit(true);
            execute(connection, "DELETE FROM t WHERE k = 9");
            execute(connection, "INSERT INTO t VALUES (1) ON CONFLICT DO NOTHING");
            assertThat(faults).noneMatch(Fault::isOver);

            String move = "WITH gone AS (DELETE FROM t RETURNING k) SELECT * FROM gone";
            assertThat(state(() -> execute(connection, move))).isEqualTo("40001");
            assertThat(state(() -> execute(connection, "BEGIN; UPDATE t SET k = 3; COMMIT")))
                    .isEqualTo("08006");
        }
        assertThat(keys(sql)).containsExactly(3L);
        chaos.dropConnection();
        try (Connection connection = transaction(db.url(), 4)) {
            assertThat(state(connection::commit)).isEqualTo("08006");
        }
    }

    @BiplaneTest(seeds = 1)
    void faults_are_aimed_at_a_table(Database db, Sql sql, Chaos chaos) throws SQLException {
        sql.execute("CREATE TABLE t (k INT8 PRIMARY KEY)");
        sql.execute("CREATE TABLE orders (k INT8 PRIMARY KEY)");
        chaos.failCommit("main.orders");
        chaos.loseCommitReply("ORDERS");
        try (Connection connection = transaction(db.url(), 1)) {
            execute(connection, "INSERT INTO t SELECT k FROM orders");
            connection.commit();
            execute(connection, "UPSERT INTO public.\"orders\" VALUES (1)");
            insert(connection, 2);
            assertThat(state(connection::commit)).isEqualTo("40001");
            connection.setAutoCommit(true);
            insert(connection, 3);
            assertThat(state(() -> execute(connection, "INSERT INTO orders VALUES (2)")))
                    .isEqualTo("08006");
        }
        chaos.dropConnection("orders");
        try (Connection connection = transaction(db.url(), 4)) {
            insert(connection, 5);
            assertThat(state(() -> execute(connection, "DELETE FROM orders"))).isEqualTo("08006");
        }
        assertThat(keys(sql)).containsExactly(1L, 3L);
        assertThat(sql.query("SELECT k FROM orders")).containsExactly(List.of(2L));
    }

    @BiplaneTest(seeds = 1)
    void a_drain_waits_for_an_idle_connection(
            Database db, Chaos chaos, Cluster cluster, SimClock clock) throws SQLException {
        Fault drain = chaos.drainUnderIdleConnection();
        try (Connection busy = db.node("n1").dataSource().getConnection()) {
            execute(busy, "BEGIN");
            clock.run("100ms");
            assertThat(cluster.nodes()).noneMatch(NodeStatus::isDraining);
            try (Connection idle = db.dataSource().getConnection()) {
                clock.await(drain::isOver).within("60s");
                assertThat(cluster.nodes()).filteredOn(NodeStatus::isDraining).hasSize(1);
                assertThat(state(() -> execute(idle, "SELECT 1"))).isIn("57P01", "08006");
            }
        }
        drain.heal();
        clock.await(() -> cluster.nodes().stream().noneMatch(NodeStatus::isDraining))
                .within("30s");
    }

    @BiplaneTest(seeds = 1)
    void each_table_gets_its_own_range(DataSource db, Chaos chaos, Cluster cluster, SimClock clock)
            throws SQLException {
        try (Connection connection = db.getConnection()) {
            execute(
                    connection,
                    "CREATE TABLE a (k INT8 PRIMARY KEY); CREATE TABLE b (k INT8 PRIMARY KEY)");
        }
        clock.await(() -> cluster.count("range.split") >= 2).within("3s");
        String before = cluster.node("leaseholder(main.a)").name();
        String other = before.equals("n1") ? "n2" : "n1";
        chaos.inject("transfer_lease: { range: main.b, to: " + other + " }");
        clock.await(() -> cluster.node("leaseholder(main.b)").name().equals(other))
                .within("5s");
        assertThat(cluster.node("leaseholder(main.a)").name()).isEqualTo(before);
    }
}
