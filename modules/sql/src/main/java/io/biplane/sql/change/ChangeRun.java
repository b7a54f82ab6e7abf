package io.biplane.sql.change;

import io.biplane.base.key.Key;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.plan.PhysicalPlan;

import org.jspecify.annotations.NullMarked;

/**
 * What one INSERT, UPSERT, UPDATE or DELETE works with.
 *
 * @param context for its queries
 * @param writes takes its writes, and answers the reads that decide about them
 */
@NullMarked
record ChangeRun(
        ExecContext context,
        KvTransaction writes,
        ForeignKeyRun foreignKeys,
        TableWriter writer,
        ChangedRows changed) {
    static ChangeRun of(PhysicalPlan.Change change, KvTransaction writes, ExecContext context) {
        writes.guard(change.table().guardKey(), change.table().descriptor().version());
        guardRegions(change.target(), context);
        change.rules().targets().forEach(target -> guardRegions(target, context));
        ForeignKeyRun foreignKeys = new ForeignKeyRun(change, context);
        return new ChangeRun(
                context,
                writes,
                foreignKeys,
                new TableWriter(
                        change.target(), change.rules().checks(), foreignKeys, writes, context),
                new ChangedRows(change.returning(), context));
    }

    /** Its checks cover the regions that it knows, so none may be added or dropped meanwhile. */
    private static void guardRegions(PhysicalPlan.Target target, ExecContext context) {
        if (target.table().descriptor().regionOrdinal().isPresent()) {
            context.transaction().guardAtomically(target.table().guardKey());
        }
    }

    /** Whether it is the only change of its statement. */
    boolean isAlone() {
        return !(writes instanceof DeferredWrites);
    }

    /** Whether another change of the statement has written the row; none is changed twice. */
    boolean isTaken(Key row) {
        return !isAlone() && writes.buffers(row);
    }
}
