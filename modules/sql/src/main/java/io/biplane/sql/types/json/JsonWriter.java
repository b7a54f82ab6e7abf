package io.biplane.sql.types.json;

import io.biplane.sql.error.DataErrors;

import java.util.List;
import java.util.Locale;

/** JSON values as PostgreSQL writes them: a blank behind each colon and comma. */
final class JsonWriter {
    private JsonWriter() {}

    static String write(Json json) {
        StringBuilder text = new StringBuilder();
        write(json, text);
        return text.toString();
    }

    private static void write(Json json, StringBuilder text) {
        switch (json) {
            case Json.Text(String value) -> writeString(value, text);
            case Json.Number number -> text.append(number.value().toPlainString());
            case Json.Truth(boolean value) -> text.append(value);
            case Json.Array array -> {
                text.append('[');
                for (int i = 0; i < array.elements().size(); i++) {
                    text.append(i == 0 ? "" : ", ");
                    write(array.elements().get(i), text);
                }
                text.append(']');
            }
            case Json.Members object -> {
                text.append('{');
                object.members().forEach((key, value) -> {
                    text.append(text.charAt(text.length() - 1) == '{' ? "" : ", ");
                    writeString(key, text);
                    text.append(": ");
                    write(value, text);
                });
                text.append('}');
            }
            case Json.Absent _ -> text.append("null");
        }
    }

    /** One member or element a line. {@code newline} ends a line, and indents the next one. */
    static void writeIndented(Json json, String newline, StringBuilder text) {
        String inner = newline + "    ";
        if (json instanceof Json.Array(List<Json> elements) && !elements.isEmpty()) {
            text.append('[');
            for (Json element : elements) {
                writeIndented(element, inner, text.append(inner));
                text.append(',');
            }
            text.replace(text.length() - 1, text.length(), newline + "]");
        } else if (json instanceof Json.Members object && !object.members().isEmpty()) {
            text.append('{');
            object.members().forEach((key, value) -> {
                writeString(key, text.append(inner));
                writeIndented(value, inner, text.append(": "));
                text.append(',');
            });
            text.replace(text.length() - 1, text.length(), newline + "}");
        } else {
            write(json, text);
        }
        DataErrors.checkLength(text.length());
    }

    private static void writeString(String value, StringBuilder text) {
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            switch (c) {
                case '"', '\\' -> text.append('\\').append(c);
                case '\b' -> text.append("\\b");
                case '\f' -> text.append("\\f");
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                default ->
                    text.append(c < ' ' ? String.format(Locale.ROOT, "\\u%04x", (int) c) : c);
            }
        }
        text.append('"');
    }
}
