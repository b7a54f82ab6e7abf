package io.biplane.gateway.http;

import com.sun.net.httpserver.HttpExchange;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The answer to one request; one of the methods that write is called, once. */
record Reply(HttpExchange exchange) {
    void send(int code, String type, String content) throws IOException {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        header("Content-Type", type + "; charset=utf-8");
        exchange.sendResponseHeaders(code, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    void json(int code, String object) throws IOException {
        send(code, "application/json", object);
    }

    void text(int code, String line) throws IOException {
        send(code, "text/plain", line + "\n");
    }

    void redirect(String path) throws IOException {
        header("Location", path);
        exchange.sendResponseHeaders(303, -1);
    }

    void header(String name, String value) {
        exchange.getResponseHeaders().add(name, value);
    }

    /** Has a browser forget a cookie. */
    void forget(String cookie) {
        header("Set-Cookie", cookie + "=; Max-Age=0; Path=/");
    }
}
