package io.biplane.kvserver.apply;

import io.biplane.base.id.NodeId;
import io.biplane.base.invariant.Invariant;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kvserver.command.AppliedState;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.command.Trigger;
import io.biplane.raft.log.Entry;
import io.biplane.raft.log.EntrySlice;
import io.biplane.raft.membership.MembershipChange;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.WriteBatch;
import io.biplane.storage.engine.WriteOperation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * Applies committed entries to the engine. Owned by one replica; keeps the range's state in memory
 * in step with the engine.
 *
 * <p>Mutable: {@code state}, replaced after each slice.
 */
public final class RangeMachine {
    private final Engine engine;
    private final NodeId self;
    /** The form in which records are written now. */
    private final IntSupplier format;

    private final boolean checksLeaseSequence;
    private RangeState state;

    private RangeMachine(
            Engine engine,
            NodeId self,
            IntSupplier format,
            RangeState state,
            boolean checksLeaseSequence) {
        this.self = self;
        this.engine = engine;
        this.format = format;
        this.state = state;
        this.checksLeaseSequence = checksLeaseSequence;
    }

    /**
     * A machine at the state found in the engine.
     *
     * @param format the form in which records are written now: {@code RecordFormat}
     * @param checksLeaseSequence true in any honest run; false plants the bug that commands of an
     *     old lease take effect
     */
    public static RangeMachine at(
            RangeState state,
            Engine engine,
            NodeId self,
            IntSupplier format,
            boolean checksLeaseSequence) {
        return new RangeMachine(engine, self, format, state, checksLeaseSequence);
    }

    public RangeState state() {
        return state;
    }

    /** The state after a snapshot has been imported into the engine. */
    public void reset(RangeState imported) {
        Invariant.check(
                imported.applied().index() > state.applied().index(),
                () -> "snapshot at " + imported.applied().index() + " is behind "
                        + state.applied().index());
        state = imported;
    }

    /**
     * Applies consecutive entries in one engine batch; a split starts a new batch.
     *
     * @return what became of each, in order
     * @throws io.biplane.storage.engine.StoreFullException when the disk has no room; nothing was
     *     applied
     */
    public List<AppliedEntry> apply(EntrySlice entries) {
        WriteBatch.Builder batch = WriteBatch.builder();
        List<AppliedEntry> results = new ArrayList<>(entries.size());
        RangeState after = state;
        for (Entry entry : entries) {
            Invariant.check(
                    entry.index() == after.applied().index() + 1,
                    "applies an entry that is not the next");
            Optional<ReplicatedCommand> command = commandOf(entry);
            ApplyOutcome outcome = command.map(judge(after)).orElse(ApplyOutcome.NOTHING);
            if (outcome == ApplyOutcome.EFFECTIVE) {
                if (command.get().trigger() instanceof Trigger.Split split) {
                    // The new range copies from the engine, which must hold all earlier entries.
                    commit(after, batch);
                    batch = WriteBatch.builder();
                    RightHalf.write(engine, self, split, after, format.getAsInt(), batch);
                }
                batch.append(command.get().batch());
            }
            after = next(after, entry, command, outcome);
            results.add(
                    new AppliedEntry(entry, command, outcome, after.applied().digest()));
        }
        commit(after, batch);
        return results;
    }

    private void commit(RangeState after, WriteBatch.Builder batch) {
        store(state, after, batch);
        engine.apply(batch.build());
        state = after;
    }

    private void store(RangeState before, RangeState after, WriteBatch.Builder batch) {
        RangeDescriptor descriptor = after.descriptor();
        int form = format.getAsInt();
        put(batch, RangeRecords.applied(descriptor.id()), after.applied().bytes(form), form);
        if (!after.lease().equals(before.lease())) {
            byte[] lease = RangeCodec.bytes(after.lease().orElseThrow(), form);
            put(batch, RangeRecords.lease(descriptor.id()), lease, form);
        }
        if (after.gcThreshold().isAfter(before.gcThreshold())) {
            put(
                    batch,
                    RangeRecords.gcThreshold(descriptor.id()),
                    after.gcThresholdRecord(form),
                    form);
        }
        if (descriptor != before.descriptor()) {
            put(
                    batch,
                    RangeRecords.descriptor(descriptor.id()),
                    RangeCodec.bytes(descriptor, form),
                    form);
        }
    }

    /** Whoever watches the versions is told the form that is due, and sees no bytes. */
    private static void put(WriteBatch.Builder batch, Key key, byte[] record, int form) {
        Invariant.check(
                record[0] == form, "a record of a range is written in another form than is due");
        batch.putLocal(key, record);
    }

    /** The command an entry carries, also within a membership change. */
    public static Optional<ReplicatedCommand> commandOf(Entry entry) {
        if (entry.payload() instanceof ReplicatedCommand command) {
            return Optional.of(command);
        }
        if (entry.payload() instanceof MembershipChange change
                && change.context() instanceof ReplicatedCommand command) {
            return Optional.of(command);
        }
        return Optional.empty();
    }

    private Function<ReplicatedCommand, ApplyOutcome> judge(RangeState at) {
        return command -> {
            if (checksLeaseSequence && command.leaseSequence() != at.leaseSequence()) {
                return ApplyOutcome.WRONG_LEASE;
            }
            if (command.trigger().hasLeaseIndex()
                    && command.leaseIndex() <= at.applied().leaseIndex()) {
                return ApplyOutcome.STALE_INDEX;
            }
            return command.trigger().isAllowed(at.metadata(), command.id().node())
                            && isWithin(command.batch(), at.descriptor().span())
                    ? ApplyOutcome.EFFECTIVE
                    : ApplyOutcome.REFUSED;
        };
    }

    /** False for a command that was evaluated before a split and reaches the log after it. */
    private static boolean isWithin(WriteBatch batch, Span span) {
        for (WriteOperation operation : batch.operations()) {
            if (operation instanceof WriteOperation.Put put
                            && !span.contains(put.version().key())
                    || operation instanceof WriteOperation.Remove remove
                            && !span.contains(remove.key())
                    || operation instanceof WriteOperation.CollectGarbage garbage
                            && !span.contains(garbage.span())
                    || operation instanceof WriteOperation.Clear clear
                            && !span.contains(clear.span())) {
                return false;
            }
        }
        return true;
    }

    private static RangeState next(
            RangeState at, Entry entry, Optional<ReplicatedCommand> command, ApplyOutcome outcome) {
        AppliedState applied = at.applied();
        long digest = CommandDigest.fold(applied.digest(), entry.term(), outcome);
        if (outcome != ApplyOutcome.EFFECTIVE) {
            return new RangeState(
                    new AppliedState(
                            entry.index(),
                            entry.term(),
                            applied.leaseIndex(),
                            digest,
                            applied.closed()),
                    at.descriptor(),
                    at.lease(),
                    at.gcThreshold());
        }
        ReplicatedCommand effective = command.orElseThrow();
        long leaseIndex = Math.max(applied.leaseIndex(), effective.leaseIndex());
        AppliedState next = new AppliedState(
                entry.index(),
                entry.term(),
                leaseIndex,
                CommandDigest.fold(digest, effective),
                applied.closed().max(effective.closed()));
        Trigger.Metadata after = effective.trigger().apply(at.metadata());
        return new RangeState(
                next,
                after.descriptor(),
                after.lease(),
                gcThreshold(at.gcThreshold(), effective.batch()));
    }

    private static Timestamp gcThreshold(Timestamp before, WriteBatch batch) {
        Timestamp threshold = before;
        for (WriteOperation operation : batch.operations()) {
            if (operation instanceof WriteOperation.CollectGarbage garbage) {
                threshold = threshold.max(garbage.threshold());
            }
        }
        return threshold;
    }
}
