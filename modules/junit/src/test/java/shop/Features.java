package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.Load;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import javax.sql.DataSource;

/** Tests of applications that pass. */
public class Features {
    @BiplaneTest(seeds = 1)
    void a_named_node_times_out_and_resets(
            Database db, ExecutorService threads, Chaos chaos, SimClock clock) throws Exception {
        try (Connection impatient =
                        DriverManager.getConnection(db.node("n2").url() + "&socketTimeout=3");
                Connection patient = db.node("n2").dataSource().getConnection()) {
            var pause = threads.submit(() -> chaos.inject("pause: n2")).get();
            Duration start = clock.now();
            assertThatThrownBy(() -> impatient.createStatement().execute("SELECT 1"))
                    .hasRootCauseInstanceOf(SocketTimeoutException.class);
            assertThat(clock.now().minus(start)).isEqualTo(Duration.ofSeconds(3));
            pause.heal();
            assertThat(patient.isValid(5)).isTrue();

            var cut = chaos.inject("partition: { between: [[n1, n3], [n2]], clients: with n1 }");
            try (Connection other = db.node("n1").dataSource().getConnection()) {
                assertThat(other.isValid(5)).isTrue();
            }
            assertThatThrownBy(() ->
                            DriverManager.getConnection(db.node("n2").url() + "&loginTimeout=1"))
                    .hasMessageContaining("timed out");
            cut.heal();

            chaos.kill("n2");
            assertThatThrownBy(() -> patient.createStatement().execute("SELECT 1"))
                    .hasRootCauseMessage("Connection reset");
        }
        assertThatThrownBy(() -> db.node("n2").dataSource().getConnection())
                .isInstanceOf(SQLException.class);
        assertThat(Orders.number(db.dataSource(), "SELECT 7")).isEqualTo(7);
    }

    @BiplaneTest(seeds = 1)
    void the_first_connection_to_a_node_whose_power_is_back_is_not_reset(
            Database db, Chaos chaos, SimClock clock) throws Exception {
        DataSource node = db.node("n2").dataSource();
        assertThat(Orders.number(node, "SELECT 1")).isEqualTo(1);
        clock.run("100ms");
        Fault off = chaos.powerOff("n2");
        off.heal();
        clock.await(off::isOver).within("20s");

        assertThat(Orders.number(node, "SELECT 2")).isEqualTo(2);
    }

    @BiplaneTest(seeds = 1)
    void virtual_threads_use_the_database(DataSource db, Sql sql, Chaos chaos, SimClock clock)
            throws Exception {
        sql.execute("CREATE TABLE t (k INT PRIMARY KEY)");
        try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 10; i++) {
                String insert = "INSERT INTO t VALUES (" + i + ") RETURNING k";
                executor.submit(() -> Orders.number(db, insert));
            }
        }
        Thread.ofVirtual()
                .start(() -> {
                    Fault kill = chaos.kill("leaseholder(main.t)");
                    clock.run("5s");
                    kill.heal();
                    clock.await(kill::isOver).within("30s");
                })
                .join();
        assertThat(Orders.number(db, "SELECT count(*) FROM t")).isEqualTo(10);
    }

    @BiplaneTest(seeds = 1)
    void a_query_timeout_and_large_values_work(DataSource db, SimClock clock) throws Exception {
        try (Connection connection = db.getConnection();
                Statement slow = connection.createStatement();
                PreparedStatement echo = connection.prepareStatement("SELECT ?::TEXT")) {
            Duration start = clock.now();
            slow.setQueryTimeout(2);
            assertThatThrownBy(() -> slow.execute("SELECT pg_sleep(60)"))
                    .isInstanceOfSatisfying(
                            SQLException.class,
                            failed -> assertThat(failed.getSQLState()).isEqualTo("57014"));
            assertThat(clock.now().minus(start))
                    .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(3));

            String large = "x".repeat(300_000);
            echo.setString(1, large);
            ResultSet rows = echo.executeQuery();
            assertThat(rows.next() && rows.getString(1).equals(large)).isTrue();
        }
    }

    @BiplaneTest(seeds = 1)
    void other_parameters_work_on_any_thread(
            Database db, ExecutorService threads, Sql sql, SimClock clock, Load load)
            throws Exception {
        threads.submit(() -> {
                    sql.execute("CREATE TABLE t (k INT PRIMARY KEY)");
                    sql.execute("INSERT INTO t VALUES (5)");
                    clock.run("1s");
                    Expect.sometimes(true, "a thread ran");
                })
                .get();
        assertThat(Orders.number(db.dataSource(), "SELECT k FROM t")).isEqualTo(5);
        assertThat(Orders.number(db.dataSource(), "SELECT count(*) FROM kv")).isPositive();
        assertThatThrownBy(() ->
                        Orders.number(db.virtualCluster("system").dataSource(), "SELECT k FROM t"))
                .hasMessageContaining("does not exist");
    }
}
