package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.types.AggregateSignature.Accumulator;
import io.biplane.sql.types.Null;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Groups and aggregates, at once or in two stages. Groups come out in the order their first rows
 * came in.
 *
 * <p>Between the stages a row is the group's key values and, for each aggregate, what its
 * accumulator knows ({@link Accumulator#partial}).
 */
final class GroupOperator implements Operator {
    /** Which part of the work is done. */
    enum Stage {
        WHOLE,
        /** From rows to what accumulators know. */
        PARTIAL,
        /** From what accumulators know to results. */
        FINAL
    }

    /** One group: the first row's key values, and what has been added up. */
    private record Group(Object[] keys, List<Accumulator> accumulators) {}

    private final Operator input;
    private final PlanNode.Group plan;
    private final Evaluator[] keys;
    private final List<Optional<Evaluator>> operands;
    private final EvalContext context;
    private final ExecContext run;
    private final HeldRows held;
    private final Stage stage;
    private final LinkedHashMap<List<Object>, Group> groups = new LinkedHashMap<>();

    GroupOperator(Operator input, PlanNode.Group plan, ExecContext context, Stage stage) {
        this.input = input;
        this.plan = plan;
        this.keys = context.eval().evaluators(plan.keys());
        this.operands = plan.aggregates().stream()
                .map(aggregate -> aggregate.operand().map(context.eval()::evaluator))
                .toList();
        this.context = context.eval();
        this.held = context.heldRows();
        this.run = context;
        this.stage = stage;
    }

    @Override
    public Promise<RowBatch> next() {
        return PlanExecutor.forEach(input, run, stage == Stage.FINAL ? this::merge : this::add)
                .map(last -> result());
    }

    private void add(Object[] row) {
        Object[] values = PlanOperators.evaluate(keys, row, context);
        Group group = groups.computeIfAbsent(PlanOperators.hashable(values), key -> fresh(values));
        for (int i = 0; i < group.accumulators().size(); i++) {
            Optional<Evaluator> operand = operands.get(i);
            Object value =
                    operand.isPresent() ? operand.get().evaluate(row, context) : Boolean.TRUE;
            Accumulator accumulator = group.accumulators().get(i);
            if (value == Null.NULL) {
                accumulator.addNull();
            } else {
                accumulator.add(value);
            }
        }
    }

    private void merge(Object[] row) {
        Object[] values = Arrays.copyOf(row, keys.length);
        Group group = groups.computeIfAbsent(PlanOperators.hashable(values), key -> fresh(values));
        for (int i = 0; i < group.accumulators().size(); i++) {
            group.accumulators().get(i).merge((Object[]) row[keys.length + i]);
        }
    }

    private Group fresh(Object[] values) {
        held.add(values);
        List<Accumulator> accumulators = new ArrayList<>(plan.aggregates().size());
        plan.aggregates()
                .forEach(aggregate -> accumulators.add(aggregate.accumulator(held::addValue)));
        return new Group(values, accumulators);
    }

    /** Without keys there is one row even for no input. */
    private RowBatch result() {
        if (keys.length == 0 && groups.isEmpty() && stage != Stage.PARTIAL) {
            groups.put(List.of(), fresh(new Object[0]));
        }
        List<Object[]> rows = new ArrayList<>(groups.size());
        for (Group group : groups.values()) {
            Object[] row = new Object[keys.length + group.accumulators().size()];
            System.arraycopy(group.keys(), 0, row, 0, keys.length);
            for (int i = 0; i < group.accumulators().size(); i++) {
                Accumulator accumulator = group.accumulators().get(i);
                row[keys.length + i] =
                        stage == Stage.PARTIAL ? accumulator.partial() : accumulator.result();
            }
            rows.add(row);
        }
        held.release();
        return new RowBatch(rows, true);
    }
}
