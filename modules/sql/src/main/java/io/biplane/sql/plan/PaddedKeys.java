package io.biplane.sql.plan;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.scalar.Operators;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets an index find a CHAR(n) column that is compared with text. Such a comparison casts the
 * column, so a second one is added that casts the value. The first stays, because trailing blanks
 * count in text.
 */
@NullMarked
final class PaddedKeys {
    private static final SqlType CHAR = Types.paddedText();

    private PaddedKeys() {}

    static List<Scalar> added(List<Scalar> conditions) {
        return Stream.concat(
                        conditions.stream(),
                        conditions.stream().flatMap(condition -> implied(condition).stream()))
                .toList();
    }

    private static Optional<Scalar> implied(Scalar condition) {
        if (condition instanceof Scalar.Or(Scalar left, Scalar right)) {
            return implied(left)
                    .flatMap(one -> implied(right).map(other -> new Scalar.Or(one, other)));
        }
        if (condition instanceof Scalar.InList(Scalar operand, List<Scalar> items)) {
            return column(operand, items)
                    .map(column -> new Scalar.InList(
                            column, items.stream().map(PaddedKeys::padded).toList()));
        }
        if (condition instanceof Scalar.Call call && JoinPlanner.isComparison(call, "=")) {
            Scalar left = call.arguments().get(0);
            Scalar right = call.arguments().get(1);
            return equality(left, right).or(() -> equality(right, left));
        }
        return Optional.empty();
    }

    private static Optional<Scalar> equality(Scalar operand, Scalar value) {
        return column(operand, List.of(value))
                .map(column -> new Scalar.Call(
                        Operators.comparison(BinaryOperator.EQ, CHAR.kind()),
                        List.of(column, padded(value))));
    }

    /**
     * The CHAR column that {@code operand} casts to text, if the values are the same for all rows.
     */
    private static Optional<Scalar> column(Scalar operand, List<Scalar> values) {
        return operand instanceof Scalar.Cast(Scalar.Column column, SqlType type, var _)
                        && column.type().kind() == CHAR.kind()
                        && type.equals(SqlType.STRING)
                        && values.stream().allMatch(Scalars::isRowIndependent)
                ? Optional.of(column)
                : Optional.empty();
    }

    private static Scalar padded(Scalar text) {
        return new Scalar.Cast(text, CHAR, false);
    }
}
