package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.bind.BoundConstraints;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.plan.DerivedColumns;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Buffers the writes of one change or cascade to one table: its rows and their index entries. It
 * reports each row to the foreign keys. State: the rows with a new key, which wait for all others.
 */
@NullMarked
final class TableWriter {
    private final StoredTable table;
    private final DerivedColumns derived;
    private final List<BoundConstraints.Check> checks;
    private final ForeignKeyRun foreignKeys;
    private final KvTransaction transaction;
    private final EvalContext eval;
    private final Optional<IndexWriter> indexes;
    private final UniquenessChecks uniqueness;
    private final TreeSet<Key> left = new TreeSet<>();
    private final TreeMap<Key, Object[]> arriving = new TreeMap<>();

    /** @param checks those of other tables are ignored */
    TableWriter(
            PhysicalPlan.Target target,
            List<BoundConstraints.Check> checks,
            ForeignKeyRun foreignKeys,
            KvTransaction transaction,
            ExecContext context) {
        this.table = target.table();
        this.derived = target.derived();
        this.checks = checks;
        this.foreignKeys = foreignKeys;
        this.transaction = transaction;
        this.eval = context.eval();
        this.uniqueness = new UniquenessChecks(derived, eval, context.heldRows()::add);
        this.indexes = table.secondary().isEmpty()
                ? Optional.empty()
                : Optional.of(new IndexWriter(table, target.partial(), uniqueness, context));
    }

    UniquenessChecks uniqueness() {
        return uniqueness;
    }

    /** Fails with 23502. */
    void checkNotNull(Object[] row) {
        for (int i = 0; i < row.length; i++) {
            ColumnDescriptor column = table.descriptor().column(i);
            if (row[i] == Null.NULL && table.descriptor().rejectsNull(i)) {
                throw SqlError.of(
                                SqlState.NOT_NULL_VIOLATION,
                                "null value in column \"" + column.name()
                                        + "\" violates not-null constraint")
                        .subject(new SqlError.Subject(
                                table.descriptor().info().schema(),
                                table.descriptor().name(),
                                column.name(),
                                ""))
                        .toException();
            }
        }
    }

    /** Fails with 23502 or 23514. A condition that is NULL passes. */
    void check(Object[] row) {
        checkNotNull(row);
        for (BoundConstraints.Check check : checks) {
            if (check.tableId() == table.descriptor().id()
                    && eval.evaluator(check.condition()).evaluate(row, eval).equals(false)) {
                throw Violations.check(table.descriptor(), check.name(), row).toException();
            }
        }
    }

    /** Writes a checked row at its key, where the caller has read {@code old}. */
    void put(Key key, Optional<Object[]> old, Object[] row) {
        changed(old, Optional.of(row));
        transaction.put(key, table.value(row));
    }

    /** Writes a checked row at a key that has not been read. */
    void add(Object[] row) {
        changed(Optional.empty(), Optional.of(row));
        arrive(table.key(row), row);
    }

    /**
     * Fills in the derived columns of {@code row}, and checks and writes it.
     *
     * @param mayMove whether a column of the primary key may have changed
     */
    void update(Object[] old, Object[] row, List<Integer> assigned, boolean mayMove) {
        derived.update(row, assigned, eval);
        check(row);
        Key key = table.key(row);
        Key oldKey = mayMove ? table.key(old) : key;
        if (key.equals(oldKey)) {
            put(key, Optional.of(old), row);
        } else {
            changed(Optional.of(old), Optional.of(row));
            left.add(oldKey);
            arrive(key, row);
        }
    }

    private void arrive(Key key, Object[] row) {
        if (arriving.put(key, row) != null) {
            throw ChangeExecutor.duplicate(table.primary(), row).toException();
        }
    }

    void delete(Object[] old) {
        changed(Optional.of(old), Optional.empty());
        transaction.delete(table.key(old));
    }

    private void changed(Optional<Object[]> old, Optional<Object[]> row) {
        row.ifPresent(now -> uniqueness.add(table.primary(), old.isEmpty(), old, now));
        indexes.ifPresent(writer -> writer.change(old, row));
        foreignKeys.changed(table.descriptor().id(), old, row);
    }

    /** Writes what has waited; 23505 if a key or a unique value is taken. Called once. */
    Promise<Unit> flush() {
        Promise<Unit> written =
                arriving.isEmpty() ? writeIndexes() : move().flatMap(done -> writeIndexes());
        return written.andThen(() -> uniqueness.run(transaction));
    }

    /** Whether {@link #flush} has nothing to write. */
    boolean isFlushed() {
        return arriving.isEmpty() && indexes.isEmpty() && uniqueness.isEmpty();
    }

    private Promise<Unit> writeIndexes() {
        return indexes.isPresent() ? indexes.get().write(transaction) : Promise.done();
    }

    /** The new keys must be free, or be left by other rows. */
    private Promise<Unit> move() {
        List<Key> keys = new ArrayList<>(arriving.keySet());
        List<Object[]> rows = new ArrayList<>(arriving.values());
        return transaction.get(keys, RowLock.FOR_INSERT).map(existing -> {
            for (int i = 0; i < keys.size(); i++) {
                if (existing.get(i).isPresent() && !left.contains(keys.get(i))) {
                    throw ChangeExecutor.duplicate(table.primary(), rows.get(i)).toException();
                }
            }
            left.forEach(transaction::delete);
            arriving.forEach((key, row) -> transaction.put(key, table.value(row)));
            return Unit.UNIT;
        });
    }
}
