package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.CREATE;
import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.node.files.ObjectStore;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.sql.session.SystemTime;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.util.List;

/** COMPLETE REPLICATION, and the virtual cluster that it leaves. */
public class FailoverTest {
    static final String ALTER = "ALTER VIRTUAL CLUSTER main ";
    public static final String LATEST = ALTER + "COMPLETE REPLICATION TO LATEST";
    static final String COUNT = "SELECT count(*) FROM t";

    private static final Span COPY = TenantKeys.span(new TenantId(3));

    private ReplicationPair pair;
    private int rangeCount = 30;

    @AfterEach
    void close() {
        pair.close();
    }

    private Timestamp replicating(int nodeCount) {
        pair = ReplicationPair.of(nodeCount);
        pair.load("east.main", 10);
        pair.run(STANDBY, CREATE);
        return pair.catchUp(20);
    }

    static String completeTo(Timestamp time) {
        return ALTER + "COMPLETE REPLICATION TO SYSTEM TIME '" + SystemTime.decimal(time) + "'";
    }

    /** Waits for the end of a cluster's failover, and starts the service. */
    public static void serve(ReplicationPair pair, String cluster, long seconds) {
        String system = cluster + ".system";
        pair.await(
                () -> pair.rows(system, "SHOW VIRTUAL CLUSTER main").get(0).endsWith("ready none"),
                seconds);
        pair.run(system, ALTER + "START SERVICE SHARED");
        pair.await(() -> pair.sql(cluster + ".main", "SELECT 1").isSuccess(), 2);
    }

    private void serve(long seconds) {
        serve(pair, "west", seconds);
    }

    @Test
    void when_theTimeIsInThePast_then_laterVersionsAreGoneAndTheCopyServes() {
        Timestamp start = replicating(1);
        pair.run("east.main", "UPDATE t SET v = 'kept' WHERE k = 1");
        Timestamp time = pair.catchUp(10);
        pair.run(
                "east.main",
                "UPDATE t SET v = 'lost'",
                "DELETE FROM t WHERE k > 5",
                "CREATE TABLE lost (k INT8 PRIMARY KEY)");
        pair.catchUp(10);

        assertThat(pair.rows(STANDBY, completeTo(time)))
                .containsExactly(SystemTime.decimal(time).toString());
        serve(3);

        assertThat(pair.rows("west.main", "SELECT count(*), min(v) FROM t"))
                .containsExactly("10 kept");
        assertThat(pair.rows(
                        "west.main",
                        COUNT + " AS OF SYSTEM TIME '" + SystemTime.decimal(start) + "'"))
                .containsExactly("10");
        assertThat(pair.error(
                        "west.main",
                        COUNT + " AS OF SYSTEM TIME '"
                                + SystemTime.decimal(start.plusNanos(-1_000_000_000L)) + "'"))
                .as("the initial scan copied no history")
                .contains("GC threshold");
        pair.run(
                "west.main", "CREATE TABLE lost (k INT8 PRIMARY KEY)", "DELETE FROM t WHERE k = 1");
        assertThat(
                        pair.rows(
                                STANDBY,
                                "SELECT source_id FROM [SHOW VIRTUAL CLUSTER main WITH PRIOR REPLICATION DETAILS]"))
                .containsExactly(pair.clusters.named("east").id() + ":3");
        assertThat(pair.jobs(STANDBY))
                .as("ingestion, retention")
                .containsExactly("succeeded", "running");
        assertThat(pair.rows(PRIMARY, "SELECT running_status FROM [SHOW JOBS]"))
                .containsExactly("retaining history for a failback");
        assertThat(pair.error(STANDBY, LATEST))
                .isEqualTo(
                        "55000 tenant \"main\" (3) does not have an active replication consumer job");
    }

    @Test
    void when_aRequestIsRefusedOrPending_then_theStreamGoesOnAndTheTimeCanChange() {
        pair = ReplicationPair.of(1);
        pair.load("east.main", 10);
        pair.run(STANDBY, CREATE);
        assertThat(pair.error(STANDBY, LATEST)).startsWith("55000").contains("initial scan");
        assertThat(pair.error(STANDBY, ALTER + "COMPLETE REPLICATION TO SYSTEM TIME '-1s'"))
                .matches("22023 cutover time .* is before earliest safe cutover time .*");
        pair.assertCatchesUp(20);
        assertThat(pair.status("failover_time, status")).isEqualTo("NULL replicating");

        pair.run(STANDBY, ALTER + "COMPLETE REPLICATION TO SYSTEM TIME '+5h'");
        pair.assertCatchesUp(10);
        assertThat(pair.status("status")).isEqualTo("replication pending failover");
        pair.run(STANDBY, ALTER + "COMPLETE REPLICATION TO SYSTEM TIME '+3s'");
        pair.run("east.main", "INSERT INTO t VALUES (11, 'before')");
        pair.runFor(3);
        pair.run("east.main", "INSERT INTO t VALUES (12, 'after')");
        pair.runUntil(
                () -> !pair.changes(ReplicationChange.FailoverStarted.class).isEmpty(), 10);
        assertThat(pair.error(STANDBY, LATEST))
                .matches("55000 job \\d+ already started cutting over to timestamp .*");
        serve(3);

        assertThat(pair.rows("west.main", COUNT)).containsExactly("11");
    }

    @Test
    void when_theStreamIsPausedAndThePrimaryIsSilent_then_theFailoverIsAsQuickAsEver() {
        replicating(1);
        pair.run(STANDBY, ALTER + "PAUSE REPLICATION");
        pair.await(() -> pair.jobs(STANDBY).equals(List.of("paused")), 5);
        pair.clusters.named("east").nodes().forEach(node -> node.host().pause());

        pair.run(STANDBY, LATEST);
        serve(2);

        assertThat(pair.rows("west.main", COUNT)).containsExactly("10");
    }

    @Test
    void when_theSourcesClockIsAhead_then_theCopyIsReadyOnlyOnceAllClocksArePastTheTime() {
        pair = ReplicationPair.of(1);
        pair.clusters.named("east").nodes().get(0).host().clock().jump(3_000_000_000L);
        pair.run(
                STANDBY,
                "SET CLUSTER SETTING " + ReplicationPair.CONSUMER
                        + "failover_signal_poll_interval = '100ms'",
                CREATE);
        pair.runUntil(() -> !pair.replicatedTime().isZero(), 20);

        BigDecimal time = new BigDecimal(pair.rows(STANDBY, LATEST).get(0));
        serve(3);

        String activation = pair.rows(
                        STANDBY,
                        "SELECT activation_time FROM [SHOW VIRTUAL CLUSTER main WITH PRIOR REPLICATION DETAILS]")
                .get(0);
        assertThat(new BigDecimal(activation).subtract(time).longValue())
                .as("the maximum offset")
                .isGreaterThan(500_000_000L);
    }

    @Test
    void when_theSourceTakesBackups_then_theCopyContinuesNoneOfThem() {
        replicating(1);
        String incremental = "BACKUP INTO LATEST IN 's3://b/c?AUTH=implicit'";
        String full = incremental.replace(" LATEST IN", "");
        pair.run(
                "east.main",
                full,
                "CREATE SCHEDULE s FOR BACKUP INTO 's3://b/s?AUTH=implicit' RECURRING '@daily' FULL BACKUP ALWAYS");
        pair.catchUp(10);
        pair.run(STANDBY, LATEST);
        serve(3);

        assertThat(pair.rows("west.main", "SELECT schedule_status, state FROM [SHOW SCHEDULES]"))
                .containsExactly("PAUSED paused by a failover");
        assertThat(pair.error("west.main", incremental)).contains("before the failover");
        pair.run("west.main", full, incremental);
    }

    @Test
    void when_aRunningBackupIsReplicated_then_theCopyFailsItAndLeavesItsFiles() {
        replicating(1);
        ObjectStore store = pair.clusters.objectStore();
        String status = "SELECT status, error FROM [SHOW JOBS]";
        pair.run("east.main", "INSERT INTO t VALUES (11, repeat('x', 10000))");
        store.bandwidth(1_000);
        pair.run("east.main", "BACKUP INTO 's3://b/c?AUTH=implicit' WITH detached");
        pair.runFor(1);
        pair.catchUp(5);
        pair.run(STANDBY, LATEST);
        pair.await(() -> pair.rows("east.main", status).get(0).startsWith("succeeded"), 30);
        List<String> files = List.copyOf(store.objects().keySet());
        serve(3);
        pair.runFor(5);

        assertThat(pair.rows("west.main", status))
                .containsExactly(
                        "failed cannot resume a backup that was started before a failover");
        assertThat(store.objects().keySet()).containsExactlyElementsOf(files);
    }

    private List<Version> stored(Span span) {
        return pair.clusters.named("west").storedTables().versions(span).toList();
    }

    private void onEachRange(String virtualCluster, String statement) {
        for (int k = 1; k <= rangeCount; k++) {
            pair.run(virtualCluster, statement + " WHERE k = " + k);
        }
    }

    /** Pauses the job's node when it has reverted the first of many deletes, and returns it. */
    private SimNode pauseWhileReverting(int nodeCount) {
        pair = ReplicationPair.of(nodeCount);
        pair.load("east.main", rangeCount);
        pair.run(
                "east.main",
                "ALTER TABLE t SPLIT AT SELECT g FROM generate_series(2, " + rangeCount + ") g");
        pair.run(STANDBY, CREATE);
        Timestamp time = pair.catchUp(30);
        onEachRange("east.main", "DELETE FROM t");
        pair.catchUp(10);
        int versionCount = stored(COPY).size();
        pair.run(STANDBY, completeTo(time));
        pair.runUntil(() -> stored(COPY).size() < versionCount, 5);
        SimNode coordinator = pair.changes.stream()
                .filter(event -> event.change() instanceof ReplicationChange.FailoverStarted)
                .map(event -> pair.clusters.named("west").node(event.host()))
                .findFirst()
                .orElseThrow();
        coordinator.host().pause();
        return coordinator;
    }

    /** Whether the job has stored a revert that has begun and is not finished. */
    private boolean isRevertPartlyStored() {
        JobTable jobs = new JobTable(TenantId.SYSTEM);
        return stored(JobTable.span(TenantId.SYSTEM)).stream()
                .map(row -> IngestionState.of(jobs.read(row.key(), row.value())).reverted())
                .anyMatch(reverted -> !reverted.isEmpty() && !reverted.equals(List.of(COPY)));
    }

    @Test
    @Tag("slow")
    void when_theNodeDiesAfterACheckpointOfTheRevert_then_theNextAttemptFinishesIt() {
        rangeCount = 140; // more than two rounds of the 64 that are reverted at a time
        SimNode node = pauseWhileReverting(1);
        pair.runFor(16);
        node.host().resume();
        pair.runUntil(this::isRevertPartlyStored, 10);
        assertThat(stored(COPY)).as("not yet reverted").anyMatch(Version::tombstone);

        node.kill();
        node.boot();
        pair.runUntil(node::isReady, 30);
        serve(20);

        assertThat(pair.rows("west.main", COUNT)).containsExactly(String.valueOf(rangeCount));
    }

    /** The resumed node sends its next reverts before it learns that the job was adopted. */
    @Test
    @Tag("slow")
    void when_theCoordinatorIsPausedAsItReverts_then_itRemovesNoWriteOfTheNewPrimary() {
        SimNode coordinator = pauseWhileReverting(3);
        pair.runFor(10);
        serve(60);
        onEachRange("west.main", "UPDATE t SET v = 'in service'");

        coordinator.host().resume();
        pair.runFor(15);

        assertThat(pair.changes(SqlServerChange.JobAdopted.class)).isNotEmpty();
        assertThat(pair.rows("west.main", COUNT + " WHERE v = 'in service'"))
                .containsExactly(String.valueOf(rangeCount));
        assertThat(pair.jobs(STANDBY)).containsExactly("succeeded", "running");
    }
}
