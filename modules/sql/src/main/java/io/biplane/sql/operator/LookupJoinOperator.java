package io.biplane.sql.operator;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.relation.Rel.JoinKind;
import io.biplane.sql.scalar.Evaluator;

import java.util.ArrayList;
import java.util.List;

/**
 * Joins each batch of the left side with the rows that its keys name. The gateway's partition is
 * read first, and the others only if the join needs more. State: the batch whose matches are being
 * read.
 */
final class LookupJoinOperator implements Operator {
    private final PlanNode.Join plan;
    private final Operator left;
    private final ExecContext context;
    private final HeldRows held;

    /** Whether matches are passed on as they come, so that a LIMIT may end the search. */
    private final boolean isStreamed;

    private RowBatch batch = RowBatch.END;
    private Operator right = () -> Promise.ready(RowBatch.END);
    private boolean isBatchDone = true;

    LookupJoinOperator(PlanNode.LookupJoin lookup, Operator left, ExecContext context) {
        this.plan = lookup.join();
        this.left = left;
        this.context = context;
        this.held = context.heldRows();
        this.isStreamed = lookup.scan().spansRegions()
                && (plan.kind() == JoinKind.INNER || plan.kind() == JoinKind.CROSS);
    }

    @Override
    public Promise<RowBatch> next() {
        return isBatchDone ? left.next().then(this::begin).andThen(this::joinMore) : joinMore();
    }

    /** NULL names no row. */
    private void begin(RowBatch next) {
        batch = next;
        Evaluator[] keys = context.eval().evaluators(plan.left().keys());
        List<Object[]> named = new ArrayList<>();
        for (Object[] row : next.rows()) {
            Object[] values = PlanOperators.evaluate(keys, row, context.eval());
            if (JoinOperator.hasNoNull(values)) {
                held.addComputed(row, values);
                named.add(row);
            }
        }
        right = PlanOperators.of(
                plan.right().input(),
                context.with(context.transaction(), new ExecContext.Lookup(named)));
    }

    private Promise<RowBatch> joinMore() {
        return Async.loop(
                new ArrayList<Object[]>(),
                found -> right.next().map(more -> {
                    held.addAll(more.rows());
                    found.addAll(more.rows());
                    isBatchDone = more.isLast() || hasAllMatches(found);
                    if (!isBatchDone && !isStreamed) {
                        return Async.again(found);
                    }
                    List<Object[]> joined = join(found);
                    held.release();
                    return Async.end(new RowBatch(joined, isBatchDone && batch.isLast()));
                }));
    }

    /** A semi or anti join needs one match per row. */
    private boolean hasAllMatches(List<Object[]> found) {
        return !plan.kind().isWide()
                && join(found).size()
                        == (plan.kind() == JoinKind.SEMI ? batch.rows().size() : 0);
    }

    private List<Object[]> join(List<Object[]> found) {
        JoinOperator join = new JoinOperator(plan, left, left, context);
        join.hold(found);
        return join.join(new RowBatch(batch.rows(), true)).rows();
    }
}
