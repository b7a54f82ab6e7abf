package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.style.TextStyle;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * FLOAT4. Values are the {@code Double}s that equal a {@code float}, stored and ordered as FLOAT8.
 * Source: PostgreSQL's {@code float4in} and {@code float4recv}.
 */
@NullMarked
final class RealKind extends Kind {
    /** Decimal digits that every value has. Source: C's {@code FLT_DIG}. */
    private static final int DIGITS = 6;

    RealKind() {
        super(new Entry("float4", 700, 1021, Category.NUMERIC), Double.class);
    }

    @Override
    public String standardName() {
        return "real";
    }

    @Override
    public List<String> aliases() {
        return List.of("real");
    }

    /** Rounded once, from the text: by way of a FLOAT8 it would be rounded twice. */
    @Override
    public Object parse(String text) {
        double wide = (Double) FLOAT8.parse(text);
        if (text.chars().noneMatch(Character::isDigit)) {
            return wide;
        }
        float narrow = Float.parseFloat(text.strip());
        if (Float.isInfinite(narrow) || narrow == 0 && wide != 0) {
            throw DataErrors.outOfRange(sqlName());
        }
        return (double) narrow;
    }

    @Override
    public String format(Object value) {
        double number = (Double) value;
        if (number == 0 || !Double.isFinite(number)) {
            return FLOAT8.format(value);
        }
        BigDecimal digits = Datums.digits(number, Math.ulp((float) number), BigDecimal::floatValue);
        return FloatKind.text(digits, DIGITS - 1);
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
        return FloatKind.rounded((Double) value, DIGITS, style).orElseGet(() -> format(value));
    }

    @Override
    public Float toJava(Object value) {
        return ((Double) value).floatValue();
    }

    @Override
    public byte[] toBinary(Object value) {
        return ByteBuffer.allocate(Float.BYTES).putFloat(toJava(value)).array();
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        if (bytes.length != Float.BYTES) {
            throw DataErrors.invalidBinary(sqlName());
        }
        return (double) ByteBuffer.wrap(bytes).getFloat();
    }

    @Override
    public int binaryLength() {
        return Float.BYTES;
    }

    @Override
    public int compare(Object left, Object right) {
        return FLOAT8.compare(left, right);
    }

    @Override
    public boolean hasCompositeKey() {
        return true;
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        FLOAT8.writeKey(writer, value);
    }

    @Override
    public Object readKey(KeyReader reader) {
        return FLOAT8.readKey(reader);
    }

    @Override
    public void writeValue(KeyWriter writer, Object value) {
        FLOAT8.writeValue(writer, value);
    }

    @Override
    public Object readValue(KeyReader reader) {
        return FLOAT8.readValue(reader);
    }

    @Override
    public Kind general() {
        return FLOAT8;
    }

    @Override
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        return narrow(value);
    }

    /** The nearest value; 22003 if that is zero or infinite and {@code value} is not. */
    static Double narrow(Object value) {
        double wide = (Double) value;
        float narrow = (float) wide;
        if (Float.isInfinite(narrow) && Double.isFinite(wide) || narrow == 0 && wide != 0) {
            throw DataErrors.outOfRange("float4");
        }
        return (double) narrow;
    }

    @Override
    public List<Conversion> conversions() {
        Conversion.Context assignment = Conversion.Context.ASSIGNMENT;
        Conversion.Context implicit = Conversion.Context.IMPLICIT;
        List<Conversion> all = new ArrayList<>(List.of(
                // Not SAME: a FLOAT8 prints more digits.
                new Conversion(this, FLOAT8, implicit, value -> value),
                new Conversion(FLOAT8, this, assignment, RealKind::narrow),
                new Conversion(DECIMAL, this, implicit, value -> parse(DECIMAL.format(value))),
                new Conversion(this, DECIMAL, assignment, value -> DECIMAL.parse(format(value)))));
        for (Kind integer : List.of(INT2, INT4, INT8)) {
            all.add(new Conversion(
                    integer, this, implicit, value -> (double) ((Long) value).floatValue()));
            all.add(new Conversion(this, integer, assignment, FloatKind::toLong));
        }
        return all;
    }

    /** Those of FLOAT8 that PostgreSQL has for FLOAT4, with the result rounded. */
    @Override
    public List<OperatorSignature> operators() {
        return FLOAT8.operators().stream()
                .filter(wide -> List.of("+", "-", "*", "/").contains(wide.symbol()))
                .map(wide -> new OperatorSignature(
                        wide.symbol(),
                        wide.left().map(left -> this),
                        this,
                        this,
                        true,
                        (a, b) -> narrow(wide.body().apply(a, b))))
                .toList();
    }

    @Override
    public List<AggregateSignature> aggregates() {
        return List.of(
                AggregateSignature.floatSum(this, false), AggregateSignature.floatSum(this, true));
    }
}
