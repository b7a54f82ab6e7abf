package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.CREATE;
import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** A whole stream while its source changes and fails. */
class SourceFaultsTest {
    private static final String MAIN = "east.main";
    private static final String ALTER = "ALTER VIRTUAL CLUSTER main ";
    private static final List<String> WEST = List.of("west.n1", "west.n2", "west.n3");

    @Test
    @Tag("slow")
    void when_sourceNodesFailInTurnWhileRangesSplit_then_theStandbyCatchesUp() {
        try (ReplicationPair pair = ReplicationPair.of(3)) {
            pair.load(MAIN, 300);
            pair.run(MAIN, "ALTER TABLE t SPLIT AT VALUES (100), (200)", "ALTER TABLE t SCATTER");
            pair.run(STANDBY, CREATE.replace("@east", "@east.n1"));
            pair.catchUp(20);

            // The URI names only n1, so its loss needs the addresses that the plan has stored.
            for (int i = 1; i <= 3; i++) {
                SimNode node = pair.clusters.node("east.n" + i);
                if (i == 2) {
                    node.kill();
                } else {
                    node.powerOff();
                }
                pair.runFor(10);
                pair.run(
                        MAIN,
                        "ALTER TABLE t SPLIT AT VALUES (" + 70 * i + ")",
                        "UPDATE t SET v = 'a' WHERE k = " + (70 * i - 1),
                        "UPDATE t SET v = 'b' WHERE k = " + 70 * i);
                pair.assertCatchesUp(60);
                node.boot();
                pair.await(node::isReady, 60);
            }
        }
    }

    @Test
    void when_onlyTheGatewayIsReachable_then_itStreamsEveryPartition() {
        try (ReplicationPair pair = ReplicationPair.of(3)) {
            pair.load(MAIN, 30);
            pair.run(MAIN, "ALTER TABLE t SPLIT AT VALUES (10)");
            SimCluster east = pair.clusters.named("east");
            east.ranges(TenantKeys.span(new TenantId(3)))
                    .forEach(range -> east.transferLease(range.id(), new NodeId(2)));
            pair.runFor(1);
            pair.sim.network().partition(List.of("east.n2", "east.n3"), WEST);

            pair.run(STANDBY, CREATE.replace("@east", "@east.n1?crdb_route=gateway"));

            pair.assertCatchesUp(10);
        }
    }

    @Test
    @Tag("slow")
    void when_theSchemaChangesDuringAPauseLongerThanTheTtl_then_everyChangeArrives() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.load(MAIN, 50);
            pair.run(
                    MAIN,
                    "ALTER RANGE default CONFIGURE ZONE USING gc.ttlseconds = 1",
                    "CREATE TABLE u (k INT8 PRIMARY KEY, v STRING)",
                    "BACKUP TABLE t INTO 's3://bucket/c'");
            pair.run(STANDBY, CREATE + " WITH RETENTION = '1s'");
            pair.catchUp(20);

            pair.run(STANDBY, ALTER + "PAUSE REPLICATION");
            pair.run(
                    MAIN,
                    "DROP TABLE t",
                    "RESTORE TABLE t FROM LATEST IN 's3://bucket/c'",
                    "CREATE INDEX ON u (v)",
                    "INSERT INTO u SELECT * FROM t",
                    "DELETE FROM u WHERE k > 25");
            pair.runFor(130);
            pair.run(STANDBY, ALTER + "RESUME REPLICATION");
            pair.assertCatchesUp(15);

            String collected = "SELECT status FROM [SHOW JOBS] WHERE job_type = 'SCHEMA CHANGE GC'";
            assertThat(pair.rows(MAIN, collected)).containsExactly("running");
            pair.await(() -> pair.rows(MAIN, collected).equals(List.of("succeeded")), 200);
            pair.assertCatchesUp(15);
        }
    }

    @Test
    void when_aRestoreIsCanceledAfterARestartDuringAPause_then_itsRowsLeaveTheStandbyToo() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            long restore = ReplicatedCopyTest.startSlowRestore(pair);
            pair.run(STANDBY, ALTER + "PAUSE REPLICATION");
            pair.run(MAIN, "PAUSE JOB " + restore);
            pair.runFor(2);
            SimNode node = pair.clusters.node("east.n1");
            node.restart();
            pair.await(node::isReady, 30);

            pair.run(MAIN, "CANCEL JOB " + restore, "SHOW JOB WHEN COMPLETE " + restore);
            pair.run(STANDBY, ALTER + "RESUME REPLICATION");

            pair.assertCatchesUp(15);
        }
    }

    @Test
    void when_theSourceFailsBackDuringAPause_then_theStreamOfItsOldPastIsLost() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            String second = "ALTER VIRTUAL CLUSTER second ";
            pair.load(MAIN, 1);
            pair.run(STANDBY, CREATE, CREATE.replace("CLUSTER main", "CLUSTER second"));
            pair.catchUp(20);
            pair.run(STANDBY, FailoverTest.LATEST);
            FailoverTest.serve(pair, "west", 3);
            pair.run(MAIN, "INSERT INTO t VALUES (2, 'reverted by the failback')");
            pair.catchUp(10);
            pair.run(STANDBY, second + "PAUSE REPLICATION");
            pair.run(
                    PRIMARY,
                    ALTER + "STOP SERVICE",
                    ALTER + "START REPLICATION OF main ON 'postgresql://root@west'");
            pair.catchUp(10);
            pair.run(PRIMARY, FailoverTest.LATEST);
            FailoverTest.serve(pair, "east", 3);

            pair.run(STANDBY, second + "RESUME REPLICATION");
            pair.runFor(3);

            assertThat(pair.rows(
                            STANDBY,
                            "SELECT running_status FROM [SHOW JOBS] WHERE status = 'paused'"))
                    .singleElement()
                    .asString()
                    .endsWith("was rewritten by a failback");
        }
    }
}
