package io.biplane.sql.types.json;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads one JSON text. Its position and depth are the only state. A grammar of RFC 8259, by
 * descent.
 */
final class JsonReader {
    /** Deepest nesting. Our choice: above any use, below the smallest stack. */
    private static final int DEPTH_MAX = 1_000;

    private static final Pattern NUMBER =
            Pattern.compile("-?(?:0|[1-9][0-9]*)(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]{1,6})?");

    private final String text;
    private int position;
    private int depth;

    private JsonReader(String text) {
        this.text = text;
    }

    /** The value of {@code text}; fails with 22P02. */
    static Json read(String text) {
        JsonReader reader = new JsonReader(text);
        Json value = reader.value();
        reader.skipBlanks();
        if (reader.position < text.length()) {
            throw reader.malformed();
        }
        return value;
    }

    private SqlException malformed() {
        return DataErrors.invalidText("json", text);
    }

    private void skipBlanks() {
        while (position < text.length() && " \t\n\r".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
    }

    /** Whether {@code token} comes next; if so it is consumed. */
    private boolean accept(String token) {
        skipBlanks();
        if (!text.startsWith(token, position)) {
            return false;
        }
        position += token.length();
        return true;
    }

    private Json value() {
        if (accept("{")) {
            return nested(true);
        }
        if (accept("[")) {
            return nested(false);
        }
        if (accept("\"")) {
            return new Json.Text(string());
        }
        if (accept("true")) {
            return new Json.Truth(true);
        }
        if (accept("false")) {
            return new Json.Truth(false);
        }
        return accept("null") ? Json.Absent.NULL : number();
    }

    static void checkDepth(int depth) {
        if (depth > DEPTH_MAX) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX,
                    "json nests deeper than " + DEPTH_MAX + " levels");
        }
    }

    private Json nested(boolean isObject) {
        depth++;
        checkDepth(depth);
        Json value = isObject ? object() : array();
        depth--;
        return value;
    }

    /** Of equal keys the last one counts. */
    private Json object() {
        TreeMap<String, Json> members = new TreeMap<>(Json.KEYS);
        if (accept("}")) {
            return new Json.Members(members);
        }
        do {
            if (!accept("\"")) {
                throw malformed();
            }
            String key = string();
            if (!accept(":")) {
                throw malformed();
            }
            members.put(key, value());
        } while (accept(","));
        if (!accept("}")) {
            throw malformed();
        }
        return new Json.Members(members);
    }

    private Json array() {
        List<Json> elements = new ArrayList<>();
        if (accept("]")) {
            return new Json.Array(elements);
        }
        do {
            elements.add(value());
        } while (accept(","));
        if (!accept("]")) {
            throw malformed();
        }
        return new Json.Array(elements);
    }

    private Json number() {
        Matcher matcher = NUMBER.matcher(text);
        if (!matcher.find(position) || matcher.start() != position) {
            throw malformed();
        }
        position = matcher.end();
        return new Json.Number((BigDecimal) Kind.DECIMAL.parse(matcher.group()));
    }

    private String string() {
        StringBuilder value = new StringBuilder();
        while (position < text.length()) {
            char c = text.charAt(position++);
            if (c == '"') {
                // Half a surrogate pair has no form in UTF-8.
                if (value.codePoints()
                        .anyMatch(code -> Character.getType(code) == Character.SURROGATE)) {
                    throw malformed();
                }
                return value.toString();
            }
            if (c < ' ') {
                throw malformed();
            }
            value.append(c == '\\' ? escaped() : c);
        }
        throw malformed();
    }

    private char escaped() {
        if (position >= text.length()) {
            throw malformed();
        }
        char c = text.charAt(position++);
        int known = "\"\\/bfnrt".indexOf(c);
        if (known >= 0) {
            return "\"\\/\b\f\n\r\t".charAt(known);
        }
        String digits = text.substring(position, Math.min(position + 4, text.length()));
        if (c != 'u' || !digits.matches("[0-9a-fA-F]{4}")) {
            throw malformed();
        }
        int code = Integer.parseInt(digits, 16);
        position += 4;
        if (code == 0) {
            throw new SqlException(
                    SqlState.UNTRANSLATABLE_CHARACTER, "unsupported Unicode escape sequence");
        }
        return (char) code;
    }
}
