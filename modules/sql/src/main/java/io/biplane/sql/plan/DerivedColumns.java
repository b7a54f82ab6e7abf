package io.biplane.sql.plan;

import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;

/**
 * The values that every write to a table fills in, in ascending order of their columns.
 *
 * @param computed over the new row, after {@code onUpdate}
 * @param onUpdate for an existing row, unless the statement assigns the column
 */
@NullMarked
public record DerivedColumns(List<PhysicalPlan.Set> computed, List<PhysicalPlan.Set> onUpdate) {
    public static DerivedColumns of(TableDescriptor table) {
        List<PhysicalPlan.Set> computed = new ArrayList<>();
        List<PhysicalPlan.Set> onUpdate = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            ColumnDescriptor column = table.column(i);
            boolean isWritten = column.state() != ElementState.DELETE_ONLY;
            if (isWritten && column.isComputed()) {
                computed.add(new PhysicalPlan.Set(i, ComputedColumns.bind(table, i)));
            } else if (isWritten && column.onUpdateSql().isPresent()) {
                onUpdate.add(new PhysicalPlan.Set(i, Binder.onUpdate(column)));
            }
        }
        return new DerivedColumns(computed, onUpdate);
    }

    public boolean isEmpty() {
        return computed.isEmpty() && onUpdate.isEmpty();
    }

    /** {@code assigned}, and the columns that change with them. */
    public List<Integer> changedBy(List<Integer> assigned) {
        if (isEmpty()) {
            return assigned;
        }
        List<Integer> changed = new ArrayList<>(assigned);
        onUpdate.forEach(set -> changed.add(set.ordinal()));
        for (PhysicalPlan.Set set : computed) {
            if (Scalars.any(
                    set.value(),
                    node -> node instanceof Scalar.Column column
                            && changed.contains(column.index()))) {
                changed.add(set.ordinal());
            }
        }
        return changed;
    }

    /**
     * Sets the computed columns of {@code row}. The session is kept out, so that every writer
     * converts a time to another type as the backfill does.
     */
    public void compute(Object[] row, EvalContext eval) {
        for (PhysicalPlan.Set set : computed) {
            row[set.ordinal()] = eval.evaluator(set.value()).evaluate(row, eval.withoutSession());
        }
    }

    /** Completes an existing row whose columns {@code assigned} have got new values. */
    public void update(Object[] row, List<Integer> assigned, EvalContext eval) {
        for (PhysicalPlan.Set set : onUpdate) {
            if (!assigned.contains(set.ordinal())) {
                row[set.ordinal()] = eval.evaluator(set.value()).evaluate(row, eval);
            }
        }
        compute(row, eval);
    }
}
