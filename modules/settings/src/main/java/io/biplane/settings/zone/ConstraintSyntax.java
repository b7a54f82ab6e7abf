package io.biplane.settings.zone;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and prints constraints and lease preferences. Bad text throws
 * {@link IllegalArgumentException} with a message for the user.
 *
 * <pre>
 * [+region=a, -zone=a1]                        every replica
 * {+region=a: 2, "+region=b,+zone=b1": 1}      so many replicas each
 * [[+zone=a1], [+region=a]]                    lease preferences, the best first
 * </pre>
 */
final class ConstraintSyntax {
    private static final Pattern CONSTRAINT =
            Pattern.compile("([+-])([\\w./-]+)=([^\\s,=:\"'\\[\\]{}]+)");
    private static final Pattern COUNTED = Pattern.compile("([^:]+):\\s*([1-9]\\d{0,8})");

    private ConstraintSyntax() {}

    static List<Conjunction> constraints(String text) {
        if (!text.strip().startsWith("{")) {
            List<Constraint> all = list(text);
            return all.isEmpty() ? List.of() : List.of(new Conjunction(all, Conjunction.ALL));
        }
        return items(text, "{", "}").stream().map(ConstraintSyntax::counted).toList();
    }

    static List<Conjunction> leasePreferences(String text) {
        return items(text, "[", "]").stream()
                .map(item -> new Conjunction(nonEmptyList(item), Conjunction.ALL))
                .toList();
    }

    private static List<Constraint> nonEmptyList(String text) {
        List<Constraint> constraints = list(text);
        if (constraints.isEmpty()) {
            throw new IllegalArgumentException("every entry must include at least one constraint");
        }
        return constraints;
    }

    private static Conjunction counted(String item) {
        Matcher parts = COUNTED.matcher(item);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "\"" + item + "\" needs a number of replicas above 0 after a colon");
        }
        return new Conjunction(
                nonEmptyList("[" + unquoted(parts.group(1).strip()) + "]"),
                Integer.parseInt(parts.group(2)));
    }

    private static List<Constraint> list(String text) {
        return items(text, "[", "]").stream().map(ConstraintSyntax::constraint).toList();
    }

    private static Constraint constraint(String item) {
        Matcher parts = CONSTRAINT.matcher(unquoted(item));
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "constraint \"" + unquoted(item) + "\" is not +key=value or -key=value");
        }
        return new Constraint(parts.group(1).equals("+"), parts.group(2), parts.group(3));
    }

    private static String unquoted(String text) {
        boolean isQuoted = text.length() >= 2
                && isQuote(text.charAt(0))
                && text.charAt(text.length() - 1) == text.charAt(0);
        return isQuoted ? text.substring(1, text.length() - 1) : text;
    }

    private static boolean isQuote(char c) {
        return c == '"' || c == '\'';
    }

    /** What stands between the brackets, cut at the commas outside quotes and inner brackets. */
    private static List<String> items(String text, String open, String close) {
        String whole = text.strip();
        if (!whole.startsWith(open) || !whole.endsWith(close)) {
            throw new IllegalArgumentException(
                    "\"" + whole + "\" is not enclosed in " + open + " and " + close);
        }
        String inner = whole.substring(1, whole.length() - 1);
        if (inner.isBlank()) {
            return List.of();
        }
        List<String> items = new ArrayList<>();
        int start = 0;
        boolean isNested = false;
        boolean isQuoted = false;
        for (int i = 0; i < inner.length(); i++) {
            char c = inner.charAt(i);
            isQuoted ^= isQuote(c);
            isNested = c == '[' || (isNested && c != ']');
            if (c == ',' && !isNested && !isQuoted) {
                items.add(inner.substring(start, i).strip());
                start = i + 1;
            }
        }
        items.add(inner.substring(start).strip());
        return items;
    }

    static String printConstraints(List<Conjunction> conjunctions) {
        if (conjunctions.isEmpty() || conjunctions.get(0).replicas() == Conjunction.ALL) {
            return conjunctions.isEmpty() ? "[]" : printList(conjunctions.get(0));
        }
        return conjunctions.stream()
                .map(ConstraintSyntax::printCounted)
                .collect(joining(", ", "{", "}"));
    }

    private static String printCounted(Conjunction conjunction) {
        String key =
                conjunction.constraints().stream().map(Constraint::toString).collect(joining(","));
        return (conjunction.constraints().size() == 1 ? key : '"' + key + '"') + ": "
                + conjunction.replicas();
    }

    static String printLeasePreferences(List<Conjunction> preferences) {
        return preferences.stream()
                .map(ConstraintSyntax::printList)
                .collect(joining(", ", "[", "]"));
    }

    private static String printList(Conjunction conjunction) {
        return conjunction.constraints().stream()
                .map(Constraint::toString)
                .collect(joining(", ", "[", "]"));
    }
}
