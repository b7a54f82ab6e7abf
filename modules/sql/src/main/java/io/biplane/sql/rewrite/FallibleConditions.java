package io.biplane.sql.rewrite;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps a subquery that becomes a join from failing on rows that no outer row matches. A join
 * evaluates its hash keys, and its conditions on the right side alone, for all right rows;
 * {@code 10 / d > 1} must therefore wait for the conditions that correlate the two sides.
 */
@NullMarked
public final class FallibleConditions {
    /** Functions that return a value for all arguments. Any other one is assumed to fail. */
    private static final List<String> TOTAL = Stream.concat(
                    Arrays.stream(BinaryOperator.values())
                            .filter(BinaryOperator::isComparison)
                            .map(BinaryOperator::symbol),
                    Stream.of(
                            "NOT",
                            "is_null",
                            "is_true",
                            "is_false",
                            "is_distinct",
                            "length",
                            "lower",
                            "upper"))
            .toList();

    private FallibleConditions() {}

    /**
     * Conditions for the same join, in which the fallible ones are evaluated for matching rows
     * only. The list is unchanged if none needs that.
     *
     * @param conditions over the columns of both sides, in the order of the subquery
     */
    public static List<Scalar> guarded(List<Scalar> conditions, int leftWidth) {
        List<Scalar> correlated =
                conditions.stream().filter(c -> isCorrelated(c, leftWidth)).toList();
        if (correlated.isEmpty()) {
            return conditions;
        }
        List<Scalar> guards =
                correlated.stream().filter(c -> !canFail(c, leftWidth)).toList();
        int first = 0;
        if (guards.isEmpty()) {
            // The subquery itself evaluates this one and those before it for all rows.
            guards = List.of(correlated.get(0));
            first = conditions.indexOf(correlated.get(0)) + 1;
        }
        List<Scalar> kept = new ArrayList<>(conditions.subList(0, first));
        List<Scalar> deferred = new ArrayList<>();
        for (Scalar condition : conditions.subList(first, conditions.size())) {
            (canFail(condition, leftWidth) ? deferred : kept).add(condition);
        }
        if (!deferred.isEmpty()) {
            kept.add(new Scalar.Choice(
                    List.of(Scalars.conjunction(guards)),
                    List.of(Scalars.conjunction(deferred)),
                    new Scalar.Constant(false, SqlType.BOOL)));
        }
        return kept;
    }

    /** Whether the values of a right row can make {@code scalar} fail. */
    public static boolean canFail(Scalar scalar, int leftWidth) {
        return Scalars.any(scalar, node -> !isTotal(node) && usesRight(node, leftWidth));
    }

    private static boolean isTotal(Scalar node) {
        if (node instanceof Scalar.Cast cast) {
            return cast.type().width() == 0
                    && Types.isImplicit(
                            cast.operand().type().kind(), cast.type().kind());
        }
        if (node instanceof Scalar.Call call) {
            String name = call.function().name();
            // It is the pattern that can be malformed, not the text.
            return name.equals("LIKE") || name.equals("ILIKE")
                    ? Scalars.isRowIndependent(call.arguments().get(1))
                    : TOTAL.contains(name);
        }
        return true;
    }

    private static boolean usesRight(Scalar scalar, int leftWidth) {
        return Scalars.any(
                scalar,
                node -> node instanceof Scalar.Column column && column.index() >= leftWidth);
    }

    private static boolean isCorrelated(Scalar scalar, int leftWidth) {
        return Scalars.any(
                scalar,
                node -> node instanceof Scalar.Argument
                        || node instanceof Scalar.Column column && column.index() < leftWidth);
    }
}
