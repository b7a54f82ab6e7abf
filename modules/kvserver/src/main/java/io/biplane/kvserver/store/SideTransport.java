package io.biplane.kvserver.store;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.config.ClosedTimestampSettings;
import io.biplane.kvserver.closed.ClosedUpdate;
import io.biplane.kvserver.closed.ClosingRange;
import io.biplane.settings.kv.Nanos;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Closes timestamps on the ranges whose lease is here, and sends them to the followers' stores: one
 * message per peer and interval, and another for global ranges. It bypasses Raft, so idle ranges
 * stay quiesced. It runs only while this store holds the lease of a range that closes timestamps.
 *
 * <p>Source: CockroachDB {@code closedts/sidetransport}.
 */
@NullMarked
final class SideTransport implements StoreQueue {
    static final String SERVICE = "closed-timestamps";

    /** Keeps a tiny interval from stalling virtual time. Our choice. */
    private static final long INTERVAL_NANOS_MIN = Nanos.MILLIS;

    private final StoreSetup setup;
    private final Replicas replicas;
    private final TreeMap<RangeId, ClosingRange> closing = new TreeMap<>();
    private long dueNanos = Long.MAX_VALUE;

    SideTransport(StoreSetup setup, Replicas replicas) {
        this.setup = setup;
        this.replicas = replicas;
    }

    void add(RangeId range, ClosingRange replica) {
        closing.put(range, replica);
    }

    void remove(RangeId range) {
        closing.remove(range);
    }

    boolean isEmpty() {
        return closing.isEmpty();
    }

    /** A lease may have arrived, or the interval has changed. */
    void wake(long nowNanos) {
        long intervalNanos = setup.views()
                .settings()
                .value(ClosedTimestampSettings.SIDE_TRANSPORT_INTERVAL)
                .toNanos();
        dueNanos = intervalNanos == 0 || closing.isEmpty()
                ? Long.MAX_VALUE
                : Math.min(dueNanos, nowNanos + Math.max(INTERVAL_NANOS_MIN, intervalNanos));
    }

    @Override
    public long dueNanos() {
        return dueNanos;
    }

    @Override
    public void run(long nowNanos) {
        dueNanos = Long.MAX_VALUE;
        close(setup.views().closedTimestampTarget(), false, nowNanos);
        close(setup.views().leadTarget(setup.settings().config().maxOffsetNanos()), true, nowNanos);
    }

    private void close(Timestamp target, boolean leads, long nowNanos) {
        TreeMap<NodeId, List<ClosedUpdate.Position>> byPeer = new TreeMap<>();
        closing.forEach((range, replica) -> replicas.find(range)
                .filter(hosted -> hosted.holdsLease() && replica.leads() == leads)
                .flatMap(Hosted::descriptor)
                .ifPresent(descriptor -> {
                    wake(nowNanos);
                    replica.closeIdle(target)
                            .ifPresent(closed -> address(descriptor, closed, byPeer));
                }));
        byPeer.forEach((peer, ranges) -> {
            setup.services().charge(setup.settings().costs().rpcNanos());
            setup.cluster().nodes().send(peer, SERVICE, new ClosedUpdate(target, ranges));
        });
    }

    private void address(
            RangeDescriptor range,
            ClosedUpdate.Position closed,
            TreeMap<NodeId, List<ClosedUpdate.Position>> byPeer) {
        for (ReplicaDescriptor replica : range.replicas()) {
            if (!replica.node().equals(setup.self()) && setup.isConnected(replica.node())) {
                byPeer.computeIfAbsent(replica.node(), peer -> new ArrayList<>())
                        .add(closed);
            }
        }
    }

    void onUpdate(ClosedUpdate update) {
        setup.services().charge(setup.settings().costs().rpcNanos());
        replicas.closedTimestamps().add(update);
    }
}
