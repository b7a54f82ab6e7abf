package io.biplane.kvserver.replica;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.lease.LeaseAdvice;
import io.biplane.kvserver.lease.LeaseContext;
import io.biplane.kvserver.lease.LeaseCore;
import io.biplane.kvserver.lease.LeaseStatus;
import io.biplane.kvserver.lease.RaftStanding;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.raft.core.RaftCore;
import io.biplane.settings.kv.KvConfig;

import java.util.Optional;

/**
 * One replica's view of its range's lease: feeds {@link LeaseCore} and remembers which leases of
 * its own it has given up. A given-up lease is never served under again, even if it looks valid: a
 * transfer under way may take effect at any time, and after a restart the record of what was read
 * under it is gone. Source: CockroachDB's minimum lease proposal timestamp.
 */
final class Leasing {
    private final ReplicaContext context;
    private final RaftDriver group;
    private final StoreSupport support;
    /** See {@link StartUp#loggedLeaseSequence}. */
    private final long loggedSequence;
    /**
     * A lease that began before this may have been served under by a former life, though a disk
     * that loses its syncs says nothing of it; zero if there was no such life.
     */
    private final Timestamp restartedAt;
    /**
     * Leases of this node up to this sequence are given up; 0 if none is. Never falls. Not durable:
     * a new process gives up all that it finds.
     */
    private long givenUpSequence;
    /**
     * What this holder has proposed to follow its lease: another node's, or its own of another
     * kind. Reset by the next lease that is applied, and when a transfer came to nothing.
     */
    private Optional<Lease> successor = Optional.empty();
    /**
     * When to look at the lease again though nothing happens, in the process's monotonic time;
     * {@code Long.MAX_VALUE} if there is no lease or this replica does not lead. Worked out anew by
     * {@link #schedule}.
     */
    private long lookAtNanos = Long.MAX_VALUE;

    Leasing(ReplicaContext context, RaftDriver group, StartUp startUp) {
        long givenUpSequence = startUp.formerLeaseSequence();
        this.context = context;
        this.group = group;
        this.support = startUp.support();
        this.loggedSequence = startUp.loggedLeaseSequence();
        this.restartedAt =
                startUp.mayHaveRunBefore() ? context.node().views().clock().peek() : Timestamp.ZERO;
        boolean keeps =
                context.node().settings().plantedBug() == PlantedKvBug.KEEP_LEASE_OVER_RESTART;
        this.givenUpSequence = keeps ? 0 : givenUpSequence;
        support.followLease(
                () -> lease().filter(last -> last.kind() == LeaseKind.LEADER).isPresent());
    }

    Optional<Lease> lease() {
        return group.state().flatMap(RangeState::lease);
    }

    /** Whether the lease names this node and was not given up. */
    boolean holds() {
        Optional<Lease> lease = lease();
        return lease.isPresent() && holds(lease.get());
    }

    /** The same of a lease that has just been applied, and need not be the last. */
    boolean holds(Lease lease) {
        return isMine(lease) && !isGivenUp(lease);
    }

    /**
     * Whether a lease that this follower {@link #holds} is over. One that the leader does not reach
     * never hears of the next.
     */
    boolean isOverForFollower() {
        Lease lease = lease().orElseThrow();
        return switch (lease.kind()) {
            case EXPIRATION -> status() == LeaseStatus.EXPIRED;
            case EPOCH ->
                view().liveness()
                        .record(lease.holder())
                        .filter(own -> own.epoch() > lease.epoch())
                        .isPresent();
            case LEADER -> true;
        };
    }

    private boolean isMine(Lease lease) {
        return lease.holder().equals(context.self());
    }

    private boolean isGivenUp(Lease lease) {
        return lease.sequence() <= givenUpSequence;
    }

    /** Whether this node may serve at this instant. */
    boolean maySatisfy() {
        return maySatisfy(view());
    }

    /** Whether this node may serve, under a lease that is neither to be renewed nor replaced. */
    boolean letsQuiesce() {
        return maySatisfy()
                && lease().orElseThrow().kind() != LeaseKind.EXPIRATION
                && lease().orElseThrow().kind() == wanted();
    }

    /**
     * Whether this node may serve, for somebody who only watches the run, which does not depend on
     * that.
     */
    boolean isSeenToSatisfy() {
        return maySatisfy(new View(true));
    }

    private boolean maySatisfy(LeaseContext view) {
        if (!holds() || outlivesSuccessor(view)) {
            return false;
        }
        return context.node().settings().plantedBug() == PlantedKvBug.SERVE_EXPIRED_LEASE
                || LeaseCore.maySatisfy(lease(), view);
    }

    /** How the lease stands at this instant; what was given up has expired for its holder. */
    LeaseStatus status() {
        LeaseContext view = view();
        return LeaseCore.status(effective(view), view);
    }

    /** What to do about the lease at this instant. */
    LeaseAdvice advise() {
        if (context.node().settings().plantedBug() == PlantedKvBug.SERVE_EXPIRED_LEASE
                && maySatisfy()) {
            return new LeaseAdvice.Serve(Optional.empty());
        }
        LeaseContext view = view();
        return LeaseCore.advise(effective(view), view);
    }

    /** As {@link LeaseCore#needsLookAround}. */
    boolean needsLookAround() {
        return lease().filter(lease -> LeaseCore.needsLookAround(lease, view())).isPresent();
    }

    /** As {@link LeaseCore#beforeTakeOver}, of a lease that has run out. */
    Optional<LeaseAdvice> beforeTakeOver() {
        LeaseContext view = view();
        return LeaseCore.beforeTakeOver(effective(view), view);
    }

    /** The holder proposes a lease for itself, which may be of another kind than the one it has. */
    void proposes(Lease next) {
        if (successor.isEmpty()
                && holds()
                && next.kind() != lease().orElseThrow().kind()) {
            successor = Optional.of(next);
        }
    }

    /**
     * Others may have applied what this holder has proposed, and take over when that ends, however
     * long the lease before it would last.
     */
    private boolean outlivesSuccessor(LeaseContext view) {
        return successor.isPresent() && !isHandingOver() && !LeaseCore.maySatisfy(successor, view);
    }

    /**
     * The lease as the rules should see it: one of our own that was given up, or outlives its
     * successor, counts as run out.
     */
    private Optional<Lease> effective(LeaseContext view) {
        Optional<Lease> lease = lease();
        if (lease.isPresent()
                && isMine(lease.get())
                && (isGivenUp(lease.get()) || outlivesSuccessor(view))) {
            Lease held = lease.get();
            return Optional.of(new Lease(
                    held.kind(), held.holder(), held.sequence(), held.start(), Timestamp.ZERO, -1));
        }
        return lease;
    }

    private LeaseContext view() {
        return new View(false);
    }

    /** This instant. */
    private final class View implements LeaseContext {
        private final boolean isWatched;
        private final Timestamp now;

        /** @param isWatched whether somebody asks who is no part of the run */
        View(boolean isWatched) {
            HybridClock clock = context.node().views().clock();
            this.isWatched = isWatched;
            this.now = isWatched ? clock.watch() : clock.peek();
        }

        @Override
        public NodeId self() {
            return context.self();
        }

        @Override
        public LeaseKind wanted() {
            return Leasing.this.wanted();
        }

        @Override
        public Timestamp now() {
            return now;
        }

        @Override
        public KvConfig config() {
            return Leasing.this.config();
        }

        @Override
        public LivenessView liveness() {
            return context.node().views().liveness().current();
        }

        @Override
        public RaftStanding raft() {
            return standing(isWatched, now);
        }
    }

    private KvConfig config() {
        return context.node().settings().config();
    }

    /**
     * The kind of lease this range should have at the active version. A store that may not ask for
     * support has to do without.
     */
    LeaseKind wanted() {
        LeaseKind kind = LeaseCore.kindFor(
                group.state().orElseThrow().descriptor(),
                context.node().views().version().current(),
                context.node().views().settings());
        return kind == LeaseKind.LEADER
                        && context.node().views().support().current().isHeldBack()
                ? LeaseKind.EXPIRATION
                : kind;
    }

    /**
     * Whether the leader may need a live record to serve. It may not have heard of a setting or a
     * version that is known here, so the lease in the log counts, too.
     */
    boolean restsOnLiveness() {
        return wanted() == LeaseKind.EPOCH
                || lease().filter(last -> last.kind() == LeaseKind.EPOCH).isPresent();
    }

    private RaftStanding standing(boolean isWatched, Timestamp now) {
        RaftCore core = group.core();
        if (!core.isLeader()) {
            return RaftStanding.follows(group.leaderNode(), core.term());
        }
        return RaftStanding.leads(
                context.self(), core.term(), supportedUntil(core, isWatched, now));
    }

    /**
     * A leader's support in hybrid time, less the max offset: a supporter's clock may run ahead of
     * ours by so much, and may withdraw by its own clock (our choice; it makes leases disjoint in
     * real time, not only in hybrid time).
     */
    private Timestamp supportedUntil(RaftCore core, boolean isWatched, Timestamp now) {
        long nowNanos = context.nowNanos();
        Timestamp until = support.hybrid(
                now,
                isWatched
                        ? core.watchLeadSupportNanos(nowNanos)
                        : core.leadSupportedUntilNanos(nowNanos));
        return until.equals(Timestamp.MAX) || until.wallNanos() <= config().maxOffsetNanos()
                ? until
                : until.plusNanos(-config().maxOffsetNanos());
    }

    // ---- handing over

    boolean isHandingOver() {
        return successor.isPresent() && !isMine(successor.get());
    }

    /**
     * Gives the lease up in favour of {@code target}: from now on nothing is served under it.
     *
     * @param readSummary no read was served above this
     * @return the lease to propose; empty when it cannot be handed over now
     */
    Optional<Lease> handOver(NodeId target, Timestamp readSummary) {
        if (!holds() || isHandingOver()) {
            return Optional.empty();
        }
        Optional<Lease> next = LeaseCore.transfer(lease(), view(), target);
        if (next.isEmpty()) {
            return next;
        }
        successor = next;
        context.observer().handsOver(context.range(), next.get(), view().liveness());
        if (context.node().settings().plantedBug() == PlantedKvBug.SERVE_DURING_TRANSFER) {
            return next;
        }
        givenUpSequence = lease().orElseThrow().sequence();
        Timestamp start = context.node().views().clock().now().max(readSummary.next());
        return next.map(lease -> startingAt(lease, start));
    }

    /** A lease of a former life of this process: what was read under it is not known any more. */
    private void giveUp(long sequence) {
        if (context.node().settings().plantedBug() != PlantedKvBug.KEEP_LEASE_OVER_RESTART) {
            givenUpSequence = Math.max(givenUpSequence, sequence);
        }
    }

    /** A snapshot was applied, and may have jumped over a lease of a former life. */
    void onSnapshot() {
        lease().ifPresent(lease -> meets(lease, lease.sequence() <= loggedSequence));
    }

    /**
     * A lease comes into force here.
     *
     * @param isInherited whether the disk says that a former life may have had it
     */
    void meets(Lease lease, boolean isInherited) {
        if (isInherited || isMine(lease) && lease.start().compareTo(restartedAt) < 0) {
            giveUp(lease.sequence());
        }
    }

    /** The hand-over came to nothing; the lease stays given up, a new one must be taken. */
    void handOverFailed() {
        successor = Optional.empty();
    }

    /** A lease was applied. */
    void onLease() {
        successor = Optional.empty();
    }

    /** A fresh reading for a lease that begins now; an extension keeps its start. */
    Lease stamped(Lease lease) {
        boolean isNew = lease().map(Lease::sequence).orElse(0L) != lease.sequence();
        return isNew
                ? startingAt(lease, context.node().views().clock().now().max(lease.start()))
                : lease;
    }

    private static Lease startingAt(Lease lease, Timestamp start) {
        return new Lease(
                lease.kind(),
                lease.holder(),
                lease.sequence(),
                start,
                lease.expiration(),
                lease.epoch());
    }

    // ---- time

    /**
     * Works out when the lease next needs a look: when ours must be renewed, or when somebody
     * else's may be over.
     */
    void schedule() {
        lookAtNanos = Long.MAX_VALUE;
        Optional<Lease> lease = lease();
        if (lease.isEmpty() || !group.core().isLeader()) {
            return;
        }
        long nowNanos = context.nowNanos();
        long wallNanos = context.node().views().clock().peek().wallNanos();
        Lease held = lease.get();
        if (isMine(held) && !isGivenUp(held)) {
            if (held.kind() == LeaseKind.EXPIRATION) {
                long renewAt = held.expiration().wallNanos()
                        - config().leases().durationNanos()
                        + config().leases().renewalNanos();
                lookAtNanos = nowNanos + Math.max(RETRY_NANOS, renewAt - wallNanos);
            } else if (held.kind() != wanted()) {
                lookAtNanos = nowNanos + config().leases().renewalNanos();
            }
        } else if (held.kind() == LeaseKind.EXPIRATION) {
            lookAtNanos =
                    nowNanos + Math.max(RETRY_NANOS, held.expiration().wallNanos() + 1 - wallNanos);
        } else {
            lookAtNanos = nowNanos + config().raft().tickNanos();
        }
    }

    /** A leader without a lease looks again so soon. Our choice: a tenth of a Raft tick. */
    private static final long RETRY_NANOS = 50_000_000L;

    long lookAtNanos() {
        return lookAtNanos;
    }
}
