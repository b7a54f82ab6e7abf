package io.biplane.gateway.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;

import java.io.UncheckedIOException;
import java.util.Map;

/** Writes records as JSON: names in snake case, an empty optional as null. */
final class Json {
    private static final ObjectMapper MAPPER = new ObjectMapper()
            .registerModule(new Jdk8Module())
            .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

    private Json() {}

    static String of(Object value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException notData) {
            throw new UncheckedIOException(notData);
        }
    }

    /** An object with one field. */
    static String of(String name, String value) {
        return of(Map.of(name, value));
    }

    static double seconds(long nanos) {
        return nanos / 1e9;
    }

    /** To a microsecond. */
    static double millis(long nanos) {
        return Math.round(nanos / 1e3) / 1e3;
    }
}
