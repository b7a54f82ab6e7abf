package io.biplane.scenario.language.syntax;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Writes a tree as YAML that reads back to the same tree: block style outside, flow style for small
 * lists.
 */
public final class TreeWriter {
    /** Text that needs no quotes anywhere, flow lists included. */
    private static final Pattern PLAIN =
            Pattern.compile("[A-Za-z0-9<(/.+-][A-Za-z0-9_ ./()<>=%±µ#@+-]*(?<! )");

    private static final Pattern SPECIAL = Pattern.compile(
            "-.*|.* #.*|null|NULL|true|false|[-+]?[0-9.]+([eE][-+]?[0-9]+)?|.*\\s-|-");

    private TreeWriter() {}

    /** The text, with a line end at its end. */
    public static String write(Tree tree) {
        StringBuilder out = new StringBuilder();
        block(tree, 0, out);
        return out.toString();
    }

    private static void block(Tree tree, int indent, StringBuilder out) {
        if (tree instanceof Tree.Mapping mapping && !mapping.entries().isEmpty()) {
            for (Tree.Entry entry : mapping.entries()) {
                out.append(" ".repeat(indent)).append(scalar(entry.key())).append(':');
                value(entry.value(), indent, out);
            }
        } else if (tree instanceof Tree.Sequence sequence && !sequence.items().isEmpty()) {
            for (Tree item : sequence.items()) {
                out.append(" ".repeat(indent)).append("- ");
                StringBuilder text = new StringBuilder();
                if (isFlow(item)) {
                    text.append(flow(item)).append('\n');
                } else {
                    block(item, indent + 2, text);
                }
                out.append(text.toString().stripLeading());
            }
        } else {
            out.append(flow(tree)).append('\n');
        }
    }

    /** Whether a text has several lines, and a literal block gives it back unchanged. */
    static boolean fitsBlock(String text) {
        return text.lines().count() > 1
                && text.equals(text.strip() + "\n")
                && text.chars()
                        .allMatch(c -> c == '\n'
                                || c == '\t'
                                || (c >= ' ' && c <= '~')
                                || Character.isLetter(c));
    }

    private static void value(Tree value, int indent, StringBuilder out) {
        if (value instanceof Tree.Scalar scalar && fitsBlock(scalar.text())) {
            out.append(" |\n").append(scalar.text().indent(indent + 2));
        } else if (isFlow(value)) {
            out.append(' ').append(flow(value)).append('\n');
        } else {
            out.append('\n');
            block(value, indent + 2, out);
        }
    }

    private static boolean isFlow(Tree tree) {
        if (tree instanceof Tree.Mapping mapping) {
            return mapping.entries().isEmpty();
        }
        return !(tree instanceof Tree.Sequence sequence)
                || sequence.items().stream().noneMatch(item -> item instanceof Tree.Mapping);
    }

    /** On one line. */
    public static String flow(Tree tree) {
        if (tree instanceof Tree.Scalar scalar) {
            return scalar(scalar);
        }
        if (tree instanceof Tree.Sequence sequence) {
            List<String> items = sequence.items().stream().map(TreeWriter::flow).toList();
            return "[" + String.join(", ", items) + "]";
        }
        return "{}";
    }

    private static String scalar(Tree.Scalar scalar) {
        String text = scalar.text();
        if (scalar.isEmpty()) {
            return "null";
        }
        boolean special = SPECIAL.matcher(text).matches();
        if (scalar.plain() && special && !text.startsWith("-") && !text.contains(" ")) {
            return text;
        }
        return PLAIN.matcher(text).matches() && !special ? text : quoted(text);
    }

    static String quoted(String text) {
        StringBuilder out = new StringBuilder("\"");
        for (int c : text.codePoints().toArray()) {
            switch (c) {
                case '"' -> out.append("\\\"");
                case '\\' -> out.append("\\\\");
                case '\n' -> out.append("\\n");
                case '\t' -> out.append("\\t");
                case '\r' -> out.append("\\r");
                default -> out.append(printable(c));
            }
        }
        return out.append('"').toString();
    }

    /** Source: YAML 1.2, §5.1. */
    private static String printable(int c) {
        if (Character.isISOControl(c)) {
            return String.format(Locale.ROOT, "\\x%02x", c);
        }
        boolean isNoCharacter =
                c == 0xFFFE || c == 0xFFFF || Character.getType(c) == Character.SURROGATE;
        return isNoCharacter ? String.format(Locale.ROOT, "\\u%04x", c) : Character.toString(c);
    }
}
