package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.operator.WindowPartition.Entry;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Computes window functions over all rows of its input, which keep their order. Each call sorts the
 * rows, and {@link WindowPartition} computes its results.
 */
final class WindowOperator implements Operator {
    private final Operator input;
    private final PlanNode.Window window;
    private final EvalContext context;
    private final HeldRows held;

    WindowOperator(Operator input, PlanNode.Window window, ExecContext context) {
        this.input = input;
        this.window = window;
        this.context = context.eval();
        this.held = context.heldRows();
    }

    @Override
    public Promise<RowBatch> next() {
        return input.drain(held).map(rows -> {
            List<Object[]> wide = new ArrayList<>(rows.size());
            int width = rows.isEmpty() ? 0 : rows.get(0).length;
            for (Object[] row : rows) {
                wide.add(Arrays.copyOf(row, width + window.calls().size()));
            }
            for (int i = 0; i < window.calls().size(); i++) {
                compute(window.calls().get(i), rows, wide, width + i);
            }
            held.release();
            return new RowBatch(wide, true);
        });
    }

    private void compute(
            Scalar.WindowCall call, List<Object[]> rows, List<Object[]> wide, int column) {
        Evaluator[] partition = context.evaluators(call.partition());

        Evaluator[] order = call.order().stream()
                .map(key -> context.evaluator(key.scalar()))
                .toArray(Evaluator[]::new);
        List<Entry> entries = new ArrayList<>(rows.size());
        for (int i = 0; i < rows.size(); i++) {
            Object[] row = rows.get(i);
            Object[] partitionKey = PlanOperators.evaluate(partition, row, context);
            Object[] orderKey = PlanOperators.evaluate(order, row, context);
            held.addComputed(row, partitionKey);
            held.addComputed(row, orderKey);
            entries.add(new Entry(i, partitionKey, orderKey, row));
        }
        Comparator<Entry> byPartition = byPartition(call);
        Comparator<Entry> byOrder = byOrder(call);
        entries.sort(byPartition.thenComparing(byOrder));
        for (int start = 0; start < entries.size(); ) {
            int end = start + 1;
            while (end < entries.size()
                    && byPartition.compare(entries.get(start), entries.get(end)) == 0) {
                end++;
            }
            List<Entry> part = entries.subList(start, end);
            Object[] results = new WindowPartition(call, part, byOrder, context, held).results();
            for (int i = 0; i < part.size(); i++) {
                wide.get(part.get(i).place())[column] = results[i];
            }
            start = end;
        }
    }

    private static Comparator<Entry> byPartition(Scalar.WindowCall call) {
        Comparator<Entry> all = (a, b) -> 0;
        for (int i = 0; i < call.partition().size(); i++) {
            int index = i;
            Kind kind = call.partition().get(i).type().kind();
            all = all.thenComparing(
                    (a, b) -> compare(kind, a.partition()[index], b.partition()[index], true));
        }
        return all;
    }

    private static Comparator<Entry> byOrder(Scalar.WindowCall call) {
        Comparator<Entry> all = (a, b) -> 0;
        for (int i = 0; i < call.order().size(); i++) {
            int index = i;
            Scalar.WindowOrder key = call.order().get(i);
            Kind kind = key.scalar().type().kind();
            int sign = key.isDescending() ? -1 : 1;
            boolean isNullLow = key.isNullsFirst() != key.isDescending();
            all = all.thenComparing(
                    (a, b) -> sign * compare(kind, a.order()[index], b.order()[index], isNullLow));
        }
        return all;
    }

    private static int compare(Kind kind, Object a, Object b, boolean isNullLow) {
        if (a == Null.NULL || b == Null.NULL) {
            return a == b ? 0 : (a == Null.NULL) == isNullLow ? -1 : 1;
        }
        return Datums.compare(kind, a, b);
    }
}
