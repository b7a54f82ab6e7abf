package io.biplane.kvserver.proposal;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kvserver.apply.AppliedEntry;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.command.ProposalId;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.command.Trigger;
import io.biplane.storage.engine.WriteBatch;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Commands of this replica on their way through the log. A command may be proposed again at any
 * time at the same lease index: the first to be applied takes effect and the rest are behind it.
 * Pure bookkeeping; the caller proposes.
 */
public final class Proposals {
    /** Who waits for a command. Exactly one of its methods is called, once. */
    public interface Waiter {
        /** For what is done again in time if it has no effect. */
        Waiter NOBODY = ofEffect(() -> {});

        /** The same for somebody who wants to know that it has had one. */
        static Waiter ofEffect(Runnable then) {
            return new Waiter() {
                @Override
                public void onEffect(long index) {
                    then.run();
                }

                @Override
                public void onNoEffect(ApplyOutcome outcome) {}

                @Override
                public void onUnknown() {}
            };
        }

        /** It took effect at this index. */
        void onEffect(long index);

        /** It had no effect and never will have. */
        void onNoEffect(ApplyOutcome outcome);

        /** Nobody will ever tell: a snapshot jumped over it. */
        void onUnknown();
    }

    private record Pending(ReplicatedCommand command, Waiter waiter, long dueAtNanos) {}

    private final ProcessIds ids;
    private final long reproposalNanos;
    /**
     * What waits to be applied, by number. An entry leaves when its fate is known, or when nobody
     * can tell any more.
     */
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    /**
     * Highest lease index given out or applied; 0 before the first. A command applies only above
     * the range's applied lease index, so that none takes effect twice.
     */
    private long lastLeaseIndex;

    public Proposals(ProcessIds ids, long reproposalNanos) {
        this.ids = ids;
        this.reproposalNanos = reproposalNanos;
    }

    /**
     * Registers a command evaluated under the lease with {@code leaseSequence}.
     *
     * @param appliedLeaseIndex the range's lease index as applied here
     */
    public ReplicatedCommand add(
            long leaseSequence,
            long appliedLeaseIndex,
            WriteBatch batch,
            Trigger trigger,
            Proposing proposing) {
        lastLeaseIndex = Math.max(lastLeaseIndex, appliedLeaseIndex);
        long leaseIndex = trigger.hasLeaseIndex() ? ++lastLeaseIndex : 0;
        long number = ids.nextNumber();
        ReplicatedCommand command = new ReplicatedCommand(
                new ProposalId(ids.node().value(), ids.incarnation(), number),
                leaseSequence,
                leaseIndex,
                batch,
                trigger,
                proposing.closed());
        pending.put(
                number,
                new Pending(command, proposing.waiter(), proposing.nowNanos() + reproposalNanos));
        return command;
    }

    /** Who waits, since when, and the closed timestamp that the command carries. */
    public record Proposing(Waiter waiter, long nowNanos, Timestamp closed) {
        public Proposing(Waiter waiter, long nowNanos) {
            this(waiter, nowNanos, Timestamp.ZERO);
        }
    }

    /**
     * An entry was applied. Tells the waiter if it was one of ours.
     *
     * @return the command to propose again, at a new place, because it came too late at its old one
     */
    public List<ReplicatedCommand> onApplied(AppliedEntry applied, long nowNanos) {
        if (applied.command().isEmpty()) {
            return List.of();
        }
        ReplicatedCommand command = applied.command().get();
        ProposalId id = command.id();
        lastLeaseIndex = Math.max(lastLeaseIndex, command.leaseIndex());
        if (id.node() != ids.node().value() || id.incarnation() != ids.incarnation()) {
            return List.of();
        }
        Pending mine = pending.get(id.number());
        if (mine == null) {
            return List.of();
        }
        if (applied.outcome() == ApplyOutcome.STALE_INDEX) {
            return mine.command().leaseIndex() == command.leaseIndex()
                    ? List.of(move(id.number(), mine, nowNanos))
                    : List.of();
        }
        pending.remove(id.number());
        if (applied.outcome() == ApplyOutcome.EFFECTIVE) {
            mine.waiter().onEffect(applied.entry().index());
        } else {
            mine.waiter().onNoEffect(applied.outcome());
        }
        return List.of();
    }

    /** Nothing of the old place can take effect any more, so the command may have a new one. */
    private ReplicatedCommand move(long number, Pending mine, long nowNanos) {
        ReplicatedCommand moved = mine.command().at(++lastLeaseIndex);
        pending.put(number, new Pending(moved, mine.waiter(), nowNanos + reproposalNanos));
        return moved;
    }

    /**
     * Another lease is in force: nothing proposed under a lower sequence can take effect any more.
     */
    public void onLease(long sequence) {
        for (Waiter over : take(command -> command.leaseSequence() < sequence)) {
            over.onNoEffect(ApplyOutcome.WRONG_LEASE);
        }
    }

    /**
     * A snapshot has replaced the range's state. Of what lies behind it nobody can tell whether it
     * took effect, but it never will from now on. What lies ahead still may, so it stays, and keeps
     * its latches. Source: CockroachDB {@code refreshProposalsLocked},
     * {@code reasonSnapshotApplied}.
     *
     * @param leaseSequence of the lease in the snapshot
     * @param leaseIndex the snapshot's applied lease index
     */
    public void onSnapshot(long leaseSequence, long leaseIndex) {
        lastLeaseIndex = Math.max(lastLeaseIndex, leaseIndex);
        // A change of the lease has no lease index, and no latch.
        take(command -> command.leaseSequence() < leaseSequence
                        || (command.leaseIndex() <= leaseIndex
                                && !beginsLeaseAfter(command, leaseSequence)))
                .forEach(Waiter::onUnknown);
    }

    /** A trigger has used up a generation: a change of members that wanted it can never apply. */
    public void onGeneration(long generation) {
        take(command -> command.trigger() instanceof Trigger.NewDescriptor change
                        && change.descriptor().generation() <= generation)
                .forEach(over -> over.onNoEffect(ApplyOutcome.REFUSED));
    }

    /** A holder that has given its lease up cannot hand it over a second time. */
    private static boolean beginsLeaseAfter(ReplicatedCommand command, long leaseSequence) {
        return command.trigger() instanceof Trigger.NewLease next
                && next.lease().sequence() > leaseSequence;
    }

    /** Forgets everything, though it may still take effect: for a replica that serves no more. */
    public void abandon() {
        take(command -> true).forEach(Waiter::onUnknown);
    }

    /** Taken out before anybody is told: a waiter may propose. */
    private List<Waiter> take(Predicate<ReplicatedCommand> isOver) {
        List<Waiter> over = new ArrayList<>();
        for (Iterator<Pending> all = pending.values().iterator(); all.hasNext(); ) {
            Pending each = all.next();
            if (isOver.test(each.command())) {
                all.remove();
                over.add(each.waiter());
            }
        }
        return over;
    }

    /** All that is pending, in order of proposal: to be proposed to a new leader. */
    public List<ReplicatedCommand> all(long nowNanos) {
        return due(Long.MAX_VALUE, nowNanos);
    }

    /** What has not been seen in the log for too long, in order of proposal. */
    public List<ReplicatedCommand> overdue(long nowNanos) {
        return due(nowNanos, nowNanos);
    }

    private List<ReplicatedCommand> due(long limitNanos, long nowNanos) {
        List<ReplicatedCommand> due = new ArrayList<>();
        pending.replaceAll((number, each) -> {
            if (each.dueAtNanos() > limitNanos) {
                return each;
            }
            due.add(each.command());
            return new Pending(each.command(), each.waiter(), nowNanos + reproposalNanos);
        });
        return due;
    }

    public boolean isEmpty() {
        return pending.isEmpty();
    }

    /** When {@link #overdue} next gives something. */
    public long deadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (Pending each : pending.values()) {
            deadline = Math.min(deadline, each.dueAtNanos());
        }
        return deadline;
    }
}
