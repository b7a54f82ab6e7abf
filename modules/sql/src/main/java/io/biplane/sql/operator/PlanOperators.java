package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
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
        return switch (node) {
            case PlanNode.Scan scan ->
                filter(ScanOperator.of(scan, context), scan.filter(), context);
            case PlanNode.IndexJoin join ->
                filter(indexJoin(of(join.input(), context), join, context), join.filter(), context);
            case PlanNode.Values values -> values(values, context);
            case PlanNode.Filter(PlanNode input, Scalar condition) ->
                filter(of(input, context), Optional.of(condition), context);
            case PlanNode.Project project -> {
                Evaluator[] columns = context.eval().evaluators(project.columns());
                yield new RowByRow(
                        of(project.input(), context),
                        context.resources(),
                        row -> evaluate(columns, row, context.eval()));
            }
            case PlanNode.Distinct(PlanNode input) ->
                distinct(of(input, context), context.heldRows());
            case PlanNode.Take(PlanNode input, PlanNode.Limit limit) ->
                new TakeOperator(of(input, context), limit, context.eval());
            case PlanNode.Sort sort ->
                new SortOperator(of(sort.input(), context), sort, context.heldRows());
            case PlanNode.Group group ->
                new GroupOperator(
                        of(group.input(), context), group, context, GroupOperator.Stage.WHOLE);
            case PlanNode.Join join ->
                new JoinOperator(
                        join,
                        of(join.left().input(), context),
                        of(join.right().input(), context),
                        context);
            case PlanNode.LookupJoin join -> {
                Operator left = of(join.join().left().input(), context);
                yield new LookupJoinOperator(join, left, context);
            }
            case PlanNode.SystemScan scan -> systemScan(scan, context);
            case PlanNode.Lock lock -> LockOperator.of(lock, context);
            case PlanNode.Single(PlanNode input) -> single(of(input, context), context.heldRows());
            case PlanNode.WriteTimes times ->
                new WriteTimesOperator(
                        of(times.input(), context), times.table(), context.transaction());
            case PlanNode.ProjectSet set ->
                new ProjectSetOperator(set, of(set.input(), context), context);
            case PlanNode.Window window ->
                new WindowOperator(of(window.input(), context), window, context);
            case PlanNode.Append(PlanNode left, PlanNode right) ->
                append(of(left, context), of(right, context));
            case PlanNode.Match match ->
                new MatchOperator(
                        match.kind(),
                        of(match.left(), context),
                        of(match.right(), context),
                        context.heldRows());
            case PlanNode.With with -> {
                Operator definition = of(with.definition(), context);
                CommonRows more = context.commonRows().with(with.id(), definition);
                yield of(with.body(), context.with(more));
            }
            case PlanNode.WithScan(int id) -> commonRows(id, context);
            case PlanNode.WorkScan(int id) -> commonRows(id, context);
            case PlanNode.Recursion recursion -> new RecursionOperator(recursion, context);
            case PlanNode.Once once ->
                () -> context.kept().rows(once, context).map(rows -> new RowBatch(rows, true));
            case PlanNode.Apply apply ->
                new ApplyOperator(apply, of(apply.left(), context), context);
        };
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
