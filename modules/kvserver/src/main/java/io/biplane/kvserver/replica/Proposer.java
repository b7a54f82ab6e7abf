package io.biplane.kvserver.replica;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.apply.AppliedEntry;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.command.ProposalId;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.command.Trigger;
import io.biplane.kvserver.member.Members;
import io.biplane.kvserver.proposal.Proposals;
import io.biplane.raft.membership.MembershipChange;
import io.biplane.raft.port.ProposalResult;
import io.biplane.storage.engine.WriteBatch;

import java.util.Optional;

/**
 * Brings this replica's commands into the log, by its own leader or another node's, and brings them
 * again as long as they may still take effect. What is refused or lost on the way is overdue later.
 * {@link Proposals} keeps the account.
 */
final class Proposer {
    /** If no other command comes, one that was to be overtaken waits so long. Our choice. */
    private static final long OVERTAKEN_NANOS = 20_000_000L;

    private final ReplicaContext context;
    private final RaftDriver group;
    private final Closer closer;
    private final Proposals proposals;
    /** Goes out behind the next command; empty but for {@link BuggifyPoint#PROPOSAL_OVERTAKEN}. */
    private Optional<Held> overtaken = Optional.empty();

    private record Held(ReplicatedCommand command, long untilNanos) {}

    Proposer(ReplicaContext context, RaftDriver group, Closer closer) {
        this.closer = closer;
        this.context = context;
        this.group = group;
        this.proposals = new Proposals(
                context.node().ids(), context.node().settings().config().raft().reproposalNanos());
    }

    /** Proposes a command under the lease now in force. */
    ProposalId propose(WriteBatch effect, Trigger trigger, Proposals.Waiter waiter) {
        RangeState state = group.state().orElseThrow();
        ReplicatedCommand command = proposals.add(
                state.leaseSequence(),
                state.applied().leaseIndex(),
                effect,
                trigger,
                new Proposals.Proposing(
                        waiter,
                        context.nowNanos(),
                        trigger.hasLeaseIndex() ? closer.close() : Timestamp.ZERO));
        boolean waits = trigger.hasLeaseIndex() && Buggify.at(BuggifyPoint.PROPOSAL_OVERTAKEN);
        if (!waits) {
            submit(command);
        }
        release(Long.MAX_VALUE);
        if (waits) {
            overtaken = Optional.of(new Held(command, context.nowNanos() + OVERTAKEN_NANOS));
        }
        if (Buggify.at(BuggifyPoint.PROPOSAL_TWICE)) {
            submit(command);
        }
        return command.id();
    }

    /**
     * An entry was applied: tells who waits for it, or proposes it anew where it can still take
     * effect.
     */
    void onApplied(AppliedEntry applied) {
        proposals.onApplied(applied, context.nowNanos()).forEach(this::submit);
    }

    /** There is a leader: whatever is on its way may have been lost with the one before. */
    void onLeader() {
        proposals.all(context.nowNanos()).forEach(this::submit);
    }

    /** Another lease is in force: what was proposed under a lower sequence is over. */
    void onLease(long sequence) {
        proposals.onLease(sequence);
    }

    void onGeneration(long generation) {
        proposals.onGeneration(generation);
    }

    /** Submits the command that was to be overtaken, if it has waited until {@code nowNanos}. */
    private void release(long nowNanos) {
        Optional<Held> due = overtaken.filter(held -> held.untilNanos() <= nowNanos);
        if (due.isPresent()) {
            overtaken = Optional.empty();
            submit(due.get().command());
        }
    }

    /** Proposes again what has not been seen in the log for too long. */
    void tick(long nowNanos) {
        release(nowNanos);
        proposals.overdue(nowNanos).forEach(this::submit);
    }

    /** A snapshot was applied: what it may have jumped over is given up. */
    void onSnapshot(RangeState state) {
        proposals.onSnapshot(state.leaseSequence(), state.applied().leaseIndex());
    }

    /** Nobody can tell any more what becomes of the commands on their way. */
    void abandon() {
        proposals.abandon();
    }

    boolean isIdle() {
        return proposals.isEmpty();
    }

    long deadlineNanos() {
        return Math.min(
                proposals.deadlineNanos(), overtaken.map(Held::untilNanos).orElse(Long.MAX_VALUE));
    }

    private void submit(ReplicatedCommand command) {
        long nowNanos = context.nowNanos();
        if (command.trigger() instanceof Trigger.NewDescriptor change) {
            RangeDescriptor present = group.state().orElseThrow().descriptor();
            if (change.descriptor().generation() == present.generation() + 1) {
                MembershipChange members = Members.change(present, change.descriptor());
                group.core().proposeMembershipChange(members.withContext(command), nowNanos);
            }
            return;
        }
        // Followers act on a trigger, such as a new lease, so they need its commit at once.
        ProposalResult result = command.trigger() instanceof Trigger.None
                ? group.core().proposeQuietly(command, nowNanos)
                : group.core().propose(command, nowNanos);
        if (result instanceof ProposalResult.NotLeader) {
            group.leaderNode()
                    .filter(leader -> !leader.equals(context.self()))
                    .ifPresent(leader -> group.send(new Outgoing.Proposal(leader, command)));
        }
    }
}
