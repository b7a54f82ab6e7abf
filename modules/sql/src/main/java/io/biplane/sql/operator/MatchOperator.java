package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Query.Combination;
import io.biplane.sql.ast.Query.SetOperator;
import io.biplane.sql.exec.HeldRows;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * INTERSECT and EXCEPT: counts the right side's rows, then lets the left side's pass or not. With
 * ALL each right row stands for one left row, otherwise for all that equal it, and equal rows come
 * out once. NULLs equal each other. State: the counts that are left.
 *
 * <p>Source: PostgreSQL 15 manual §7.4.
 */
final class MatchOperator implements Operator {
    private final Combination kind;
    private final Operator left;
    private final Operator right;
    private final HeldRows held;
    private Optional<LinkedHashMap<List<Object>, Integer>> counts = Optional.empty();

    MatchOperator(Combination kind, Operator left, Operator right, HeldRows held) {
        this.kind = kind;
        this.left = left;
        this.right = right;
        this.held = held;
    }

    @Override
    public Promise<RowBatch> next() {
        if (counts.isPresent()) {
            return left.next().map(this::matched);
        }
        return right.drain(held).flatMap(rows -> {
            LinkedHashMap<List<Object>, Integer> counted = new LinkedHashMap<>();
            rows.forEach(row -> counted.merge(PlanOperators.hashable(row), 1, Integer::sum));
            counts = Optional.of(counted);
            return left.next().map(this::matched);
        });
    }

    private RowBatch matched(RowBatch batch) {
        LinkedHashMap<List<Object>, Integer> left = counts.orElseThrow();
        List<Object[]> kept = new ArrayList<>();
        for (Object[] row : batch.rows()) {
            int known = left.size();
            if (passes(PlanOperators.hashable(row), left)) {
                kept.add(row);
            }
            if (left.size() > known) {
                held.add(row);
            }
        }
        if (batch.isLast()) {
            held.release();
        }
        return new RowBatch(kept, batch.isLast());
    }

    private boolean passes(List<Object> row, LinkedHashMap<List<Object>, Integer> left) {
        boolean isIntersect = kind.operator() == SetOperator.INTERSECT;
        int count = left.getOrDefault(row, 0);
        if (kind.isAll()) {
            left.put(row, Math.max(0, count - 1));
            return count > 0 == isIntersect;
        }
        // Whatever came out once is marked so that it does not come again.
        boolean passes = count > 0 == isIntersect;
        left.put(row, isIntersect ? 0 : 1);
        return passes;
    }
}
