package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.Latency;
import io.biplane.integration.fixture.BackupCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** Schedules of backups. The simulation starts at midnight. */
class SchedulesTest extends BackupCluster {
    private static final String CREATE = "CREATE SCHEDULE nightly FOR BACKUP INTO " + URI;
    private static final String ALL = " SCHEDULES SELECT id FROM [SHOW SCHEDULES]";
    private static final String SHORT_TTL =
            "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 5";

    @BeforeEach
    void load() {
        load(10);
    }

    private List<String> statuses(String schedule) {
        return columns("main", "SHOW JOBS FOR SCHEDULE " + schedule, "status");
    }

    private List<String> ids() {
        return columns("main", "SHOW SCHEDULES", "id");
    }

    @Test
    void when_theFirstFullBackupHasSucceeded_then_incrementalsFollowOncePerPeriod() {
        assertThat(columns(
                        "main",
                        CREATE + " WITH revision_history RECURRING '@every 10s'",
                        "name",
                        "status",
                        "schedule",
                        "backup_stmt"))
                .containsExactly(
                        "nightly PAUSED: Waiting for initial backup to complete @every 10s BACKUP INTO "
                                + LATEST + " WITH revision_history, detached",
                        "nightly ACTIVE @daily BACKUP INTO " + URI
                                + " WITH revision_history, detached");
        test.runFor(5);
        run("main", "UPDATE t SET v = 'later' WHERE k = 1");
        String beforeDrop = asOfNow();
        List<String> rows = table("main", "t");
        run("main", "DROP TABLE t");
        test.runFor(30);
        assertThat(columns(
                        "main",
                        "SHOW SCHEDULES",
                        "schedule_status",
                        "state",
                        "jobsrunning",
                        "owner"))
                .containsOnly("ACTIVE NULL 0 root");
        assertThat(statuses(ids().get(0))).containsExactly("succeeded", "succeeded", "succeeded");
        assertThat(statuses(ids().get(1))).containsExactly("succeeded");
        assertThat(value("main", "SHOW SCHEDULE " + ids().get(1), "next_run"))
                .endsWith("-02 00:00:00+00");
        run("main", "RESTORE TABLE t FROM " + LATEST + beforeDrop);
        assertThat(table("main", "t")).isEqualTo(rows);
        assertThat(test.rows("other", "SHOW SCHEDULES")).isEmpty();
    }

    @Test
    void when_incrementalsAreRarerThanTheTtl_then_theScheduleProtectsTheirStartUntilItIsDropped() {
        run("main", SHORT_TTL, CREATE + " RECURRING '@every 20s'");
        test.runFor(3);
        String afterFull = asOfNow();
        run("main", "DELETE FROM t WHERE k = 1");
        test.runFor(15);
        assertThat(test.rows("main", "SELECT count(*) FROM t" + afterFull)).containsExactly("[10]");
        test.runFor(28);
        assertThat(statuses(ids().get(0))).containsExactly("succeeded", "succeeded");
        assertThat(test.error("main", "SELECT * FROM t" + afterFull)).contains("GC threshold");

        String beforeDrop = asOfNow();
        run("main", "DELETE FROM t WHERE k = 2", "DROP SCHEDULE " + ids().get(1));
        assertThat(ids()).isEmpty();
        test.runFor(20);
        assertThat(test.error("main", "SELECT * FROM t" + beforeDrop)).contains("GC threshold");
        assertThat(test.rows("main", "SHOW JOBS")).hasSize(3);
        run("other", "RESTORE TABLE t FROM " + LATEST);
        assertThat(table("other", "t")).hasSize(9);
    }

    @Test
    void when_aNewChainStartsDuringAnIncremental_then_theNewChainStaysProtected() {
        run(
                "main",
                SHORT_TTL,
                CREATE
                        + " RECURRING '@every 30s' FULL BACKUP '@every 28s' WITH SCHEDULE OPTIONS first_run = 'now'");
        test.runFor(20);
        String incrementals = ids().get(0);
        String full = ids().get(1);
        // Both start, the full backup first, and it also ends first.
        test.cluster.objectStore().latency(Latency.fixed(1_000_000_000L));
        test.runUntil(() -> test.changes("job.started").size() == 3, 20);
        run(
                "main",
                "PAUSE JOBS FOR SCHEDULE " + incrementals,
                "PAUSE SCHEDULE " + full,
                "SHOW JOBS WHEN COMPLETE SELECT job_id FROM [SHOW JOBS FOR SCHEDULE " + full + "]");
        test.cluster.objectStore().latency(Latency.fixed(0));
        run("main", "RESUME JOBS FOR SCHEDULE " + incrementals, "DELETE FROM t WHERE k = 1");
        test.runFor(30);
        assertThat(statuses(incrementals)).containsExactly("succeeded", "succeeded");
        assertThat(files("BACKUP_MANIFEST")).hasSize(4);
        run("other", "RESTORE TABLE t FROM " + LATEST);
        assertThat(table("other", "t")).hasSize(9);
    }

    @ParameterizedTest
    @CsvSource({
        "start, 3, NULL, 3",
        "skip, 1, rescheduled due to 1 already running, 1",
        "wait, 1, delayed due to 1 already running, 2"
    })
    void when_thePreviousJobIsUnfinished_then_theOptionDecides(
            String policy, int running, String state, int jobsAfterwards) {
        run(
                "main",
                CREATE
                        + " RECURRING '@every 20s' FULL BACKUP ALWAYS WITH SCHEDULE OPTIONS first_run = 'now', on_previous_running = '"
                        + policy + "'");
        test.runUntil(() -> !test.changes("job.started").isEmpty(), 2);
        run("main", "PAUSE JOBS FOR SCHEDULE " + ids().get(0));
        test.cluster.objectStore().latency(Latency.fixed(20_000_000_000L));
        test.runFor(43);
        assertThat(columns("main", "SHOW SCHEDULES", "state")).containsExactly(state);
        assertThat(statuses(ids().get(0))).hasSize(running);
        test.cluster.objectStore().latency(Latency.fixed(0));
        run("main", "CANCEL JOBS FOR SCHEDULE " + ids().get(0));
        test.runFor(8);
        assertThat(statuses(ids().get(0))).hasSize(jobsAfterwards);
    }

    @Test
    void when_aScheduleIsPaused_then_itStartsNothingAndMakesUpNoRuns() {
        run("main", CREATE + " RECURRING '@every 5s' FULL BACKUP ALWAYS");
        assertThat(test.sql("main", "PAUSE" + ALL).commandTag()).isEqualTo("PAUSE SCHEDULES 1");
        test.runFor(20);
        assertThat(columns("main", "SHOW SCHEDULES", "schedule_status", "next_run"))
                .containsExactly("PAUSED NULL");
        run("main", "RESUME" + ALL);
        test.cluster.node("n1").kill();
        test.runFor(30);
        assertThat(statuses(ids().get(0))).hasSizeBetween(4, 6).contains("succeeded");
    }

    @Test
    void when_theTargetIsGone_then_theScheduleShowsTheErrorAndTriesAgain() {
        run(
                "main",
                "CREATE SCHEDULE FOR BACKUP TABLE t INTO " + URI
                        + " RECURRING '@every 5s' FULL BACKUP ALWAYS",
                "DROP TABLE t");
        test.runFor(7);
        assertThat(value("main", "SHOW SCHEDULES", "state"))
                .startsWith("failed to start a job: ")
                .contains("\"t\"");
        load(1);
        test.runFor(6);
        assertThat(value("main", "SHOW SCHEDULES", "state")).isEqualTo("NULL");
        assertThat(statuses(ids().get(0))).containsExactly("succeeded");
    }

    @Test
    void when_aStatementIsInvalid_then_noScheduleIsCreated() {
        run("main", "BACKUP INTO 's3://bucket/used'", "CREATE USER ada", TRUST_ALL);
        String cases = """
                INTO @uri RECURRING 'often'                          | 22023 | expected exactly 5 fields
                INTO @uri RECURRING '@daily' FULL BACKUP '0 0 30 2 *' | 22023 | no such date
                INTO @uri RECURRING '@daily' FULL BACKUP NEVER       | 42601 | NEVER
                INTO @uri @with first_run = 'soon'                   | 22P02 | soon
                INTO @uri @with first_run = '9999-01-01'             | 22008 | 2262
                INTO @uri @with on_previous_running = 'kill'         | 22023 | valid values
                INTO @uri @with on_execution_failure = 'panic'       | 22023 | on_execution_failure
                INTO @uri @with often                                | 42601 | invalid option
                INTO LATEST IN @uri RECURRING '@daily'               | 42601 | subdirectory
                INTO 'gs://b' RECURRING '@daily'                     | XXUUU | unsupported storage scheme
                INTO 's3://bucket/used' RECURRING '@daily'           | XXUUU | already created
                TABLE nothing INTO @uri RECURRING '@daily'           | 42P01 | nothing
                VIRTUAL CLUSTER other INTO @uri RECURRING '@daily'   | 42501 | only the system tenant
                """.replace("@uri", URI)
                .replace("@with", "RECURRING '@daily' WITH SCHEDULE OPTIONS");
        cases.lines()
                .map(line -> line.split(" *\\| "))
                .forEach(cells -> assertThat(
                                test.error("main", "CREATE SCHEDULE FOR BACKUP " + cells[0]))
                        .as(cells[0])
                        .startsWith(cells[1])
                        .containsIgnoringCase(cells[2]));
        test.runFor(2);
        assertThat(answersTo(
                        "ada",
                        "main",
                        CREATE + " RECURRING '@daily'",
                        "SHOW SCHEDULES",
                        "DROP SCHEDULE 1"))
                .filteredOn(line -> line.contains("42501"))
                .hasSize(3);
        assertThat(ids()).isEmpty();
        assertThat(test.sql("main", "DROP SCHEDULE 1").commandTag()).isEqualTo("DROP SCHEDULES 0");
    }

    @Test
    void when_theLabelExists_then_ifNotExistsCreatesNothingAndNoCredentialIsKept() {
        String create =
                "CREATE SCHEDULE IF NOT EXISTS 'a b' FOR BACKUP INTO 's3://bucket/c?AWS_SECRET_ACCESS_KEY=hush'"
                        + " RECURRING '@monthly' WITH SCHEDULE OPTIONS (first_run = '2200-01-01 12:00+02')";
        assertThat(columns("main", create, "first_run")).containsExactly("2200-01-01 10:00:00+00");
        assertThat(test.rows("main", create)).isEmpty();
        assertThat(test.rows("main", "SHOW SCHEDULES FOR BACKUP"))
                .singleElement()
                .asString()
                .contains("a b")
                .doesNotContain("hush");
    }
}
