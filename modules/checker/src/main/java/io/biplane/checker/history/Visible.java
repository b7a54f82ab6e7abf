package io.biplane.checker.history;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Text of histories and files as it may be shown. What a terminal, a browser or an editor would
 * obey instead of showing it is spelled out as Java and JSON do, such as {@code \}{@code u001b}:
 * control characters (C0, DEL, C1), separators of lines and paragraphs, marks that turn the
 * direction of writing, halves of pairs, and the two that XML does not know.
 */
public final class Visible {
    private static final Pattern NO_TEXT = Pattern.compile("|-?\\d+(\\.\\d+)?|true|false|nil|null");

    /** Our choice: about a screen. */
    private static final int BRIEF_ITEMS_MAX = 200;

    private Visible() {}

    /** A text of one line: its line feeds are spelled out, too. */
    public static String line(String text) {
        return spelled(text, false);
    }

    /** A text of several lines: line feeds stay. */
    public static String lines(String text) {
        return spelled(text, true);
    }

    /** A value of a history; a text that would read as something else stands in quotes. */
    public static String value(Object value) {
        return value(value, Integer.MAX_VALUE);
    }

    /** The same, but of a list or an object with more than 200 items only both ends. */
    public static String brief(Object value) {
        return value(value, BRIEF_ITEMS_MAX);
    }

    private static String value(Object value, int itemsMax) {
        if (value instanceof List<?> list) {
            return "[" + items(list, itemsMax, item -> value(item, itemsMax)) + "]";
        }
        if (value instanceof Map<?, ?> map) {
            return "{"
                    + items(
                            List.copyOf(map.entrySet()),
                            itemsMax,
                            entry -> entry.getKey() + "=" + value(entry.getValue(), itemsMax))
                    + "}";
        }
        return value instanceof String text && NO_TEXT.matcher(text).matches()
                ? '"' + text + '"'
                : String.valueOf(value);
    }

    private static <T> String items(List<T> items, int itemsMax, Function<T, String> words) {
        if (items.size() <= itemsMax) {
            return items.stream().map(words).collect(Collectors.joining(", "));
        }
        int each = itemsMax / 4;
        return items(items.subList(0, each), itemsMax, words)
                + ", (" + (items.size() - 2 * each) + " more), "
                + items(items.subList(items.size() - each, items.size()), itemsMax, words);
    }

    /** Whether a character (or half of a pair that stands alone) has to be spelled out. */
    public static boolean isHidden(int c) {
        return Character.isISOControl(c)
                || c == 0x2028
                || c == 0x2029
                || turnsDirection(c)
                || c >= 0xd800 && c <= 0xdfff
                || c == 0xfffe
                || c == 0xffff;
    }

    /** Source: Unicode Standard Annex 9, table 4. */
    private static boolean turnsDirection(int c) {
        return c == 0x061c
                || c == 0x200e
                || c == 0x200f
                || c >= 0x202a && c <= 0x202e
                || c >= 0x2066 && c <= 0x2069;
    }

    private static String spelled(String text, boolean keepsLineFeeds) {
        int at = 0;
        while (at < text.length() && isPlain(text.charAt(at), keepsLineFeeds)) {
            at++;
        }
        if (at == text.length()) {
            return text;
        }
        StringBuilder shown = new StringBuilder(text.length() + 16);
        text.codePoints().forEach(c -> {
            if (!isHidden(c) || c == '\n' && keepsLineFeeds) {
                shown.appendCodePoint(c);
            } else {
                shown.append(spelled(c));
            }
        });
        return shown.toString();
    }

    /** Nearly all characters of nearly all texts. */
    private static boolean isPlain(char c, boolean keepsLineFeeds) {
        return c >= ' ' && c < 0x7f || c == '\n' && keepsLineFeeds;
    }

    /** A character as Java and JSON spell it. */
    public static String spelled(int c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> {
                String digits = Integer.toHexString(c);
                yield "\\u" + "0".repeat(Math.max(0, 4 - digits.length())) + digits;
            }
        };
    }
}
