package io.biplane.sql.types;

import java.math.BigDecimal;
import java.util.List;

/** Values compared, hashed and printed, NULL included where that has a meaning. */
public final class Datums {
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
            return decimal.signum() == 0 ? BigDecimal.ZERO : decimal.stripTrailingZeros();
        }
        return value instanceof Double number && number == 0 ? (Double) 0.0 : value;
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
        return value instanceof Sized sized ? sized.heldBytes() : 16;
    }

    /** The value as PostgreSQL sends it in text format; NULL as the word. */
    public static String format(Kind kind, Object value) {
        return value == Null.NULL ? "NULL" : kind.format(value);
    }
}
