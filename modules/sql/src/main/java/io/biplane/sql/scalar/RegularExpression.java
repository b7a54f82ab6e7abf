package io.biplane.sql.scalar;

import io.biplane.sql.ast.Expr.BinaryOperator;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * The operators {@code ~ !~ ~* !~*}: whether a part of a text matches. Patterns are those of
 * {@link Pattern}, which agree with PostgreSQL's on what both know of POSIX 1003.2 and Perl, but
 * for the longest match, which makes no difference to whether there is one, and for {@code $} and
 * what stands in brackets, which are put right.
 */
public final class RegularExpression {
    /**
     * Most characters that one match may look at. Our choice: seconds for a pattern that tries all
     * ways, far above any use.
     */
    private static final int STEPS_MAX = 50_000_000;

    /** {@code [:digit:]}, or one character as {@code [.a.]} or {@code [=a=]}. */
    private static final Pattern NAMED_CLASS = Pattern.compile("\\[:(\\w*):]|\\[([.=])(.)\\2]");

    private static final String WORD_BEGIN = "[[:<:]]";
    private static final String WORD_END = "[[:>:]]";

    /** As Java spells them. Source: PostgreSQL 15 manual §9.7.3.2. */
    private static final List<String> CLASSES = List.of(
            "Alnum", "Alpha", "ASCII", "Blank", "Cntrl", "Digit", "Graph", "Lower", "Print",
            "Punct", "Space", "Upper", "XDigit");

    private RegularExpression() {}

    /** The function of {@code operator}, one of the four. */
    public static Function function(BinaryOperator operator) {
        boolean isAnyCase = operator == BinaryOperator.MATCH_ANY_CASE
                || operator == BinaryOperator.NOT_MATCH_ANY_CASE;
        boolean isNegated = operator == BinaryOperator.NOT_MATCH
                || operator == BinaryOperator.NOT_MATCH_ANY_CASE;
        int flags = isAnyCase ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0;
        return Function.infix(
                operator.symbol(),
                List.of(Kind.STRING),
                SqlType.BOOL,
                (text, pattern) -> finds((String) text, (String) pattern, flags | Pattern.DOTALL)
                        != isNegated);
    }

    private static boolean finds(String text, String pattern, int flags) {
        try {
            Matcher matcher = Pattern.compile(inJava(pattern), flags).matcher(new Counted(text));
            return matcher.find();
        } catch (PatternSyntaxException malformed) {
            throw new SqlException(
                    SqlState.INVALID_REGULAR_EXPRESSION,
                    "invalid regular expression: " + malformed.getDescription());
        } catch (StackOverflowError tooDeep) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX, "regular expression is too complex");
        }
    }

    /** In Java {@code $} also matches before a last line break; what PostgreSQL means is \\z. */
    private static String inJava(String pattern) {
        StringBuilder java = new StringBuilder(pattern.length() + 1);
        int at = 0;
        while (at < pattern.length()) {
            char c = pattern.charAt(at++);
            if (c == '\\' && at < pattern.length()) {
                java.append(c).append(pattern.charAt(at++));
            } else if (pattern.startsWith(WORD_BEGIN, at - 1)
                    || pattern.startsWith(WORD_END, at - 1)) {
                java.append(pattern.startsWith(WORD_BEGIN, at - 1) ? "\\b(?=\\w)" : "\\b(?<=\\w)");
                at += WORD_BEGIN.length() - 1;
            } else if (c == '[') {
                at = brackets(pattern, at, java.append(c));
            } else {
                java.append(c == '$' ? "\\z" : String.valueOf(c));
            }
        }
        return java.toString();
    }

    /**
     * Appends a bracket expression. In Java a further bracket nests, {@code &&} intersects, and
     * {@code [:digit:]} is five characters.
     *
     * @param from index behind its opening bracket
     * @return index behind it
     */
    private static int brackets(String pattern, int from, StringBuilder java) {
        int first = pattern.startsWith("^", from) ? from + 1 : from;
        Matcher named = NAMED_CLASS.matcher(pattern);
        int at = from;
        while (at < pattern.length()) {
            char c = pattern.charAt(at);
            if (c == ']' && at > first) {
                java.append(c);
                return at + 1;
            }
            if (c == '[' && named.region(at, pattern.length()).lookingAt()) {
                java.append(
                        named.group(1) == null
                                ? Pattern.quote(named.group(3))
                                : characterClass(named.group(1)));
                at = named.end();
            } else if (c == '\\' && at + 1 < pattern.length()) {
                java.append(pattern, at, at + 2);
                at += 2;
            } else {
                java.append("[]&".indexOf(c) < 0 ? "" : "\\").append(c);
                at++;
            }
        }
        return at;
    }

    /** Of ASCII alone, as in the modelled system, and in PostgreSQL with the collation "C". */
    private static String characterClass(String name) {
        if (name.equals("word")) {
            return "\\w";
        }
        return CLASSES.stream()
                .filter(known -> known.toLowerCase(Locale.ROOT).equals(name))
                .map(known -> "\\p{" + known + "}")
                .findFirst()
                .orElseThrow(() -> new PatternSyntaxException("invalid character class", name, -1));
    }

    /** A text that ends a match which looks at it too often. State: how often it was looked at. */
    private static final class Counted implements CharSequence {
        private final String text;
        private int steps;

        Counted(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++steps > STEPS_MAX) {
                throw new SqlException(
                        SqlState.STATEMENT_TOO_COMPLEX, "regular expression is too complex");
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
