package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * DECIMAL: exact numbers that keep their scale. NaN and the infinities are {@code Double}s, and are
 * ordered as those of FLOAT8.
 */
final class DecimalKind extends Kind {
    /** Digits of a quotient. Source: CockroachDB's {@code DecimalCtx}, 20 digits. */
    private static final MathContext QUOTIENT = new MathContext(20, RoundingMode.HALF_UP);
    /** Bounds exponents, so that a short text cannot ask for gigabytes of digits. Our choice. */
    private static final int SCALE_MAX = 10_000;
    /** Of a declared type, whose precision has no limit. Source: PostgreSQL 15 manual §8.1.2. */
    private static final int DECLARED_SCALE_MAX = 1_000;
    /** Of a product, which doubles them. Source: the same, for digits before the point. */
    private static final int DIGITS_MAX = 131_072;
    /** Of a text, whose reading takes quadratic time: all digits, signs, point and exponent. */
    private static final int LENGTH_MAX = DIGITS_MAX + SCALE_MAX + 16;
    /** The wire's digits are of this base, four decimal ones each. Source: numeric.c. */
    private static final BigInteger WIRE_BASE = BigInteger.valueOf(10_000);

    private static final int WIRE_DIGITS = 4;
    private static final int WIRE_POSITIVE = 0x0000;
    private static final int WIRE_NEGATIVE = 0x4000;
    private static final int WIRE_NAN = 0xC000;
    private static final int WIRE_INFINITY = 0xD000;
    private static final int WIRE_MINUS_INFINITY = 0xF000;
    /** Means nothing, but is what PostgreSQL sends. */
    private static final short WIRE_INFINITY_SCALE = 32;

    private static final Pattern NOT_FINITE = Pattern.compile("(?i)nan|[+-]?inf(inity)?");

    DecimalKind() {
        super(new Entry("decimal", 1700, 1231, Category.NUMERIC), BigDecimal.class);
    }

    @Override
    public String standardName() {
        return "numeric";
    }

    @Override
    public List<String> aliases() {
        return List.of("numeric", "dec");
    }

    @Override
    public Object parse(String text) {
        String form = text.strip();
        if (NOT_FINITE.matcher(form).matches()) {
            return FLOAT8.parse(form);
        }
        if (form.length() > LENGTH_MAX) {
            throw DataErrors.outOfRange("decimal");
        }
        try {
            BigDecimal value = new BigDecimal(form);
            if (Math.abs((long) value.scale()) > SCALE_MAX) {
                throw DataErrors.outOfRange("decimal exponent");
            }
            if (value.precision() - value.scale() > DIGITS_MAX) {
                throw DataErrors.outOfRange("decimal");
            }
            return value.scale() < 0 ? value.setScale(0) : value;
        } catch (NumberFormatException malformed) {
            throw DataErrors.invalidText("decimal", text);
        }
    }

    @Override
    public String format(Object value) {
        return value instanceof BigDecimal number ? number.toPlainString() : FLOAT8.format(value);
    }

    /** Count of digits, weight of the first, sign, scale, digits. Source: {@code numeric_send}. */
    @Override
    public byte[] toBinary(Object value) {
        if (value instanceof Double special) {
            int sign =
                    special.isNaN() ? WIRE_NAN : special > 0 ? WIRE_INFINITY : WIRE_MINUS_INFINITY;
            return ByteBuffer.allocate(Short.BYTES * 4)
                    .putInt(0)
                    .putShort((short) sign)
                    .putShort(special.isNaN() ? 0 : WIRE_INFINITY_SCALE)
                    .array();
        }
        BigDecimal number = (BigDecimal) value;
        int scale = Math.max(0, number.scale());
        int fractionDigits = (scale + WIRE_DIGITS - 1) / WIRE_DIGITS;
        BigInteger rest = number.abs().setScale(fractionDigits * WIRE_DIGITS).unscaledValue();
        List<Integer> digits = new ArrayList<>();
        while (rest.signum() != 0) {
            BigInteger[] parts = rest.divideAndRemainder(WIRE_BASE);
            digits.add(parts[1].intValue());
            rest = parts[0];
        }
        int weight = digits.isEmpty() ? 0 : digits.size() - fractionDigits - 1;
        Collections.reverse(digits);
        while (!digits.isEmpty() && digits.get(digits.size() - 1) == 0) {
            digits.remove(digits.size() - 1);
        }
        ByteBuffer bytes = ByteBuffer.allocate(Short.BYTES * (4 + digits.size()))
                .putShort((short) digits.size())
                .putShort((short) weight)
                .putShort((short) (number.signum() < 0 ? WIRE_NEGATIVE : WIRE_POSITIVE))
                .putShort((short) scale);
        digits.forEach(digit -> bytes.putShort(digit.shortValue()));
        return bytes.array();
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        try {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            int count = buffer.getShort();
            int weight = buffer.getShort();
            int sign = Short.toUnsignedInt(buffer.getShort());
            int scale = buffer.getShort();
            if (sign == WIRE_NAN) {
                return Double.NaN;
            }
            if (sign == WIRE_INFINITY || sign == WIRE_MINUS_INFINITY) {
                return sign == WIRE_INFINITY ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
            }
            if (sign != WIRE_POSITIVE && sign != WIRE_NEGATIVE || scale < 0) {
                throw DataErrors.invalidBinary("decimal");
            }
            BigInteger unscaled = BigInteger.ZERO;
            for (int i = 0; i < count; i++) {
                unscaled = unscaled.multiply(WIRE_BASE).add(BigInteger.valueOf(buffer.getShort()));
            }
            BigDecimal number = new BigDecimal(unscaled, WIRE_DIGITS * (count - weight - 1))
                    .setScale(scale, RoundingMode.DOWN);
            return sign == WIRE_NEGATIVE ? number.negate() : number;
        } catch (BufferUnderflowException tooShort) {
            throw DataErrors.invalidBinary("decimal");
        }
    }

    @Override
    public int compare(Object left, Object right) {
        return left instanceof BigDecimal a && right instanceof BigDecimal b
                ? a.compareTo(b)
                : FLOAT8.compare(standIn(left), standIn(right));
    }

    /** Beside NaN or an infinity, only the sign of a finite number counts. */
    private static double standIn(Object value) {
        return value instanceof BigDecimal number ? number.signum() : (Double) value;
    }

    /** Keys lose the scale. */
    @Override
    public boolean hasCompositeKey() {
        return true;
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        if (value instanceof Double special) {
            writer.nonFiniteDecimal(special);
        } else {
            writer.decimal((BigDecimal) value);
        }
    }

    @Override
    public Object readKey(KeyReader reader) {
        return reader.decimal();
    }

    @Override
    public void writeValue(KeyWriter writer, Object value) {
        if (value instanceof Double special) {
            // A finite number has at least one byte of digits.
            writer.varint(0).bytes(new byte[0]).nonFiniteDecimal(special);
            return;
        }
        BigDecimal decimal = (BigDecimal) value;
        writer.varint(decimal.scale());
        writer.bytes(decimal.unscaledValue().toByteArray());
    }

    @Override
    public Object readValue(KeyReader reader) {
        int scale = (int) reader.varint();
        byte[] digits = reader.bytes();
        return digits.length == 0
                ? reader.decimal()
                : new BigDecimal(new BigInteger(digits), scale);
    }

    /** Digits in all, as far as 15 bits hold them, and behind the point. */
    @Override
    public int modifier(int width, int scale) {
        return Math.min(width, Short.MAX_VALUE) << Short.SIZE | scale;
    }

    @Override
    public String standardName(int modifier) {
        int numbers = modifier - MODIFIER_OFFSET;
        return numbers <= 0
                ? standardName()
                : standardName() + "(" + (numbers >> Short.SIZE) + "," + (numbers & 0xFFFF) + ")";
    }

    @Override
    public Optional<SqlType> withModifiers(List<Integer> modifiers) {
        int width = modifiers.get(0);
        int scale = modifiers.size() > 1 ? modifiers.get(1) : 0;
        return width > 0 && scale <= Math.min(width, DECLARED_SCALE_MAX)
                ? Optional.of(new SqlType(this, width, scale))
                : Optional.empty();
    }

    @Override
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        if (type.width() == 0) {
            return value;
        }
        if (value instanceof Double special) {
            if (special.isInfinite()) {
                throw new SqlException(
                        SqlState.NUMERIC_OUT_OF_RANGE,
                        "type " + type + " cannot hold an infinite value");
            }
            return value;
        }
        BigDecimal scaled = ((BigDecimal) value).setScale(type.scale(), RoundingMode.HALF_UP);
        if (scaled.precision() > type.width()) {
            throw new SqlException(
                    SqlState.NUMERIC_OUT_OF_RANGE,
                    "value with precision " + scaled.precision() + ", scale " + scaled.scale()
                            + " must round to a value of type " + type);
        }
        return scaled;
    }

    @Override
    public List<Conversion> conversions() {
        return List.of(
                new Conversion(this, INT8, Conversion.Context.ASSIGNMENT, DecimalKind::toLong),
                new Conversion(this, INT4, Conversion.Context.ASSIGNMENT, DecimalKind::toLong),
                new Conversion(this, INT2, Conversion.Context.ASSIGNMENT, DecimalKind::toLong),
                new Conversion(
                        this,
                        FLOAT8,
                        Conversion.Context.IMPLICIT,
                        value -> ((Number) value).doubleValue()));
    }

    /** Rounds half away from zero. */
    private static Object toLong(Object value) {
        if (value instanceof Double special) {
            throw SqlError.unsupported(
                            "converting " + FLOAT8.format(special) + " to an integer",
                            "Use NULLIF to leave it out.",
                            0)
                    .toException();
        }
        try {
            return ((BigDecimal) value).setScale(0, RoundingMode.HALF_UP).longValueExact();
        } catch (ArithmeticException tooLarge) {
            throw DataErrors.outOfRange("integer");
        }
    }

    @Override
    public List<OperatorSignature> operators() {
        return List.of(
                infix("+", (a, b) -> ((BigDecimal) a).add((BigDecimal) b)),
                infix("-", (a, b) -> ((BigDecimal) a).subtract((BigDecimal) b)),
                infix("*", (a, b) -> product((BigDecimal) a, (BigDecimal) b)),
                infix("/", (a, b) -> quotient((BigDecimal) a, (BigDecimal) b)),
                infix(
                        "//",
                        (a, b) -> ((BigDecimal) a)
                                .divideToIntegralValue(nonZero((BigDecimal) b))
                                .setScale(0, RoundingMode.UNNECESSARY)),
                infix("%", (a, b) -> ((BigDecimal) a).remainder(nonZero((BigDecimal) b))),
                OperatorSignature.infix("^", this, this, this, Powers::ofDecimals),
                OperatorSignature.prefix(
                        "-",
                        this,
                        this,
                        (a, b) -> a instanceof BigDecimal number
                                ? number.negate()
                                : (Object) (-(Double) a)));
    }

    private static BigDecimal product(BigDecimal left, BigDecimal right) {
        if (left.precision() + right.precision() > DIGITS_MAX
                || left.scale() + right.scale() > DIGITS_MAX) {
            throw DataErrors.outOfRange("decimal");
        }
        return left.multiply(right);
    }

    private static OperatorSignature infix(String symbol, OperatorSignature.Body body) {
        return OperatorSignature.infix(
                symbol,
                DECIMAL,
                DECIMAL,
                DECIMAL,
                (a, b) -> a instanceof Double || b instanceof Double
                        ? nonFinite(symbol, a, b)
                        : body.apply(a, b));
    }

    /** Arithmetic with NaN or an infinity on at least one side. */
    static Object nonFinite(String symbol, Object left, Object right) {
        double a = standIn(left);
        double b = standIn(right);
        double result = switch (symbol) {
            case "+" -> a + b;
            case "-" -> a - b;
            case "*" -> a * b;
            default -> {
                if (b == 0 && !Double.isNaN(a)) {
                    throw DataErrors.divisionByZero();
                }
                yield symbol.equals("%") ? a % b : a / b;
            }
        };
        if (!Double.isFinite(result)) {
            return result;
        }
        return symbol.equals("%") ? left : BigDecimal.ZERO;
    }

    /** Exact if 20 digits are enough, then without trailing zeros; otherwise 20 digits. */
    static BigDecimal quotient(BigDecimal left, BigDecimal right) {
        BigDecimal quotient = left.divide(nonZero(right), QUOTIENT).stripTrailingZeros();
        return quotient.scale() < 0 ? quotient.setScale(0) : quotient;
    }

    private static BigDecimal nonZero(BigDecimal divisor) {
        if (divisor.signum() == 0) {
            throw DataErrors.divisionByZero();
        }
        return divisor;
    }

    @Override
    public List<AggregateSignature> aggregates() {
        return List.of(
                AggregateSignature.decimalSum(this, false),
                AggregateSignature.decimalSum(this, true));
    }
}
