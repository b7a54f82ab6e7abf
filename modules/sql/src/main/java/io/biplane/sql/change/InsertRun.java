package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.ast.Statement.ConflictAction;
import io.biplane.sql.bind.BoundStatement;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.operator.PlanExecutor;
import io.biplane.sql.operator.RowBatch;
import io.biplane.sql.operator.UniqueLookup;
import io.biplane.sql.plan.DerivedColumns;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.scalar.EvalContext;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** INSERT and UPSERT: reads all proposed rows, settles their conflicts, and writes them. */
@NullMarked
final class InsertRun {
    private final PhysicalPlan.Insert insert;
    private final StoredTable table;
    private final ChangeRun run;
    private final UniquenessChecks uniqueness;

    InsertRun(PhysicalPlan.Insert insert, ChangeRun run) {
        this.insert = insert;
        this.table = insert.table();
        this.run = run;
        this.uniqueness = run.writer().uniqueness();
        if (table.descriptor().regionOrdinal().isPresent()
                && !run.context().eval().session().checksRandomUuids()) {
            uniqueness.trust(insert.randomUuids());
        }
    }

    Promise<Unit> execute() {
        return PlanExecutor.open(insert.source(), run.context())
                .drain(run.context().heldRows())
                .flatMap(this::computed)
                .flatMap(rows -> check(rows).flatMap(_ -> execute(rows)));
    }

    private Promise<List<Object[]>> computed(List<Object[]> proposed) {
        DerivedColumns derived = insert.target().derived();
        if (derived.computed().isEmpty()) {
            return Promise.ready(proposed);
        }
        List<Object[]> rows = proposed.stream().map(Object[]::clone).toList();
        return PlanExecutor.forEach(
                        rows,
                        run.context(),
                        row -> derived.compute(row, run.context().eval()))
                .map(_ -> rows);
    }

    private Promise<Unit> check(List<Object[]> rows) {
        // UPSERT may replace some of a row's values by stored ones before it is checked.
        return PlanExecutor.forEach(
                rows,
                run.context(),
                insert.onConflict() == ConflictAction.OVERWRITE
                        ? run.writer()::checkNotNull
                        : run.writer()::check);
    }

    private Promise<Unit> execute(List<Object[]> rows) {
        ConflictAction action = insert.onConflict();
        if (insert.update().isPresent()) {
            return insertOrUpdate(rows, insert.update().get());
        }
        return action == ConflictAction.DO_NOTHING
                        && table.descriptor().indexes().stream().anyMatch(IndexDescriptor::isUnique)
                ? insertFree(rows)
                : insert(rows, action);
    }

    private UniqueValues values(int arbiter) {
        return uniqueness.ofNewRows(
                arbiter == BoundStatement.Insert.PRIMARY_KEY
                        ? table.primary()
                        : table.secondary().get(arbiter));
    }

    /** The value by which a row would conflict with another; empty if it cannot. */
    private Optional<Key> conflictKey(int arbiter, Object[] row) {
        UniqueValues values = values(arbiter);
        if (values.index().hasNullKey(row)) {
            return Optional.empty();
        }
        EvalContext eval = run.context().eval();
        for (PhysicalPlan.Partial partial : insert.target().partial()) {
            if (partial.index() == arbiter
                    && !eval.evaluator(partial.predicate()).isTrue(row, eval)) {
                return Optional.empty();
            }
        }
        return Optional.of(values.of(row));
    }

    /** Leaves out, in their order, the rows whose unique values are taken; the others must fit. */
    private Promise<Unit> insertFree(List<Object[]> rows) {
        Map<Key, UniqueLookup> lookups = new LinkedHashMap<>();
        List<List<Key>> wanted = rows.stream()
                .map(row -> insert.arbiters().stream()
                        .flatMap(arbiter -> conflictKey(arbiter, row)
                                .map(value -> lookups.computeIfAbsent(
                                                value, values(arbiter)::lookup)
                                        .value())
                                .stream())
                        .toList())
                .toList();
        return UniqueLookup.find(
                        List.copyOf(lookups.values()),
                        keys -> run.writes().get(keys, RowLock.FOR_INSERT))
                .flatMap(existing -> {
                    uniqueness.searched(lookups.keySet(), existing.keySet());
                    TreeSet<Key> taken = new TreeSet<>(existing.keySet());
                    List<Object[]> free = new ArrayList<>();
                    for (int i = 0; i < rows.size(); i++) {
                        if (wanted.get(i).stream().noneMatch(taken::contains)) {
                            taken.addAll(wanted.get(i));
                            free.add(rows.get(i));
                        }
                    }
                    return insert(free, ConflictAction.FAIL);
                });
    }

    /** @param action for a conflict on the primary key */
    private Promise<Unit> insert(List<Object[]> proposed, ConflictAction action) {
        // Without a use for the other row, the other regions are left to the uniqueness checks.
        UniqueValues values = action == ConflictAction.FAIL
                ? UniqueValues.exact(table.primary())
                : values(BoundStatement.Insert.PRIMARY_KEY);
        TreeSet<Key> seen = new TreeSet<>();
        List<Key> keys = new ArrayList<>(proposed.size());
        List<Object[]> rows = new ArrayList<>(proposed.size());
        for (Object[] row : proposed) {
            Key key = values.of(row);
            if (proposed.size() == 1 || seen.add(key)) {
                keys.add(key);
                rows.add(row);
            } else if (action == ConflictAction.FAIL) {
                throw ChangeExecutor.duplicate(table.primary(), row).toException();
            } else if (action == ConflictAction.OVERWRITE) {
                throw overwrittenTwice();
            }
        }
        if (isBlind(action) || keys.isEmpty()) {
            for (int i = 0; i < keys.size(); i++) {
                writeBlind(keys.get(i), rows.get(i), action);
            }
            return Promise.done();
        }
        Promise<Map<Key, ScanPage.Pair>> read = values.find(
                keys,
                some -> action == ConflictAction.OVERWRITE
                        ? run.writes().get(some, RowLock.FOR_UPDATE)
                        : run.writes().get(some, RowLock.FOR_INSERT));
        return read.map(existing -> {
            if (values.isAnywhere()) {
                uniqueness.searched(keys, existing.keySet());
            }
            for (int i = 0; i < keys.size(); i++) {
                write(rows.get(i), Optional.ofNullable(existing.get(keys.get(i))), action);
            }
            return Unit.UNIT;
        });
    }

    private boolean isBlind(ConflictAction action) {
        return table.secondary().isEmpty()
                && insert.rules().foreignKeys().isEmpty()
                && run.isAlone()
                && !values(BoundStatement.Insert.PRIMARY_KEY).isAnywhere()
                && (action == ConflictAction.OVERWRITE
                        ? insert.isWhole()
                        : action == ConflictAction.FAIL && run.context().isImplicit());
    }

    /** An autocommitted INSERT lets the commit find out whether the key exists. */
    private void writeBlind(Key key, Object[] row, ConflictAction action) {
        if (action == ConflictAction.FAIL) {
            run.writes().insert(key, table.value(row));
        } else {
            run.writer().check(row);
            run.writes().put(key, table.value(row));
        }
        run.changed().add(row);
    }

    private void write(Object[] proposed, Optional<ScanPage.Pair> stored, ConflictAction action) {
        Key key = stored.map(ScanPage.Pair::key).orElseGet(() -> table.key(proposed));
        Optional<Object[]> old = stored.map(pair -> table.row(key, pair.value()));
        Object[] row = proposed;
        if (old.isPresent()) {
            if (action == ConflictAction.FAIL) {
                throw ChangeExecutor.duplicate(table.primary(), row).toException();
            }
            if (action == ConflictAction.DO_NOTHING) {
                return;
            }
            if (run.isTaken(key)) {
                throw overwrittenTwice();
            }
            // UPSERT leaves the columns it does not name as they are.
            row = old.get().clone();
            for (int ordinal : insert.given()) {
                row[ordinal] = proposed[ordinal];
            }
            boolean changesRegion = table.descriptor().regionOrdinal().isPresent()
                    && !table.key(row).equals(key);
            if (changesRegion
                    || (!insert.target().derived().isEmpty()
                            && !insert.given().stream()
                                    .allMatch(table.descriptor()::isKeyColumn))) {
                run.writer().update(old.get(), row, insert.given(), true);
                run.changed().add(row);
                return;
            }
        }
        if (action == ConflictAction.OVERWRITE) {
            run.writer().check(row);
        }
        run.writer().put(key, old, row);
        run.changed().add(row);
    }

    /**
     * ON CONFLICT DO UPDATE. All arbiters have the same columns, so the first one finds a conflict.
     */
    private Promise<Unit> insertOrUpdate(List<Object[]> rows, PhysicalPlan.ConflictUpdate update) {
        int arbiter = insert.arbiters().get(0);
        List<Optional<Key>> keys =
                rows.stream().map(row -> conflictKey(arbiter, row)).toList();
        TreeMap<Key, Integer> last = new TreeMap<>();
        for (int i = 0; i < rows.size(); i++) {
            if (keys.get(i).isPresent()) {
                last.put(keys.get(i).get(), i);
            }
        }
        return new LockedRows(table, values(arbiter), RowLock.FOR_UPDATE, run.writes())
                .get(List.copyOf(last.keySet()))
                .then(existing -> uniqueness.searched(last.keySet(), existing.keySet()))
                .flatMap(existing -> updates(rows, keys, existing, update).map(updates -> {
                    for (int i = 0; i < rows.size(); i++) {
                        Object[] source = updates.get(i);
                        if (source == null
                                && keys.get(i).filter(existing::containsKey).isPresent()) {
                            continue;
                        }
                        if (keys.get(i).map(last::get).orElse(i) != i) {
                            throw updatedTwice();
                        }
                        run.changed()
                                .add(
                                        source == null
                                                ? add(rows.get(i), arbiter)
                                                : update(source, update));
                    }
                    return Unit.UNIT;
                }));
    }

    /** The rows of the update's source that pass its WHERE, by the number of their proposed row. */
    private Promise<Map<Integer, Object[]>> updates(
            List<Object[]> rows,
            List<Optional<Key>> keys,
            Map<Key, Object[]> existing,
            PhysicalPlan.ConflictUpdate update) {
        int width = table.descriptor().columns().size();
        List<Object[]> conflicts = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Optional<Object[]> old = keys.get(i).map(existing::get);
            if (old.isPresent()) {
                if (run.isTaken(table.key(old.get()))) {
                    throw updatedTwice();
                }
                Object[] both = Arrays.copyOf(old.get(), 2 * width + 1);
                System.arraycopy(rows.get(i), 0, both, width, width);
                both[2 * width] = (long) i;
                conflicts.add(both);
            }
        }
        ExecContext context = PlanExecutor.define(
                update.id(), () -> Promise.ready(new RowBatch(conflicts, true)), run.context());
        return PlanExecutor.open(update.source(), context)
                .drain(context.heldRows())
                .map(passed -> {
                    Map<Integer, Object[]> byNumber = new TreeMap<>();
                    passed.forEach(row -> byNumber.put(((Long) row[2 * width]).intValue(), row));
                    return byNumber;
                });
    }

    private Object[] add(Object[] row, int arbiter) {
        if (arbiter == BoundStatement.Insert.PRIMARY_KEY) {
            run.writer().put(table.key(row), Optional.empty(), row);
        } else {
            run.writer().add(row);
        }
        return row;
    }

    private Object[] update(Object[] source, PhysicalPlan.ConflictUpdate update) {
        Object[] row = UpdateRun.assigned(
                table.descriptor(), source, update.sets(), run.context().eval());
        run.writer().update(source, row, UpdateRun.ordinals(update.sets()), true);
        return row;
    }

    private static SqlException overwrittenTwice() {
        return new SqlException(
                SqlState.CARDINALITY_VIOLATION,
                "UPSERT or INSERT...ON CONFLICT command cannot affect row a second time");
    }

    private static SqlException updatedTwice() {
        return SqlError.of(
                        SqlState.CARDINALITY_VIOLATION,
                        "ON CONFLICT DO UPDATE command cannot affect row a second time")
                .hint("Ensure that no rows proposed for insertion within the same command have"
                        + " duplicate constrained values.")
                .toException();
    }
}
