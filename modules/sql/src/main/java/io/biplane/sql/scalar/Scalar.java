package io.biplane.sql.scalar;

import io.biplane.sql.ast.WindowFrame;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.function.UnaryOperator;

/** A typed expression over one input row. */
public sealed interface Scalar {
    SqlType type();

    /** {@code value} is {@code Null.NULL} for NULL. */
    record Constant(Object value, SqlType type) implements Scalar {
        /** Expressions that are equal stand for each other, which a month and 30 days cannot. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Constant that
                    && type.equals(that.type)
                    && value.equals(that.value)
                    && Datums.exact(type.kind(), value)
                            .equals(Datums.exact(type.kind(), that.value));
        }

        @Override
        public int hashCode() {
            return 31 * value.hashCode() + type.hashCode();
        }
    }

    /** Column {@code index} of the input row. */
    record Column(int index, SqlType type, String name) implements Scalar {}

    /** {@code $(index + 1)}. */
    record Parameter(int index, SqlType type) implements Scalar {}

    /**
     * Value {@code index} of those that the query around this one passes in, for the row it is at.
     */
    record Argument(int index, SqlType type, String name) implements Scalar {}

    /**
     * A value made of another query's rows. Replaced by operators before planning.
     *
     * @param arguments what {@link Argument}s within {@code relation} mean, over this row
     */
    record Subquery(Form form, Relation relation, List<Scalar> arguments, SqlType type)
            implements Scalar {}

    /** A query as a scalar sees it. */
    interface Relation {}

    /** What becomes of a subquery's rows. */
    enum Form {
        /** The one column of at most one row; NULL for none, 21000 for more. */
        VALUE,
        /** Whether there is a row. */
        EXISTS,
        /** The OR of a column of conditions. */
        ANY,
        /** The AND of a column of conditions. */
        ALL
    }

    /**
     * A window function's result. Replaced by a column before planning.
     *
     * @param order by which the partition's rows are looked at
     * @param frame for RANGE, an offset is the ordering value at that bound, computed for each row
     */
    record WindowCall(
            String name,
            List<Scalar> arguments,
            List<Scalar> partition,
            List<WindowOrder> order,
            WindowFrame<Scalar> frame,
            SqlType type)
            implements Scalar {
        /** The same call over other scalars. */
        public WindowCall map(UnaryOperator<Scalar> change) {
            return new WindowCall(
                    name,
                    arguments.stream().map(change).toList(),
                    partition.stream().map(change).toList(),
                    order.stream()
                            .map(key -> key.over(change.apply(key.scalar())))
                            .toList(),
                    frame.map((side, offset) -> change.apply(offset)),
                    type);
        }
    }

    /** One key of a window's order. */
    record WindowOrder(Scalar scalar, boolean isDescending, boolean isNullsFirst) {
        WindowOrder over(Scalar other) {
            return new WindowOrder(other, isDescending, isNullsFirst);
        }
    }

    record Call(Function function, List<Scalar> arguments) implements Scalar {
        @Override
        public SqlType type() {
            return function.result();
        }
    }

    /** A cast to a type with its width; {@code isAssignment} refuses text that is too long. */
    record Cast(Scalar operand, SqlType type, boolean isAssignment) implements Scalar {}

    record And(Scalar left, Scalar right) implements Scalar {
        @Override
        public SqlType type() {
            return SqlType.BOOL;
        }
    }

    record Or(Scalar left, Scalar right) implements Scalar {
        @Override
        public SqlType type() {
            return SqlType.BOOL;
        }
    }

    /** Searched CASE: one condition for each result. */
    record Choice(List<Scalar> conditions, List<Scalar> results, Scalar otherwise)
            implements Scalar {
        @Override
        public SqlType type() {
            return otherwise.type();
        }
    }

    record Coalesce(List<Scalar> items) implements Scalar {
        @Override
        public SqlType type() {
            return items.get(0).type();
        }
    }

    /** All of one kind. */
    record InList(Scalar operand, List<Scalar> items) implements Scalar {
        @Override
        public SqlType type() {
            return SqlType.BOOL;
        }
    }

    /** The time of the statement or transaction. */
    record Now(SqlType type) implements Scalar {}

    /** {@code unique_rowid()}: another number each time. */
    enum RowId implements Scalar {
        ROW_ID;

        @Override
        public SqlType type() {
            return SqlType.INT8;
        }
    }

    /**
     * A value for each row of set function {@code index} of the select list; replaced by a column
     * before planning.
     */
    record SetResult(int index, SqlType type) implements Scalar {}

    /** Result {@code index} of the aggregation below; replaced by a column before planning. */
    record AggregateResult(int index, SqlType type) implements Scalar {}
}
