package io.biplane.sql.scalar;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;

/**
 * The operators {@code ~ !~ ~* !~*}: whether a part of a text matches. Patterns are those of RE2,
 * as in the modelled system: there are no back references, and nothing looks ahead or behind.
 */
public final class RegularExpression {
    /**
     * Of a pattern. RE2/J recurses by its operators, and what overflows a stack differs from one
     * moment to the next. Our choice: all that is smaller fits into 640 KiB, of the usual 1 MiB.
     */
    private static final int SIZE_MAX = 4_000;

    /** What counts beside a character, which counts one: as measured by the stack that it takes. */
    private static final int OPERATOR_SIZE = 4;

    private static final int OPTIONAL_REPETITION_SIZE = 6;

    private static final List<String> OPERATORS =
            List.of("(", ")", "|", "*", "+", "?", "^", "$", "\\A", "\\z", "\\b", "\\B");

    /** That size times the length of the text. Our choice: seconds, far above any use. */
    private static final long STEPS_MAX = 200_000_000;

    /** Characters that one call may read. Our choice: the longest text four times. */
    private static final long READS_MAX = 64L << 20;

    /** {@link Steps} for reading a character, and more for each unit of size. Our choice. */
    private static final long READ_STEPS = 30;

    private static final long SIZE_STEPS = 3;

    private static final String BOUNDARY = "\\[\\[:[<>]:]]";

    private static final String FLAGS = "\\(\\?[a-zA-Z-]*+\\)";

    /** What a repetition behind it does not apply to. */
    private static final Predicate<String> NO_OPERAND =
            java.util.regex.Pattern.compile("[*+?]|\\\\Q\\\\E|" + FLAGS).asMatchPredicate();

    private static final Predicate<String> IGNORES_CASE =
            java.util.regex.Pattern.compile("\\(\\?[a-zA-Z]*i").asPredicate();

    private static final java.util.regex.Pattern CHARACTER =
            java.util.regex.Pattern.compile("(?s)\\\\x\\{0*(\\p{XDigit}{1,6})}|\\\\?(.)");

    /** Old Cyrillic letters, of which RE2/J 1.8 looks for the other cases without an end. */
    private static final int UNFOLDABLE_FIRST = 0x1C80;

    private static final int UNFOLDABLE_LAST = 0x1C88;

    /**
     * Quoted text, an escape, flags, a class in brackets, a counted repetition, or one character.
     */
    private static final java.util.regex.Pattern TOKEN = java.util.regex.Pattern.compile(
            "(?s)\\\\Q.*?(?:\\\\E|\\z)|\\\\[xpP]\\{\\w*+}|\\\\.|" + FLAGS + "|" + BOUNDARY
                    + "|\\[\\^?+]?+(?:\\[:\\^?\\w*+:]|\\[[.=].[.=]]|\\\\.|[^]])*+]"
                    + "|\\{(\\d{1,4})(?:,(\\d{1,4})?)?}|.");

    private RegularExpression() {}

    /** The function of {@code operator}, one of the four. */
    public static Function function(BinaryOperator operator) {
        boolean isAnyCase = operator == BinaryOperator.MATCH_ANY_CASE
                || operator == BinaryOperator.NOT_MATCH_ANY_CASE;
        boolean isNegated = operator == BinaryOperator.NOT_MATCH
                || operator == BinaryOperator.NOT_MATCH_ANY_CASE;
        int flags = Pattern.DOTALL | (isAnyCase ? Pattern.CASE_INSENSITIVE : 0);
        LastPattern last = new LastPattern();
        return Function.meteredInfix(
                operator.symbol(),
                List.of(Kind.STRING),
                SqlType.BOOL,
                (a, steps) -> last.compiled((String) a[1], flags)
                                .matcher((String) a[0], steps)
                                .find()
                        != isNegated);
    }

    /** A pattern that is ready for texts. */
    record Compiled(String source, Pattern pattern, long size) {
        Matcher matcher(String text, LongConsumer steps) {
            requireAtMost(STEPS_MAX, size * text.length());
            // For compiling it, whether or not the cache had it: other simulations share that.
            steps.accept(READ_STEPS * size);
            return pattern.matcher(new MeteredText(text, READ_STEPS + SIZE_STEPS * size, steps));
        }
    }

    /** Charges for each character that is read. A search for all matches may read each often. */
    private static final class MeteredText implements CharSequence {
        private final String text;
        private final long readSteps;
        private final LongConsumer steps;
        private long readCount;

        MeteredText(String text, long readSteps, LongConsumer steps) {
            this.text = text;
            this.readSteps = readSteps;
            this.steps = steps;
        }

        @Override
        public char charAt(int index) {
            // Also for expressions whose steps nobody counts, such as the default of a new column.
            requireAtMost(READS_MAX, ++readCount);
            steps.accept(readSteps);
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** All rows mostly meet one pattern. Simulations on other threads may share a function. */
    static final class LastPattern {
        private volatile Compiled last;

        Compiled compiled(String source, int flags) {
            Compiled known = last;
            if (known == null
                    || !known.source().equals(source)
                    || known.pattern().flags() != flags) {
                known = compile(source, flags);
                last = known;
            }
            return known;
        }
    }

    private static Compiled compile(String pattern, int flags) {
        requireAtMost(SIZE_MAX, pattern.length());
        List<MatchResult> tokens = TOKEN.matcher(pattern).results().toList();
        long size = size(tokens);
        if ((flags & Pattern.CASE_INSENSITIVE) != 0 || IGNORES_CASE.test(pattern)) {
            tokens.forEach(token -> requireFoldable(token.group()));
        }
        StringBuilder inRe2 = new StringBuilder();
        tokens.forEach(token -> inRe2.append(inRe2(token.group())));
        try {
            return new Compiled(pattern, Pattern.compile(inRe2.toString(), flags), size);
        } catch (PatternSyntaxException malformed) {
            throw new SqlException(
                    SqlState.INVALID_REGULAR_EXPRESSION,
                    "invalid regular expression: " + malformed.getDescription());
        }
    }

    /**
     * What PostgreSQL knows beside RE2: a character as {@code [.a.]} or {@code [=a=]}, and the ends
     * of a word, which RE2 does not tell apart. Source: PostgreSQL 15 manual §9.7.3.2.
     */
    private static String inRe2(String token) {
        if (!token.startsWith("[")) {
            return token;
        }
        return token.matches(BOUNDARY)
                ? "\\b"
                : token.replaceAll("(?<!^)\\[([.=])(\\P{Punct})\\1]", "$2")
                        .replaceAll("(?<!^)\\[([.=])(\\p{Punct})\\1]", "\\\\$2");
    }

    private static void requireFoldable(String token) {
        int[] points = CHARACTER
                .matcher(token)
                .results()
                .mapToInt(one -> one.group(1) == null
                        ? one.group(2).codePointAt(0)
                        : Integer.parseInt(one.group(1), 16))
                .toArray();
        for (int i = 0; i < points.length; i++) {
            boolean isRange = i + 2 < points.length && points[i + 1] == '-';
            int last = isRange ? Math.max(points[i], points[i + 2]) : points[i];
            if (points[i] <= UNFOLDABLE_LAST && last >= UNFOLDABLE_FIRST) {
                throw SqlError.unsupported(
                                "a regular expression that ignores the case of U+1C80 to U+1C88",
                                "Use ~, or leave these out of the range.",
                                0)
                        .toException();
            }
        }
    }

    /** With each counted repetition written out. */
    private static long size(List<MatchResult> tokens) {
        Deque<Long> groupStarts = new ArrayDeque<>();
        long size = 0;
        long lastStart = 0;
        for (MatchResult token : tokens) {
            String text = inRe2(token.group());
            if (token.group(1) == null) {
                if (text.equals("(")) {
                    groupStarts.push(size);
                }
                if (text.equals(")") && !groupStarts.isEmpty()) {
                    lastStart = groupStarts.pop();
                } else if (!NO_OPERAND.test(text)) {
                    lastStart = size;
                }
                size += OPERATORS.contains(text)
                        ? OPERATOR_SIZE
                        : text.startsWith("\\Q") ? text.length() : 1;
            } else {
                long least = Long.parseLong(token.group(1));
                long most = token.group(2) == null ? least : Long.parseLong(token.group(2));
                size += (size - lastStart) * Math.max(0, most - 1)
                        + OPTIONAL_REPETITION_SIZE * Math.max(1, most - least);
            }
            requireAtMost(SIZE_MAX, size);
        }
        return size;
    }

    private static void requireAtMost(long most, long count) {
        if (count > most) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX, "regular expression is too complex");
        }
    }
}
