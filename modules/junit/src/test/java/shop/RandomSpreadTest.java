package shop;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Expect;
import io.biplane.junit.sim.Sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import javax.sql.DataSource;

/** {@code chaos.random()} reaches each commit of a test. */
@Nodes(1)
class RandomSpreadTest {
    @BiplaneTest(seeds = 30)
    void each_of_ten_commits_is_the_first_to_be_struck(DataSource db, Sql sql, Chaos chaos) {
        sql.execute("CREATE TABLE t (k INT8)");
        chaos.random();
        int struck = 0;
        for (int commit = 1; commit <= 10 && struck == 0; commit++) {
            try (Connection connection = db.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("INSERT INTO t VALUES (" + commit + ")");
            } catch (SQLException _) {
                struck = commit;
            }
        }
        for (int commit = 1; commit <= 10; commit++) {
            Expect.sometimes(struck == commit, "commit " + commit + " was struck");
        }
    }
}
