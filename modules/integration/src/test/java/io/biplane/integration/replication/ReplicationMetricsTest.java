package io.biplane.integration.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.ReplicationPair;
import io.biplane.testbed.metrics.NodeMetrics;

import org.junit.jupiter.api.Test;

/** A standby's series follow its stream. */
class ReplicationMetricsTest {
    private static long sum(ReplicationPair pair, String name) {
        return pair.standbyMetrics.read().values().stream()
                .flatMap(node -> node.samples().stream())
                .filter(sample -> sample.name().equals(name))
                .mapToLong(NodeMetrics.Sample::value)
                .sum();
    }

    @Test
    void when_aStreamRunsAndIsPaused_then_itsGaugesRiseAndFall_andItsCountersStay() {
        String replicatedTime = "physical_replication_replicated_time_seconds";
        try (ReplicationPair pair = ReplicationPair.of(3)) {
            pair.load("east.main", 50);
            pair.run(ReplicationPair.STANDBY, ReplicationPair.CREATE);
            pair.runUntil(() -> sum(pair, replicatedTime) > 0, 30);

            long nowSeconds =
                    pair.clusters.node("west.n1").host().clock().wallNanos() / 1_000_000_000L;
            assertThat(sum(pair, replicatedTime)).isBetween(nowSeconds - 5, nowSeconds);
            assertThat(sum(pair, "physical_replication_running")).isOne();
            assertThat(sum(pair, "physical_replication_admit_latency")).isPositive();

            pair.run(ReplicationPair.STANDBY, "ALTER VIRTUAL CLUSTER main PAUSE REPLICATION");
            pair.runUntil(
                    () -> sum(pair, "jobs_replication_stream_ingestion_currently_paused") == 1, 30);

            assertThat(sum(pair, "physical_replication_running")).isZero();
            assertThat(sum(pair, replicatedTime)).isZero();
            assertThat(sum(pair, "physical_replication_events_ingested"))
                    .isGreaterThanOrEqualTo(50);
        }
    }
}
