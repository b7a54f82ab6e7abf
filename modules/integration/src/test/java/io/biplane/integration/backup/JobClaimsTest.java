package io.biplane.integration.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.BackupCluster;
import io.biplane.integration.fixture.TestClient;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.node.drain.DrainOptions;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Who runs a job when its coordinator is gone. The job is a slow backup that starts on n2. */
class JobClaimsTest extends BackupCluster {
    private static final int ROWS = 300;

    private SimNode coordinator;
    private TestClient client;
    private long id;

    @BeforeEach
    void startBackup() {
        load(ROWS);
        run("main", "SET CLUSTER SETTING bulkio.backup.file_size = '1KiB'");
        test.cluster.objectStore().bandwidth(1_000);
        coordinator = test.cluster.node("n2");
        client = test.client("c1");
        client.connect("n2", "main");
        client.send("BACKUP INTO " + URI);
        test.runFor(2);
        id = Long.parseLong(value("main", "SHOW JOBS", "job_id"));
        assertThat(job("status", "coordinator_id")).isEqualTo("running 2");
    }

    private String job(String... names) {
        return columns("main", "SHOW JOB " + id, names).get(0);
    }

    private void awaitAdoption(long seconds) {
        test.runUntil(() -> !test.changes("job.adopted").isEmpty(), seconds);
    }

    private void assertSucceedsOnce() {
        assertThat(value("main", "SHOW JOB WHEN COMPLETE " + id, "status")).isEqualTo("succeeded");
        assertThat(test.changes("job.status"))
                .filteredOn(line -> line.endsWith("succeeded"))
                .hasSize(1);
        test.cluster.objectStore().bandwidth(1L << 30);
        run("other", "RESTORE TABLE t FROM " + LATEST);
        assertThat(table("other", "t")).hasSize(ROWS).isEqualTo(table("main", "t"));
    }

    @Test
    void when_theCoordinatorIsKilled_then_oneNodeAdoptsTheJobAfterItsSessionExpires() {
        coordinator.kill();
        test.runFor(20);
        assertThat(job("status", "coordinator_id")).isEqualTo("running 2");
        awaitAdoption(25);
        assertThat(job("coordinator_id")).isIn("1", "3");
        assertSucceedsOnce();
        assertThat(test.changes("job.adopted")).singleElement().asString().endsWith("from=n2");
    }

    @Test
    void when_aPausedCoordinatorResumesAfterAnAdoption_then_itLeavesTheJobAlone() {
        coordinator.host().pause();
        awaitAdoption(45);
        String adopter = job("coordinator_id");
        coordinator.host().resume();
        assertSucceedsOnce();
        assertThat(test.changes("job.started"))
                .filteredOn(line -> line.contains("BACKUP"))
                .hasSize(2)
                .last()
                .asString()
                .endsWith("node=n" + adopter);
    }

    /**
     * The first step of a job that clears a table is a checkpoint, so the pause comes just before.
     */
    @Test
    void when_aCoordinatorIsPausedBeforeACheckpoint_then_itIsRefusedAfterAnAdoption() {
        assertSucceedsOnce();
        test.sim.trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof SqlServerChange.JobStarted
                    && changed.host().equals("n2")) {
                coordinator.host().pause();
            }
        });
        client.send("DROP TABLE t");
        awaitAdoption(45);
        test.runFor(1);
        String show =
                "SELECT status, running_status, modified FROM [SHOW JOBS] WHERE job_type = 'SCHEMA CHANGE GC'";
        List<String> ofAdopter = test.rows("main", show);
        assertThat(ofAdopter)
                .singleElement()
                .asString()
                .startsWith("[running, waiting for MVCC GC");

        coordinator.host().resume();
        test.runFor(5);
        assertThat(test.changes("job.checkpoint_refused"))
                .singleElement()
                .asString()
                .startsWith("n2 ");
        assertThat(test.rows("main", show)).isEqualTo(ofAdopter);
    }

    @Test
    void when_theCoordinatorDrains_then_theJobIsAdoptedWithoutWaitingForAnExpiry() {
        client.cancel();
        coordinator.drain(DrainOptions.DEFAULT, outcome -> {});
        awaitAdoption(3);
        assertThat(job("coordinator_id")).isIn("1", "3");
        assertSucceedsOnce();
    }

    @Test
    void when_theSqlServerCrashes_then_itsSuccessorTakesTheJobBack() {
        coordinator.crashTenant("main");
        awaitAdoption(5);
        assertThat(job("coordinator_id")).isEqualTo("2");
        assertSucceedsOnce();
    }

    @Test
    void when_theServiceIsStoppedAndStarted_then_theJobContinues() {
        client.close();
        run(
                "system",
                "ALTER VIRTUAL CLUSTER main STOP SERVICE",
                "ALTER VIRTUAL CLUSTER main START SERVICE SHARED");
        awaitAdoption(5);
        assertSucceedsOnce();
    }

    @Test
    void when_aJobIsPausedAndCanceled_then_itsStatementFailsAndItReverts() {
        run("main", "PAUSE JOB " + id);
        test.runFor(1);
        assertThat(client.replies.get(0).result().error().orElseThrow().message())
                .isEqualTo("job " + id + " was paused before it completed");
        run("main", "CANCEL JOB " + id);
        assertThat(columns("main", "SHOW JOB WHEN COMPLETE " + id, "status", "error"))
                .containsExactly("canceled job canceled by user");
        assertThat(test.changes("job.status"))
                .map(line -> line.substring(line.lastIndexOf('=') + 1))
                .containsExactly(
                        "pause-requested", "paused", "cancel-requested", "reverting", "canceled");
    }

    @Test
    void when_theStorageFails_then_theJobIsRetriedAtGrowingIntervals() {
        Runnable heal = test.cluster.objectStore().fail();
        test.runFor(30);
        assertThat(job("status", "running_status"))
                .startsWith("running retrying after: ")
                .contains("503");
        assertThat(test.changes("job.started")).hasSizeBetween(3, 6);
        heal.run();
        assertSucceedsOnce();
        assertThat(test.changes("job.adopted")).isEmpty();
    }

    @Test
    void when_aTableIsDroppedUnderAPausedBackup_then_itIsClearedOnlyAfterTheBackup() {
        run(
                "main",
                "PAUSE JOB " + id,
                "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 5",
                "DROP TABLE t");
        test.runFor(60);
        assertThat(storedKeys("main")).isEqualTo(ROWS);
        run("main", "RESUME JOB " + id);
        assertThat(columns(
                        "main",
                        "SHOW JOBS WHEN COMPLETE SELECT job_id FROM [SHOW JOBS]",
                        "job_type",
                        "status"))
                .containsExactly("SCHEMA CHANGE GC succeeded", "BACKUP succeeded");
        assertThat(storedKeys("main")).isZero();
        run("main", "RESTORE TABLE t FROM " + LATEST);
        assertThat(table("main", "t")).hasSize(ROWS);
    }
}
