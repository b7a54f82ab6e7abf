package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Sql;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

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
    void never_commits(DataSource db, Sql sql, Chaos chaos) {
        chaos.loseCommitReply();
        chaos.failCommit("ordres");
        chaos.random();
        chaos.drainUnderIdleConnection();
        sql.query("SELECT 1");
    }

    @BiplaneTest(seeds = 1)
    void has_no_application(Chaos chaos) {
        chaos.failCommit();
    }
}
