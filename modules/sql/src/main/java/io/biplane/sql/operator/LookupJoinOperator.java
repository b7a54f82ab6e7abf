package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.types.KeyWriter;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Joins each batch of the left side with the rows whose primary keys it names, got at once. The
 * output has the order of the left side.
 */
final class LookupJoinOperator implements Operator {
    private final PlanNode.LookupJoin plan;
    private final Operator left;
    private final ExecContext context;

    LookupJoinOperator(PlanNode.LookupJoin plan, Operator left, ExecContext context) {
        this.plan = plan;
        this.left = left;
        this.context = context;
    }

    @Override
    public Promise<RowBatch> next() {
        return left.next().flatMap(batch -> {
            List<UniqueLookup> lookups = keys(batch).stream().map(this::lookup).toList();
            return UniqueLookup.find(lookups, context.transaction()::get)
                    .map(found -> join(batch, rows(found.values())));
        });
    }

    /** 1 if the join's keys leave out the region. */
    private int firstGiven() {
        return plan.scan().index().keyLength() - plan.lookup().size();
    }

    private UniqueLookup lookup(Key key) {
        return firstGiven() == 0
                ? UniqueLookup.at(key)
                : UniqueLookup.anywhere(
                        plan.scan().index(), key, context.eval().session().gatewayRegion());
    }

    private RowBatch join(RowBatch batch, List<Object[]> right) {
        JoinOperator join = new JoinOperator(plan.join(), left, left, context);
        join.hold(right);
        return join.join(batch);
    }

    /** NULL names no row. */
    private TreeSet<Key> keys(RowBatch batch) {
        Evaluator[] values = context.eval().evaluators(plan.join().left().keys());
        StoredIndex index = plan.scan().index();
        TreeSet<Key> keys = new TreeSet<>();
        HeldRows held = context.heldRows();
        for (Object[] row : batch.rows()) {
            Object[] named = PlanOperators.evaluate(values, row, context.eval());
            if (JoinOperator.hasNoNull(named)) {
                held.addComputed(row, named);
                KeyWriter writer = new KeyWriter(
                        firstGiven() == 0
                                ? index.prefix()
                                : index.partitions().getFirst().prefix());
                for (int i = 0; i < plan.lookup().size(); i++) {
                    index.append(writer, firstGiven() + i, named[plan.lookup().get(i)]);
                }
                keys.add(writer.toKey());
            }
        }
        held.release();
        return keys;
    }

    private List<Object[]> rows(Collection<ScanPage.Pair> pairs) {
        List<Object[]> rows = new ArrayList<>();
        Optional<Evaluator> filter = plan.scan().filter().map(context.eval()::evaluator);
        for (ScanPage.Pair pair : pairs) {
            Object[] row = plan.scan().index().row(pair.key(), pair.value());
            if (filter.isEmpty() || filter.get().isTrue(row, context.eval())) {
                rows.add(row);
            }
        }
        return rows;
    }
}
