package io.biplane.kvserver.replica;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.allocator.ReplicaChange;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.change.NonVoterMeasurement;
import io.biplane.kvserver.member.Members;
import io.biplane.kvserver.member.ReplicationLag;
import io.biplane.kvserver.proposal.Proposals;
import io.biplane.kvserver.snapshot.SnapshotTransfers;
import io.biplane.raft.EmptyPayload;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.port.ProposalResult;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Moves a range's replicas, one step a time, on the leaseholder that leads.
 *
 * <pre>
 *   add n4, remove n2:  n1 n2 n3 ─► n1 n2 n3 n4L ─► n1 n2- n3 n4+ ─► n1 n2L n3 n4 ─► n1 n3 n4
 *   what is found                   it catches up   joint            left            removed
 * </pre>
 *
 * <p>A voter leaves as a learner. One that is removed erases itself, and those that have not learnt
 * of that would still need its vote. A non-voter also begins as a learner, and leaves in one step.
 *
 * <p>A step that this replica itself would leave by is not taken: the lease goes to a member that
 * stays, leadership after it, and the store there finishes what it finds half done. A lease whose
 * holder is no member would stay valid, and nobody could serve.
 *
 * <p>Each step is worked out anew from the descriptor in force, so a change that another leader
 * left half done is finished or rolled on by whoever is asked next. Raft takes no step before the
 * present members support the leader as long as members before them did; the step is then tried
 * again when support changes. Source: CockroachDB {@code replica_command.go}, atomic replication
 * changes.
 */
final class MemberChanger {
    /** What the rest of the replica does for a change. */
    interface Host {
        /** Puts a descriptor, with the membership change it describes, into the log. */
        void propose(RangeDescriptor next, Proposals.Waiter waiter);

        /** Whether the lease in force is this node's, given up or not. */
        boolean isLeaseholder();

        /** Begins to hand the lease to the first who may have it, unless that is under way. */
        void handOverLease(List<NodeId> candidates);
    }

    /**
     * A change is given up after so long without a snapshot on its way, or of snapshots to its
     * learner that fail. Our choice.
     */
    private static final long PATIENCE_NANOS = 120_000_000_000L;
    /**
     * A learner whose node is not live, or not reached, is waited for as long as a restart or a
     * short cut takes. Our choice.
     */
    private static final long LEARNER_PATIENCE_NANOS = 30_000_000_000L;

    /** A learner is looked at so often while it catches up. Our choice. */
    private static final long LOOK_NANOS = 200_000_000L;

    private final ReplicaContext context;
    private final RaftDriver group;
    private final ReplicationLag lag;
    private final Host host;
    private final QuorumProbe probe = new QuorumProbe();
    /** Has the replica look again, in a turn of its own. */
    private final Runnable lookAgain;

    /**
     * The change asked for; empty if none is under way. The fields below mean something only while
     * there is one.
     */
    private Optional<ReplicaChange> change = Optional.empty();
    /**
     * Whether a step of it is in the log and not applied yet: the next one waits. Its effect, or
     * that it had none, resets it.
     */
    private boolean isProposing;
    /**
     * Whether the next step waits until the present members support this leader as long as was
     * promised. Each look resets it and finds out anew.
     */
    private boolean isAwaitingSupport;

    private final Patience patience = new Patience();

    private final Contact contact = new Contact();

    /** A node that this one is cut from stays live, as its heartbeats go other ways. */
    private final class Contact {
        /** When the learner's node was last seen connected, or the change began. */
        private long atNanos;

        void begin() {
            atNanos = context.nowNanos();
        }

        boolean isLostWith(NodeId learner) {
            if (context.isConnected(learner)) {
                begin();
            }
            return context.nowNanos() - atNanos >= LEARNER_PATIENCE_NANOS
                    || context.hasExpired(learner, LEARNER_PATIENCE_NANOS);
        }
    }

    /** When the change is given up. */
    private static final class Patience {
        private long untilNanos;
        /** When the first of the learner's snapshots failed, if none has arrived since. */
        private OptionalLong failingSinceNanos = OptionalLong.empty();
        /** Whether they have failed for too long, so that one more is no reason to wait. */
        private boolean isSpent;

        void begin(long nowNanos) {
            untilNanos = nowNanos + PATIENCE_NANOS;
            failingSinceNanos = OptionalLong.empty();
            isSpent = false;
        }

        /** A transfer has a patience of its own. */
        void whileSending(long nowNanos) {
            if (!isSpent) {
                untilNanos = nowNanos + PATIENCE_NANOS;
            }
        }

        void onSnapshotFailed(long nowNanos) {
            failingSinceNanos = OptionalLong.of(failingSinceNanos.orElse(nowNanos));
            if (nowNanos - failingSinceNanos.getAsLong() >= PATIENCE_NANOS) {
                isSpent = true;
                untilNanos = nowNanos;
            }
        }
    }

    MemberChanger(
            ReplicaContext context,
            RaftDriver group,
            ReplicationLag lag,
            Host host,
            Runnable lookAgain) {
        this.context = context;
        this.group = group;
        this.lag = lag;
        this.host = host;
        this.lookAgain = lookAgain;
    }

    boolean isIdle() {
        return change.isEmpty();
    }

    void start(Replica.ChangeReplicas order, boolean holdsValidLease) {
        if (change.isPresent()) {
            tell(false, "another change is under way");
        } else if (!holdsValidLease || !group.core().isLeader()) {
            tell(false, "not leaseholder and leader");
        } else {
            change = Optional.of(order.change());
            probe.forget();
            contact.begin();
            isProposing = false;
            isAwaitingSupport = false;
            patience.begin(context.nowNanos());
            group.core().wake(context.nowNanos());
            advance();
        }
    }

    void onSnapshotEnded(SnapshotTransfers.Ended ended) {
        if (change.flatMap(ReplicaChange::add).equals(Optional.of(ended.node()))) {
            if (ended.isDelivered()) {
                patience.begin(context.nowNanos());
            } else {
                patience.onSnapshotFailed(context.nowNanos());
            }
        }
    }

    /** A member has spoken: what it promised may be what the next step waits for. */
    void onStep(long nowNanos) {
        if (isAwaitingSupport) {
            look(nowNanos);
        }
    }

    /**
     * Goes on or gives up, if there is anything to do: called when time is up, and whenever
     * something was applied, support has changed, or somebody else leads.
     */
    void look(long nowNanos) {
        if (change.isEmpty()) {
            return;
        }
        if (group.isSendingSnapshots()) {
            patience.whileSending(nowNanos);
        }
        if (nowNanos >= patience.untilNanos || !group.core().isLeader()) {
            end(false, "given up: leadership or time ran out");
        } else if (!host.isLeaseholder()) {
            end(false, "the lease has moved, and with it the change");
        } else {
            if (isLearnerLost()) {
                change = Optional.of(ReplicaChange.FINISH);
            }
            advance();
        }
    }

    /** Such a one is taken out like any stray, so that the store can look for another node. */
    private boolean isLearnerLost() {
        RangeDescriptor now = group.state().orElseThrow().descriptor();
        return !isProposing
                && change.flatMap(ReplicaChange::add)
                        .flatMap(node -> Members.on(now, node))
                        .filter(replica -> !replica.isVoter())
                        .filter(replica -> contact.isLostWith(replica.node()))
                        .isPresent();
    }

    /**
     * How far a learner has got is nothing that anybody tells, so that is looked at; support is
     * told.
     */
    long deadlineNanos() {
        if (change.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return isAwaitingSupport ? patience.untilNanos : context.nowNanos() + LOOK_NANOS;
    }

    private void advance() {
        isAwaitingSupport = false;
        if (isProposing) {
            return;
        }
        RangeDescriptor now = group.state().orElseThrow().descriptor();
        if (Members.configuration(now).isJoint()) {
            propose(Members.left(now));
            return;
        }
        ReplicaChange wanted = change.orElseThrow();
        Optional<NodeId> stray = strayLearner(now, wanted);
        if (stray.isPresent()) {
            propose(Members.without(now, stray.get()));
        } else if (wanted.add().isPresent() && !hasRole(now, wanted.add().get(), wanted.kind())) {
            advanceLearner(now, wanted, wanted.add().get());
        } else if (wanted.kind() == ReplicaChange.Kind.NON_VOTER
                && wanted.remove().filter(now::hasVoterOn).isPresent()) {
            end(false, "the non-voter has been promoted");
        } else if (wanted.remove().filter(now::hasVoterOn).isPresent()) {
            RangeDescriptor next = wanted.kind() == ReplicaChange.Kind.DEMOTION
                    ? Members.withNonVoter(now, wanted.remove().get())
                    : Members.demoted(now, wanted.remove().get());
            if (probe.hasQuorumOf(next)) {
                propose(next);
            }
        } else if (wanted.kind() != ReplicaChange.Kind.DEMOTION
                && wanted.remove().filter(now::isOn).isPresent()) {
            propose(Members.without(now, wanted.remove().get()));
        } else {
            end(true, "");
        }
    }

    private void advanceLearner(RangeDescriptor now, ReplicaChange wanted, NodeId incoming) {
        Optional<ReplicaDescriptor> learner = Members.on(now, incoming);
        if (learner.isEmpty()) {
            propose(Members.withLearner(now, incoming));
        } else if (lag.isSmall(learner.get(), context.nowNanos())) {
            admit(now, wanted, incoming);
        }
    }

    /** Gives a replica that has caught up its role. */
    private void admit(RangeDescriptor now, ReplicaChange wanted, NodeId incoming) {
        Optional<NodeId> outgoing = wanted.remove().filter(now::hasVoterOn);
        if (wanted.kind() == ReplicaChange.Kind.NON_VOTER) {
            propose(Members.withNonVoter(now, incoming));
        } else if (outgoing.isPresent()) {
            propose(
                    wanted.kind() == ReplicaChange.Kind.DEMOTION
                            ? Members.jointDemoting(now, incoming, outgoing.get())
                            : Members.joint(now, incoming, outgoing.get()));
        } else if (probe.hasQuorumOf(Members.promoted(now, incoming))) {
            propose(Members.promoted(now, incoming));
        }
    }

    /** A voter is not demoted by an order to add a non-voter, which is outdated then. */
    private static boolean hasRole(RangeDescriptor now, NodeId node, ReplicaChange.Kind kind) {
        return isVoter(now, node)
                || (kind == ReplicaChange.Kind.NON_VOTER && now.hasNonVoterOn(node));
    }

    /** A learner that has been a voter, or that some earlier change has left behind. */
    private static Optional<NodeId> strayLearner(RangeDescriptor now, ReplicaChange wanted) {
        return now.replicas().stream()
                .filter(replica -> replica.type() == ReplicaDescriptor.Type.LEARNER)
                .map(ReplicaDescriptor::node)
                .filter(node -> !wanted.add().equals(Optional.of(node)))
                .findFirst();
    }

    private static boolean isVoter(RangeDescriptor now, NodeId node) {
        return Members.on(now, node)
                .filter(replica -> replica.type() == ReplicaDescriptor.Type.VOTER)
                .isPresent();
    }

    /**
     * A member that will be a voter gets the lease, if it can the one that takes this one's place;
     * asked again at each look. Source: CockroachDB {@code maybeTransferLeaseDuringLeaveJoint}.
     */
    private void makeWay(RangeDescriptor next) {
        RangeDescriptor now = group.state().orElseThrow().descriptor();
        host.handOverLease(next.replicas().stream()
                .filter(replica -> replica.type() == ReplicaDescriptor.Type.VOTER)
                .map(ReplicaDescriptor::node)
                .sorted(Comparator.comparing(node -> isVoter(now, node)))
                .toList());
    }

    private void propose(RangeDescriptor next) {
        if (!next.hasVoterOn(context.self())) {
            makeWay(next);
            return;
        }
        // Asked first: what is registered as a proposal and then refused would only time out.
        RangeDescriptor present = group.state().orElseThrow().descriptor();
        Optional<ProposalResult> obstacle =
                group.core().obstacleTo(Members.change(present, next), context.nowNanos());
        if (obstacle.isPresent()) {
            onObstacle(obstacle.get());
        } else {
            isProposing = true;
            host.propose(next, new StepWaiter(NonVoterMeasurement.between(present, next)));
        }
    }

    /** What Raft does not take now is worked out anew later; what is not possible never will be. */
    private void onObstacle(ProposalResult obstacle) {
        if (!(obstacle instanceof ProposalResult.Refused refused)) {
            return;
        }
        if (refused.reason() == ProposalResult.Reason.IMPOSSIBLE) {
            end(false, "a step is not possible: " + refused.detail());
        } else if (refused.reason() == ProposalResult.Reason.SUPPORT_BEHIND) {
            isAwaitingSupport = true;
            context.node().views().support().onNextChange(view -> lookAgain.run());
        }
    }

    /**
     * Asks who is there, by an empty entry. A voter that nobody replaces may be one that the quorum
     * needs, and one more may raise it beyond those that are there: those that have just died are
     * live by their records, and caught up if nothing is written. Source: CockroachDB
     * {@code FilterUnremovableReplicas}.
     */
    private final class QuorumProbe {
        /** Of the entry; 0 before there is one. */
        private long index;

        void forget() {
            index = 0;
        }

        /** Whether most voters of a descriptor have answered; asks if that has not been done. */
        boolean hasQuorumOf(RangeDescriptor next) {
            if (index == 0
                    && group.core().propose(EmptyPayload.INSTANCE, context.nowNanos())
                            instanceof ProposalResult.Accepted accepted) {
                index = accepted.index();
            }
            List<ReplicaId> voters = next.replicas().stream()
                    .filter(ReplicaDescriptor::isVoter)
                    .map(replica -> ReplicaId.of(replica.replicaId()))
                    .toList();
            long answered = group.core().status().followers().stream()
                    .filter(follower -> follower.matchIndex() >= index
                            && voters.stream().anyMatch(follower.replica()::is))
                    .count();
            return index > 0 && 2 * answered > voters.size();
        }
    }

    private final class StepWaiter implements Proposals.Waiter {
        private final List<NonVoterMeasurement> measurements;

        StepWaiter(List<NonVoterMeasurement> measurements) {
            this.measurements = measurements;
        }

        @Override
        public void onEffect(long index) {
            isProposing = false;
            measurements.forEach(context.services()::measured);
        }

        @Override
        public void onNoEffect(ApplyOutcome outcome) {
            isProposing = false;
            // A transferred lease is soon replaced by one of another kind on the same node. The
            // next
            // look proposes the step again, or ends the change if the lease has moved.
            if (outcome != ApplyOutcome.WRONG_LEASE) {
                end(false, "a step had no effect: " + outcome);
            }
        }

        @Override
        public void onUnknown() {
            isProposing = false;
            end(false, "a step's outcome is unknown");
        }
    }

    private void end(boolean isDone, String detail) {
        if (change.isPresent()) {
            change = Optional.empty();
            isAwaitingSupport = false;
            tell(isDone, detail);
        }
    }

    private void tell(boolean isDone, String detail) {
        context.node()
                .ports()
                .store()
                .tell(new ReplicaNotice.ReplicasChanged(context.range(), isDone, detail));
    }
}
