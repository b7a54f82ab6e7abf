package io.biplane.sql.plan;

import io.biplane.sql.relation.Rel;
import io.biplane.sql.relation.Rel.JoinKind;
import io.biplane.sql.relation.Rels;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Plans one join: sorts the conditions by the side they are about. A condition of WHERE may not
 * move to the right of a left join, a condition of ON not to its left; an anti join's neither. No
 * condition moves into a side of a full join.
 */
final class JoinPlanner {
    private final BiFunction<Rel, List<Scalar>, PlanNode> planner;
    private final BiFunction<Rel, List<Scalar>, PlanNode> rightPlanner;
    private final UnaryOperator<Scalar> counted;
    private final List<Scalar> leftOnly = new ArrayList<>();
    private final List<Scalar> rightOnly = new ArrayList<>();
    private final List<Scalar> leftKeys = new ArrayList<>();
    private final List<Scalar> rightKeys = new ArrayList<>();
    private final List<Scalar.Call> equalities = new ArrayList<>();
    private final List<Scalar> both = new ArrayList<>();
    private final boolean usesHash;
    private boolean isNullAware;

    JoinPlanner(
            BiFunction<Rel, List<Scalar>, PlanNode> planner,
            BiFunction<Rel, List<Scalar>, PlanNode> rightPlanner,
            UnaryOperator<Scalar> counted,
            boolean usesHash) {
        this.rightPlanner = rightPlanner;
        this.usesHash = usesHash;
        this.planner = planner;
        this.counted = counted;
    }

    /** @param lookups plans a side whose rows are looked up; empty if none may be */
    PlanNode plan(
            Rel.Join join,
            List<Scalar> where,
            Optional<BiFunction<Rel, List<Scalar>, PlanNode>> lookups) {
        int leftWidth = join.leftWidth();
        boolean isLeftJoin = join.kind() == JoinKind.LEFT || join.kind() == JoinKind.ANTI;
        List<Scalar> on = join.on().map(Scalars::conjuncts).orElse(List.of());
        List<Scalar> after = new ArrayList<>();
        for (Scalar condition : on) {
            if (join.kind() != JoinKind.FULL) {
                placeOn(condition, leftWidth, isLeftJoin);
            } else if (!placeEquality(condition, leftWidth)) {
                both.add(condition);
            }
        }
        for (Scalar condition : where) {
            if (join.kind() == JoinKind.FULL) {
                after.add(condition);
            } else if (!isLeftJoin) {
                placeOn(condition, leftWidth, false);
            } else if (uses(condition, index -> index >= leftWidth)) {
                after.add(condition);
            } else {
                leftOnly.add(condition);
            }
        }
        if ((join.kind() == JoinKind.ANTI || join.kind() == JoinKind.INNER) && leftKeys.isEmpty()) {
            isNullAware =
                    both.stream().anyMatch(condition -> placeNotDistinct(condition, leftWidth));
        }
        List<Scalar> shifted =
                rightOnly.stream().map(c -> Scalars.shift(c, -leftWidth)).toList();
        Optional<Scalar> condition = both.isEmpty()
                ? Optional.empty()
                : Optional.of(counted.apply(Scalars.conjunction(both)));
        int rightWidth = Rels.types(join.right()).size();
        PlanNode.Join planned = new PlanNode.Join(
                join.kind(),
                new PlanNode.Side(planner.apply(join.left(), leftOnly), leftWidth, leftKeys),
                new PlanNode.Side(rightPlanner.apply(join.right(), shifted), rightWidth, rightKeys),
                condition,
                isNullAware);
        PlanNode node = lookups.map(side -> new LookupPlanner(side, equalities)
                        .improve(join, planned, leftOnly, shifted))
                .orElse(planned);
        return after.isEmpty()
                ? node
                : new PlanNode.Filter(node, counted.apply(Scalars.conjunction(after)));
    }

    private void placeOn(Scalar condition, int leftWidth, boolean isLeftJoin) {
        boolean usesLeft = uses(condition, index -> index < leftWidth);
        boolean usesRight = uses(condition, index -> index >= leftWidth);
        if (usesRight && !usesLeft) {
            rightOnly.add(condition);
        } else if (usesLeft && !usesRight && !isLeftJoin) {
            leftOnly.add(condition);
        } else if (!usesLeft || !usesRight || !placeEquality(condition, leftWidth)) {
            both.add(condition);
        }
    }

    /**
     * What NOT IN leaves of its comparison, "the two may be equal", makes the two null-aware keys.
     * The condition itself stays: it is tried on what the keys find.
     */
    private boolean placeNotDistinct(Scalar condition, int leftWidth) {
        possiblyEqual(condition).forEach(comparison -> placeSides(comparison, leftWidth));
        return !leftKeys.isEmpty();
    }

    /**
     * The comparisons whose sides are equal or NULL where {@code condition} holds; several for
     * rows.
     */
    static List<Scalar.Call> possiblyEqual(Scalar condition) {
        Optional<Scalar> test = inner(condition, Operators.NOT);
        return Stream.concat(
                        test.flatMap(not -> inner(not, Operators.IS_FALSE)).stream()
                                .flatMap(all -> Scalars.conjuncts(all).stream())
                                .filter(part -> isComparison(part, "=")),
                        test.flatMap(not -> inner(not, Operators.IS_TRUE)).stream()
                                .flatMap(JoinPlanner::disjuncts)
                                .filter(part -> isComparison(part, "<>")))
                .map(Scalar.Call.class::cast)
                .toList();
    }

    private static Stream<Scalar> disjuncts(Scalar scalar) {
        return scalar instanceof Scalar.Or or
                ? Stream.concat(disjuncts(or.left()), disjuncts(or.right()))
                : Stream.of(scalar);
    }

    private static Optional<Scalar> inner(Scalar scalar, io.biplane.sql.scalar.Function function) {
        return scalar instanceof Scalar.Call call && call.function().equals(function)
                ? Optional.of(call.arguments().get(0))
                : Optional.empty();
    }

    static boolean isComparison(Scalar scalar, String operator) {
        return scalar instanceof Scalar.Call call
                && call.function().name().equals(operator)
                && call.arguments().size() == 2;
    }

    /** An equality between the sides becomes a hash key. */
    private boolean placeEquality(Scalar condition, int leftWidth) {
        return isComparison(condition, "=") && placeSides((Scalar.Call) condition, leftWidth);
    }

    private boolean placeSides(Scalar.Call call, int leftWidth) {
        if (!usesHash) {
            return false;
        }
        Scalar first = call.arguments().get(0);
        Scalar second = call.arguments().get(1);
        boolean isFirstLeft = isOnly(first, index -> index < leftWidth);
        Scalar left = isFirstLeft ? first : second;
        Scalar right = isFirstLeft ? second : first;
        if (!isOnly(left, index -> index < leftWidth)
                || !isOnly(right, index -> index >= leftWidth)) {
            return false;
        }
        equalities.add(call);
        leftKeys.add(counted.apply(left));
        rightKeys.add(counted.apply(Scalars.shift(right, -leftWidth)));
        return true;
    }

    private static boolean isOnly(Scalar scalar, IntPredicate side) {
        return uses(scalar, side) && !uses(scalar, side.negate());
    }

    private static boolean uses(Scalar scalar, IntPredicate columns) {
        return Scalars.any(
                scalar,
                node -> node instanceof Scalar.Column column && columns.test(column.index()));
    }
}
