package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.relation.Rel.JoinKind;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Null;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Runs a plan for each row of its input, one after the other, in the order of the input. State: the
 * rows that came of arguments met before.
 */
final class ApplyOperator implements Operator {
    private static final Object[] NO_ROW = new Object[0];

    private final PlanNode.Apply plan;
    private final Operator left;
    private final ExecContext context;
    private final Evaluator[] arguments;
    private final Optional<Evaluator> guard;
    private final Optional<Evaluator> condition;
    private final HeldRows heldKnown;
    private final HeldRows heldOutput;
    private final LinkedHashMap<List<Object>, List<Object[]>> known = new LinkedHashMap<>();

    ApplyOperator(PlanNode.Apply plan, Operator left, ExecContext context) {
        this.plan = plan;
        this.left = left;
        this.context = context;
        this.heldKnown = context.heldRows();
        this.heldOutput = context.heldRows();
        this.arguments = context.eval().evaluators(plan.right().keys());
        this.guard = plan.when().guard().map(context.eval()::evaluator);
        this.condition = plan.when().condition().map(context.eval()::evaluator);
    }

    @Override
    public Promise<RowBatch> next() {
        return left.next().flatMap(batch -> {
            List<Object[]> joined = new ArrayList<>();
            return join(batch.rows(), 0, joined).map(done -> {
                heldOutput.release();
                if (batch.isLast()) {
                    heldKnown.release();
                }
                return new RowBatch(joined, batch.isLast());
            });
        });
    }

    /** Joins the rows from {@code index} on. */
    private Promise<Unit> join(List<Object[]> rows, int index, List<Object[]> joined) {
        for (int i = index; i < rows.size(); i++) {
            Object[] row = rows.get(i);
            if (guard.isPresent() && !guard.get().isTrue(row, context.eval())) {
                add(row, List.of(), joined);
                continue;
            }
            Object[] values = PlanOperators.evaluate(arguments, row, context.eval());
            List<Object> key = key(values);
            List<Object[]> matches = plan.isStable() ? known.get(key) : null;
            if (matches == null) {
                int next = i + 1;
                HeldRows heldRun = context.heldRows();
                return PlanOperators.of(plan.right().input(), context.with(values))
                        .drain(heldRun)
                        .flatMap(found -> {
                            heldRun.release();
                            remember(key, values, found);
                            add(row, found, joined);
                            return join(rows, next, joined);
                        });
            }
            add(row, matches, joined);
        }
        return Promise.done();
    }

    /** Values that are merely equal may give other rows. */
    private List<Object> key(Object[] values) {
        Object[] exact = new Object[values.length];
        for (int i = 0; i < values.length; i++) {
            exact[i] = Datums.exact(plan.right().keys().get(i).type().kind(), values[i]);
        }
        return Arrays.asList(exact);
    }

    private void remember(List<Object> key, Object[] values, List<Object[]> rows) {
        if (plan.isStable()) {
            known.put(key, rows);
            heldKnown.add(values);
            heldKnown.addAll(rows);
        }
    }

    private void add(Object[] row, List<Object[]> matches, List<Object[]> joined) {
        int before = joined.size();
        boolean hasMatch = false;
        for (Object[] match : matches) {
            Object[] both = wide(row, match);
            if (condition.isEmpty() || condition.get().isTrue(both, context.eval())) {
                hasMatch = true;
                if (!plan.kind().isWide()) {
                    break;
                }
                joined.add(both);
            }
        }
        if (!plan.kind().isWide()) {
            if (hasMatch == (plan.kind() == JoinKind.SEMI)) {
                joined.add(row);
            }
        } else if (!hasMatch && plan.kind() == JoinKind.LEFT) {
            joined.add(wide(row, NO_ROW));
        }
        heldOutput.addAll(joined.subList(before, joined.size()));
    }

    private Object[] wide(Object[] row, Object[] match) {
        Object[] both = Arrays.copyOf(row, row.length + plan.right().width());
        System.arraycopy(match, 0, both, row.length, match.length);
        Arrays.fill(both, row.length + match.length, both.length, Null.NULL);
        return both;
    }
}
