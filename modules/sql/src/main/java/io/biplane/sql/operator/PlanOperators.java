package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.CountingTransaction;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.StatementResources;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.plan.PlanStatistics;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Steps;
import io.biplane.sql.types.Datums;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Makes the operators of a plan, and holds those that work row by row. */
final class PlanOperators {
    private PlanOperators() {}

    /** A fresh operator tree for {@code node}. */
    static Operator of(PlanNode node, ExecContext context) {
        return context.run().statistics().isPresent()
                ? measured(node, context, context.run().statistics().get())
                : unmeasured(node, context);
    }

    /** Counts what comes out, and what the node and those below it read. */
    private static Operator measured(
            PlanNode node, ExecContext context, PlanStatistics statistics) {
        PlanStatistics.Node own = statistics.of(node);
        KvTransaction counting = new CountingTransaction(
                context.transaction(), context.resources().counting(own.work()));
        Operator operator = unmeasured(node, context.with(counting, context.reach()));
        return () -> {
            long begun = statistics.nowMicros();
            return operator.next()
                    .then(batch ->
                            own.addBatch(batch.rows().size(), statistics.nowMicros() - begun));
        };
    }

    private static Operator unmeasured(PlanNode node, ExecContext context) {
        if (context.reach() instanceof ExecContext.Gathered gathered) {
            Optional<Gathering> gathering = gathered.find(node);
            if (gathering.isPresent()) {
                return finished(gathering.get(), context);
            }
        }
        Operator whole = whole(node, context);
        return node instanceof PlanNode.Scan ? whole : new Cut(whole, context.resources());
    }

    /** What flows gave of a fragment; of an aggregation, with the last step done. */
    private static Operator finished(Gathering gathering, ExecContext context) {
        Optional<PlanNode.Group> partial = gathering.fragment().partial();
        return partial.isPresent()
                ? new GroupOperator(gathering, partial.get(), context, GroupOperator.Stage.FINAL)
                : gathering;
    }

    private static Operator whole(PlanNode node, ExecContext context) {
        if (node instanceof PlanNode.Scan scan) {
            return filter(new ScanOperator(scan, context), scan.filter(), context);
        }
        if (node instanceof PlanNode.IndexJoin join) {
            return filter(
                    indexJoin(of(join.input(), context), join, context), join.filter(), context);
        }
        if (node instanceof PlanNode.Values values) {
            return values(values, context);
        }
        if (node instanceof PlanNode.Filter filter) {
            return filter(of(filter.input(), context), Optional.of(filter.condition()), context);
        }
        if (node instanceof PlanNode.Project project) {
            Evaluator[] columns = context.eval().evaluators(project.columns());
            return new RowByRow(
                    of(project.input(), context),
                    context.resources(),
                    row -> evaluate(columns, row, context.eval()));
        }
        if (node instanceof PlanNode.Distinct distinct) {
            return distinct(of(distinct.input(), context), context.heldRows());
        }
        if (node instanceof PlanNode.Take take) {
            return new TakeOperator(of(take.input(), context), take.limit(), context.eval());
        }
        if (node instanceof PlanNode.Sort sort) {
            return new SortOperator(of(sort.input(), context), sort, context.heldRows());
        }
        if (node instanceof PlanNode.Group group) {
            return new GroupOperator(
                    of(group.input(), context), group, context, GroupOperator.Stage.WHOLE);
        }
        if (node instanceof PlanNode.Join join) {
            return new JoinOperator(
                    join,
                    of(join.left().input(), context),
                    of(join.right().input(), context),
                    context);
        }
        if (node instanceof PlanNode.LookupJoin join) {
            Operator left = of(join.join().left().input(), context);
            return new LookupJoinOperator(join, left, context);
        }
        return nested(node, context);
    }

    /** What comes of set operations, WITH and subqueries. */
    private static Operator nested(PlanNode node, ExecContext context) {
        if (node instanceof PlanNode.SystemScan scan) {
            return systemScan(scan, context);
        }
        if (node instanceof PlanNode.Lock lock) {
            return LockOperator.of(lock, context);
        }
        if (node instanceof PlanNode.Single single) {
            return single(of(single.input(), context), context.heldRows());
        }
        if (node instanceof PlanNode.ProjectSet set) {
            return new ProjectSetOperator(set, of(set.input(), context), context);
        }
        if (node instanceof PlanNode.Window window) {
            return new WindowOperator(of(window.input(), context), window, context);
        }
        if (node instanceof PlanNode.Append append) {
            return append(of(append.left(), context), of(append.right(), context));
        }
        if (node instanceof PlanNode.Match match) {
            return new MatchOperator(
                    match.kind(),
                    of(match.left(), context),
                    of(match.right(), context),
                    context.heldRows());
        }
        if (node instanceof PlanNode.With with) {
            Operator definition = of(with.definition(), context);
            CommonRows more = context.commonRows().with(with.id(), definition);
            return of(with.body(), context.with(more));
        }
        if (node instanceof PlanNode.WithScan scan) {
            return commonRows(scan.id(), context);
        }
        if (node instanceof PlanNode.WorkScan scan) {
            return commonRows(scan.id(), context);
        }
        if (node instanceof PlanNode.Recursion recursion) {
            return new RecursionOperator(recursion, context);
        }
        if (node instanceof PlanNode.Once once) {
            return () -> context.kept().rows(once, context).map(rows -> new RowBatch(rows, true));
        }
        if (node instanceof PlanNode.Apply apply) {
            return new ApplyOperator(apply, of(apply.left(), context), context);
        }
        throw new InvariantViolation("no operator for " + node);
    }

    private static Operator commonRows(int id, ExecContext context) {
        return () -> context.commonRows()
                .rows(id, context.heldRows())
                .map(rows -> new RowBatch(rows, true));
    }

    private static Operator systemScan(PlanNode.SystemScan scan, ExecContext context) {
        Operator all = () ->
                Promise.ready(new RowBatch(context.eval().session().rows(scan.table()), true));
        return filter(all, scan.filter(), context);
    }

    private static Operator single(Operator input, HeldRows held) {
        return () -> input.drain(held).map(rows -> {
            held.release();
            if (rows.size() > 1) {
                throw new SqlException(
                        SqlState.CARDINALITY_VIOLATION,
                        "more than one row returned by a subquery used as an expression");
            }
            return new RowBatch(rows, true);
        });
    }

    private static Operator append(Operator left, Operator right) {
        ArrayDeque<Operator> open = new ArrayDeque<>(List.of(left, right));
        return () -> open.element().next().map(batch -> {
            if (batch.isLast()) {
                open.remove();
            }
            return new RowBatch(batch.rows(), open.isEmpty());
        });
    }

    /** One get for each batch of entries. */
    private static Operator indexJoin(
            Operator input, PlanNode.IndexJoin join, ExecContext context) {
        return () -> input.next().flatMap(batch -> {
            if (batch.rows().isEmpty()) {
                return Promise.ready(batch);
            }
            List<Key> keys = batch.rows().stream().map(join.table()::key).toList();
            return context.transaction().get(keys).map(values -> {
                List<Object[]> rows = new ArrayList<>(keys.size());
                for (int i = 0; i < keys.size(); i++) {
                    Key key = keys.get(i);
                    if (context.transaction().buffers(key)) {
                        checkOwnEntry(
                                join.index(),
                                batch.rows().get(i),
                                values.get(i).map(own -> join.table().row(key, own)));
                    }
                    byte[] value = values.get(i)
                            .orElseThrow(() -> new SqlException(
                                    SqlState.DATA_CORRUPTED,
                                    "index \"" + join.index().name() + "\" has an entry"
                                            + " without a row"));
                    rows.add(join.table().row(key, value));
                }
                return new RowBatch(rows, batch.isLast());
            });
        });
    }

    /**
     * Under READ COMMITTED, another transaction may have committed a row with a key that this one
     * has written. That row's index entries are visible, and this transaction cannot commit.
     */
    private static void checkOwnEntry(StoredIndex index, Object[] entry, Optional<Object[]> row) {
        if (row.map(index::key).filter(index.key(entry)::equals).isEmpty()) {
            throw SqlError.restart("a row with the same key was written meanwhile")
                    .toException();
        }
    }

    private static Operator values(PlanNode.Values values, ExecContext context) {
        Iterator<List<Scalar>> next = values.rows().iterator();
        RowBatch empty =
                new RowBatch(Collections.nCopies(values.rows().size(), new Object[0]), true);
        return new RowByRow(
                () -> Promise.ready(empty),
                context.resources(),
                row -> evaluate(context.eval().evaluators(next.next()), row, context.eval()));
    }

    static Object[] evaluate(Evaluator[] columns, Object[] row, EvalContext context) {
        Object[] values = new Object[columns.length];
        long size = 0;
        for (int i = 0; i < columns.length; i++) {
            values[i] = columns[i].evaluate(row, context);
            size = Steps.together(size, values[i]);
        }
        return values;
    }

    private static Operator filter(
            Operator input, Optional<Scalar> condition, ExecContext context) {
        if (condition.isEmpty()) {
            return input;
        }
        Evaluator test = context.eval().evaluator(condition.get());
        return new RowByRow(
                input, context.resources(), row -> test.isTrue(row, context.eval()) ? row : null);
    }

    /** Keeps the first of equal rows, so the order of the input stays. */
    private static Operator distinct(Operator input, HeldRows held) {
        LinkedHashSet<List<Object>> seen = new LinkedHashSet<>();
        return () -> input.next().map(batch -> {
            List<Object[]> kept = new ArrayList<>();
            for (Object[] row : batch.rows()) {
                if (seen.add(hashable(row))) {
                    held.add(row);
                    kept.add(row);
                }
            }
            if (batch.isLast()) {
                held.release();
            }
            return new RowBatch(kept, batch.isLast());
        });
    }

    /** The row as a key of a hash table; NULLs equal each other. */
    static List<Object> hashable(Object[] row) {
        List<Object> values = new ArrayList<>(row.length);
        for (Object value : row) {
            values.add(Datums.hashable(value));
        }
        return values;
    }

    /**
     * Hands its input's rows on in batches of a limited size, and lets others have their turn when
     * the statement has computed for long. State: what is left of the last batch.
     */
    private static final class Cut implements Operator {
        private final Operator input;
        private final StatementResources resources;
        private final int batchRows;
        private RowBatch left = new RowBatch(List.of(), false);

        Cut(Operator input, StatementResources resources) {
            this.input = input;
            this.resources = resources;
            this.batchRows = resources.batchRows();
        }

        @Override
        public Promise<RowBatch> next() {
            if (!left.rows().isEmpty()) {
                return Promise.ready(cut(left));
            }
            return resources.slice().isOver()
                    ? resources.takeTurns().flatMap(turn -> pull())
                    : pull();
        }

        private Promise<RowBatch> pull() {
            Promise<RowBatch> next = input.next();
            if (!next.isComplete()) {
                resources.slice().waits();
            }
            return next.map(batch -> {
                resources.slice().add(batch.rows().size());
                return cut(batch);
            });
        }

        private RowBatch cut(RowBatch batch) {
            List<Object[]> rows = batch.rows();
            if (rows.size() <= batchRows) {
                left = new RowBatch(List.of(), false);
                return batch;
            }
            left = new RowBatch(rows.subList(batchRows, rows.size()), batch.isLast());
            return new RowBatch(rows.subList(0, batchRows), false);
        }
    }
}
