package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.error.SqlError;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * A table is changed on n1 while a transaction on n3 uses it. Source: CockroachDB "Online Schema
 * Changes", and {@code known-limitations/grant-revoke-schema-changes.md}.
 */
class OpenTransactionsTest {
    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
    private final TestClient changer = test.client("c1");
    private final TestClient user = test.client("c2");
    private int repliesBefore;

    @BeforeEach
    void connect() {
        changer.connect("n1", "main");
        user.connect("n3", "main");
        run(changer, "CREATE TABLE other (k INT8 PRIMARY KEY)");
        createTable();
    }

    @AfterEach
    void close() {
        test.close();
    }

    private void createTable() {
        run(
                changer,
                "DROP TABLE IF EXISTS child, t, u",
                "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8, w INT8, INDEX by_v (v))",
                "INSERT INTO t VALUES (1, 1, 1)");
    }

    /** Returns the rows of the last statement. */
    private static String run(TestClient client, String... statements) {
        String rows = "";
        for (String statement : statements) {
            var result = client.execute(statement);
            assertThat(result.error()).as(statement).isEmpty();
            rows = result.rows().toString();
        }
        return rows;
    }

    private void beginWaiting(String change, double seconds) {
        repliesBefore = changer.replies.size();
        changer.send(change);
        test.runFor(seconds);
        assertThat(changer.replies).as("%s waits", change).hasSize(repliesBefore);
    }

    private void awaitChange() {
        test.runUntil(() -> changer.replies.size() > repliesBefore, 60);
        assertThat(changer.replies.getLast().result().error()).isEmpty();
    }

    @Test
    void when_aTransactionUsesATable_then_aChangeWaitsAndTheTransactionCommits() {
        for (String change : List.of(
                "CREATE UNIQUE INDEX ON t (w)",
                "DROP INDEX by_v",
                "ALTER TABLE t DROP w",
                "ALTER TABLE t RENAME w TO x",
                "ALTER TABLE t RENAME TO u",
                "ALTER TABLE t ALTER w TYPE TEXT",
                "CREATE TABLE child (k INT8 REFERENCES t)",
                "TRUNCATE t",
                "DROP TABLE t")) {
            run(user, "BEGIN ISOLATION LEVEL READ COMMITTED", "SELECT * FROM t");
            beginWaiting(change, 1.2);

            run(user, "INSERT INTO t VALUES (2, 1, 2)", "SELECT * FROM other");
            assertThat(run(user, "SELECT w FROM t@by_v WHERE v = 1"))
                    .as(change)
                    .isEqualTo("[[1], [2]]");
            run(user, "COMMIT");

            awaitChange();
            createTable();
        }
    }

    /** The server's lease lasts 40 s, and is renewed meanwhile. */
    @Test
    void when_aTransactionOutlastsTheLease_then_theChangeWaitsOnAndOthersDoNot() {
        TestClient third = test.client("c3");
        third.connect("n3", "main");
        run(user, "BEGIN", "SELECT * FROM t WHERE k = 0");
        beginWaiting("CREATE INDEX by_w ON t (w)", 90);

        run(third, "INSERT INTO t VALUES (3, 3, 3)", "CREATE INDEX ON other (k DESC)");
        run(user, "INSERT INTO t VALUES (2, 2, 2)", "COMMIT");

        awaitChange();
        assertThat(run(user, "SELECT k FROM t@by_w")).isEqualTo("[[1], [2], [3]]");
    }

    @Test
    void when_theServerOfATransactionIsCutOff_then_theChangeGoesOnAndTheTransactionFails() {
        run(user, "BEGIN", "SELECT * FROM t");
        beginWaiting("CREATE INDEX by_w ON t (w)", 15);
        var cut = test.sim.network().isolate("n3");

        awaitChange();
        cut.end();
        test.runFor(15);

        assertThat(user.execute("INSERT INTO t VALUES (2, 2, 2)").error().map(SqlError::code))
                .contains("40001");
    }

    @Test
    void when_aQueryIsRunning_then_itsIndexIsNotDropped() {
        user.send("SELECT pg_sleep(2), k FROM t@by_v");
        test.runFor(0.1);

        beginWaiting("DROP INDEX by_v", 1.5);

        awaitChange();
    }

    /** It would wait for a transaction that waits for its lock. */
    @Test
    void when_aTransactionWithLocksTruncates_then_itsWaitersFailInsteadOfDeadlocking() {
        run(changer, "SET autocommit_before_ddl = off", "BEGIN", "UPDATE t SET v = 2");
        run(user, "BEGIN");
        user.send("UPDATE t SET v = 3");
        test.runFor(0.5);

        run(changer, "TRUNCATE t", "COMMIT");

        test.runFor(1);
        user.execute("COMMIT");
        assertThat(run(changer, "SELECT * FROM t")).isEqualTo("[]");
    }

    @Test
    void when_aTransactionHasChangedATable_then_itsCommitRunsOneJob() {
        run(
                changer,
                "SET autocommit_before_ddl = off",
                "BEGIN",
                "INSERT INTO t VALUES (2, 2, 2)",
                "ALTER TABLE t ADD x INT8 NOT NULL DEFAULT 7",
                "INSERT INTO t VALUES (3, 3, 3)",
                "CREATE INDEX by_x ON t (x)",
                "ALTER TABLE t DROP w");
        run(user, "BEGIN", "SELECT w FROM t WHERE k = 1");

        beginWaiting("COMMIT", 1);
        run(user, "COMMIT");

        awaitChange();
        assertThat(run(user, "SELECT * FROM t@by_x"))
                .isEqualTo("[[1, 1, 7], [2, 2, 7], [3, 3, 7]]");
        assertThat(run(user, "SELECT status FROM [SHOW JOBS] WHERE job_type = 'SCHEMA CHANGE'"))
                .isEqualTo("[[succeeded]]");
    }
}
