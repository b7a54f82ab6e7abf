package io.biplane.integration.replication;

import static io.biplane.integration.fixture.ReplicationPair.CONSUMER;
import static io.biplane.integration.fixture.ReplicationPair.CREATE;
import static io.biplane.integration.fixture.ReplicationPair.PRIMARY;
import static io.biplane.integration.fixture.ReplicationPair.STANDBY;
import static io.biplane.integration.fixture.ReplicationPair.primary;
import static io.biplane.integration.fixture.ReplicationPair.quick;
import static io.biplane.integration.fixture.ReplicationPair.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.kernel.cpu.MachineClock;
import io.biplane.kernel.network.ActiveRule;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.testbed.cluster.SimCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.DoubleSummaryStatistics;
import java.util.List;

/** The lag and the replanning that the standby's settings cause. */
@Tag("slow")
class ReplicationTimersTest {
    private static final String SET = "SET CLUSTER SETTING ";

    /** The lag in seconds, sampled twice per second under a light load. */
    private static DoubleSummaryStatistics lag(ReplicationPair pair, int seconds) {
        DoubleSummaryStatistics lag = new DoubleSummaryStatistics();
        MachineClock clock = pair.clusters.node("west.n1").host().clock();
        for (int i = 0; i < 2 * seconds; i++) {
            pair.run("east.main", "UPDATE t SET v = '" + i + "' WHERE k = " + (1 + i % 10));
            pair.runFor(0.5);
            lag.accept((clock.wallNanos() - pair.replicatedTime().wallNanos()) / 1e9);
        }
        return lag;
    }

    private static int replanCount(ReplicationPair pair) {
        return pair.measured(ReplicationMeasurement.Replanned.class).size();
    }

    /** Starts a stream of two ranges, whose leases are on {@code east.n1} and the given node. */
    private static void startWithLeases(ReplicationPair pair, int second) {
        pair.load("east.main", 10);
        pair.run("east.main", "ALTER TABLE t SPLIT AT VALUES (5)");
        moveLeases(pair, second);
        pair.run(STANDBY, CREATE);
        pair.catchUp(60);
    }

    private static void moveLeases(ReplicationPair pair, int last) {
        SimCluster east = pair.clusters.named("east");
        List<RangeDescriptor> ranges = east.ranges(TenantKeys.span(new TenantId(3)));
        for (RangeDescriptor range : ranges) {
            int node = range.equals(ranges.get(ranges.size() - 1)) ? last : 1;
            pair.run(PRIMARY, "ALTER RANGE " + range.id().value() + " RELOCATE LEASE TO " + node);
        }
    }

    @Test
    void when_settingsAreDefault_then_theLagIsASawtoothBetween5And30Seconds() {
        try (ReplicationPair pair = new ReplicationPair(primary(3), standby(3))) {
            startWithLeases(pair, 2);

            DoubleSummaryStatistics lag = lag(pair, 180);

            assertThat(lag.getMin()).isGreaterThan(5);
            assertThat(lag.getMax()).isBetween(lag.getMin() + 9, 30.0);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"minimum_flush_interval", "job_checkpoint_frequency"})
    void when_aTimerIsRaised_then_theLagGrowsByIt(String timer) {
        try (ReplicationPair pair = ReplicationPair.of(1)) {
            pair.load("east.main", 10);
            pair.run(STANDBY, CREATE);
            pair.catchUp(20);
            assertThat(lag(pair, 5).getMax()).isLessThan(3);

            pair.run(STANDBY, SET + CONSUMER + timer + " = '8s'");

            assertThat(lag(pair, 25).getMax()).isBetween(8.0, 11.0);
        }
    }

    @Test
    void when_theSourceIsGone_then_aFailoverWaitsForTheJobsNextPoll() {
        try (ReplicationPair pair = new ReplicationPair(
                quick(primary(1)),
                standby(1).with(CONSUMER + "failover_signal_poll_interval", "25s"))) {
            pair.run(STANDBY, CREATE);
            pair.runUntil(() -> !pair.replicatedTime().isZero(), 10);
            // A silent source causes no checkpoint, at which the job would also see the time.
            pair.sim.network().isolate("east.n1");
            pair.runFor(11);
            pair.run(STANDBY, "ALTER VIRTUAL CLUSTER main COMPLETE REPLICATION TO LATEST");

            pair.runFor(7);
            assertThat(pair.status("status")).isEqualTo("replication pending failover");
            pair.runFor(4);
            assertThat(pair.status("status")).isEqualTo("ready");
        }
    }

    @Test
    void when_theBufferIsFull_then_itIsFlushedEarly() {
        try (ReplicationPair pair = new ReplicationPair(
                quick(primary(1)),
                standby(1)
                        .with(CONSUMER + "minimum_flush_interval", "1h")
                        .with(CONSUMER + "kv_buffer_size", "1 KiB"))) {
            pair.load("east.main", 2_000);
            pair.run(STANDBY, CREATE);
            pair.await(() -> pair.flushedVersions() >= 2_000, 20);

            // A buffer takes no further batch once it is full, and the source's batches are larger.
            assertThat(pair.measured(ReplicationMeasurement.Flushed.class)).hasSizeGreaterThan(2);
        }
    }

    @Test
    void when_aFlushIsStuck_then_theProcessorStopsReadingOnceItsBufferIsFull() {
        try (ReplicationPair pair = new ReplicationPair(
                quick(primary(1)), quick(standby(3)).with(CONSUMER + "kv_buffer_size", "1 KiB"))) {
            pair.load("east.main", 100);
            pair.run(STANDBY, CREATE);
            pair.catchUp(20);
            int before = pair.measured(ReplicationMeasurement.Admitted.class).size();

            ActiveRule cut =
                    pair.sim.network().partition(List.of("west.n1"), List.of("west.n2", "west.n3"));
            for (int i = 0; i < 10; i++) {
                pair.run("east.main", "UPDATE t SET v = '" + i + "'");
                pair.runFor(1);
            }

            assertThat(pair.measured(ReplicationMeasurement.Admitted.class))
                    .as("one batch in each buffer")
                    .hasSize(before + 2);
            cut.end();
            pair.assertCatchesUp(30);
        }
    }

    @Test
    void when_theSourcesLeasesMove_then_theStreamIsPlannedAgainAboveTheThreshold() {
        try (ReplicationPair pair = new ReplicationPair(
                quick(primary(3)),
                quick(standby(3))
                        .with(CONSUMER + "replan_flow_frequency", "2s")
                        .with(CONSUMER + "replan_flow_threshold", "0"))) {
            startWithLeases(pair, 1);
            moveLeases(pair, 2);
            pair.runFor(5);
            assertThat(replanCount(pair)).isZero();

            pair.run(STANDBY, SET + CONSUMER + "replan_flow_threshold = 0.1");
            pair.runFor(7);

            assertThat(replanCount(pair)).isOne();
            pair.assertCatchesUp(10);
        }
    }

    @Test
    void when_oneNodeLagsBehindTheOthers_then_theStreamIsPlannedAgain() {
        try (ReplicationPair pair = new ReplicationPair(
                quick(primary(3)),
                quick(standby(3))
                        .with("stream_replication.lag_check_frequency", "1s")
                        .with(CONSUMER + "node_lag_replanning_threshold", "4s"))) {
            startWithLeases(pair, 2);
            pair.runFor(5);
            assertThat(replanCount(pair)).isZero();

            // Too short for the partition's stream to time out.
            ActiveRule slow = pair.sim
                    .network()
                    .delay(
                            List.of("east.n2"),
                            List.of("west.n1", "west.n2", "west.n3"),
                            6_000_000_000L);
            pair.runFor(8);
            slow.end();

            assertThat(replanCount(pair)).isPositive();
            pair.assertCatchesUp(30);
        }
    }
}
