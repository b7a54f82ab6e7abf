package io.biplane.kvserver.replica;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.LeaseMeasurement;
import io.biplane.kvserver.lease.LeaseAdvice;
import io.biplane.kvserver.lease.LeaseStatus;
import io.biplane.kvserver.liveness.LivenessRecord;
import io.biplane.kvserver.member.Members;
import io.biplane.kvserver.member.ReplicationLag;
import io.biplane.kvserver.proposal.Proposals;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.core.RaftCore;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Takes, extends and hands over the range's lease, and lets leadership follow it. Only the leader
 * takes a lease; a leader that finds a valid lease elsewhere hands leadership there. Leadership is
 * never handed away under a leader lease, whose support would outlive it: the lease goes first.
 */
final class LeaseMoves {
    /** Puts a lease command into the log. */
    interface LeaseProposer {
        void propose(Lease lease, Proposals.Waiter waiter);
    }

    private final ReplicaContext context;
    private final RaftDriver group;
    private final Leasing leasing;
    private final LeaseProposer proposer;
    private final ReplicationLag lag;

    /** Sequence of the last lease seen applied; 0 before the first. Never falls. */
    private long seenSequence;
    /**
     * Whether a lease command of ours is on its way: no other is proposed. Reset by its outcome, by
     * a new lease, by losing leadership, and at {@link #giveUpAtNanos}.
     */
    private boolean isProposing;
    /** When a command on its way is given up waiting for; {@code Long.MAX_VALUE} while none is. */
    private long giveUpAtNanos = Long.MAX_VALUE;
    /** No epoch bump or heartbeat is asked for again before this instant. */
    private long askAgainAtNanos = Long.MIN_VALUE;

    LeaseMoves(
            ReplicaContext context,
            RaftDriver group,
            Leasing leasing,
            ReplicationLag lag,
            LeaseProposer proposer) {
        this.context = context;
        this.group = group;
        this.leasing = leasing;
        this.lag = lag;
        this.proposer = proposer;
        this.seenSequence = leasing.lease().map(Lease::sequence).orElse(0L);
    }

    boolean isNewSequence(Lease lease) {
        return lease.sequence() > seenSequence;
    }

    /** A lease with a new sequence was applied. */
    void onNewLease(Lease lease, boolean isNews) {
        boolean wasMine = leasing.isHandingOver();
        seenSequence = lease.sequence();
        leasing.onLease();
        lag.restart(context.nowNanos());
        isProposing = false;
        giveUpAtNanos = Long.MAX_VALUE;
        if (!isNews) {
            return;
        }
        if (lease.holder().equals(context.self())) {
            context.services()
                    .emit(new KvServerChange.LeaseAcquired(
                            context.range(),
                            lease.sequence(),
                            lease.kind(),
                            lease.start(),
                            lease.epoch()));
        } else if (wasMine) {
            context.services()
                    .emit(new KvServerChange.LeaseTransferred(context.range(), lease.holder()));
        }
    }

    void onRoleChange() {
        if (!group.core().isLeader()) {
            isProposing = false;
        }
    }

    /**
     * Looks at the lease and does what is due; cheap, called whenever something may have changed.
     */
    void look() {
        if (group.state().isEmpty()) {
            return;
        }
        if (group.core().isLeader() && hasAppliedOwnTerm()) {
            LeaseAdvice advice = leasing.advise();
            if (advice instanceof LeaseAdvice.Refuse) {
                followLease();
            } else {
                pursue(advice);
            }
        }
        leasing.schedule();
    }

    /**
     * A new leader may not know the lease in force until it has applied an entry of its own term.
     */
    private boolean hasAppliedOwnTerm() {
        RaftCore core = group.core();
        return group.state().orElseThrow().applied().term() == core.term();
    }

    /** Does what the advice says, unless it is under way. */
    void pursue(LeaseAdvice advice) {
        switch (advice) {
            case LeaseAdvice.Serve serve ->
                serve.renewal()
                        .filter(next ->
                                isNewSequence(next) || !Buggify.at(BuggifyPoint.LEASE_RENEWED_LATE))
                        .ifPresent(this::take);
            case LeaseAdvice.Acquire acquire -> take(acquire.next());
            case LeaseAdvice.BumpEpoch bump -> {
                if (mayAsk()) {
                    context.node().ports().liveness().bumpEpoch(bump.node(), bump.epoch());
                }
            }
            case LeaseAdvice.HeartbeatFirst _ -> {
                if (mayAsk()) {
                    context.node().ports().liveness().heartbeat();
                }
            }
            case LeaseAdvice.Refuse _ -> {}
        }
    }

    /**
     * Stands against a leader whose node is not live, once the lease is over for good: a record
     * that has only lapsed may be renewed, and leader and holder would be two. Source: CockroachDB,
     * which campaigns where it turns a request for the lease away, behind the raised epoch.
     */
    void unseat() {
        if (leasing.status() == LeaseStatus.EXPIRED) {
            leasing.beforeTakeOver()
                    .ifPresentOrElse(this::pursue, () -> group.core().campaign(context.nowNanos()));
        }
    }

    private boolean mayAsk() {
        long nowNanos = context.nowNanos();
        if (nowNanos < askAgainAtNanos) {
            return false;
        }
        askAgainAtNanos = nowNanos + context.node().settings().config().raft().tickNanos();
        return true;
    }

    private void take(Lease next) {
        if (isProposing || leasing.isHandingOver() || !hasAppliedOwnTerm()) {
            return;
        }
        Optional<Lease> last = leasing.lease();
        boolean isTakeover = last.isPresent()
                && !last.get().holder().equals(next.holder())
                && last.get().sequence() < next.sequence();
        if (isTakeover) {
            context.services().emit(new KvServerChange.LeaseExpired(context.range()));
            measureExpiry(last.get());
        }
        leasing.proposes(next);
        propose(leasing.stamped(next));
    }

    /** A leader lease has no expiration: it ends with its support. */
    private void measureExpiry(Lease last) {
        NodeViews views = context.node().views();
        Optional<Timestamp> expiration = switch (last.kind()) {
            case EXPIRATION -> Optional.of(last.expiration());
            case EPOCH ->
                views.liveness().current().record(last.holder()).map(LivenessRecord::expiration);
            case LEADER -> Optional.empty();
        };
        expiration.ifPresent(at -> context.services()
                .measured(new LeaseMeasurement.Expired(
                        context.range(), views.clock().watch().wallNanos() - at.wallNanos())));
    }

    private void propose(Lease lease) {
        isProposing = true;
        giveUpAtNanos = context.nowNanos()
                + context.node().settings().config().leases().acquisitionTimeoutNanos();
        proposer.propose(lease, new Proposals.Waiter() {
            @Override
            public void onEffect(long index) {
                end();
            }

            @Override
            public void onNoEffect(ApplyOutcome outcome) {
                end();
            }

            @Override
            public void onUnknown() {
                end();
            }
        });
    }

    private void end() {
        isProposing = false;
        giveUpAtNanos = Long.MAX_VALUE;
        if (leasing.isHandingOver()) {
            leasing.handOverFailed();
        }
    }

    void tick(long nowNanos) {
        if (nowNanos >= giveUpAtNanos) {
            end();
        }
        if (group.core().isLeader() && leasing.needsLookAround()) {
            context.node().ports().liveness().lookAround();
        }
    }

    long deadlineNanos() {
        return Math.min(giveUpAtNanos, leasing.lookAtNanos());
    }

    // ---- handing over

    /**
     * Hands the lease to the replica on {@code to}, if it is known that that could serve soon. Only
     * a leader knows who needs a snapshot, and the leader itself needs none. Source: CockroachDB
     * {@code ReplicaMayNeedSnapshot}.
     */
    void transfer(NodeId to, Timestamp readSummary) {
        boolean isKnown = group.core().isLeader() || group.leaderNode().equals(Optional.of(to));
        if (isKnown || !leasing.holds() || hasNoOtherWayOut()) {
            handOver(to, readSummary);
        } else {
            refuse(to, leaseObstacle(to).orElse(KvServerChange.TransferRefused.NOT_LEADER));
        }
    }

    /**
     * Whether this node drains and the leader cannot have the lease. A holder that lags is given no
     * leadership, so that each of the two would wait for the other.
     */
    private boolean hasNoOtherWayOut() {
        return context.isDraining(context.self())
                && group.leaderNode().flatMap(this::leaseObstacle).isPresent();
    }

    private void handOver(NodeId to, Timestamp readSummary) {
        Optional<String> obstacle = leaseObstacle(to);
        if (obstacle.isEmpty() && !isProposing) {
            group.core().wake(context.nowNanos());
            Optional<Lease> next = leasing.handOver(to, readSummary);
            if (next.isPresent() && Buggify.at(BuggifyPoint.LEASE_TRANSFER_FAILS)) {
                end();
                look();
                refuse(to, "the transfer's proposal was dropped");
                return;
            }
            if (next.isPresent()) {
                propose(next.get());
                return;
            }
        }
        refuse(to, obstacle.orElse("no valid lease to hand over now"));
    }

    private void refuse(NodeId to, String reason) {
        context.node()
                .ports()
                .store()
                .tell(new ReplicaNotice.TransferRefused(context.range(), to, reason));
    }

    /**
     * Hands the lease over though nobody has asked: when {@link BuggifyPoint#LEASE_MOVES} fires,
     * and to the leader when this replica is to leave. Raft transfers no leadership to an outgoing
     * voter, and only a leader with the lease finishes a change of members.
     */
    void moveUnasked(Timestamp readSummary) {
        if (!leasing.holds()) {
            return;
        }
        if (!group.core().isLeader() && isToLeave()) {
            Optional<NodeId> leader = group.leaderNode();
            if (leader.isPresent() && !isProposing && leasing.maySatisfy()) {
                leader.filter(node -> leaseObstacle(node).isEmpty())
                        .or(this::nextHolder)
                        .ifPresent(node -> handOver(node, readSummary));
            }
        } else if (Buggify.at(BuggifyPoint.LEASE_MOVES)) {
            nextHolder().ifPresent(node -> handOver(node, readSummary));
        }
    }

    private boolean isToLeave() {
        return Members.on(group.state().orElseThrow().descriptor(), context.self())
                .filter(own -> own.type().votesInOld() && !own.type().votesInNew())
                .isPresent();
    }

    /** Who comes after this node in the descriptor and could be given the lease. */
    private Optional<NodeId> nextHolder() {
        List<ReplicaDescriptor> replicas =
                group.state().orElseThrow().descriptor().replicas();
        List<NodeId> nodes = replicas.stream().map(ReplicaDescriptor::node).toList();
        int own = nodes.indexOf(context.self());
        return firstFit(IntStream.range(1, nodes.size())
                .mapToObj(i -> nodes.get((own + i) % nodes.size()))
                .toList());
    }

    /** The first of some nodes that could be given the lease. */
    Optional<NodeId> firstFit(List<NodeId> candidates) {
        return candidates.stream().filter(node -> leaseObstacle(node).isEmpty()).findFirst();
    }

    /** A node that drains may be gone at any moment, and says that it has nothing left. */
    private Optional<String> leaseObstacle(NodeId to) {
        return obstacle(to)
                .or(() -> context.isDraining(to) ? Optional.of(to + " drains") : Optional.empty())
                .or(() -> context.isLive(to) ? Optional.empty() : Optional.of(to + " is not live"));
    }

    /**
     * Why the replica on {@code to} should get neither lease nor leadership; a leader also knows
     * who lags.
     */
    private Optional<String> obstacle(NodeId to) {
        Optional<RangeState> state = group.state();
        Optional<ReplicaDescriptor> target =
                state.flatMap(known -> Members.on(known.descriptor(), to));
        if (target.isEmpty() || !Members.mayBeGivenTheLease(target.get())) {
            return Optional.of("no voter that stays on " + to);
        }
        if (group.core().isLeader() && !lag.isSmall(target.get(), context.nowNanos())) {
            return Optional.of("the replica on " + to + " lags");
        }
        // However little it lacks, it would get none of it. Source: CockroachDB, whose transport
        // reports such a replica unreachable, which Raft then only probes.
        if (!context.isConnected(to)) {
            return Optional.of("there is no connection with " + to);
        }
        return Optional.empty();
    }

    /**
     * A leader without the lease hands leadership to whoever holds it and has everything that is
     * committed. One that was cut off lacks at least its own lease; an order to it would stop all
     * proposals for as long as a transfer may take, the next lease among them. A draining node does
     * not wait for that. Source: CockroachDB,
     * {@code shouldTransferRaftLeadershipToLeaseholderLocked}.
     *
     * <p>A distant holder never has everything while clients write, and only a leader renews a
     * lease. So it is enough that it keeps up.
     */
    private void followLease() {
        if (leasing.status() != LeaseStatus.VALID || leasing.isHandingOver()) {
            return;
        }
        NodeId holder = leasing.lease().orElseThrow().holder();
        if (!holder.equals(context.self()) && obstacle(holder).isEmpty()) {
            RangeDescriptor descriptor = group.state().orElseThrow().descriptor();
            ReplicaDescriptor replica = Members.on(descriptor, holder).orElseThrow();
            if (context.isDraining(context.self())
                    || lag.isNone(replica)
                    || lag.keepsUp(replica, context.nowNanos())) {
                order(holder);
            }
        }
    }

    /** Hands leadership to the replica on {@code to}, unless that would leave a lease behind. */
    void transferLeadership(NodeId to) {
        Optional<String> obstacle = obstacle(to);
        if (leasing.holds()) {
            refuse(to, "the lease is here and goes first");
        } else if (obstacle.isPresent()) {
            refuse(to, obstacle.get());
        } else if (hasLetLapse(to)) {
            refuse(to, to + " has let its lease run out");
        } else {
            order(to);
        }
    }

    /** Such a node may not take leadership either, and each order stops the next lease. */
    private boolean hasLetLapse(NodeId node) {
        return leasing.lease().filter(lease -> lease.holder().equals(node)).isPresent()
                && leasing.status() != LeaseStatus.VALID;
    }

    private void order(NodeId to) {
        RangeDescriptor descriptor = group.state().orElseThrow().descriptor();
        ReplicaDescriptor target = Members.on(descriptor, to).orElseThrow();
        group.core().transferLeadership(ReplicaId.of(target.replicaId()), context.nowNanos());
    }
}
