package io.biplane.integration.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.VirtualClusterConfig;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction meets a row that was written within the maximum offset behind its first read. */
class UncertaintyTest {
    /** Rows -1 and 1 lie in two ranges. */
    private final TestCluster test = TestCluster.up(
            ClusterConfig.of(3, TestCluster.V25_4).with(VirtualClusterConfig.of("main", 2)));

    private final TestClient reader = test.client("reader");
    private final TestClient writer = test.client("writer");

    @BeforeEach
    void begin() {
        reader.connect("n1", "main");
        writer.connect("n2", "main");
        run(reader, "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
        run(writer, "INSERT INTO t VALUES (-1, 0)");
        run(writer, "INSERT INTO t VALUES (1, 0), (2, 0)");
        test.runFor(3); // the first lease transfers of a new cluster can take a second
        run(reader, "BEGIN");
    }

    /** Writes under an earlier lease stay uncertain, whichever clocks the reader has seen. */
    private void write(String sql) {
        run(writer, sql);
        Object range =
                test.sql("main", "SHOW RANGES FROM TABLE t").rows().getLast().value(2);
        for (int node = 1; node <= 2; node++) {
            test.rows("system", "ALTER RANGE " + range + " RELOCATE LEASE TO " + node);
        }
    }

    @AfterEach
    void close() {
        test.close();
    }

    private static String run(TestClient client, String sql) {
        StatementResult result = client.execute(sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result.rows().toString();
    }

    private String refusal(String sql) {
        return reader.execute(sql).error().orElseThrow().toString();
    }

    @Test
    void when_allThatWasReadIsUnchanged_then_theTransactionMovesUpAndSeesTheRow() {
        run(reader, "SELECT v FROM t WHERE k IN (-1, 1)");
        write("UPDATE t SET v = 7 WHERE k = 2");
        assertThat(run(reader, "SELECT v FROM t WHERE k = 2")).isEqualTo("[[7]]");
        run(reader, "COMMIT");
    }

    @Test
    void when_itHasMovedUp_then_itsCommitIsCheckedFromThereOn() {
        run(reader, "SELECT v FROM t WHERE k = 1");
        write("UPDATE t SET v = 7 WHERE k = 2");
        run(reader, "UPDATE t SET v = v + 1 WHERE k = 2");
        run(reader, "COMMIT");
        assertThat(run(writer, "SELECT v FROM t WHERE k = 2")).isEqualTo("[[8]]");
    }

    @Test
    void when_aRowThatWasReadHasChangedToo_then_theTransactionHasToStartAgain() {
        run(reader, "SELECT v FROM t WHERE k = -1");
        write("UPDATE t SET v = 7 WHERE k = -1");
        write("UPDATE t SET v = 7 WHERE k = 2");
        assertThat(refusal("SELECT v FROM t WHERE k = 2"))
                .contains("40001", "ReadWithinUncertaintyIntervalError");
    }

    /** The refresh covers the time up to the row in doubt; the later write is not seen. */
    @Test
    void when_aRowThatWasReadChangesAfterTheNewReadTimestamp_then_theRefreshSucceeds() {
        run(reader, "SELECT v FROM t WHERE k = 1");
        write("UPDATE t SET v = 7 WHERE k = 2");
        write("UPDATE t SET v = 7 WHERE k = 1");
        assertThat(run(reader, "SELECT v FROM t WHERE k = 2")).isEqualTo("[[7]]");
        run(reader, "COMMIT");
    }

    @Test
    void when_suchATransactionIsPushed_then_itsCommitStillFindsTheLaterChange() {
        run(reader, "SELECT v FROM t WHERE k = 1");
        write("UPDATE t SET v = 7 WHERE k = 2");
        write("UPDATE t SET v = 7 WHERE k = 1");
        run(reader, "SELECT v FROM t WHERE k = 2");
        // A later read of the row pushes its writer past the change of row 1.
        run(writer, "SELECT v FROM t WHERE k = 2");
        run(reader, "UPDATE t SET v = v + 1 WHERE k = 2");
        assertThat(refusal("COMMIT")).contains("40001");
    }

    @Test
    void when_aRowHasComeIntoASpanThatWasRead_then_theTransactionHasToStartAgain() {
        run(reader, "SELECT v FROM t WHERE k < 2");
        run(writer, "INSERT INTO t VALUES (0, 7)");
        write("UPDATE t SET v = 7 WHERE k = 2");
        assertThat(refusal("SELECT v FROM t WHERE k = 2")).contains("40001");
    }

    @Test
    void when_aRowIsWrittenBehindTheInterval_then_itStaysUnseenThoughTheTransactionHasMovedUp() {
        run(reader, "SELECT v FROM t WHERE k = -1");
        test.runFor(0.3);
        write("UPDATE t SET v = 7 WHERE k = 2");
        assertThat(run(reader, "SELECT v FROM t WHERE k = 2")).isEqualTo("[[7]]");
        test.runFor(0.3);
        write("UPDATE t SET v = 7 WHERE k = 1");
        assertThat(run(reader, "SELECT v FROM t WHERE k = 1")).isEqualTo("[[0]]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP INDEX a@i", "DROP TABLE a"})
    void when_whatWasReadByIsBeingDropped_then_itStaysWhileTheTransactionMovesUp(String change) {
        run(writer, "CREATE TABLE a (k INT8 PRIMARY KEY, v INT8)");
        run(writer, "CREATE INDEX i ON a (v)");
        run(reader, "ROLLBACK");
        run(reader, "BEGIN");
        assertThat(run(reader, "SELECT k FROM a WHERE v = 1")).isEqualTo("[]");
        write("UPDATE t SET v = 7 WHERE k = 2");
        int replies = writer.replies.size();
        writer.send(change);
        test.runFor(2);

        assertThat(run(reader, "SELECT v FROM t WHERE k = 2")).isEqualTo("[[7]]");
        assertThat(run(reader, "SELECT k FROM a WHERE v = 1")).isEqualTo("[]");
        assertThat(writer.replies).as("the change waits").hasSize(replies);
        run(reader, "COMMIT");
        test.runUntil(() -> writer.replies.size() > replies, 10);
    }
}
