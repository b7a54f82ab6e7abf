package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.CONSUMER;
import static io.biplane.integration.fixture.ReplicationPair.CREATE;
import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;
import static io.biplane.integration.fixture.ReplicationPair.primary;
import static io.biplane.integration.fixture.ReplicationPair.quick;
import static io.biplane.integration.fixture.ReplicationPair.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.RangeId;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.kernel.cpu.MachineClock;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kvserver.store.Store;
import io.biplane.recovery.change.ReplicationChange;
import io.biplane.recovery.change.ReplicationStatus;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.fault.Faults;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** A stream under faults on either side and between them. */
@Tag("slow")
class ReplicationFaultsTest {
    private static final String RESUME = "ALTER VIRTUAL CLUSTER main RESUME REPLICATION";

    private static SimNode coordinator(ReplicationPair pair) {
        return pair.clusters.node("west.n"
                + pair.rows(
                                STANDBY,
                                "SELECT coordinator_id FROM [SHOW JOBS] WHERE job_type LIKE 'REPL%'")
                        .get(0));
    }

    private static String reason(ReplicationPair pair) {
        return pair.rows(
                        STANDBY,
                        "SELECT running_status FROM [SHOW JOBS] WHERE job_type LIKE 'REPL%'")
                .get(0);
    }

    private static boolean hasError(ReplicationPair pair) {
        return pair.changes(ReplicationChange.StatusChanged.class).stream()
                .anyMatch(change -> change.status() == ReplicationStatus.ERROR);
    }

    @Test
    void when_theCoordinatorDiesDuringTheInitialScan_then_itsSuccessorScansOnlyTheRest() {
        try (ReplicationPair pair = ReplicationPair.of(3)) {
            pair.load("east.main", 2_000);
            pair.run("east.main", "ALTER TABLE t SPLIT AT SELECT generate_series(200, 1800, 200)");
            pair.sim
                    .network()
                    .throttle(
                            "narrow",
                            (from, to) -> from.startsWith("east") && to.startsWith("west"),
                            8_000);
            pair.run(STANDBY, CREATE);
            pair.await(() -> pair.flushedVersions() > 1_200, 60);
            pair.runFor(1);
            assertThat(pair.status("replicated_time, status"))
                    .isEqualTo("NULL running initial scan");

            coordinator(pair).kill();
            pair.run(
                    "east.main", "DELETE FROM t WHERE k IN (1, 2)", "DELETE FROM t WHERE k = 2000");
            pair.assertCatchesUp(120);

            assertThat(pair.flushedVersions()).isBetween(2_000L, 3_000L);
        }
    }

    @Test
    void when_nodesDieOnBothSides_then_theStreamIsPlannedOnTheOthers() {
        try (ReplicationPair pair = ReplicationPair.of(3)) {
            pair.load("east.main", 300);
            pair.run(
                    "east.main",
                    "ALTER TABLE t SPLIT AT VALUES (100), (200)",
                    "ALTER TABLE t SCATTER");
            pair.run(STANDBY, CREATE.replace("@east", "@east.n1"));
            pair.catchUp(30);
            SimNode coordinator = coordinator(pair);

            pair.clusters.node("east.n1").powerOff();
            pair.clusters.named("west").nodes().stream()
                    .filter(node -> node != coordinator)
                    .findFirst()
                    .orElseThrow()
                    .powerOff();
            pair.runFor(15);
            pair.run(
                    "east.main",
                    "UPDATE t SET v = 'new' WHERE k = 1",
                    "DELETE FROM t WHERE k = 300");

            pair.assertCatchesUp(60);
            assertThat(reason(pair)).isEqualTo("replicating");
        }
    }

    @Test
    void when_theSourceStaysDown_then_theJobPausesAfterItsRetriesAndCanBeResumed() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.load("east.main", 10);
            pair.run(STANDBY, CREATE);
            pair.catchUp(20);

            pair.clusters.node("east.n1").kill();
            pair.runFor(195);
            assertThat(reason(pair)).startsWith("replicating; retrying after: ");
            pair.await(() -> hasError(pair), 20);
            pair.runFor(2);
            assertThat(pair.jobs(STANDBY)).containsExactly("paused");
            assertThat(reason(pair))
                    .startsWith("replication error: ")
                    .endsWith("connection refused");

            pair.clusters.node("east.n1").boot();
            pair.runFor(15);
            pair.run("east.main", "DELETE FROM t WHERE k = 1");
            pair.run(STANDBY, RESUME);
            pair.assertCatchesUp(20);
        }
    }

    @Test
    void when_heartbeatsAreRarerThanTheWindow_then_theProducerExpiresAndTheJobPauses() {
        try (ReplicationPair pair = new ReplicationPair(
                quick(primary(1))
                        .with(
                                "physical_replication.producer.stream_liveness_track_frequency",
                                "1s"),
                quick(standby(1)).with(CONSUMER + "heartbeat_frequency", "2s"))) {
            pair.run(STANDBY, CREATE + " WITH EXPIRATION WINDOW = '5s'");
            pair.runFor(15);
            pair.assertCatchesUp(10);

            pair.run(
                    PRIMARY,
                    "ALTER VIRTUAL CLUSTER main SET REPLICATION SOURCE EXPIRATION WINDOW = '1s'");
            pair.await(() -> hasError(pair), 30);

            assertThat(reason(pair))
                    .matches("replication error: .*replication stream \\d+ timed out.*");
        }
    }

    @Test
    void when_anInterruptedCreateHasLeftRowsUnderTheId_then_theyDoNotHideTheSources() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            SimCluster west = pair.clusters.named("west");
            // The row of system.tenants never reaches its log, so only the new cluster's own rows
            // are written.
            RangeId tenants = west.ranges(Keyspace.SYSTEM_TABLES).getFirst().id();
            new Faults(pair.sim)
                    .stallActor(
                            List.of("west.n1"),
                            "/user/store/" + Store.replicaName(tenants) + "/log");
            int rangeCount = west.ranges().size();
            west.runSql("system", "CREATE VIRTUAL CLUSTER lost", result -> {});
            pair.runFor(1);
            assertThat(west.ranges()).hasSizeGreaterThan(rangeCount);
            west.node("west.n1").kill();
            west.node("west.n1").boot();
            pair.runFor(15);

            pair.run(STANDBY, CREATE);

            assertThat(pair.status("id")).isEqualTo("3");
            pair.assertCatchesUp(20);
        }
    }

    @Test
    void when_theSourcesClockIsAhead_then_theStandbyNeverPassesItsOwn() {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.clusters.node("east.n1").host().clock().jump(8_000_000_000L);
            pair.runFor(10);
            pair.load("east.main", 10);
            MachineClock own = pair.clusters.node("west.n1").host().clock();
            pair.run(STANDBY, CREATE);

            for (int i = 0; i < 60; i++) {
                pair.run("east.main", "UPDATE t SET v = '" + i + "' WHERE k = 1");
                pair.runFor(0.5);
                assertThat(pair.replicatedTime().wallNanos()).isLessThan(own.wallNanos());
            }

            pair.assertCatchesUp(30);
            assertThat(pair.measured(ReplicationMeasurement.Replanned.class)).isEmpty();
        }
    }
}
