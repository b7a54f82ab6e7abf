package io.biplane.report.past;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * A JSON object of our own files. What is asked for and not there is empty, so that files of older
 * builds can be read.
 *
 * @param fields texts, doubles, booleans, lists, and objects as {@code JsonTree}
 */
record JsonTree(Map<String, Object> fields) {
    private static final JsonTree EMPTY = new JsonTree(new LinkedHashMap<>());

    /** Reads a file that holds one object. */
    static JsonTree read(Reader file) throws IOException {
        try (JsonParser parser = new JsonFactory().createParser(file)) {
            parser.nextToken();
            if (parser.currentToken() != JsonToken.START_OBJECT) {
                throw new IOException("expected a JSON object");
            }
            return object(parser);
        }
    }

    private static JsonTree object(JsonParser parser) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            fields.put(name, value(parser));
        }
        return new JsonTree(fields);
    }

    private static Object value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> {
                List<Object> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(value(parser));
                }
                yield items;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getNumberValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            default -> parser.getText();
        };
    }

    /** A text; empty when there is none. */
    String text(String name) {
        return fields.get(name) instanceof String text ? text : "";
    }

    /** A number. */
    OptionalDouble number(String name) {
        return fields.get(name) instanceof Number number
                ? OptionalDouble.of(number.doubleValue())
                : OptionalDouble.empty();
    }

    /** A whole number, with all its digits; 0 when there is none. */
    long whole(String name) {
        return fields.get(name) instanceof Number number ? number.longValue() : 0;
    }

    /** An object; one without fields when there is none. */
    JsonTree object(String name) {
        return fields.get(name) instanceof JsonTree tree ? tree : EMPTY;
    }

    /** How many items a list has; 0 when there is no list. */
    int size(String name) {
        return fields.get(name) instanceof List<?> list ? list.size() : 0;
    }

    /** The objects of a list; none when there is no list. */
    List<JsonTree> objects(String name) {
        return fields.get(name) instanceof List<?> list
                ? list.stream()
                        .filter(JsonTree.class::isInstance)
                        .map(JsonTree.class::cast)
                        .toList()
                : List.of();
    }
}
