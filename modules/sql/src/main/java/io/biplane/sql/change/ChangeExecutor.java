package io.biplane.sql.change;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.Promise;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.operator.Operator;
import io.biplane.sql.operator.PlanExecutor;
import io.biplane.sql.operator.PlanExecutor.Outcome;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Runs INSERT, UPSERT, UPDATE and DELETE: reads what is needed and buffers the writes. */
public final class ChangeExecutor {
    private ChangeExecutor() {}

    /** Runs {@code change}; the transaction is left open, its writes buffered. */
    public static Promise<Outcome> execute(PhysicalPlan.Change change, ExecContext context) {
        guard(change.table(), context);
        if (change instanceof PhysicalPlan.Insert insert) {
            return PlanExecutor.open(insert.source(), context)
                    .drain(context.heldRows())
                    .flatMap(rows -> insert.onConflict() == ConflictAction.DO_NOTHING
                                    && insert.table().descriptor().indexes().stream()
                                            .anyMatch(IndexDescriptor::isUnique)
                            ? insertFree(insert, rows, context)
                            : insert(insert, rows, context));
        }
        if (change instanceof PhysicalPlan.Update update) {
            UpdateRun run = new UpdateRun(update, context);
            List<Integer> ordinals =
                    update.sets().stream().map(PhysicalPlan.Set::ordinal).toList();
            return forEach(update, streams(update, ordinals), run::change, context)
                    .flatMap(done -> run.finish());
        }
        if (change instanceof PhysicalPlan.Delete delete) {
            return delete(delete, context);
        }
        throw InvariantViolation.noCase(change);
    }

    /**
     * Whether rows may be changed while others are still being read: nothing reads the table but
     * one scan, and no change moves a row to where the scan has yet to come.
     */
    private static boolean streams(PhysicalPlan.Change change, List<Integer> ordinals) {
        PlanNode node = change.source();
        while (!(node instanceof PlanNode.Scan)) {
            if (node instanceof PlanNode.Filter filter) {
                node = filter.input();
            } else if (node instanceof PlanNode.Project project) {
                node = project.input();
            } else if (node instanceof PlanNode.IndexJoin join) {
                node = join.input();
            } else {
                return false;
            }
        }
        StoredIndex index = ((PlanNode.Scan) node).index();
        for (int i = 0; i < index.keyLength(); i++) {
            if (ordinals.contains(index.keyOrdinal(i))) {
                return false;
            }
        }
        return ordinals.stream().noneMatch(change.table().descriptor()::isKeyColumn);
    }

    /** Has {@code action} take all rows to change, locked: as they come, or all at once. */
    private static Promise<Boolean> forEach(
            PhysicalPlan.Change change,
            boolean isStreaming,
            Consumer<List<Object[]>> action,
            ExecContext context) {
        Operator rows = PlanExecutor.openLocked(change.source(), change.table(), context);
        return isStreaming
                ? forEach(rows, action)
                : rows.drain(context.heldRows()).map(all -> {
                    action.accept(all);
                    return true;
                });
    }

    private static Promise<Boolean> forEach(Operator rows, Consumer<List<Object[]>> action) {
        return rows.next().flatMap(batch -> {
            action.accept(batch.rows());
            return batch.isLast() ? Promise.ready(true) : forEach(rows, action);
        });
    }

    private static void guard(StoredTable table, ExecContext context) {
        context.transaction().guard(table.guardKey(), table.descriptor().version());
    }

    /** Leaves out, in their order, the rows whose unique values are taken; the others must fit. */
    private static Promise<Outcome> insertFree(
            PhysicalPlan.Insert insert, List<Object[]> rows, ExecContext context) {
        IndexWriter indexes = new IndexWriter(insert, context);
        rows.forEach(row -> checkNotNull(insert.table(), row));
        List<List<Key>> wanted = rows.stream()
                .map(row -> indexes.conflicting(row, insert.conflictTarget()))
                .toList();
        List<Key> keys = wanted.stream().flatMap(List::stream).distinct().toList();
        PhysicalPlan.Insert strict = new PhysicalPlan.Insert(
                insert.table(),
                insert.partial(),
                insert.source(),
                ConflictAction.FAIL,
                List.of(),
                insert.given(),
                insert.returning());
        if (keys.isEmpty()) {
            return insert(strict, rows, context);
        }
        return context.transaction().get(keys).flatMap(existing -> {
            TreeSet<Key> taken = new TreeSet<>();
            for (int i = 0; i < keys.size(); i++) {
                if (existing.get(i).isPresent()) {
                    taken.add(keys.get(i));
                }
            }
            List<Object[]> free = new ArrayList<>();
            for (int i = 0; i < rows.size(); i++) {
                if (wanted.get(i).stream().noneMatch(taken::contains)) {
                    taken.addAll(wanted.get(i));
                    free.add(rows.get(i));
                }
            }
            return insert(strict, free, context);
        });
    }

    private static Promise<Outcome> insert(
            PhysicalPlan.Insert insert, List<Object[]> rows, ExecContext context) {
        TreeMap<Key, Object[]> byKey = new TreeMap<>();
        List<Key> keys = new ArrayList<>(rows.size());
        for (Object[] row : rows) {
            checkNotNull(insert.table(), row);
            Key key = insert.table().key(row);
            if (byKey.putIfAbsent(key, row) == null) {
                keys.add(key);
            } else if (insert.onConflict() == ConflictAction.FAIL) {
                throw duplicate(insert.table(), row).toException();
            } else if (insert.onConflict() == ConflictAction.OVERWRITE) {
                throw new SqlException(
                        SqlState.CARDINALITY_VIOLATION,
                        "UPSERT or INSERT...ON CONFLICT command cannot affect row a second"
                                + " time");
            }
        }
        boolean isBlind = insert.table().secondary().isEmpty()
                && (insert.onConflict() == ConflictAction.OVERWRITE
                        ? insert.isWhole()
                        : insert.onConflict() == ConflictAction.FAIL && context.isImplicit());
        if (isBlind || keys.isEmpty()) {
            for (Key key : keys) {
                writeBlind(insert, key, byKey.get(key), context);
            }
            return Promise.ready(changed(insert.returning(), inOrder(keys, byKey), context));
        }
        Promise<List<Optional<byte[]>>> read = insert.onConflict() == ConflictAction.OVERWRITE
                ? context.transaction().get(keys, RowLock.FOR_UPDATE)
                : context.transaction().get(keys);
        return read.flatMap(existing -> insertKnowing(insert, keys, byKey, existing, context));
    }

    /** An autocommitted INSERT lets the commit find out whether the key exists. */
    private static void writeBlind(
            PhysicalPlan.Insert insert, Key key, Object[] row, ExecContext context) {
        if (insert.onConflict() == ConflictAction.FAIL) {
            context.transaction().insert(key, insert.table().value(row));
        } else {
            context.transaction().put(key, insert.table().value(row));
        }
    }

    private static List<Object[]> inOrder(List<Key> keys, TreeMap<Key, Object[]> byKey) {
        List<Object[]> rows = new ArrayList<>(keys.size());
        keys.forEach(key -> rows.add(byKey.get(key)));
        return rows;
    }

    private static Promise<Outcome> insertKnowing(
            PhysicalPlan.Insert insert,
            List<Key> keys,
            TreeMap<Key, Object[]> byKey,
            List<Optional<byte[]>> existing,
            ExecContext context) {
        List<Object[]> written = new ArrayList<>(keys.size());
        IndexWriter indexes = new IndexWriter(insert, context);
        for (int i = 0; i < keys.size(); i++) {
            Key key = keys.get(i);
            Object[] row = byKey.get(key);
            Optional<Object[]> old = existing.get(i).map(value -> insert.table().row(key, value));
            if (old.isPresent()) {
                if (insert.onConflict() == ConflictAction.FAIL) {
                    throw duplicate(insert.table(), row).toException();
                }
                if (insert.onConflict() == ConflictAction.DO_NOTHING) {
                    continue;
                }
                row = merged(insert, old.get().clone(), row);
            }
            indexes.change(old, Optional.of(row));
            context.transaction().put(key, insert.table().value(row));
            written.add(row);
        }
        return indexes.write(context.transaction())
                .map(done -> changed(insert.returning(), written, context));
    }

    /** UPSERT leaves the columns it does not name as they are. */
    private static Object[] merged(PhysicalPlan.Insert insert, Object[] old, Object[] given) {
        for (int ordinal : insert.given()) {
            old[ordinal] = given[ordinal];
        }
        return old;
    }

    private static Promise<Outcome> delete(PhysicalPlan.Delete delete, ExecContext context) {
        IndexWriter indexes = new IndexWriter(delete, context);
        ChangedRows changed = new ChangedRows(delete.returning(), context);
        Consumer<List<Object[]>> action = rows -> {
            for (Object[] row : rows) {
                indexes.change(Optional.of(row), Optional.empty());
                context.transaction().delete(delete.table().key(row));
                changed.add(row);
            }
        };
        return forEach(delete, streams(delete, List.of()), action, context)
                .flatMap(done -> indexes.write(context.transaction()))
                .map(done -> changed.outcome());
    }

    private static Outcome changed(
            List<Scalar> returning, List<Object[]> rows, ExecContext context) {
        ChangedRows changed = new ChangedRows(returning, context);
        rows.forEach(changed::add);
        return changed.outcome();
    }

    static void checkNotNull(StoredTable table, Object[] row) {
        for (int i = 0; i < row.length; i++) {
            ColumnDescriptor column = table.descriptor().column(i);
            if (row[i] == Null.NULL && !column.isNullable()) {
                throw SqlError.of(
                                SqlState.NOT_NULL_VIOLATION,
                                "null value in column \"" + column.name()
                                        + "\" violates not-null constraint")
                        .subject(new SqlError.Subject(table.descriptor().name(), column.name(), ""))
                        .toException();
            }
        }
    }

    /** 23505 for a key whose row is known. */
    private static SqlError duplicate(StoredTable table, Object[] row) {
        return duplicate(table.primary(), row);
    }

    /** 23505 for an entry of {@code index} that another row has. */
    static SqlError duplicate(StoredIndex index, Object[] row) {
        StringBuilder names = new StringBuilder();
        StringBuilder values = new StringBuilder();
        for (int i = 0; i < index.keyLength(); i++) {
            int ordinal = index.keyOrdinal(i);
            ColumnDescriptor column = index.table().column(ordinal);
            names.append(names.isEmpty() ? "" : ", ").append(column.name());
            String value = Datums.format(column.type().kind(), row[ordinal]);
            boolean isQuoted = column.type().kind().category() == Kind.Category.STRING;
            values.append(values.isEmpty() ? "" : ", ")
                    .append(isQuoted ? "'" + value + "'" : value);
        }
        return SqlError.of(
                        SqlState.UNIQUE_VIOLATION,
                        "duplicate key value violates unique constraint \"" + index.name() + "\"")
                .detail("Key (" + names + ")=(" + values + ") already exists.")
                .subject(new SqlError.Subject(index.table().name(), "", index.name()));
    }

    /** 23505 for a key that a commit found to exist. */
    public static SqlError duplicate(StoredTable table, Key key) {
        return duplicate(table, table.row(key, new byte[0]));
    }
}
