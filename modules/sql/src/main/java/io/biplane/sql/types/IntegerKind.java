package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/**
 * INT8, INT4 and INT2. All are {@code Long}; the two short ones differ by their range. Expressions
 * compute in INT8, as CockroachDB's do.
 */
final class IntegerKind extends Kind.OfLong {
    private final String standardName;
    private final List<String> aliases;
    private final long max;

    /** @param length bytes on the wire, which give the range */
    IntegerKind(Entry entry, String standardName, int length, List<String> aliases) {
        super(entry, length);
        this.standardName = standardName;
        this.aliases = aliases;
        this.max = Long.MAX_VALUE >> (Long.SIZE - Byte.SIZE * length);
    }

    @Override
    public String standardName() {
        return standardName;
    }

    @Override
    public List<String> aliases() {
        return aliases;
    }

    @Override
    public Object parse(String text) {
        String digits = text.strip();
        if (digits.matches("[+-]?[0-9]{1,40}")) {
            try {
                return Long.parseLong(digits);
            } catch (NumberFormatException tooLarge) {
                throw new SqlException(
                        SqlState.NUMERIC_OUT_OF_RANGE,
                        "value \"" + digits + "\" is out of range for type int8");
            }
        }
        throw DataErrors.invalidText("int8", text);
    }

    @Override
    public boolean isFitted(SqlType type) {
        return binaryLength() < Long.BYTES;
    }

    @Override
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        long number = (Long) value;
        if (number > max || number < -max - 1) {
            throw new SqlException(
                    SqlState.NUMERIC_OUT_OF_RANGE, "integer out of range for type " + sqlName());
        }
        return value;
    }

    @Override
    public Kind general() {
        return INT8;
    }

    @Override
    public List<Conversion> conversions() {
        List<Conversion> all = new ArrayList<>();
        for (Kind other : List.of(INT2, INT4, INT8)) {
            if (other != this) {
                Conversion.Context context = other.binaryLength() > binaryLength()
                        ? Conversion.Context.IMPLICIT
                        : Conversion.Context.ASSIGNMENT;
                all.add(new Conversion(this, other, context, Conversion.SAME));
            }
        }
        all.add(new Conversion(
                this,
                DECIMAL,
                Conversion.Context.IMPLICIT,
                value -> BigDecimal.valueOf((Long) value)));
        all.add(new Conversion(
                this, FLOAT8, Conversion.Context.IMPLICIT, value -> ((Long) value).doubleValue()));
        all.add(new Conversion(
                this,
                BOOL,
                Conversion.Context.EXPLICIT,
                value -> (Long) value == 0 ? Boolean.FALSE : Boolean.TRUE));
        all.add(new Conversion(
                BOOL, this, Conversion.Context.EXPLICIT, value -> (Boolean) value ? 1L : 0L));
        return all;
    }

    @Override
    public List<OperatorSignature> operators() {
        if (this != INT8) {
            return List.of();
        }
        return List.of(
                infix("+", (a, b) -> checked(() -> Math.addExact((Long) a, (Long) b))),
                infix("-", (a, b) -> checked(() -> Math.subtractExact((Long) a, (Long) b))),
                infix("*", (a, b) -> checked(() -> Math.multiplyExact((Long) a, (Long) b))),
                infix("//", (a, b) -> quotient((Long) a, (Long) b)),
                infix("%", (a, b) -> (Long) a % nonZero((Long) b)),
                infix("^", (a, b) -> Powers.ofIntegers((Long) a, (Long) b)),
                infix("&", (a, b) -> (Long) a & (Long) b),
                infix("|", (a, b) -> (Long) a | (Long) b),
                infix("#", (a, b) -> (Long) a ^ (Long) b),
                infix("<<", (a, b) -> (Long) a << shift((Long) b)),
                infix(">>", (a, b) -> (Long) a >> shift((Long) b)),
                OperatorSignature.prefix("~", INT8, INT8, (a, b) -> ~(Long) a),
                OperatorSignature.infix(
                        "/",
                        INT8,
                        INT8,
                        DECIMAL,
                        (a, b) -> DecimalKind.quotient(
                                BigDecimal.valueOf((Long) a), BigDecimal.valueOf((Long) b))),
                OperatorSignature.prefix(
                        "-", INT8, INT8, (a, b) -> checked(() -> Math.negateExact((Long) a))));
    }

    private static OperatorSignature infix(String symbol, OperatorSignature.Body body) {
        return OperatorSignature.infix(symbol, INT8, INT8, INT8, body);
    }

    /** CockroachDB's {@code //} truncates towards zero. */
    private static Long quotient(long left, long right) {
        nonZero(right);
        if (left == Long.MIN_VALUE && right == -1) {
            throw DataErrors.outOfRange("integer");
        }
        return left / right;
    }

    private static int shift(long bits) {
        if (bits < 0 || bits >= Long.SIZE) {
            throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "shift argument out of range");
        }
        return (int) bits;
    }

    private static long nonZero(long divisor) {
        if (divisor == 0) {
            throw DataErrors.divisionByZero();
        }
        return divisor;
    }

    private interface LongExpression {
        long value();
    }

    private static Long checked(LongExpression expression) {
        try {
            return expression.value();
        } catch (ArithmeticException overflow) {
            throw DataErrors.outOfRange("integer");
        }
    }

    /** Sums are decimals, as in CockroachDB, so that they cannot overflow. */
    @Override
    public List<AggregateSignature> aggregates() {
        return List.of(
                AggregateSignature.decimalSum(this, false),
                AggregateSignature.decimalSum(this, true),
                AggregateSignature.fold(
                        "sum_int", this, (a, b) -> checked(() -> Math.addExact(a, b))),
                AggregateSignature.fold("bit_and", this, (a, b) -> a & b),
                AggregateSignature.fold("bit_or", this, (a, b) -> a | b),
                AggregateSignature.fold("xor_agg", this, (a, b) -> a ^ b));
    }
}
