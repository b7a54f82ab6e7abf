package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.TimeSlice;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Steps;

import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * Calls a set-returning function for each input row and gives its rows in batches, so that LIMIT
 * ends a long series early. State: the input rows that wait, and the call that is under way.
 */
final class ProjectSetOperator implements Operator {
    /** Our choice: as a page of a scan. */
    private static final int BATCH_ROWS = 1_024;

    private final PlanNode.ProjectSet plan;
    private final Operator input;
    private final EvalContext context;
    private final TimeSlice slice;
    private final Evaluator[] arguments;
    private final ArrayDeque<Object[]> waiting = new ArrayDeque<>();
    private Call current = new Call(new Object[0], Collections.emptyIterator());
    private boolean isInputOver;

    /** The rows of one call, for one input row. */
    private static final class Call {
        private final Object[] row;
        private final Iterator<Object[]> results;
        private long count;

        Call(Object[] row, Iterator<Object[]> results) {
            this.row = row;
            this.results = results;
        }
    }

    ProjectSetOperator(PlanNode.ProjectSet plan, Operator input, ExecContext context) {
        this.plan = plan;
        this.input = input;
        this.context = context.eval();
        this.slice = context.resources().slice();
        this.arguments = context.eval().evaluators(plan.arguments());
    }

    @Override
    public Promise<RowBatch> next() {
        if (!current.results.hasNext() && waiting.isEmpty() && !isInputOver) {
            return input.next().map(batch -> {
                waiting.addAll(batch.rows());
                isInputOver = batch.isLast();
                return batch();
            });
        }
        return Promise.ready(batch());
    }

    private RowBatch batch() {
        List<Object[]> rows = new ArrayList<>();
        while (rows.size() < BATCH_ROWS && !slice.isOver()) {
            if (current.results.hasNext()) {
                rows.add(wide(current));
            } else if (waiting.isEmpty()) {
                break;
            } else {
                current = call(waiting.remove());
            }
        }
        boolean isOver = isInputOver && waiting.isEmpty() && !current.results.hasNext();
        return new RowBatch(rows, isOver);
    }

    private Call call(Object[] row) {
        ZoneId zone = context.session().style().settings().zone();
        Object[] values = PlanOperators.evaluate(arguments, row, context);
        return new Call(row, plan.function().rows(values, zone));
    }

    private Object[] wide(Call call) {
        Object[] result = call.results.next();
        for (Object value : result) {
            slice.accept(Steps.of(value));
        }
        call.count++;
        int width = call.row.length + result.length;
        Object[] both = Arrays.copyOf(call.row, plan.hasOrdinality() ? width + 1 : width);
        System.arraycopy(result, 0, both, call.row.length, result.length);
        if (plan.hasOrdinality()) {
            both[width] = call.count;
        }
        return both;
    }
}
