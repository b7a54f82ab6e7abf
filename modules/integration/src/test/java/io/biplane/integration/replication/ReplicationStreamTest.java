package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.CONSUMER;
import static io.biplane.integration.fixture.ReplicationPair.CREATE;
import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.sql.session.SystemTime;
import io.biplane.testbed.cluster.SimCluster;

import org.junit.jupiter.api.Test;

/** What a stream copies, and how statements control it. */
class ReplicationStreamTest {
    private static final String ALTER = "ALTER VIRTUAL CLUSTER main ";

    private static int storedConfigs(SimCluster cluster) {
        return cluster.invariants()
                .contents()
                .values(
                        cluster.systemTablesRange(),
                        SpanConfigKeys.records(TenantKeys.span(new TenantId(3))))
                .orElseThrow()
                .size();
    }

    @Test
    void when_aStreamRuns_then_theStandbyHasEveryVersionUnderItsOwnPrefix() {
        try (ReplicationPair pair = ReplicationPair.of(3)) {
            pair.load("east.main", 300);
            pair.run("east.main", "ALTER TABLE t SPLIT AT VALUES (100), (200)");
            pair.run(STANDBY, "CREATE VIRTUAL CLUSTER other", CREATE);
            assertThat(pair.status("id, replicated_time, replication_lag"))
                    .isEqualTo("4 NULL NULL");
            Timestamp start = pair.catchUp(20);

            pair.run(
                    "east.main",
                    "UPDATE t SET v = 'a' WHERE k = 1",
                    "UPDATE t SET v = 'b' WHERE k = 1",
                    "DELETE FROM t WHERE k > 250",
                    "CREATE USER u");
            pair.assertCatchesUp(10);

            Timestamp end = pair.catchUp(10);
            String history = " WITH START TIMESTAMP = '" + SystemTime.decimal(start) + "'";
            assertThat(pair.fingerprint(STANDBY, "main", history, end))
                    .isEqualTo(pair.fingerprint(PRIMARY, "main", history, end))
                    .isNotEqualTo("0");
            assertThat(pair.clusters.named("west").ranges(TenantKeys.span(new TenantId(4))))
                    .hasSameSizeAs(
                            pair.clusters.named("east").ranges(TenantKeys.span(new TenantId(3))));
            assertThat(pair.changes(ReplicationChange.StatusChanged.class))
                    .extracting(change -> change.status().word())
                    .containsExactly(
                            "initializing replication",
                            "creating initial splits",
                            "running initial scan",
                            "replicating");
            assertThat(pair.rows(STANDBY, "SHOW VIRTUAL CLUSTER main"))
                    .containsExactly("4 main replicating none");
            assertThat(pair.error(STANDBY, ALTER + "START SERVICE SHARED"))
                    .isEqualTo("55000 cannot use tenant service mode shared with data state add");
        }
    }

    @Test
    void when_aStreamIsPausedResumedAndDropped_then_itStopsContinuesAndLeavesNothing() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.load("east.main", 10);
            pair.run(STANDBY, CREATE);
            pair.catchUp(20);

            pair.run(STANDBY, ALTER + "PAUSE REPLICATION", ALTER + "PAUSE REPLICATION");
            String paused = pair.status("replicated_time, status");
            pair.run("east.main", "INSERT INTO t VALUES (11, 'later')");
            pair.runFor(5);
            assertThat(pair.status("replicated_time, status"))
                    .isEqualTo(paused)
                    .endsWith("replication paused");
            assertThat(pair.jobs(STANDBY)).containsExactly("paused");

            // The second RESUME arrives before the job has acted on the pause.
            pair.run(
                    STANDBY,
                    ALTER + "RESUME REPLICATION",
                    ALTER + "PAUSE REPLICATION",
                    ALTER + "RESUME REPLICATION");
            pair.assertCatchesUp(15);

            pair.run(STANDBY, "DROP VIRTUAL CLUSTER main IMMEDIATE");
            pair.run("east.main", "INSERT INTO t VALUES (12, 'too late')");
            pair.runFor(3);
            assertThat(pair.jobs(STANDBY)).containsExactly("canceled: job canceled by user");
            assertThat(pair.jobs(PRIMARY)).singleElement().asString().startsWith("canceled");
            SimCluster west = pair.clusters.named("west");
            Span dropped = TenantKeys.span(new TenantId(3));
            assertThat(west.ranges(dropped))
                    .allSatisfy(range -> assertThat(west.invariants()
                                    .contents()
                                    .values(range, dropped)
                                    .orElseThrow())
                            .isEmpty());
        }
    }

    @Test
    void when_theRetentionIsShortened_then_historyIsKeptOnlyAboveTheRetainedTime() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.load("east.main", 10);
            pair.run("east.main", "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 1");
            pair.run(STANDBY, CREATE + " WITH RETENTION = '1h'");
            Timestamp early = pair.catchUp(20);
            String before = pair.fingerprint(STANDBY, "main", "", early);
            String read =
                    "SELECT * FROM [SHOW EXPERIMENTAL_FINGERPRINTS FROM VIRTUAL CLUSTER main] AS OF SYSTEM TIME '"
                            + SystemTime.decimal(early) + "'";
            pair.run("east.main", "UPDATE t SET v = 'new'");
            pair.runFor(70);
            assertThat(pair.fingerprint(STANDBY, "main", "", early)).isEqualTo(before);

            pair.run(STANDBY, ALTER + "SET REPLICATION RETENTION = '2s'");
            pair.await(() -> !pair.sql(STANDBY, read).isSuccess(), 90);

            assertThat(pair.error(STANDBY, read)).contains("GC threshold");
            assertThat(pair.status("replicated_time - retained_time")).isEqualTo("00:00:01.999999");
        }
    }

    @Test
    void when_spanConfigsAreOff_then_theStandbyIgnoresTheReplicatedZones() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            String enabled = "SET CLUSTER SETTING " + CONSUMER + "span_configs.enabled = ";
            SimCluster west = pair.clusters.named("west");
            Span copy = TenantKeys.span(new TenantId(3));
            pair.load("east.main", 10);
            pair.run(STANDBY, enabled + "false", CREATE);
            Timestamp withoutZones = pair.catchUp(20);
            int rangeCount = west.ranges(copy).size();

            pair.run("east.main", "ALTER TABLE t CONFIGURE ZONE USING gc.ttlseconds = 600");
            pair.runFor(15);
            assertThat(west.ranges(copy)).hasSize(rangeCount);

            pair.run(STANDBY, enabled + "true");
            pair.await(() -> west.ranges(copy).size() > rangeCount, 15);

            assertThat(storedConfigs(west)).isPositive();
            pair.run(
                    STANDBY,
                    ALTER + "COMPLETE REPLICATION TO SYSTEM TIME '"
                            + SystemTime.decimal(withoutZones) + "'");
            pair.await(() -> pair.status("status").equals("ready"), 15);
            assertThat(storedConfigs(west))
                    .as("after a failover to before the zone")
                    .isZero();
        }
    }

    @Test
    void when_theSourceIsNotVirtualized_then_itsSystemClusterIsCopied() {
        try (ReplicationPair pair = new ReplicationPair(
                ReplicationPair.quick(ReplicationPair.standby(1).unvirtualized()),
                ReplicationPair.quick(ReplicationPair.standby(1)))) {
            pair.load(PRIMARY, 10);
            String back = CREATE.replace("@east", "@west").replace("OF main", "OF system");
            assertThat(pair.error(PRIMARY, back))
                    .isEqualTo("55000 cannot replicate into a cluster that is not virtualized");

            pair.run(STANDBY, CREATE.replace("OF main", "OF system"));
            pair.run(PRIMARY, "DELETE FROM t WHERE k = 1");
            Timestamp at = pair.catchUp(20);

            assertThat(pair.fingerprint(STANDBY, "main", "", at))
                    .isEqualTo(pair.fingerprint(PRIMARY, "system", "", at));
            pair.run(PRIMARY, back);
        }
    }
}
