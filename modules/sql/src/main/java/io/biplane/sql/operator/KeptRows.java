package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.sql.plan.PlanNode;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The results of the {@link PlanNode.Once} nodes of one run, which stay in memory until the
 * statement ends.
 */
@NullMarked
final class KeptRows {
    /** Few, and searched by identity: equal nodes may be volatile. */
    private final List<Kept> all = new ArrayList<>();

    private static final class Kept {
        private final PlanNode.Once node;
        private final Promise<List<Object[]>> rows;
        private Optional<JoinOperator.Held> table = Optional.empty();

        Kept(PlanNode.Once node, Promise<List<Object[]>> rows) {
            this.node = node;
            this.rows = rows;
        }
    }

    Promise<List<Object[]>> rows(PlanNode.Once node, ExecContext context) {
        return kept(node, context).rows;
    }

    /** The hash table of the rows, which {@code hashing} makes the first time. */
    Promise<JoinOperator.Held> table(
            PlanNode.Once node,
            ExecContext context,
            Function<List<Object[]>, JoinOperator.Held> hashing) {
        Kept kept = kept(node, context);
        return kept.rows.map(rows -> {
            if (kept.table.isEmpty()) {
                kept.table = Optional.of(hashing.apply(rows));
            }
            return kept.table.get();
        });
    }

    @SuppressWarnings("ReferenceEquality")
    private Kept kept(PlanNode.Once node, ExecContext context) {
        for (Kept kept : all) {
            if (kept.node == node) {
                return kept;
            }
        }
        Kept first =
                new Kept(node, PlanOperators.of(node.input(), context).drain(context.heldRows()));
        all.add(first);
        return first;
    }
}
