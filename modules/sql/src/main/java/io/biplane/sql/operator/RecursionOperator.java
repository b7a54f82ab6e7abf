package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.plan.PlanNode;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs WITH RECURSIVE round by round, and returns rows as they come, so that a LIMIT ends an
 * endless recursion. All rows count as the statement's memory until the last round, so any other
 * endless recursion fails with 53200.
 */
@NullMarked
final class RecursionOperator implements Operator {
    /** Our choice: some milliseconds of rounds with one row each. */
    private static final int BATCHES_PER_TURN = 2_048;

    private final PlanNode.Recursion plan;
    private final ExecContext context;
    private final HeldRows held;
    private final Set<List<Object>> seen = new LinkedHashSet<>();
    private Operator round;
    private long batchCount;
    private List<Object[]> ofRound = new ArrayList<>();

    RecursionOperator(PlanNode.Recursion plan, ExecContext context) {
        this.plan = plan;
        this.context = context;
        this.held = context.heldRows();
        this.round = PlanOperators.of(plan.initial(), context);
    }

    @Override
    public Promise<RowBatch> next() {
        // The time slice restarts whenever a promise is pending, which may be so in every round.
        return ++batchCount % BATCHES_PER_TURN == 0
                ? context.resources().takeTurns().flatMap(turn -> pull())
                : pull();
    }

    private Promise<RowBatch> pull() {
        return round.next().map(batch -> {
            List<Object[]> rows = plan.isAll()
                    ? batch.rows()
                    : batch.rows().stream()
                            .filter(row -> seen.add(PlanOperators.hashable(row)))
                            .toList();
            held.addAll(rows);
            ofRound.addAll(rows);
            boolean isOver = batch.isLast() && ofRound.isEmpty();
            if (isOver) {
                held.release();
            } else if (batch.isLast()) {
                round = PlanOperators.of(
                        plan.step(), context.with(context.commonRows().with(plan.id(), ofRound)));
                ofRound = new ArrayList<>();
            }
            return new RowBatch(rows, isOver);
        });
    }
}
