package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Null;

import java.util.List;
import java.util.Optional;

/**
 * LIMIT and OFFSET: skips, then lets pass, then stops pulling. State: how many of each are left.
 */
final class TakeOperator implements Operator {
    private final Operator input;
    private long left;
    private long toSkip;

    TakeOperator(Operator input, PlanNode.Limit limit, EvalContext context) {
        this.input = input;
        this.left = value(limit.count(), Long.MAX_VALUE, "LIMIT", context);
        this.toSkip = value(limit.offset(), 0, "OFFSET", context);
    }

    @Override
    public Promise<RowBatch> next() {
        if (left == 0) {
            return Promise.ready(RowBatch.END);
        }
        return input.next().map(batch -> {
            int size = batch.rows().size();
            int skipped = (int) Math.min(toSkip, size);
            int taken = (int) Math.min(left, size - skipped);
            toSkip -= skipped;
            left -= taken;
            List<Object[]> rows = batch.rows().subList(skipped, skipped + taken);
            return new RowBatch(rows, batch.isLast() || left == 0);
        });
    }

    /** The limit plus the offset. */
    static long rowsNeeded(PlanNode.Limit limit, EvalContext context) {
        long count = value(limit.count(), Long.MAX_VALUE, "LIMIT", context);
        long offset = value(limit.offset(), 0, "OFFSET", context);
        return count > Long.MAX_VALUE - offset ? Long.MAX_VALUE : count + offset;
    }

    /** NULL and absence mean {@code otherwise}; 2201W or 2201X for a negative number. */
    static long value(Optional<Scalar> scalar, long otherwise, String clause, EvalContext context) {
        if (scalar.isEmpty()) {
            return otherwise;
        }
        Object value = context.evaluator(scalar.get()).evaluate(new Object[0], context);
        if (value == Null.NULL) {
            return otherwise;
        }
        if ((Long) value < 0) {
            SqlState state = clause.equals("LIMIT")
                    ? SqlState.INVALID_ROW_COUNT_IN_LIMIT
                    : SqlState.INVALID_ROW_COUNT_IN_OFFSET;
            throw new SqlException(state, "negative value for " + clause);
        }
        return (Long) value;
    }
}
