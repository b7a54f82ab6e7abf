package io.biplane.sql.change;

import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.plan.PhysicalPlan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Which tables a transaction has to guard beside those that it writes to. Its commit proves that
 * what it has read is unchanged, and an index or a table that is gone never changes. One that only
 * reads has nothing to prove when it commits. State: the tables that were read before its first
 * write.
 */
public final class ReadTables {
    private final Map<Long, TableDescriptor> unguarded = new TreeMap<>();
    private boolean hasWritten;

    /**
     * A plan is about to run: what is to be guarded now.
     *
     * @param made ids of the transaction's own tables, which nobody else can change
     */
    public List<TableDescriptor> before(PhysicalPlan plan, Set<Long> made) {
        plan.tables().stream()
                .filter(table -> !table.isSystem() && !made.contains(table.id()))
                .filter(table -> !(plan.action() instanceof PhysicalPlan.Change change
                        && change.table().descriptor().id() == table.id()))
                .forEach(table -> unguarded.putIfAbsent(table.id(), table));
        hasWritten |= plan.isWrite();
        if (!hasWritten) {
            return List.of();
        }
        List<TableDescriptor> due = List.copyOf(unguarded.values());
        unguarded.clear();
        return due;
    }

    public boolean hasWritten() {
        return hasWritten;
    }

    /** Takes the state of another. */
    public void copyFrom(ReadTables other) {
        unguarded.clear();
        unguarded.putAll(other.unguarded);
        hasWritten = other.hasWritten;
    }

    /** The transaction is over. */
    public void clear() {
        unguarded.clear();
        hasWritten = false;
    }
}
