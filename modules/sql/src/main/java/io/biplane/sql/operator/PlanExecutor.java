package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.Evaluator;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs physical plans within a transaction. Stateless. */
public final class PlanExecutor {
    /**
     * What a plan did.
     *
     * @param rows of the result
     * @param changedCount rows inserted, updated or deleted; for a read the rows returned
     */
    public record Outcome(List<Object[]> rows, long changedCount) {
        static Outcome read(List<Object[]> rows) {
            return new Outcome(rows, rows.size());
        }
    }

    private PlanExecutor() {}

    /** Runs a read plan. */
    public static Promise<Outcome> execute(PhysicalPlan.Read read, ExecContext context) {
        if (read.point().isPresent() && context.run().statistics().isEmpty()) {
            return pointGet(read.point().get(), context);
        }
        return context.reach() instanceof ExecContext.Anywhere anywhere
                ? DistributedRead.execute(read, context, anywhere)
                : open(read.root(), context).drain(context.heldRows()).map(Outcome::read);
    }

    /** The rows of a part of a plan, to be pulled by who changes them. */
    public static Operator open(PlanNode node, ExecContext context) {
        return PlanOperators.of(node, context);
    }

    /**
     * The same for rows that begin with the columns of {@code table}; they are locked for update.
     */
    public static Operator openLocked(PlanNode node, StoredTable table, ExecContext context) {
        PlanNode.Locked locked =
                new PlanNode.Locked(table, table.descriptor().keyOrdinals(), RowLock.FOR_UPDATE);
        return LockOperator.of(new PlanNode.Lock(node, List.of(locked), Optional.empty()), context);
    }

    /** Hands all rows to {@code action}, and lets others have their turn if that takes long. */
    public static Promise<Unit> forEach(
            Operator rows, ExecContext context, Consumer<Object[]> action) {
        return new RowByRow(rows, context.resources(), row -> {
                    action.accept(row);
                    return null;
                })
                .drainTo(_ -> {});
    }

    /** The same for rows that are there. */
    public static Promise<Unit> forEach(
            List<Object[]> rows, ExecContext context, Consumer<Object[]> action) {
        return forEach(() -> Promise.ready(new RowBatch(rows, true)), context, action);
    }

    /** A context in which {@code rows} are the common table {@code id}, pulled when first read. */
    public static ExecContext define(int id, Operator rows, ExecContext context) {
        return context.with(context.commonRows().with(id, rows));
    }

    /** For EXPLAIN (DISTSQL): who would work on which parts of {@code plan}, one line each. */
    public static Promise<List<String>> flows(PhysicalPlan plan, ExecContext context) {
        return plan.action() instanceof PhysicalPlan.Read read
                        && context.reach() instanceof ExecContext.Anywhere anywhere
                        && read.distribution().applies(anywhere.mode())
                        && !plan.isOfSession()
                ? DistributedRead.explain(read, context, anywhere.flows())
                : Promise.ready(List.of());
    }

    private static Promise<Outcome> pointGet(PhysicalPlan.PointGet get, ExecContext context) {
        PlanNode.Scan scan = get.scan();
        StoredIndex index = scan.index();
        Optional<Key> key = Spans.onePoint(index, scan.constraint(), context.eval());
        if (key.isEmpty()) {
            return Promise.ready(new Outcome(List.of(), 0));
        }
        return context.transaction().get(List.of(key.get())).map(values -> {
            Optional<byte[]> value = values.get(0);
            if (value.isEmpty()) {
                return new Outcome(List.of(), 0);
            }
            Object[] row = index.row(key.get(), value.get());
            if (scan.filter().isPresent()
                    && !context.eval().evaluator(scan.filter().get()).isTrue(row, context.eval())) {
                return new Outcome(List.of(), 0);
            }
            Evaluator[] columns = context.eval().evaluators(get.columns());
            Object[] result = PlanOperators.evaluate(columns, row, context.eval());
            return new Outcome(List.<Object[]>of(result), 1);
        });
    }
}
