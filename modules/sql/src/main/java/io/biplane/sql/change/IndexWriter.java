package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.scalar.EvalContext;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Keeps a table's secondary indexes in step with its rows. Collects what becomes of the rows of one
 * statement, then looks whether unique values are free, and buffers the writes. State: what was
 * collected.
 *
 * <p>Until a unique index is public, two rows may have the same values, and only one of them has
 * the entry. So a row's entry in such an index is read before it is deleted.
 */
final class IndexWriter {
    /** The entry of a row. */
    private record Entry(StoredIndex index, IndexDescriptor described, Key key, Object[] row) {
        boolean has(byte[] value) {
            return Arrays.equals(index.value(row), value);
        }

        boolean isTakenByAnother(Map<Key, byte[]> stored) {
            return stored.containsKey(key) && !has(stored.get(key));
        }
    }

    /** A key to delete, unless another row has one of the unique entries of its row. */
    private record Removal(Key key, List<Entry> unique) {}

    private final StoredTable table;
    private final List<PhysicalPlan.Partial> partial;
    private final EvalContext context;
    private final Consumer<Object[]> held;
    private final UniquenessChecks checks;
    private final TreeSet<Key> left = new TreeSet<>();
    private final List<Removal> removals = new ArrayList<>();
    private final TreeMap<Key, Entry> taken = new TreeMap<>();

    IndexWriter(
            StoredTable table,
            List<PhysicalPlan.Partial> partial,
            UniquenessChecks checks,
            ExecContext context) {
        this(table, partial, checks, context.eval(), context.heldRows()::add);
    }

    /** @param held is given each row that is kept in memory */
    IndexWriter(
            StoredTable table,
            List<PhysicalPlan.Partial> partial,
            UniquenessChecks checks,
            EvalContext context,
            Consumer<Object[]> held) {
        this.table = table;
        this.partial = partial;
        this.context = context;
        this.held = held;
        this.checks = checks;
    }

    /** A row was {@code old} and is {@code row} now; absent where there is none. */
    void change(Optional<Object[]> old, Optional<Object[]> row) {
        for (int i = 0; i < table.secondary().size(); i++) {
            boolean isWritten = described(i).state() != ElementState.DELETE_ONLY;
            Optional<Entry> before = entry(i, old);
            Optional<Entry> after = entry(i, isWritten ? row : Optional.empty());
            boolean isSame = before.isPresent()
                    && after.isPresent()
                    && before.get().key().equals(after.get().key())
                    && before.get().has(after.get().index().value(after.get().row()))
                    && !mayEscapeBackfill(before.get(), after.get());
            if (!isSame) {
                held.accept(row.or(() -> old).orElseThrow());
                before.ifPresent(this::remove);
                after.ifPresent(this::add);
                after.ifPresent(entry -> checks.add(
                        entry.index(),
                        old.isEmpty(),
                        before.filter(one -> one.described().isReadable()).map(Entry::row),
                        entry.row()));
            }
        }
    }

    /**
     * An entry that leads to another primary key stays the same when its row moves, and the row may
     * move to where the backfill has already been.
     */
    private boolean mayEscapeBackfill(Entry before, Entry after) {
        return !before.described().isReadable()
                && !table.key(before.row()).equals(table.key(after.row()));
    }

    /**
     * Gives a row its entries in the write-only indexes, which it may have already.
     *
     * @param old the row before its new columns were filled, if they were
     */
    void backfill(Optional<Object[]> old, Object[] row) {
        for (int i = 0; i < table.secondary().size(); i++) {
            if (described(i).state() == ElementState.WRITE_ONLY) {
                entry(i, old).ifPresent(this::remove);
                entry(i, Optional.of(row)).ifPresent(entry -> {
                    add(entry);
                    checks.add(entry.index(), false, Optional.empty(), row);
                });
            }
        }
    }

    private IndexDescriptor described(int index) {
        return table.descriptor().indexes().get(index);
    }

    private Optional<Entry> entry(int number, Optional<Object[]> row) {
        if (row.isEmpty() || !hasEntry(number, row.get())) {
            return Optional.empty();
        }
        StoredIndex index = table.secondary().get(number);
        return Optional.of(new Entry(index, described(number), index.key(row.get()), row.get()));
    }

    private void remove(Entry entry) {
        if (entry.described().isReadable()) {
            left.add(entry.key());
            return;
        }
        List<Entry> unique = new ArrayList<>();
        if (entry.described().isUnique()) {
            unique.add(entry);
        }
        TableDescriptor descriptor = table.descriptor();
        descriptor
                .otherKeyOf(entry.described())
                .flatMap(key -> entry(descriptor.indexes().indexOf(key), Optional.of(entry.row())))
                .ifPresent(unique::add);
        removals.add(new Removal(entry.key(), unique));
    }

    private void add(Entry entry) {
        if (taken.put(entry.key(), entry) != null && isChecked(entry)) {
            throw duplicate(entry);
        }
    }

    private static boolean isChecked(Entry entry) {
        return entry.described().isReadable() || entry.described().isUnique();
    }

    private static RuntimeException duplicate(Entry entry) {
        return ChangeExecutor.duplicate(entry.index(), entry.row()).toException();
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
    Promise<Unit> write(KvTransaction transaction) {
        List<Key> wanted = new ArrayList<>();
        taken.forEach((key, entry) -> {
            if (!left.contains(key) && isChecked(entry)) {
                wanted.add(key);
            }
        });
        removals.forEach(removal -> removal.unique().forEach(entry -> wanted.add(entry.key())));
        if (wanted.isEmpty()) {
            return Promise.ready(buffer(transaction, new TreeMap<>()));
        }
        List<Key> keys = removals.isEmpty() ? wanted : List.copyOf(new TreeSet<>(wanted));
        return transaction.get(keys, RowLock.FOR_INSERT).map(values -> {
            TreeMap<Key, byte[]> stored = new TreeMap<>();
            for (int i = 0; i < keys.size(); i++) {
                if (values.get(i).isPresent()) {
                    stored.put(keys.get(i), values.get(i).get());
                }
            }
            return buffer(transaction, stored);
        });
    }

    private Unit buffer(KvTransaction transaction, TreeMap<Key, byte[]> stored) {
        for (Removal removal : removals) {
            if (removal.unique().stream().noneMatch(entry -> entry.isTakenByAnother(stored))) {
                left.add(removal.key());
            }
        }
        for (Key key : stored.keySet()) {
            Entry entry = taken.get(key);
            if (entry != null
                    && !left.contains(key)
                    && (entry.described().isReadable() || entry.isTakenByAnother(stored))) {
                throw duplicate(entry);
            }
        }
        left.forEach(key -> {
            if (!taken.containsKey(key)) {
                transaction.delete(key);
            }
        });
        taken.forEach((key, entry) -> transaction.put(key, entry.index().value(entry.row())));
        return Unit.UNIT;
    }
}
