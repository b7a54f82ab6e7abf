package io.biplane.kvserver.replica;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kvserver.lease.LeaseCore;
import io.biplane.kvserver.liveness.SupportView;
import io.biplane.kvserver.member.Peers;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.port.LeaderSupport;

import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Store liveness as one Raft core sees it. Promises are given in hybrid time and Raft runs on
 * monotonic time; an instant is carried over by its distance from now when it is first seen, and
 * stays where it is. Hybrid time, drawn on by what peers send, moves unevenly against monotonic
 * time: carried over again and again, promises until the same instant would seem to differ, and a
 * leader would take one quorum's support for less than another's.
 */
final class StoreSupport implements LeaderSupport {
    private final ReplicaContext context;
    private final Peers peers;
    /** Ends of promises received, in hybrid time, and where they lie in monotonic time. */
    private final TreeMap<Timestamp, Long> carriedOver = new TreeMap<>();
    /** The way back, for those that have not run out: Raft keeps the latest it has seen. */
    private final TreeMap<Long, Timestamp> promised = new TreeMap<>();

    private BooleanSupplier hasLeaderLease = () -> false;

    StoreSupport(ReplicaContext context, Peers peers) {
        this.context = context;
        this.peers = peers;
    }

    /** Whether the range wants leader leases at this node's active version. */
    private boolean isWanted() {
        return isWantedAt(version());
    }

    private boolean isWantedAt(ClusterVersion version) {
        return peers.descriptor()
                .filter(known -> LeaseCore.kindFor(known.span(), version) == LeaseKind.LEADER)
                .isPresent();
    }

    /**
     * A follower does not go by its own version: a finalization that is cut off may have raised its
     * leader's alone, which then needs its promise for any lease. No store asks for support before
     * its own version has leader leases.
     */
    private boolean mayPromise() {
        return isWantedAt(ClusterVersion.LEADER_LEASES);
    }

    private ClusterVersion version() {
        return context.node().views().version().current();
    }

    /**
     * Not where a setting spares the range what its version wants, nor in a range whose followers
     * never promise. Nodes hear of a setting at different times, so followers do not go by it: one
     * that ended a promise over it would let a second leader be elected, and one that gave none
     * would leave its leader without a lease.
     */
    @Override
    public boolean asksForPromises() {
        if (!mayPromise()) {
            return false;
        }
        return !isWanted()
                || LeaseCore.kindFor(
                                peers.descriptor().orElseThrow(),
                                version(),
                                context.node().views().settings())
                        == LeaseKind.LEADER;
    }

    /** A leader lease that lapses before it has changed its kind ends only with its term. */
    @Override
    public boolean needsPromises() {
        return wantsLeaderLease() || hasLeaderLease.getAsBoolean();
    }

    private boolean wantsLeaderLease() {
        return isWanted() && asksForPromises();
    }

    /** Takes who knows whether the last lease that was applied is a leader lease. */
    void followLease(BooleanSupplier isLeaderLease) {
        hasLeaderLease = isLeaderLease;
    }

    @Override
    public boolean wouldBeSupportedBy(ReplicaId follower) {
        SupportView view = context.node().views().support().current();
        if (!wantsLeaderLease() || view.isHeldBack()) {
            return true;
        }
        Timestamp now = context.node().views().clock().peek();
        return peers.nodeOf(follower)
                .flatMap(view::from)
                .filter(support -> support.expiration().isAfter(now))
                .isPresent();
    }

    /** A lease ends the max offset before its support. */
    @Override
    public long usefulPromiseNanos() {
        return 2 * context.node().settings().config().maxOffsetNanos();
    }

    @Override
    public long epochSupporting(ReplicaId leader) {
        SupportView view = context.node().views().support().current();
        Optional<NodeId> node = peers.nodeOf(leader);
        if (node.isEmpty() || !mayPromise() || !view.supports(node.get())) {
            return 0;
        }
        return view.given().get(node.get()).epoch();
    }

    @Override
    public long supportedUntilNanos(ReplicaId follower, long epoch) {
        SupportView view = context.node().views().support().current();
        return supportedUntil(follower, epoch, view)
                .map(end -> carriedOver(end, view))
                .orElse(0L);
    }

    @Override
    public long watchSupportNanos(ReplicaId follower, long epoch) {
        return supportedUntil(follower, epoch, context.node().views().support().current())
                .map(end -> {
                    Long known = carriedOver.get(end);
                    return known == null
                            ? monotonic(end, context.node().views().clock().watch())
                            : known;
                })
                .orElse(0L);
    }

    private Optional<Timestamp> supportedUntil(ReplicaId follower, long epoch, SupportView view) {
        return peers.nodeOf(follower)
                .flatMap(view::from)
                .filter(support -> support.epoch() == epoch)
                .map(SupportView.Support::expiration);
    }

    private long carriedOver(Timestamp end, SupportView view) {
        Long known = carriedOver.get(end);
        if (known != null) {
            return known;
        }
        carriedOver
                .keySet()
                .removeIf(old -> view.received().values().stream()
                        .noneMatch(support -> support.expiration().equals(old)));
        long untilNanos = monotonic(end, context.node().views().clock().peek());
        carriedOver.put(end, untilNanos);
        promised.headMap(context.nowNanos()).clear();
        promised.put(untilNanos, end);
        return untilNanos;
    }

    private long monotonic(Timestamp instant, Timestamp now) {
        long fromNow = instant.wallNanos() - now.wallNanos();
        return Math.max(0, context.nowNanos() + fromNow);
    }

    /**
     * The end of a promise in hybrid time again; {@link Timestamp#ZERO} for an instant without
     * meaning. It is never later than was promised: clocks that step ahead together bring it
     * nearer.
     */
    Timestamp hybrid(Timestamp now, long instantNanos) {
        if (instantNanos == Long.MIN_VALUE) {
            return Timestamp.ZERO;
        }
        if (instantNanos == Long.MAX_VALUE) {
            return Timestamp.MAX;
        }
        long wallNanos = Math.max(0, now.wallNanos() + instantNanos - context.nowNanos());
        return Timestamp.of(Math.min(
                wallNanos, promised.getOrDefault(instantNanos, Timestamp.MAX).wallNanos()));
    }
}
