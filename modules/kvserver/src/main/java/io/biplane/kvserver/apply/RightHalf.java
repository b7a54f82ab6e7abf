package io.biplane.kvserver.apply;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.bootstrap.BootstrapPlan;
import io.biplane.kvserver.command.AppliedState;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.kvserver.command.Trigger;
import io.biplane.kvserver.evaluate.Fences;
import io.biplane.kvserver.evaluate.Intents;
import io.biplane.kvserver.evaluate.ReplayRecords;
import io.biplane.kvserver.evaluate.ReplicatedLocks;
import io.biplane.kvserver.evaluate.TxnRecords;
import io.biplane.kvserver.member.Members;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** Creates this store's replica of the new range when a split is applied. */
@NullMarked
final class RightHalf {
    private RightHalf() {}

    /**
     * Adds the new range's state to the batch that applies the split. The rows stay where they are.
     *
     * <p>A replica that applies a split late may have left the new range meanwhile. Its rows are
     * then cleared: state written under the old replica id would undo the term and vote of its
     * successor. Source: CockroachDB {@code splitPreApply}.
     *
     * @param engine must hold everything that was applied before the split
     * @param left the state before the split
     */
    static void write(
            Engine engine,
            NodeId self,
            Trigger.Split split,
            RangeState left,
            int format,
            WriteBatch.Builder batch) {
        RangeDescriptor right = split.right();
        boolean isMember = isStillMember(engine, self, right);
        new Intents(engine, split.left().id()).split(right, isMember, batch);
        new TxnRecords(engine, split.left().id()).split(right, isMember, batch);
        new ReplicatedLocks(engine, split.left().id()).split(right, isMember, batch);
        if (!isMember) {
            batch.clear(right.span());
            return;
        }
        AppliedState initial = new AppliedState(
                BootstrapPlan.INITIAL_INDEX,
                BootstrapPlan.INITIAL_TERM,
                0,
                0,
                left.applied().closed());
        new RangeState(initial, right, Optional.of(split.rightLease()), left.gcThreshold())
                .store(batch, format);
        ReplayRecords.copy(engine, split.left().id(), right.id(), batch);
        new Fences(engine, split.left().id()).copyTo(right.id(), right.span().start(), batch);
    }

    private static boolean isStillMember(Engine engine, NodeId self, RangeDescriptor right) {
        Optional<Long> own = Members.on(right, self).map(ReplicaDescriptor::replicaId);
        return own.isPresent()
                && own.get() >= RangeRecords.settledBelow(engine, right.id())
                && engine.locals(RangeRecords.journals(right.id())).stream()
                        .allMatch(journal -> RangeRecords.replicaOf(journal.key()) <= own.get());
    }
}
