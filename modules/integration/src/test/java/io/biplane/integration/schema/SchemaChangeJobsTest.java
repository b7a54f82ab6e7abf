package io.biplane.integration.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.types.SqlType;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.schema.IndexCheck;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Schema changes as jobs: failed, paused, canceled, queued, adopted and backed up. */
class SchemaChangeJobsTest {
    private static final String CHANGES = " FROM [SHOW JOBS] WHERE job_type = 'SCHEMA CHANGE'";
    private static final String ADD = "ALTER TABLE t ADD c INT8 NOT NULL DEFAULT 7, ADD UNIQUE (v)";

    private final TestCluster test = TestCluster.up(TestCluster.standard(TestCluster.V25_4));
    private final TestClient first = test.client("c1");
    private final TestClient second = test.client("c2");

    @BeforeEach
    void fill() {
        first.connect("n1", "main");
        second.connect("n2", "main");
        run("CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)");
        run("INSERT INTO t SELECT i, i FROM generate_series(1, 2500) AS g (i)");
    }

    @AfterEach
    void checkIndexes() {
        try (test) {
            test.runFor(0.5);
            assertThat(IndexCheck.of(test.cluster, OptionalLong.empty())
                            .orElseThrow()
                            .outcome())
                    .isEqualTo(Outcome.HELD);
        }
    }

    private List<String> run(String sql) {
        var result = second.execute(sql);
        assertThat(result.error()).as(sql).isEmpty();
        return result.rows().stream().map(Object::toString).toList();
    }

    /** Starts a change on n1, and runs until it has checkpointed a part of its backfill. */
    private void startUntilCheckpoint(String change) {
        first.send(change);
        var tenant = test.cluster.storedTables().tenantOf("main").orElseThrow();
        while (test.cluster
                .storedTables()
                .jobsOf(tenant)
                .noneMatch(job -> job.progress().state().length > 0)) {
            assertThat(first.replies).isEmpty();
            test.runFor(0.002);
        }
    }

    private Optional<String> outcome(TestClient client, int reply) {
        test.runUntil(() -> client.replies.size() > reply, 10);
        return client.replies.get(reply).result().error().map(SqlError::message);
    }

    private void pauseInBackfill() {
        pauseInBackfill(ADD);
    }

    private void pauseInBackfill(String change) {
        startUntilCheckpoint(change);
        run("PAUSE JOBS (SELECT job_id" + CHANGES + " AND status = 'running')");
        assertThat(outcome(first, 0)).get().asString().contains("was paused");
        assertThat(run("SELECT * FROM t WHERE k = 1")).containsExactly("[1, 1]");
    }

    @Test
    void when_aChangeIsPaused_then_theNextOneWaitsUntilItHasResumed() {
        pauseInBackfill();
        first.send("CREATE INDEX ON t (c)");
        test.runFor(2);
        assertThat(first.replies).hasSize(1);
        run("INSERT INTO t VALUES (0, 0), (9000, 9000)");
        run("UPDATE t SET k = -1 WHERE k = 2500");

        run("RESUME JOBS (SELECT job_id" + CHANGES + ")");

        assertThat(outcome(first, 1)).isEmpty();
        assertThat(run("SELECT status" + CHANGES)).containsExactly("[succeeded]", "[succeeded]");
        assertThat(run("SELECT count(*) FROM t WHERE c = 7")).containsExactly("[2502]");
    }

    @Test
    void when_aChangeFailsOrIsCanceled_then_theTableIsAsBefore() {
        List<String> before = run("SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t");
        pauseInBackfill();
        run("CANCEL JOBS (SELECT job_id" + CHANGES + ")");

        SqlError error = second.execute("ALTER TABLE t ADD d INT8 DEFAULT 1 UNIQUE")
                .error()
                .orElseThrow();

        assertThat(error.code()).isEqualTo("23505");
        assertThat(error.message()).contains("Key (d)=(1)");
        assertThat(run("SELECT status" + CHANGES + " ORDER BY created"))
                .containsExactly("[canceled]", "[failed]");
        assertThat(run("SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE t")).isEqualTo(before);
        assertThat(
                        run(
                                "SELECT description FROM [SHOW JOBS] WHERE job_type LIKE '%GC' ORDER BY created"))
                .containsExactly("[GC for DROP INDEX t@t_v_key]", "[GC for DROP INDEX t@t_d_key]");
    }

    @Test
    @Tag("slow")
    void when_theCoordinatorStaysDead_then_anotherNodeCompletesTheBackfill() {
        startUntilCheckpoint(ADD);
        test.cluster.node("n1").kill();

        run("SHOW JOBS WHEN COMPLETE (SELECT job_id" + CHANGES + ")");

        assertThat(test.changes("job.adopted")).hasSize(1);
        assertThat(run("SELECT sum(c) FROM t WHERE v > 0")).containsExactly("[17500]");
    }

    @Test
    @Tag("slow")
    void when_aBackupIsTakenDuringAChange_then_theRestoredTableIsAsBeforeIt() {
        pauseInBackfill();
        run("BACKUP TABLE t INTO 's3://backups/t'");
        run("CREATE DATABASE copy");

        run("RESTORE TABLE t FROM LATEST IN 's3://backups/t' WITH into_db = 'copy'");
        test.runFor(3);

        assertThat(run("INSERT INTO copy.t VALUES (0, 1) RETURNING *")).containsExactly("[0, 1]");
        run("ALTER TABLE copy.t ADD c INT8 DEFAULT 1");
        assertThat(run("SELECT sum(c) FROM copy.t")).containsExactly("[2501]");
    }

    @Test
    @Tag("slow")
    void when_indexesHaveBeenDropped_then_backupsAndRestoresLeaveThemOut() {
        run("TRUNCATE t");
        run("INSERT INTO t VALUES (1, 1), (2, 2)");
        run("CREATE DATABASE copy");

        assertThat(run("BACKUP TABLE t INTO 's3://backups/t'").get(0))
                .as("rows, and no entries of the dropped primary index")
                .contains("succeeded, 1.0, 2, 0, ");
        run("CREATE INDEX gone ON t (v)");
        run("CREATE INDEX kept ON t (v DESC)");
        run("DROP INDEX t@gone");
        assertThat(run("BACKUP TABLE t INTO LATEST IN 's3://backups/t'").get(0))
                .contains("succeeded, 1.0, 0, 2, ");
        assertThat(run("RESTORE TABLE t FROM LATEST IN 's3://backups/t' WITH into_db = 'copy'")
                        .get(0))
                .contains("succeeded, 1.0, 2, 2, ");
        assertThat(run("SELECT k FROM copy.t")).containsExactly("[1]", "[2]");
    }

    @Test
    void when_aDefaultDependsOnTheSession_then_existingRowsGetTheValueOfTheStatement() {
        run("SET TIME ZONE 'Asia/Tokyo'");
        run(
                "ALTER TABLE t ADD at TIMESTAMP NOT NULL DEFAULT now(), ADD who TEXT DEFAULT current_user");

        assertThat(run("SELECT DISTINCT who, now()::TIMESTAMP - at < INTERVAL '1 minute' FROM t"))
                .containsExactly("[root, true]");
        assertThat(run("INSERT INTO t (k) VALUES (0) RETURNING at = now()::TIMESTAMP"))
                .containsExactly("[true]");
    }

    @Test
    void when_aTableIsTruncated_then_otherNodesSeeItEmptyAndZonesStay() {
        run("CREATE INDEX by_v ON t (v)");
        run("ALTER INDEX t@by_v CONFIGURE ZONE USING gc.ttlseconds = 77");
        assertThat(first.execute("SELECT k FROM t WHERE v = 1").rows()).hasSize(1);

        run("TRUNCATE t");

        assertThat(first.execute("INSERT INTO t VALUES (2, 1)").error()).isEmpty();
        assertThat(run("SELECT k FROM t WHERE v = 1")).containsExactly("[2]");
        assertThat(run("SHOW ZONE CONFIGURATION FOR INDEX t@by_v").toString())
                .contains("gc.ttlseconds = 77");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(
            strings = {
                "ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (v) USING HASH",
                "ALTER TABLE t ALTER v TYPE TEXT USING 'v' || v::TEXT"
            })
    void when_aRewriteIsBackedUpAndCanceled_then_tableAndCopyAreAsBefore(String change) {
        List<String> before = run("SHOW CREATE TABLE t");
        pauseInBackfill(change);
        run("UPDATE t SET v = 0 WHERE k = 2");
        run("BACKUP TABLE t INTO 's3://backups/t'");
        run("CANCEL JOBS (SELECT job_id" + CHANGES + ")");
        run("CREATE DATABASE copy");
        run("RESTORE TABLE t FROM LATEST IN 's3://backups/t' WITH into_db = 'copy'");

        for (String table : List.of("t", "copy.t")) {
            // It waits for the rollback.
            run("ALTER TABLE " + table + " ALTER v DROP DEFAULT");
            run("INSERT INTO " + table + " VALUES (0, 1)");
            assertThat(run("SHOW CREATE TABLE " + table)).isEqualTo(before);
            assertThat(run("SELECT sum(v) FROM " + table)).containsExactly("[3126249]");
        }
    }

    /** The row's entry in the copy of the index is the same before and after the move. */
    @Test
    void when_aRowMovesToWhereTheBackfillOfANewKeyHasBeen_then_itIsInEveryIndex() {
        run("CREATE INDEX down ON t (v DESC)");
        pauseInBackfill("ALTER TABLE t DROP CONSTRAINT t_pkey, ADD PRIMARY KEY (v)");

        run("UPDATE t SET k = -1 WHERE k = 2500");
        run("RESUME JOBS (SELECT job_id" + CHANGES + " AND status = 'paused')");
        run("SHOW JOBS WHEN COMPLETE (SELECT job_id" + CHANGES + ")");

        assertThat(run("SELECT count(*) FROM t@down")).containsExactly("[2500]");
    }

    /** The SQL server on n3 is stuck during the backfill, so its sessions keep that version. */
    @Test
    void when_aTypeChangeIsPublished_then_noServerReadsOrWritesTheOldValues() {
        TestClient stale = test.client("c3");
        stale.connect("n3", "main");
        startUntilCheckpoint("ALTER TABLE t ALTER v TYPE DECIMAL");
        ActiveFault stuck = test.cluster
                .node("n3")
                .host()
                .begin(new HostFault.StalledActor("/user/virtual-clusters/main"));
        assertThat(stale.execute("SELECT v FROM t WHERE k = 1")
                        .columns()
                        .getFirst()
                        .type())
                .isEqualTo(SqlType.INT8);
        test.runFor(2);
        assertThat(run("SHOW CREATE TABLE t").toString()).contains("v DECIMAL");

        run("UPDATE t SET v = 10 WHERE k = 1");

        assertThat(stale.execute("SELECT v::INT8 FROM t WHERE k = 1").rows()).hasToString("[[10]]");
        assertThat(stale.execute("UPDATE t SET v = v + 1 WHERE k = 1").error()).isEmpty();
        stuck.end();
        assertThat(outcome(first, 0)).isEmpty();
        assertThat(run("SELECT v::INT8 FROM t WHERE k = 1")).containsExactly("[11]");
    }
}
