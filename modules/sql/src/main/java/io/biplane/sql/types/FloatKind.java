package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.style.TextStyle;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** FLOAT8. NaN is lowest and equals itself. Source: CockroachDB "FLOAT" page. */
final class FloatKind extends Kind {
    /** Exponents that are written out. Source: PostgreSQL's {@code double_to_shortest_decimal}. */
    private static final int PLAIN_EXPONENT_MIN = -4;

    private static final int PLAIN_EXPONENT_MAX = 14;

    FloatKind() {
        super(new Entry("float8", 701, 1022, Category.NUMERIC), Double.class);
    }

    @Override
    public String standardName() {
        return "double precision";
    }

    @Override
    public List<String> aliases() {
        return List.of("float");
    }

    @Override
    public Object parse(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        return switch (word) {
            case "nan" -> Double.NaN;
            case "inf", "+inf", "infinity", "+infinity" -> Double.POSITIVE_INFINITY;
            case "-inf", "-infinity" -> Double.NEGATIVE_INFINITY;
            default -> {
                if (!word.matches("[+-]?([0-9]++\\.?+[0-9]*+|\\.[0-9]+)(e[+-]?[0-9]+)?")) {
                    throw DataErrors.invalidText("float8", text);
                }
                yield Double.valueOf(word);
            }
        };
    }

    /** Shortest digits that read back as the same number, without {@code .0}. */
    @Override
    public String format(Object value) {
        double number = (Double) value;
        if (Double.isNaN(number)) {
            return "NaN";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "Infinity" : "-Infinity";
        }
        if (number == 0) {
            return 1 / number > 0 ? "0" : "-0";
        }
        return text(Datums.digits(number), PLAIN_EXPONENT_MAX);
    }

    static String text(BigDecimal shortest, int plainExponentMax) {
        int exponent = shortest.precision() - shortest.scale() - 1;
        if (exponent >= PLAIN_EXPONENT_MIN && exponent <= plainExponentMax) {
            return shortest.toPlainString();
        }
        String digits = shortest.unscaledValue().abs().toString();
        StringBuilder text =
                new StringBuilder(shortest.signum() < 0 ? "-" : "").append(digits.charAt(0));
        if (digits.length() > 1) {
            text.append('.').append(digits, 1, digits.length());
        }
        text.append('e').append(exponent < 0 ? '-' : '+');
        int power = Math.abs(exponent);
        return text.append(power < 10 ? "0" : "").append(power).toString();
    }

    @Override
    public boolean isStyled() {
        return true;
    }

    @Override
    public boolean isReadByStyle() {
        return false;
    }

    @Override
    public String format(Object value, TextStyle style) {
        return rounded((Double) value, PLAIN_EXPONENT_MAX + 1, style)
                .orElseGet(() -> format(value));
    }

    /** With {@code extra_float_digits} of 0 or less, so many digits more than {@code usual}. */
    static Optional<String> rounded(double number, int usual, TextStyle style) {
        int extra = style.settings().extraFloatDigits();
        if (extra > 0 || number == 0 || !Double.isFinite(number)) {
            return Optional.empty();
        }
        MathContext digits = new MathContext(Math.max(1, usual + extra), RoundingMode.HALF_EVEN);
        return Optional.of(text(
                new BigDecimal(number).round(digits).stripTrailingZeros(),
                digits.getPrecision() - 1));
    }

    @Override
    public byte[] toBinary(Object value) {
        return ByteBuffer.allocate(Double.BYTES).putDouble((Double) value).array();
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        if (bytes.length != Double.BYTES) {
            throw DataErrors.invalidBinary("float8");
        }
        return ByteBuffer.wrap(bytes).getDouble();
    }

    @Override
    public int binaryLength() {
        return Double.BYTES;
    }

    /** Negative zero equals zero. */
    @Override
    public int compare(Object leftValue, Object rightValue) {
        double left = (Double) leftValue;
        double right = (Double) rightValue;
        if (left < right) {
            return -1;
        }
        if (left > right) {
            return 1;
        }
        return left == right ? 0 : Boolean.compare(Double.isNaN(right), Double.isNaN(left));
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        writer.float8((Double) value);
    }

    @Override
    public Object readKey(KeyReader reader) {
        return reader.float8();
    }

    /** All bits, because keys lose the sign of zero. */
    @Override
    public void writeValue(KeyWriter writer, Object value) {
        writer.varint(Double.doubleToLongBits((Double) value));
    }

    @Override
    public Object readValue(KeyReader reader) {
        return Double.longBitsToDouble(reader.varint());
    }

    @Override
    public List<Conversion> conversions() {
        return List.of(
                new Conversion(this, INT8, Conversion.Context.ASSIGNMENT, FloatKind::toLong),
                new Conversion(this, INT4, Conversion.Context.ASSIGNMENT, FloatKind::toLong),
                new Conversion(this, INT2, Conversion.Context.ASSIGNMENT, FloatKind::toLong),
                new Conversion(this, DECIMAL, Conversion.Context.ASSIGNMENT, FloatKind::toDecimal));
    }

    /** Rounds half to even. */
    static Object toLong(Object value) {
        double rounded = Math.rint((Double) value);
        if (!(rounded >= -0x1p63 && rounded < 0x1p63)) {
            throw DataErrors.outOfRange("integer");
        }
        return (long) rounded;
    }

    private static Object toDecimal(Object value) {
        double number = (Double) value;
        if (!Double.isFinite(number)) {
            return value;
        }
        BigDecimal digits = Datums.digits(number);
        return digits.setScale(Math.max(0, digits.scale()));
    }

    @Override
    public List<OperatorSignature> operators() {
        return List.of(
                infix("+", (a, b) -> (Double) a + (Double) b),
                infix("-", (a, b) -> (Double) a - (Double) b),
                infix("*", (a, b) -> (Double) a * (Double) b),
                infix("/", (a, b) -> quotient((Double) a, (Double) b)),
                infix("//", (a, b) -> truncated((Double) a / nonZero((Double) b))),
                infix("%", (a, b) -> (Double) a % nonZero((Double) b)),
                infix("^", (a, b) -> Powers.ofFloats((Double) a, (Double) b)),
                OperatorSignature.prefix("-", this, this, (a, b) -> -(Double) a));
    }

    private static OperatorSignature infix(String symbol, OperatorSignature.Body body) {
        return OperatorSignature.infix(symbol, FLOAT8, FLOAT8, FLOAT8, body);
    }

    private static double quotient(double dividend, double divisor) {
        return Double.isNaN(dividend) ? dividend : dividend / nonZero(divisor);
    }

    private static double truncated(double value) {
        return value < 0 ? Math.ceil(value) : Math.floor(value);
    }

    private static double nonZero(double divisor) {
        if (divisor == 0) {
            throw DataErrors.divisionByZero();
        }
        return divisor;
    }

    @Override
    public List<AggregateSignature> aggregates() {
        return List.of(
                AggregateSignature.floatSum(this, false), AggregateSignature.floatSum(this, true));
    }

    /** Keys lose the sign of zero. */
    @Override
    public boolean hasCompositeKey() {
        return true;
    }
}
