package io.biplane.sql.scalar;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * LIKE: {@code %} any text, {@code _} one code point, backslash escapes. Takes as many steps as
 * text and pattern are long. Only what has a {@code _} between two {@code %} may take their
 * product, and is given up (54001).
 */
public final class LikePattern {
    /** In a part of a pattern: {@code _}. */
    private static final int ANY = -1;

    /** For one text. Our choice: as for regular expressions, far above any use. */
    private static final long STEPS_MAX = 200_000_000;

    private LikePattern() {}

    /** The operator; ILIKE compares in lower case. */
    public static Function function(boolean isCaseInsensitive) {
        if (isCaseInsensitive) {
            return Function.meteredInfix(
                    "ILIKE",
                    List.of(Kind.STRING),
                    SqlType.BOOL,
                    (a, meter) -> matches(lower(a[0]), lower(a[1]), meter));
        }
        return Function.meteredInfix(
                "LIKE",
                List.of(Kind.STRING),
                SqlType.BOOL,
                (a, meter) -> matches((String) a[0], (String) a[1], meter));
    }

    /** The text that everything {@code pattern} matches begins with. */
    public static String prefix(String pattern) {
        int end = 0;
        while (end < pattern.length() && "%_\\".indexOf(pattern.charAt(end)) < 0) {
            end++;
        }
        return pattern.substring(0, end);
    }

    /**
     * The least text above all that begin with {@code prefix}, which is not empty; none if there is
     * nothing above.
     */
    public static Optional<String> after(String prefix) {
        int[] points = prefix.codePoints().toArray();
        int last = points.length - 1;
        while (last >= 0 && points[last] == Character.MAX_CODE_POINT) {
            last--;
        }
        if (last < 0) {
            return Optional.empty();
        }
        // Surrogates are no characters.
        boolean isBelowGap = points[last] + 1 == Character.MIN_SURROGATE;
        points[last] = isBelowGap ? Character.MAX_SURROGATE + 1 : points[last] + 1;
        return Optional.of(new String(points, 0, last + 1));
    }

    private static String lower(Object text) {
        return Builtins.lower((String) text);
    }

    /**
     * The first part stands at the beginning and the last at the end. Each between them is taken
     * where it first stands, which leaves the most room to those behind it.
     */
    static boolean matches(String text, String pattern, LongConsumer meter) {
        List<int[]> parts = parts(pattern.codePoints().toArray());
        Subject subject = new Subject(text.codePoints().toArray(), meter);
        int[] first = parts.get(0);
        int[] last = parts.get(parts.size() - 1);
        int end = subject.text.length - last.length;
        if (parts.size() == 1) {
            return end == 0 && subject.has(first, 0);
        }
        if (end < first.length || !subject.has(first, 0) || !subject.has(last, end)) {
            return false;
        }
        int at = first.length;
        for (int[] part : parts.subList(1, parts.size() - 1)) {
            int found = subject.find(part, at, end);
            if (found < 0) {
                return false;
            }
            at = found + part.length;
        }
        return true;
    }

    /** What stands before, between and behind the {@code %}, without escapes; at least one. */
    private static List<int[]> parts(int[] pattern) {
        List<int[]> parts = new ArrayList<>();
        int[] part = new int[pattern.length];
        int length = 0;
        int at = 0;
        while (at < pattern.length) {
            int next = pattern[at++];
            if (next == '%') {
                // Several in a row are as one.
                if (length > 0 || parts.isEmpty()) {
                    parts.add(Arrays.copyOf(part, length));
                }
                length = 0;
            } else if (next != '\\') {
                part[length++] = next == '_' ? ANY : next;
            } else if (at < pattern.length) {
                part[length++] = pattern[at++];
            } else {
                throw new SqlException(
                        SqlState.INVALID_ESCAPE_SEQUENCE,
                        "LIKE pattern must not end with escape character");
            }
        }
        parts.add(Arrays.copyOf(part, length));
        return parts;
    }

    /** A text in which parts are looked for. */
    private static final class Subject {
        private final int[] text;
        private final LongConsumer meter;

        /** Code points that were compared one place after the other. */
        private long steps;

        Subject(int[] text, LongConsumer meter) {
            this.meter = meter;
            this.text = text;
        }

        /** As {@link TextSearch#find}, which cannot take a part with {@code _}. */
        int find(int[] part, int from, int to) {
            if (Arrays.stream(part).noneMatch(point -> point == ANY)) {
                return new TextSearch(part).find(text, from, to);
            }
            for (int at = from; at + part.length <= to; at++) {
                if (has(part, at)) {
                    return at;
                }
            }
            return -1;
        }

        boolean has(int[] part, int at) {
            int length = 0;
            while (length < part.length
                    && (part[length] == ANY || part[length] == text[at + length])) {
                length++;
            }
            steps += length;
            meter.accept(length);
            if (steps > STEPS_MAX) {
                throw new SqlException(
                        SqlState.STATEMENT_TOO_COMPLEX, "LIKE pattern is too complex");
            }
            return length == part.length;
        }
    }
}
