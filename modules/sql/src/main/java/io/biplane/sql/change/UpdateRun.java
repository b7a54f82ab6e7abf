package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.operator.Operator;
import io.biplane.sql.operator.PlanExecutor;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.EvalContext;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * UPDATE and DELETE: locks the rows of the source and changes each once. A source row begins with
 * the table's columns, and may go on with those of other tables and of subqueries.
 */
final class UpdateRun {
    private UpdateRun() {}

    static Promise<Unit> update(PhysicalPlan.Update update, ChangeRun run) {
        TableDescriptor table = update.table().descriptor();
        List<Integer> named = ordinals(update.sets());
        List<Integer> ordinals = update.target().derived().changedBy(named);
        boolean mayMove = ordinals.stream().anyMatch(table::isKeyColumn);
        run.writes().narrowTo(UpdatedFamilies.of(update));
        Promise<Unit> done = forEach(update, !mayMove && streams(update, ordinals), run, old -> {
            Object[] row = assigned(table, old, update.sets(), run.context().eval());
            run.writer().update(old, row, named, mayMove);
            run.changed().add(old.length == row.length ? row : over(old, row));
        });
        return done.then(_ -> run.writes().narrowTo(Optional.empty()));
    }

    static List<Integer> ordinals(List<PhysicalPlan.Set> sets) {
        return sets.stream().map(PhysicalPlan.Set::ordinal).toList();
    }

    /** The table's row after {@code sets}, which are computed over all of {@code source}. */
    static Object[] assigned(
            TableDescriptor table, Object[] source, List<PhysicalPlan.Set> sets, EvalContext eval) {
        Object[] row = Arrays.copyOf(source, table.columns().size());
        for (PhysicalPlan.Set set : sets) {
            row[set.ordinal()] = eval.evaluator(set.value()).evaluate(source, eval);
        }
        return row;
    }

    /** RETURNING sees the new row beside the other tables' columns. */
    private static Object[] over(Object[] source, Object[] row) {
        Object[] both = source.clone();
        System.arraycopy(row, 0, both, 0, row.length);
        return both;
    }

    static Promise<Unit> delete(PhysicalPlan.Delete delete, ChangeRun run) {
        return forEach(delete, streams(delete, List.of()), run, row -> {
            run.writer().delete(row);
            run.changed().add(row);
        });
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
        return true;
    }

    /** Has {@code action} take all rows to change, locked: as they come, or all at once. */
    private static Promise<Unit> forEach(
            PhysicalPlan.Change change,
            boolean isStreaming,
            ChangeRun run,
            Consumer<Object[]> action) {
        Operator rows = PlanExecutor.openLocked(change.source(), change.table(), run.context());
        if (isStreaming && run.isAlone()) {
            return PlanExecutor.forEach(rows, run.context(), action);
        }
        // A join can give a row several times. As in PostgreSQL, one of them counts.
        TreeSet<Key> seen = new TreeSet<>();
        return rows.drain(run.context().heldRows())
                .flatMap(all -> PlanExecutor.forEach(all, run.context(), row -> {
                    Key key = change.table().key(row);
                    if (seen.add(key) && !run.isTaken(key)) {
                        action.accept(row);
                    }
                }));
    }
}
