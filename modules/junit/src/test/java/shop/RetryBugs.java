package shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;

import javax.sql.DataSource;

/** Tests that fail, for what their failures print. */
public class RetryBugs {
    /** Retries after any error, with a new key. */
    private static void addBlindly(DataSource db, long key) {
        for (long attempt = 0; ; attempt++) {
            try (Connection connection = db.getConnection()) {
                connection.setAutoCommit(false);
                WeakMoments.insert(connection, 100 * key + attempt);
                connection.commit();
                return;
            } catch (SQLException failed) {
                assertThat(attempt).isLessThan(5);
            }
        }
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void retries_an_ambiguous_commit(DataSource db, Sql sql, Chaos chaos) {
        sql.execute("CREATE TABLE t (k INT8 PRIMARY KEY)");
        chaos.failCommit(3);
        chaos.oneOf(() -> chaos.loseCommitReply(3), () -> chaos.loseCommitReply(2));
        chaos.dropConnection(3);
        for (int key = 1; key <= 20; key++) {
            addBlindly(db, key);
        }
        assertThat(sql.query("SELECT k FROM t")).hasSize(20);
    }

    @BiplaneTest(seeds = 1)
    void fails_without_its_faults(DataSource db, Chaos chaos) throws SQLException {
        chaos.failCommit();
        chaos.drainUnderIdleConnection(1000);
        try (Connection connection = db.getConnection();
                PreparedStatement user =
                        connection.prepareStatement("CREATE USER ann WITH PASSWORD 'hunter2'");
                PreparedStatement missing =
                        connection.prepareStatement("DELETE FROM missing WHERE k = ?")) {
            user.execute();
            missing.setString(1, "tea");
            missing.execute();
        }
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void hides_its_errors(DataSource db, Chaos chaos, SimClock clock) throws SQLException {
        try (Connection connection = db.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE t (k INT8 PRIMARY KEY, v STRING)");
            statement.execute("CREATE USER ann WITH PASSWORD 'hunter2'");
            for (int i = 0; i < 2; i++) {
                var _ = catchThrowable(() -> statement.execute(
                        "SELECT " + "k + 1000000, ".repeat(20) + "k\nFROM missing -- <b>"));
            }
            clock.run("1s");
            chaos.failCommit();
            for (int i = 0; i < 20; i++) {
                long key = i / 2;
                var _ = catchThrowable(() -> WeakMoments.insert(connection, key));
            }
            ResultSet server = statement.executeQuery("SELECT now()::STRING");
            server.next();
            Instant midnight = Instant.parse("2026-01-01T00:00:00Z");
            assertThat(Duration.between(midnight, Instant.now()))
                    .isCloseTo(clock.now(), Duration.ofMillis(1));
            throw new AssertionError("postgres://ann:hunter2@db at " + server.getString(1));
        }
    }

    @BiplaneTest(seeds = 1)
    void never_commits(DataSource db, Sql sql, Chaos chaos) {
        chaos.loseCommitReply();
        chaos.failCommit("ordres");
        chaos.random();
        chaos.drainUnderIdleConnection();
        sql.query("SELECT 1");
    }

    @BiplaneTest(seeds = 1)
    @Nodes(1)
    void has_no_application(Chaos chaos) {
        chaos.failCommit();
    }
}
