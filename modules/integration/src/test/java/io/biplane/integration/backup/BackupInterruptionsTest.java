package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.random.Latency;
import io.biplane.integration.fixture.BackupCluster;
import io.biplane.recovery.format.DataFile;
import io.biplane.recovery.format.Manifest;
import io.biplane.sql.types.Bytes;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.TreeMap;

/** Backups and restores that are slow, and so meet faults and other statements. */
class BackupInterruptionsTest extends BackupCluster {
    private static final int ROWS = 600;
    private static final String DETACHED = " WITH detached";

    /** About 30 files, of which each takes a quarter of a second or more. */
    @BeforeEach
    void loadAndSlowDown() {
        load(ROWS);
        run(
                "main",
                "SET CLUSTER SETTING bulkio.backup.file_size = '600B'",
                "ALTER TABLE t SPLIT AT VALUES (100), (400)");
        test.cluster.objectStore().latency(Latency.normal(400_000_000L, 150_000_000L));
    }

    private String start(String virtualCluster, String sql) {
        return value(virtualCluster, sql, "job_id");
    }

    private void awaitStatus(String job, String status) {
        for (int i = 0;
                i < 400
                        && test.changes("job.status").stream()
                                .noneMatch(
                                        line -> line.contains(job) && line.endsWith("=" + status));
                i++) {
            test.runFor(0.25);
        }
        assertThat(test.changes("job.status"))
                .anyMatch(line -> line.contains(job) && line.endsWith("=" + status));
    }

    private SimNode coordinator() {
        List<String> started = test.changes("job.started");
        return test.cluster.node(started.get(started.size() - 1).split(" ")[0]);
    }

    private void awaitKeys(TenantId tenant, int count) {
        for (int i = 0; i < 400 && storedKeys(tenant) < count; i++) {
            test.runFor(0.05);
        }
        assertThat(storedKeys(tenant)).isBetween((long) count, ROWS - 1L);
    }

    private void assertRestoresTo(List<String> rows) {
        assertThat(value("other", "RESTORE FROM " + LATEST, "rows"))
                .isEqualTo(String.valueOf(rows.size()));
        assertThat(table("other", "t")).isEqualTo(rows);
    }

    @Test
    void when_theCoordinatorOfABackupDiesAndRangesSplit_then_itsSuccessorKeepsTheFilesSoFar() {
        List<String> rows = table("main", "t");
        String job = start("main", "BACKUP INTO " + URI + DETACHED);
        test.runUntil(() -> files(".dat").size() >= 12, 30);
        TreeMap<String, Bytes> before = new TreeMap<>(objects());
        coordinator().kill();
        run(
                "main",
                "ALTER TABLE t SPLIT AT VALUES (37), (333), (555)",
                "DELETE FROM t WHERE k > 555");
        awaitStatus(job, "succeeded");

        assertThat(test.changes("job.adopted")).hasSize(1);
        List<DataFile> listed = Manifest.decode(
                        "", objects().get(files("MANIFEST").get(0)).array())
                .files();
        assertThat(listed.stream()
                        .map(file -> files(file.name()).get(0))
                        .filter(name -> before.get(name) == objects().get(name)))
                .as("files that were not written again")
                .hasSizeGreaterThan(6);
        assertThat(listed).hasSizeGreaterThan(25);
        assertRestoresTo(rows);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 250, 480})
    void when_theCoordinatorOfARestoreRestarts_then_noRowIsMissingOrCountedTwice(int rowsBefore) {
        run(
                "main",
                "BACKUP INTO " + URI,
                "UPDATE t SET v = 'new' WHERE k % 7 = 0 AND k >= 400",
                "DELETE FROM t WHERE k % 9 = 0 AND k < 100",
                "BACKUP INTO " + LATEST);
        String job = start("other", "RESTORE FROM " + LATEST + DETACHED);
        awaitKeys(OTHER, rowsBefore);
        assertThat(test.rows("other", "SHOW TABLES")).isEmpty();
        coordinator().restart();
        awaitStatus(job, "succeeded");

        assertThat(test.changes("job.started"))
                .filteredOn(line -> line.contains(job))
                .hasSize(2);
        assertThat(table("other", "t")).isEqualTo(table("main", "t"));
    }

    @Test
    void when_theStorageFailsForAWhile_then_bothJobsWait() {
        String backup = start("main", "BACKUP INTO " + URI + DETACHED);
        test.runFor(2);
        Runnable heal = test.cluster.objectStore().fail();
        test.runFor(5);
        heal.run();
        awaitStatus(backup, "succeeded");
        String restore = start("other", "RESTORE FROM " + LATEST + DETACHED);
        awaitKeys(OTHER, 100);
        heal = test.cluster.objectStore().fail();
        test.runFor(5);
        heal.run();
        awaitStatus(restore, "succeeded");

        assertThat(table("other", "t")).isEqualTo(table("main", "t"));
    }

    @Test
    void when_anIncrementalOutlastsTheTtl_then_itsStartStaysReadableUntilItEnds() {
        test.cluster.objectStore().latency(Latency.fixed(1_000_000L));
        run("main", "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 3", "BACKUP INTO " + URI);
        String start =
                " AS OF SYSTEM TIME '" + value("main", "SHOW BACKUP FROM " + LATEST, "end_time")
                        + "'::TIMESTAMPTZ + INTERVAL '1ms'";
        run("main", "DELETE FROM t WHERE k > 500");
        List<String> rows = table("main", "t");
        String job = start("main", "BACKUP INTO " + LATEST + DETACHED);
        Runnable heal = test.cluster.objectStore().fail();
        run("main", "UPDATE t SET v = 'later' WHERE k >= 400");
        test.runFor(12);
        assertThat(table("main", "t" + start)).hasSize(ROWS);
        heal.run();
        awaitStatus(job, "succeeded");

        test.runFor(2);
        assertThat(test.error("main", "SELECT * FROM t" + start)).contains("GC threshold");
        assertRestoresTo(rows);
    }

    @Test
    void when_aRestoreWritesAcrossTheEndOfABackup_then_theNextIncrementalHasAllItsRows() {
        String mine = "'nodelocal://1/other'";
        run("main", "BACKUP INTO " + URI);
        String job = start("other", "RESTORE TABLE t FROM " + LATEST + DETACHED);
        awaitKeys(OTHER, 100);
        assertThat(value("other", "BACKUP INTO " + mine, "rows")).isEqualTo("0");
        awaitStatus(job, "succeeded");

        assertThat(value("other", "BACKUP INTO LATEST IN " + mine, "rows"))
                .isEqualTo(String.valueOf(ROWS));
    }

    @Test
    void when_theNameIsTakenDuringARestore_then_theJobFailsAndLeavesNothing() {
        run("main", "BACKUP INTO " + URI);
        String job = start("other", "RESTORE TABLE t FROM " + LATEST + DETACHED);
        awaitKeys(OTHER, 100);
        run("other", "CREATE TABLE t (mine STRING PRIMARY KEY)", "INSERT INTO t VALUES ('kept')");
        awaitStatus(job, "failed");

        assertThat(columns("other", "SELECT * FROM t", "mine")).containsExactly("kept");
        assertThat(storedKeys(OTHER)).isEqualTo(1);
    }

    @Test
    void when_aVirtualClusterIsBeingRestored_then_itCannotBeUsedAndDroppingItEndsTheJob() {
        TenantId copy = new TenantId(5);
        run("main", "BACKUP INTO " + URI);
        String job = start(
                "system",
                "RESTORE VIRTUAL CLUSTER main FROM " + LATEST + DETACHED
                        + ", virtual_cluster_name = copy");
        awaitKeys(copy, 100);
        assertThat(value("system", "SHOW VIRTUAL CLUSTER copy", "data_state")).isEqualTo("add");
        assertThat(test.error("system", "ALTER VIRTUAL CLUSTER copy START SERVICE SHARED"))
                .startsWith("55000");
        assertThat(test.error("system", "BACKUP VIRTUAL CLUSTER copy INTO " + URI))
                .startsWith("55000");
        run("system", "DROP VIRTUAL CLUSTER copy");
        awaitStatus(job, "failed");

        assertThat(test.rows("system", "SHOW VIRTUAL CLUSTERS")).hasSize(3);
        assertThat(storedKeys(copy)).isZero();
    }

    @Test
    void when_jobsAreCanceled_then_theyLeaveNoData() {
        String backup = start("main", "BACKUP INTO " + URI + DETACHED);
        test.runUntil(() -> files(".dat").size() >= 5, 30);
        List<String> written = files(".dat");
        run("main", "CANCEL JOB " + backup);
        awaitStatus(backup, "canceled");
        assertThat(files(".dat")).doesNotContainAnyElementsOf(written);
        assertThat(test.rows("main", "SHOW BACKUPS IN " + URI)).isEmpty();

        run("main", "BACKUP INTO " + URI);
        String restore = start("other", "RESTORE FROM " + LATEST + DETACHED);
        awaitKeys(OTHER, 100);
        run("other", "CANCEL JOB " + restore);
        awaitStatus(restore, "canceled");
        assertThat(storedKeys(OTHER)).isZero();
        assertRestoresTo(table("main", "t"));
    }

    @Test
    void when_aRestoreIsPausedAndResumed_then_itGoesOnFromItsCheckpoint() {
        run("main", "BACKUP INTO 's3://bucket/c?AWS_SECRET_ACCESS_KEY=hunter2'");
        String job = start(
                "other",
                "RESTORE FROM LATEST IN 's3://bucket/c?AWS_SECRET_ACCESS_KEY=hunter2'" + DETACHED);
        awaitKeys(OTHER, 300);
        run("other", "PAUSE JOB " + job);
        awaitStatus(job, "paused");
        assertThat(Double.parseDouble(value("other", "SHOW JOB " + job, "fraction_completed")))
                .isBetween(0.3, 0.9);
        assertThat(value("other", "SHOW JOB " + job, "description"))
                .startsWith("RESTORE FROM '/20")
                .doesNotContain("hunter2");
        // The first file is done, so the job does not miss it.
        objects()
                .remove(files(Manifest.decode(
                                        "",
                                        objects().get(files("MANIFEST").get(0)).array())
                                .files()
                                .get(0)
                                .name())
                        .get(0));
        run("other", "RESUME JOB " + job);
        awaitStatus(job, "succeeded");

        assertThat(table("other", "t")).isEqualTo(table("main", "t"));
    }

    @Test
    void when_aBackupIsCanceledWhileItsManifestIsUnderWay_then_theChainCanStillBeRestored() {
        test.cluster.objectStore().latency(Latency.fixed(1_000_000L));
        run("main", "BACKUP INTO " + URI, "UPDATE t SET v = 'new' WHERE k = 1");
        int fileCount = files(".dat").size();
        test.cluster.objectStore().bandwidth(300);
        String job = start("main", "BACKUP INTO " + LATEST + DETACHED);
        test.runUntil(() -> files(".dat").size() > fileCount, 30);
        test.runFor(0.1);
        assertThat(files("MANIFEST")).hasSize(1);

        run("main", "CANCEL JOB " + job);
        awaitStatus(job, "canceled");
        test.runUntil(() -> files("MANIFEST").size() == 2, 30);

        test.cluster.objectStore().bandwidth(1 << 20);
        run("main", "BACKUP INTO " + LATEST);
        assertRestoresTo(table("main", "t"));
    }

    @Test
    void when_theConnectionOfAPausedJobIsReplaced_then_theJobStaysWhereItBegan() {
        String create = "CREATE EXTERNAL CONNECTION c AS ";
        run("main", create + "'s3://bucket/?AUTH=implicit'");
        String backup = start("main", "BACKUP INTO 'external://c/c'" + DETACHED);
        test.runUntil(() -> files(".dat").size() >= 8, 30);
        replaceConnectionDuring("main", backup);
        assertThat(objects().keySet()).allMatch(name -> name.startsWith(BUCKET));

        run("other", create + URI);
        String restore = start("other", "RESTORE FROM LATEST IN 'external://c'" + DETACHED);
        awaitKeys(OTHER, 100);
        replaceConnectionDuring("other", restore);
        assertThat(table("other", "t")).isEqualTo(table("main", "t"));
    }

    private void replaceConnectionDuring(String virtualCluster, String job) {
        run(virtualCluster, "PAUSE JOB " + job);
        awaitStatus(job, "paused");
        run(
                virtualCluster,
                "DROP EXTERNAL CONNECTION c",
                "CREATE EXTERNAL CONNECTION c AS 's3://elsewhere'",
                "RESUME JOB " + job);
        awaitStatus(job, "succeeded");
    }
}
