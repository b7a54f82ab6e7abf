package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Computed;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.PendingChange;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.plan.DerivedColumns;
import io.biplane.sql.plan.PartialIndexes;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Brings existing rows in line with a table's pending change: write-only columns get their defaults
 * or computed values, write-only indexes their entries, and delete-only columns lose their values.
 * It is safe to repeat.
 */
@NullMarked
public final class Backfill {
    private final StoredTable stored;
    private final TableDescriptor table;
    private final PendingChange change;
    private final EvalContext eval;
    private final List<PhysicalPlan.Partial> partial;
    private final DerivedColumns derived;

    /** By ordinal, for the write-only columns that have one. */
    private final TreeMap<Integer, Evaluator> defaults = new TreeMap<>();

    /** The columns whose default has been NULL for a row. */
    private final TreeSet<Integer> mayStayNull = new TreeSet<>();

    public Backfill(StoredTable stored, EvalContext eval) {
        this.stored = stored;
        this.table = stored.descriptor();
        this.change = table.change().orElseThrow();
        this.eval = eval;
        this.partial = PartialIndexes.of(table);
        this.derived = DerivedColumns.of(table);
        for (int i = 0; i < table.columns().size(); i++) {
            ColumnDescriptor column = table.column(i);
            if (column.state() == ElementState.WRITE_ONLY && column.defaultSql().isPresent()) {
                defaults.put(i, Evaluator.of(Binder.columnDefault(column)));
            }
        }
    }

    /** Whether any row can need it. */
    public boolean isNeeded() {
        return rewritesRows()
                || table.indexes().stream()
                        .anyMatch(index -> index.state() == ElementState.WRITE_ONLY)
                || derived.computed().stream()
                        .anyMatch(set -> !table.column(set.ordinal()).isPublic())
                || table.columns().stream()
                        .anyMatch(column ->
                                !column.isPublic() && change.notNull().contains(column.id()));
    }

    /** Whether it adds or removes a value that the primary index stores in CockroachDB. */
    public boolean rewritesRows() {
        return fillsColumns()
                || table.columns().stream()
                        .anyMatch(column -> column.state() == ElementState.DELETE_ONLY
                                || (!column.isPublic()
                                        && column.computed()
                                                .map(Computed::form)
                                                .filter(form -> form == Computed.Form.STORED
                                                        || form == Computed.Form.CONVERSION)
                                                .isPresent()));
    }

    public boolean fillsColumns() {
        return !defaults.isEmpty();
    }

    /** Buffers the writes for rows that {@code transaction} has read; fails with 23502 or 23505. */
    public Promise<Unit> write(List<ScanPage.Pair> pairs, KvTransaction transaction) {
        UniquenessChecks checks = new UniquenessChecks(derived, eval, _ -> {});
        IndexWriter indexes = new IndexWriter(stored, partial, checks, eval, row -> {});
        for (ScanPage.Pair pair : pairs) {
            Key key = pair.key();
            Object[] old = stored.row(key, pair.value());
            Object[] row = filled(old);
            // A doomed NOT NULL is best found before writers enforce it.
            checkNotNull(table, row);
            byte[] value = stored.value(row);
            boolean isChanged = !Arrays.equals(value, pair.value());
            if (isChanged) {
                transaction.put(key, value);
            }
            indexes.backfill(isChanged ? Optional.of(old) : Optional.empty(), row);
        }
        return indexes.write(transaction).andThen(() -> checks.run(transaction));
    }

    /** No statement can name a write-only column, so NULL means that it was not filled. */
    private Object[] filled(Object[] old) {
        Object[] row = old.clone();
        defaults.forEach((ordinal, value) -> {
            if (row[ordinal] == Null.NULL) {
                row[ordinal] = value.evaluate(old, eval);
            }
            if (row[ordinal] == Null.NULL) {
                mayStayNull.add(ordinal);
            }
        });
        derived.compute(row, eval);
        return row;
    }

    /** False for a row that an UPDATE of its key has moved past the backfill. */
    public boolean isFilled(Object[] row) {
        return defaults.keySet().stream()
                .allMatch(ordinal -> row[ordinal] != Null.NULL || mayStayNull.contains(ordinal));
    }

    /** Fails with 23502 if a column that the pending change makes NOT NULL is NULL in a row. */
    public static void checkNotNull(TableDescriptor table, Object[] row) {
        for (int id : table.change().orElseThrow().notNull()) {
            int ordinal = table.ordinalOfId(id).orElseThrow();
            if (row[ordinal] == Null.NULL) {
                String column = table.column(ordinal).name();
                throw SqlError.of(
                                SqlState.NOT_NULL_VIOLATION,
                                "column \"" + column + "\" of relation \"" + table.name()
                                        + "\" contains null values")
                        .subject(new SqlError.Subject(
                                table.info().schema(), table.name(), column, ""))
                        .toException();
            }
        }
    }
}
