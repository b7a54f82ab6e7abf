package io.biplane.integration.control;

import static io.biplane.integration.fixture.UserSessions.answer;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.TestClient;
import io.biplane.integration.fixture.TestCluster;
import io.biplane.integration.fixture.UserSessions;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How long finished jobs and events stay, and whose they are. */
class RetentionTest {
    private static final String SET = "SET CLUSTER SETTING ";
    private static final String URI = "'s3://bucket/c'";
    private static final String JOBS =
            "SELECT job_type, status FROM crdb_internal.jobs ORDER BY created";

    private final UserSessions sessions =
            new UserSessions(UserSessions.config(TestCluster.V25_4), "main");
    private final TestClient root = sessions.root;

    @AfterEach
    void close() {
        sessions.close();
    }

    @Test
    void when_theRetentionTimeHasPassed_then_finishedJobsGo_andABackupChainStillContinues() {
        sessions.root(
                SET + "jobs.retention_time = '8s'",
                SET + "jobs.registry.interval.gc = '1s'",
                "CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)",
                "CREATE TABLE dropped (k INT8 PRIMARY KEY)",
                "CREATE INDEX ON t (v)",
                "BACKUP TABLE t INTO " + URI,
                "BACKUP TABLE t INTO LATEST IN " + URI,
                "DROP TABLE dropped");
        sessions.test.runFor(3);
        assertThat(answer(root, "SELECT count(*) FROM crdb_internal.jobs")).isEqualTo("[[4]]");

        sessions.test.runFor(8);

        assertThat(answer(root, JOBS))
                .isEqualTo("[[BACKUP, succeeded], [SCHEMA CHANGE GC, running]]");
        sessions.root("BACKUP TABLE t INTO LATEST IN " + URI);
    }

    @Test
    void when_eventsOutliveTheirTtl_then_eachCycleDeletesTheOldest() {
        String tables = "SELECT count(*) FROM system.eventlog WHERE \"eventType\" = 'create_table'";
        sessions.root(
                SET + "server.log_gc.max_deletions_per_cycle = 1",
                SET + "server.log_gc.period = '2s'",
                SET + "server.eventlog.ttl = '0s'",
                SET + "server.eventlog.enabled = true");
        for (int i = 0; i < 12; i++) {
            sessions.root("CREATE TABLE t" + i + " (k INT8 PRIMARY KEY)");
        }
        sessions.test.runFor(10);
        assertThat(answer(root, tables)).as("0 keeps them").isEqualTo("[[12]]");

        sessions.root(SET + "server.eventlog.ttl = '9s'");
        sessions.test.runFor(3);
        assertThat(answer(root, tables)).matches("\\[\\[([6-9]|1[01])]]");
        sessions.root(
                SET + "server.log_gc.max_deletions_per_cycle = 100",
                "CREATE TABLE young (k INT8 PRIMARY KEY)");
        sessions.test.runFor(4);

        assertThat(answer(root, tables)).isEqualTo("[[1]]");
    }

    @Test
    void when_aJobFinishedOverTwelveHoursAgo_then_showJobsListsItOnlyByItsId() {
        sessions.root("CREATE TABLE t (k INT8 PRIMARY KEY, v INT8)", "CREATE INDEX ON t (v)");
        assertThat(answer(root, "SELECT count(*) FROM [SHOW JOBS]")).isEqualTo("[[1]]");

        sessions.test.cluster.nodes().forEach(node -> node.host().powerOff());
        sessions.test.runFor(13 * 3_600);
        sessions.test.cluster.nodes().forEach(node -> node.restart());
        assertThat(sessions.test.cluster.runUntilReady(60_000_000_000L)).isTrue();

        assertThat(sessions.test.rows("main", "SHOW JOBS")).isEmpty();
        assertThat(sessions.test.rows("main", "SHOW JOBS SELECT job_id FROM crdb_internal.jobs"))
                .hasSize(1);
    }

    @Test
    void when_aUserIsCreatedAgain_then_itInheritsNoJobsSchedulesOrRestoredTables() {
        sessions.root(
                "CREATE TABLE t (k INT8 PRIMARY KEY)",
                "BACKUP TABLE t INTO " + URI,
                "CREATE DATABASE copy",
                "GRANT admin TO ada");
        UserSessions.run(
                sessions.ada,
                "CREATE SCHEDULE FOR BACKUP TABLE t INTO 's3://bucket/s' RECURRING '@daily'"
                        + " FULL BACKUP ALWAYS WITH SCHEDULE OPTIONS first_run = '2030-01-01'");
        String job = answer(
                        sessions.ada,
                        "RESTORE TABLE t FROM LATEST IN " + URI
                                + " WITH into_db = 'copy', detached")
                .replaceAll("\\D", "");
        sessions.root("PAUSE JOB " + job, "DROP USER ada");
        sessions.test.runFor(2);

        sessions.root("CREATE USER ada PASSWORD 'other'");
        TestClient successor = sessions.test.client("successor");
        successor.connect("n3", "main", "ada", "other");

        assertThat(answer(successor, "SHOW JOBS")).isEqualTo("[]");
        assertThat(answer(successor, "CANCEL JOB " + job)).startsWith("42501");
        assertThat(answer(root, "SELECT owner FROM [SHOW SCHEDULES]"))
                .isEqualTo("[[ada (dropped)]]");
        sessions.root("RESUME JOB " + job, "SHOW JOB WHEN COMPLETE " + job, "USE copy");
        assertThat(answer(root, "SELECT tableowner FROM pg_tables WHERE tablename = 't'"))
                .isEqualTo("[[admin]]");
    }
}
