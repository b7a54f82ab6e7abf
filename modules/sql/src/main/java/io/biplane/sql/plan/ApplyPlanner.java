package io.biplane.sql.plan;

import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Plans one Apply: conditions of WHERE on the left columns move to the left side, those of ON
 * become its guard.
 */
final class ApplyPlanner {
    private final BiFunction<Rel, List<Scalar>, PlanNode> planner;
    private final UnaryOperator<Scalar> counted;

    ApplyPlanner(BiFunction<Rel, List<Scalar>, PlanNode> planner, UnaryOperator<Scalar> counted) {
        this.planner = planner;
        this.counted = counted;
    }

    PlanNode plan(Rel.Apply apply, Supplier<PlanNode> right, List<Scalar> where) {
        int leftWidth = apply.passing().leftWidth();
        List<Scalar> below = new ArrayList<>();
        List<Scalar> after = new ArrayList<>();
        where.forEach(c -> (isLeftOnly(c, leftWidth) ? below : after).add(c));
        List<Scalar> guards = new ArrayList<>();
        List<Scalar> conditions = new ArrayList<>();
        apply.on()
                .map(Scalars::conjuncts)
                .orElse(List.of())
                .forEach(c -> (isLeftOnly(c, leftWidth) ? guards : conditions).add(c));
        PlanNode node = new PlanNode.Apply(
                apply.kind(),
                planner.apply(apply.left(), below),
                new PlanNode.Side(
                        right.get(),
                        Rels.types(apply.right()).size(),
                        apply.passing().arguments().stream().map(counted).toList()),
                new PlanNode.When(conjunction(guards), conjunction(conditions)),
                !Rels.isVolatile(apply.right()));
        return conjunction(after)
                .<PlanNode>map(condition -> new PlanNode.Filter(node, condition))
                .orElse(node);
    }

    private Optional<Scalar> conjunction(List<Scalar> conjuncts) {
        return conjuncts.isEmpty()
                ? Optional.empty()
                : Optional.of(counted.apply(Scalars.conjunction(conjuncts)));
    }

    private static boolean isLeftOnly(Scalar scalar, int leftWidth) {
        return !Scalars.any(
                scalar,
                node -> node instanceof Scalar.Column column && column.index() >= leftWidth);
    }
}
