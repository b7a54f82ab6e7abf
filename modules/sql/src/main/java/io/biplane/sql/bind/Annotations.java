package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.typing.Coercion;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;

/**
 * {@code expr:::type}. It chooses among the types that a constant or a function such as
 * {@code now()} can have, and converts nothing else. Source: CockroachDB docs, "Scalar
 * Expressions".
 */
@NullMarked
final class Annotations {
    private Annotations() {}

    /** {@code value} as one of {@code type}; 22023 if it has another type. */
    static Scalar bind(Scalar value, SqlType type, Expr.Cast annotation, Coercion coercion) {
        Kind from = value.type().kind();
        Kind to = type.kind();
        if (Types.isSame(from, to) && from != Kind.UNKNOWN) {
            return value;
        }
        if (from != Kind.UNKNOWN
                && !from.general().equals(to.general())
                && !canBe(value, to, annotation.operand())) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "incompatible type annotation as " + to.sqlName() + ", found type: "
                                    + from.sqlName())
                    .at(annotation.position())
                    .hint("To convert a value, write :: instead of :::.")
                    .toException();
        }
        return coercion.cast(value, type, annotation.operand().position(), annotation.position());
    }

    private static boolean canBe(Scalar value, Kind kind, Expr written) {
        Kind.Category category = value.type().kind().category();
        if (category != kind.category()) {
            return false;
        }
        return switch (category) {
            case STRING -> true;
            case ARRAY -> written instanceof Expr.ArrayLiteral;
            case DATETIME ->
                Scalars.any(
                        value, node -> node instanceof Scalar.Now || node instanceof Scalar.Call);
            case NUMERIC ->
                value instanceof Scalar.Constant constant
                        && !(written instanceof Expr.Cast)
                        && !(kind.isInteger()
                                && constant.value() instanceof BigDecimal number
                                && number.remainder(BigDecimal.ONE).signum() != 0);
            case BOOLEAN, TIMESPAN, UNKNOWN, USER -> false;
        };
    }
}
