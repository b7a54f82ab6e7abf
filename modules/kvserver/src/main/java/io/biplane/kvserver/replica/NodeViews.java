package io.biplane.kvserver.replica;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.config.ClosedTimestampSettings;
import io.biplane.kv.config.NodeView;
import io.biplane.kvserver.gossip.StoreCapacities;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.liveness.SupportView;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.registry.LiveSettings;

import java.util.Optional;

/**
 * What replicas read of their node without messages.
 *
 * @param clock the node's hybrid clock
 * @param version active cluster version
 * @param liveness node liveness
 * @param support store liveness
 * @param stores how full the stores of all nodes are
 * @param spanConfigs empty until this process has read them; the cluster sets it
 * @param settings what cluster settings say; the cluster sets it
 * @param newestFormat the newest form of records that this binary reads
 */
public record NodeViews(
        HybridClock clock,
        NodeView<ClusterVersion> version,
        NodeView<LivenessView> liveness,
        NodeView<SupportView> support,
        StoreCapacities stores,
        NodeView<Optional<SpanConfigs>> spanConfigs,
        LiveSettings settings,
        int newestFormat) {
    /** The timestamp that the leaseholders of global ranges aim to close now. */
    public Timestamp leadTarget(long maxOffsetNanos) {
        long leadNanos = ClosedTimestampSettings.leadNanos(settings, maxOffsetNanos);
        return clock.peek().plusNanos(leadNanos).synthetic();
    }

    /** The timestamp that other leaseholders aim to close now; never zero. */
    public Timestamp closedTimestampTarget() {
        long lagNanos = settings.value(ClosedTimestampSettings.TARGET_DURATION).toNanos();
        return Timestamp.of(Math.max(1, clock.peek().wallNanos() - Math.max(1, lagNanos)));
    }
}
