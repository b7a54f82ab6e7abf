package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.exec.TimeSlice;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.relation.Rel.JoinKind;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Null;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Joins: holds the right side, by hash of the equal keys if there are any, and lets the left side
 * stream past, so the output has the order of the left side. A full join ends with the right rows
 * that found no match. A batch that matches much is joined piece by piece, as long as the
 * statement's time slice lasts. State: the held rows once they are there, and what is left of a
 * batch of the left side.
 */
final class JoinOperator implements Operator {
    private final PlanNode.Join plan;
    private final Operator left;
    private final Operator right;
    private final EvalContext context;
    private final HeldRows heldRight;
    private final HeldRows heldOutput;
    private final Optional<Evaluator> condition;
    private final TimeSlice slice;
    private final ExecContext run;

    /** Of a full join: the right rows that have a match, by identity. */
    private final IdentityHashMap<Object[], Boolean> matched = new IdentityHashMap<>(0);

    private Optional<Held> held = Optional.empty();
    private RowBatch begun = new RowBatch(List.of(), false);

    /**
     * The right side.
     *
     * @param byKey rows whose keys are not NULL
     * @param withoutKey the others, which match nothing or, in a null-aware join, everything
     */
    record Held(
            LinkedHashMap<List<Object>, List<Object[]>> byKey,
            List<Object[]> withoutKey,
            List<Object[]> all) {}

    JoinOperator(PlanNode.Join plan, Operator left, Operator right, ExecContext context) {
        this.plan = plan;
        this.left = left;
        this.right = right;
        this.run = context;
        this.context = context.eval();
        this.heldRight = context.heldRows();
        this.heldOutput = context.heldRows();
        this.condition = plan.condition().map(context.eval()::evaluator);
        this.slice = context.resources().slice();
    }

    @Override
    public Promise<RowBatch> next() {
        if (!begun.rows().isEmpty()) {
            return Promise.ready(joinSome());
        }
        if (held.isPresent()) {
            return left.next().map(this::begin);
        }
        Promise<Held> hashed = plan.right().input() instanceof PlanNode.Once once
                        && plan.right().keys().stream()
                                .noneMatch(
                                        key -> Scalars.any(key, Scalar.Argument.class::isInstance))
                ? run.kept().table(once, run, this::hash)
                : right.drain(heldRight).map(this::hash);
        return hashed.flatMap(table -> {
            held = Optional.of(table);
            return left.next().map(this::begin);
        });
    }

    private RowBatch begin(RowBatch batch) {
        begun = batch;
        return joinSome();
    }

    private RowBatch joinSome() {
        List<Object[]> joined = new ArrayList<>();
        List<Object[]> rows = begun.rows();
        int count = join(rows, joined, true);
        begun = new RowBatch(rows.subList(count, rows.size()), begun.isLast());
        return finished(joined, begun.isLast() && begun.rows().isEmpty());
    }

    /** From now on, {@code rows} are the right side. */
    void hold(List<Object[]> rows) {
        held = Optional.of(hash(rows));
    }

    private Held hash(List<Object[]> rows) {
        Evaluator[] keys = context.evaluators(plan.right().keys());
        LinkedHashMap<List<Object>, List<Object[]>> table = new LinkedHashMap<>();
        List<Object[]> withoutKey = new ArrayList<>();
        for (Object[] row : rows) {
            Object[] values = PlanOperators.evaluate(keys, row, context);
            if (hasNoNull(values)) {
                heldRight.addComputed(row, values);
                table.computeIfAbsent(PlanOperators.hashable(values), k -> new ArrayList<>())
                        .add(row);
            } else if (plan.isNullAware()) {
                withoutKey.add(row);
            }
        }
        return new Held(table, withoutKey, rows);
    }

    /** The matches of {@code batch} with the rows that are held. */
    RowBatch join(RowBatch batch) {
        List<Object[]> joined = new ArrayList<>();
        join(batch.rows(), joined, false);
        return finished(joined, batch.isLast());
    }

    /** Joins all rows, or as many as the slice lasts, at least one; gives their number. */
    private int join(List<Object[]> rows, List<Object[]> joined, boolean isSliced) {
        Evaluator[] keys = context.evaluators(plan.left().keys());
        int count = 0;
        while (count < rows.size() && (count == 0 || !isSliced || !slice.isOver())) {
            Object[] row = rows.get(count++);
            List<Object[]> candidates = candidates(PlanOperators.evaluate(keys, row, context));
            int before = joined.size();
            joinRow(row, candidates, joined);
            heldOutput.addAll(joined.subList(before, joined.size()));
            slice.add(candidates.size());
        }
        return count;
    }

    private void addUnmatched(List<Object[]> joined) {
        int leftWidth = plan.left().width();
        for (Object[] row : held.orElseThrow().all()) {
            if (!matched.containsKey(row)) {
                Object[] both = new Object[leftWidth + row.length];
                Arrays.fill(both, 0, leftWidth, Null.NULL);
                System.arraycopy(row, 0, both, leftWidth, row.length);
                heldOutput.add(both);
                joined.add(both);
            }
        }
    }

    private RowBatch finished(List<Object[]> joined, boolean isLast) {
        if (isLast && plan.kind() == JoinKind.FULL) {
            addUnmatched(joined);
        }
        heldOutput.release();
        if (isLast) {
            heldRight.release();
        }
        return new RowBatch(joined, isLast);
    }

    private List<Object[]> candidates(Object[] key) {
        Held right = held.orElseThrow();
        if (!hasNoNull(key)) {
            return plan.isNullAware() ? right.all() : List.of();
        }
        List<Object[]> equal = right.byKey().getOrDefault(PlanOperators.hashable(key), List.of());
        if (right.withoutKey().isEmpty()) {
            return equal;
        }
        // A view, because a semi or anti join stops at the first match.
        return new AbstractList<>() {
            @Override
            public Object[] get(int index) {
                return index < equal.size()
                        ? equal.get(index)
                        : right.withoutKey().get(index - equal.size());
            }

            @Override
            public int size() {
                return equal.size() + right.withoutKey().size();
            }
        };
    }

    private void joinRow(Object[] row, List<Object[]> candidates, List<Object[]> joined) {
        boolean hasMatch = false;
        for (Object[] candidate : candidates) {
            Object[] both = wide(row);
            System.arraycopy(candidate, 0, both, row.length, candidate.length);
            if (condition.isEmpty() || condition.get().isTrue(both, context)) {
                hasMatch = true;
                if (!plan.kind().isWide()) {
                    break;
                }
                if (plan.kind() == JoinKind.FULL) {
                    matched.put(candidate, true);
                }
                joined.add(both);
            }
        }
        if (!plan.kind().isWide()) {
            if (hasMatch == (plan.kind() == JoinKind.SEMI)) {
                joined.add(row);
            }
        } else if (!hasMatch && (plan.kind() == JoinKind.LEFT || plan.kind() == JoinKind.FULL)) {
            joined.add(wide(row));
        }
    }

    /** The row, with NULLs for the right side. */
    private Object[] wide(Object[] row) {
        Object[] both = Arrays.copyOf(row, row.length + plan.right().width());
        Arrays.fill(both, row.length, both.length, Null.NULL);
        return both;
    }

    static boolean hasNoNull(Object[] values) {
        for (Object value : values) {
            if (value == Null.NULL) {
                return false;
            }
        }
        return true;
    }
}
