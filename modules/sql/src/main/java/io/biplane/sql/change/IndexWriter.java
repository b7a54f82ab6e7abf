package io.biplane.sql.change;

import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.Promise;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.scalar.EvalContext;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps a table's secondary indexes in step with its rows. Collects what becomes of the rows of one
 * statement, then looks whether unique values are free, and buffers the writes. State: what was
 * collected.
 */
final class IndexWriter {
    /** A new entry. */
    private record Entry(StoredIndex index, Object[] row) {}

    private final StoredTable table;
    private final List<PhysicalPlan.Partial> partial;
    private final EvalContext context;
    private final HeldRows held;
    private final TreeSet<Key> left = new TreeSet<>();
    private final TreeMap<Key, Entry> taken = new TreeMap<>();

    IndexWriter(StoredTable table, List<PhysicalPlan.Partial> partial, ExecContext context) {
        this.table = table;
        this.partial = partial;
        this.context = context.eval();
        this.held = context.heldRows();
    }

    /** A row was {@code old} and is {@code row} now; absent where there is none. */
    void change(Optional<Object[]> old, Optional<Object[]> row) {
        for (int i = 0; i < table.secondary().size(); i++) {
            StoredIndex index = table.secondary().get(i);
            int number = i;
            Optional<Key> before = old.filter(r -> hasEntry(number, r)).map(index::key);
            Optional<Key> after = row.filter(r -> hasEntry(number, r)).map(index::key);
            boolean isSame = before.isPresent()
                    && before.equals(after)
                    && Arrays.equals(index.value(old.get()), index.value(row.get()));
            if (isSame) {
                continue;
            }
            held.add(row.or(() -> old).orElseThrow());
            before.ifPresent(left::add);
            if (after.isPresent() && taken.put(after.get(), new Entry(index, row.get())) != null) {
                throw ChangeExecutor.duplicate(index, row.get()).toException();
            }
        }
    }

    private boolean hasEntry(int index, Object[] row) {
        for (PhysicalPlan.Partial some : partial) {
            if (some.index() == index) {
                return context.evaluator(some.predicate()).isTrue(row, context);
            }
        }
        return true;
    }

    /** Writes the entries; 23505 if another row has a unique one's values. */
    Promise<Boolean> write(KvTransaction transaction) {
        List<Key> wanted = new ArrayList<>();
        taken.forEach((key, entry) -> {
            if (!left.contains(key)) {
                wanted.add(key);
            }
        });
        if (wanted.isEmpty()) {
            return Promise.ready(buffer(transaction));
        }
        return transaction.get(wanted).map(existing -> {
            for (int i = 0; i < wanted.size(); i++) {
                if (existing.get(i).isPresent()) {
                    Entry entry = taken.get(wanted.get(i));
                    throw ChangeExecutor.duplicate(entry.index(), entry.row()).toException();
                }
            }
            return buffer(transaction);
        });
    }

    private boolean buffer(KvTransaction transaction) {
        left.forEach(key -> {
            if (!taken.containsKey(key)) {
                transaction.delete(key);
            }
        });
        taken.forEach((key, entry) -> transaction.put(key, entry.index().value(entry.row())));
        return true;
    }
}
