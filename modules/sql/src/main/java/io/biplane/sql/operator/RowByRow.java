package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.StatementResources;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Computes something of each row of its input, for as long as the statement's time slice lasts. As
 * functions are charged for the bytes that they make, that also bounds the size of a batch. State:
 * what is left of the input's last batch.
 */
@NullMarked
final class RowByRow implements Operator {
    /** What becomes of one row. */
    interface Step {
        /** Null if no row comes of it. */
        Object @Nullable [] apply(Object[] row);
    }

    private final Operator input;
    private final StatementResources resources;
    private final Step step;
    private RowBatch begun = RowBatch.END;
    private int position;

    RowByRow(Operator input, StatementResources resources, Step step) {
        this.input = input;
        this.resources = resources;
        this.step = step;
    }

    @Override
    public Promise<RowBatch> next() {
        if (resources.slice().isOver()) {
            return resources.takeTurns().flatMap(_ -> next());
        }
        if (position < begun.rows().size()) {
            return Promise.ready(some());
        }
        return input.next().map(batch -> {
            begun = batch;
            position = 0;
            return some();
        });
    }

    private RowBatch some() {
        List<Object[]> rows = begun.rows();
        List<Object[]> made = new ArrayList<>(rows.size() - position);
        while (position < rows.size() && !resources.slice().isOver()) {
            Object[] row = step.apply(rows.get(position++));
            if (row != null) {
                made.add(row);
            }
        }
        return new RowBatch(made, begun.isLast() && position == rows.size());
    }
}
