package io.biplane.scenario.script;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Conversions between the values of a script: {@code Long}, {@code Double}, {@code Boolean} and
 * {@link Null}. A variable may also hold a {@code String}, which is parsed when an expression reads
 * it.
 */
final class Values {
    private static final Pattern INTEGER = Pattern.compile("[-+]?[0-9]+");
    private static final Pattern DOUBLE =
            Pattern.compile("[-+]?([0-9]+\\.?[0-9]*|\\.[0-9]+)(e[-+]?[0-9]+)?");

    /** Significant digits with which pgbench prints a double. */
    private static final MathContext DIGITS = new MathContext(15);

    enum Null {
        NULL
    }

    private Values() {}

    static Object parse(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        if (INTEGER.matcher(word).matches()) {
            try {
                return Long.parseLong(word);
            } catch (NumberFormatException _) {
                throw ScriptError.outOfRange("bigint out of range");
            }
        }
        if (DOUBLE.matcher(word).matches()) {
            return Double.parseDouble(word);
        }
        return switch (word) {
            case "null" -> Null.NULL;
            case "t", "true", "y", "yes", "on" -> true;
            case "f", "false", "n", "no", "off" -> false;
            default -> throw new ScriptError("22P02", "'" + text + "' is no number or boolean");
        };
    }

    /** As it is put into a statement. */
    static String text(Object value) {
        if (!(value instanceof Double real) || !Double.isFinite(real)) {
            return value.toString();
        }
        BigDecimal rounded = new BigDecimal(real).round(DIGITS).stripTrailingZeros();
        int exponent = rounded.precision() - rounded.scale() - 1;
        return exponent >= -4 && exponent < DIGITS.getPrecision()
                ? rounded.toPlainString()
                : rounded.movePointLeft(exponent).toPlainString()
                        + String.format(Locale.ROOT, "e%+03d", exponent);
    }

    /** A double is rounded, as pgbench does. */
    static long integer(Object value) {
        if (value instanceof Long whole) {
            return whole;
        }
        double rounded = Math.rint(real(value));
        if (!(rounded >= -0x1p63 && rounded < 0x1p63)) {
            throw ScriptError.outOfRange("bigint out of range");
        }
        return (long) rounded;
    }

    static double real(Object value) {
        if (value instanceof Number number) {
            return number.doubleValue();
        }
        throw new ScriptError("42804", "expected a number, found " + value);
    }

    static boolean bool(Object value) {
        if (value instanceof Boolean truth) {
            return truth;
        }
        throw new ScriptError("42804", "expected a boolean, found " + value);
    }

    /** As a condition: zero and NULL are false. */
    static boolean isTrue(Object value) {
        return value instanceof Number number ? number.doubleValue() != 0 : value.equals(true);
    }
}
