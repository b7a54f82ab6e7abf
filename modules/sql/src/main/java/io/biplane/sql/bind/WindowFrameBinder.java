package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.WindowFrame;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.Stream;

/**
 * Binds the offsets of one window's frame. An offset of RANGE becomes the ordering value at its
 * bound, such as {@code key - offset}, and the key is converted to that value's type.
 */
@NullMarked
final class WindowFrameBinder {

    private final ExprBinder exprs;
    private final List<Scalar.WindowOrder> order;
    private final int position;

    /** @param order the window's; {@link #bind} may replace its key */
    WindowFrameBinder(ExprBinder exprs, List<Scalar.WindowOrder> order, int position) {
        this.exprs = exprs;
        this.order = order;
        this.position = position;
    }

    WindowFrame<Scalar> bind(WindowFrame<Expr> frame) {
        if (frame.units() == WindowFrame.Units.GROUPS && order.isEmpty()) {
            throw new SqlException(
                    SqlState.WINDOWING_ERROR, "GROUPS mode requires an ORDER BY clause", position);
        }
        if (frame.units() != WindowFrame.Units.RANGE || frame.offsets().isEmpty()) {
            return frame.map((side, offset) -> offset(offset, SqlType.INT8, frame.units()));
        }
        if (order.size() != 1) {
            throw new SqlException(
                    SqlState.WINDOWING_ERROR,
                    "RANGE with offset PRECEDING/FOLLOWING requires exactly one ORDER BY column",
                    position);
        }
        Scalar.WindowOrder key = order.get(0);
        Kind kind = key.scalar().type().kind().general();
        SqlType distance = distanceType(kind);
        // As decimals, integers near their limits do not overflow.
        Scalar value = distance.equals(SqlType.INT8)
                ? exprs.coercion().cast(key.scalar(), SqlType.DECIMAL, position, position)
                : key.scalar();
        WindowFrame<Scalar> bound = frame.map((side, offset) -> exprs.operator(
                (side == WindowFrame.Side.FOLLOWING) == key.isDescending()
                        ? Expr.BinaryOperator.SUBTRACT
                        : Expr.BinaryOperator.ADD,
                value,
                offset(offset, distance, frame.units()),
                offset.position()));
        Scalar comparable =
                exprs.coercion().cast(value, bound.offsets().get(0).type(), position, position);
        order.set(0, new Scalar.WindowOrder(comparable, key.isDescending(), key.isNullsFirst()));
        return bound;
    }

    /** What can be added to the key: an interval, or a value of its own type. */
    private SqlType distanceType(Kind key) {
        return Stream.of(Types.named("interval").orElseThrow(), key)
                .filter(offset ->
                        !key.isCyclic() && Types.infix("+", key, offset).isPresent())
                .findFirst()
                .map(SqlType::of)
                .orElseThrow(() -> new SqlException(
                        SqlState.FEATURE_NOT_SUPPORTED,
                        "RANGE with offset PRECEDING/FOLLOWING is not supported for column type "
                                + key.sqlName(),
                        position));
    }

    private Scalar offset(Expr offset, SqlType type, WindowFrame.Units units) {
        Scalar bound = exprs.bind(offset);
        if (!Scalars.isRowIndependent(bound)) {
            throw new SqlException(
                    SqlState.INVALID_COLUMN_REFERENCE,
                    "argument of " + units + " must not contain variables",
                    offset.position());
        }
        return exprs.coercion()
                .implicit(bound, type, offset.position())
                .orElseThrow(() -> new SqlException(
                        SqlState.DATATYPE_MISMATCH,
                        "argument of " + units + " must be type " + type.kind().sqlName()
                                + ", not type " + bound.type().kind().sqlName(),
                        offset.position()));
    }
}
