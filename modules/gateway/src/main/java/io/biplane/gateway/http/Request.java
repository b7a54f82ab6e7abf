package io.biplane.gateway.http;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a client has said, as far as answers go by it. What is not there is an empty text.
 *
 * @param parameters of the address, or of a form
 */
record Request(String method, String path, Map<String, String> parameters, Headers headers) {
    private static final int FORM_BYTES_MAX = 64 * 1024;

    /** By its address alone. */
    static Request of(HttpExchange exchange) {
        String query = exchange.getRequestURI().getRawQuery();
        return of(exchange, Optional.ofNullable(query).orElse(""));
    }

    /** By a form that a page has sent. */
    static Request form(HttpExchange exchange) throws IOException {
        byte[] content = exchange.getRequestBody().readNBytes(FORM_BYTES_MAX);
        return of(exchange, new String(content, StandardCharsets.UTF_8));
    }

    private static Request of(HttpExchange exchange, String encoded) {
        return new Request(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getPath(),
                parameters(encoded),
                exchange.getRequestHeaders());
    }

    /** The parts of {@code a=b&c=d}. */
    static Map<String, String> parameters(String encoded) {
        Map<String, String> parameters = new TreeMap<>();
        for (String pair : encoded.split("&")) {
            String[] sides = pair.split("=", 2);
            parameters.put(decoded(sides[0]), sides.length < 2 ? "" : decoded(sides[1]));
        }
        return parameters;
    }

    /** What is not encoded as it should be stands for itself. */
    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException notEncoded) {
            return text;
        }
    }

    boolean isPost() {
        return method.equals("POST");
    }

    String parameter(String name) {
        return parameters.getOrDefault(name, "");
    }

    /** A parameter that is a whole number of at least 0; otherwise the default. */
    long number(String name, long otherwise) {
        return parameter(name).matches("\\d{1,18}") ? Long.parseLong(parameter(name)) : otherwise;
    }

    String header(String name) {
        return Optional.ofNullable(headers.getFirst(name)).orElse("");
    }

    String cookie(String name) {
        return Arrays.stream(header("Cookie").split(";"))
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(name + "="))
                .map(cookie -> cookie.substring(name.length() + 1))
                .findFirst()
                .orElse("");
    }
}
