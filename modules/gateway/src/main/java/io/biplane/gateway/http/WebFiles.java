package io.biplane.gateway.http;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The console's files, which are resources beside this class. */
@NullMarked
final class WebFiles {
    /** No part begins with a dot, so a path stays within the folder. */
    private static final Pattern PATH = Pattern.compile("web(?:/\\w[\\w.-]*)+\\.(js|css|svg)");

    private static final Map<String, String> TYPES =
            Map.of("js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    private WebFiles() {}

    static String page(String name) throws IOException {
        return read("web/" + name).orElseThrow();
    }

    static void send(String path, Reply reply) throws IOException {
        Matcher file = PATH.matcher(path);
        Optional<String> content = file.matches() ? read(path) : Optional.empty();
        if (content.isPresent()) {
            reply.send(200, TYPES.getOrDefault(file.group(1), "text/plain"), content.get());
        } else {
            reply.text(404, "there is no /" + path);
        }
    }

    private static Optional<String> read(String path) throws IOException {
        try (InputStream content = WebFiles.class.getResourceAsStream(path)) {
            return content == null
                    ? Optional.empty()
                    : Optional.of(new String(content.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
