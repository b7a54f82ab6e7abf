package io.biplane.sql.types;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** Values compared, hashed and printed, NULL included where that has a meaning. */
public final class Datums {
    /** A value of up to so many bytes is counted as part of its row or group. Our choice. */
    public static final long SMALL_BYTES = 256;

    private Datums() {}

    /** Order of two values of one kind that are not NULL: the order of their keys. */
    public static int compare(Kind kind, Object left, Object right) {
        return kind.compare(left, right);
    }

    /**
     * By code point, which is the order of UTF-8 bytes; {@code String.compareTo} orders surrogates
     * otherwise.
     */
    public static int compareText(String left, String right) {
        int length = Math.min(left.length(), right.length());
        for (int i = 0; i < length; i++) {
            char a = left.charAt(i);
            char b = right.charAt(i);
            if (a != b) {
                boolean isSurrogateA = Character.isSurrogate(a);
                return isSurrogateA == Character.isSurrogate(b)
                        ? Character.compare(a, b)
                        : isSurrogateA ? 1 : -1;
            }
        }
        return Integer.compare(left.length(), right.length());
    }

    /** An object whose {@code equals} is SQL's equality: for grouping, distinct and hash joins. */
    public static Object hashable(Object value) {
        if (value instanceof BigDecimal decimal) {
            return withoutTrailingZeros(decimal);
        }
        return value instanceof Double number && number == 0 ? (Double) 0.0 : value;
    }

    /**
     * As {@link BigDecimal#stripTrailingZeros}, which divides once per zero and so takes seconds
     * for a long number. This divides once per bit of the count of zeros.
     */
    static BigDecimal withoutTrailingZeros(BigDecimal value) {
        BigInteger digits = value.unscaledValue();
        if (digits.bitLength() < Long.SIZE) {
            return value.stripTrailingZeros();
        }
        int scale = value.scale();
        // Each trailing zero is a factor of 2 as well.
        for (int zeros = Integer.highestOneBit(digits.getLowestSetBit()); zeros > 0; zeros /= 2) {
            BigInteger[] parts = digits.divideAndRemainder(BigInteger.TEN.pow(zeros));
            if (parts[1].signum() == 0) {
                digits = parts[0];
                scale -= zeros;
            }
        }
        return new BigDecimal(digits, scale);
    }

    /** An object that equals another only if no expression can tell their values apart. */
    public static Object exact(Kind kind, Object value) {
        return value != Null.NULL && kind.hasEqualVariants()
                ? List.of(value, format(kind, value))
                : value;
    }

    /** A value, or part of one, that is larger than a number. */
    public interface Sized {
        /** About how many bytes of memory it takes. */
        long heldBytes();
    }

    /** About how many bytes of memory a value takes. */
    public static long bytesOf(Object value) {
        if (value instanceof String text) {
            return 40 + text.length();
        }
        if (value instanceof BigDecimal number) {
            return Math.max(16, number.precision() / 2);
        }
        return value instanceof Sized sized ? sized.heldBytes() : 16;
    }

    /** The value as PostgreSQL sends it in text format; NULL as the word. */
    public static String format(Kind kind, Object value) {
        return value == Null.NULL ? "NULL" : kind.format(value);
    }

    /**
     * The fewest digits that read back as a finite number, and of those the nearest. Each release
     * of Java gives the same: that of {@link Double#toString} may be a digit too long, or end in
     * another (JDK-4511638), or lie half way to the next number, which PostgreSQL does not take.
     */
    public static BigDecimal digits(double number) {
        return digits(number, Math.ulp(number), BigDecimal::doubleValue);
    }

    /**
     * The same for a type whose next number is {@code ulp} away, and that {@code read} rounds to.
     */
    static BigDecimal digits(double number, double ulp, ToDoubleFunction<BigDecimal> read) {
        BigDecimal exact = new BigDecimal(number);
        BigDecimal half = new BigDecimal(ulp).divide(BigDecimal.valueOf(2));
        for (int digits = 1; ; digits++) {
            // Below a power of two numbers lie closer, so the nearest digits may be another's.
            for (RoundingMode mode : List.of(RoundingMode.HALF_EVEN, RoundingMode.UP)) {
                BigDecimal rounded = exact.round(new MathContext(digits, mode));
                if (exact.subtract(rounded).abs().compareTo(half) < 0
                        && read.applyAsDouble(rounded) == number) {
                    return rounded.stripTrailingZeros();
                }
            }
        }
    }
}
