package io.biplane.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockPart;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Splits the body of a form or an upload into parts, as a server does and MockMvc does not. */
final class Multipart {
    private Multipart() {}

    /** Gives a request the parts and parameters of its body, if that is multipart/form-data. */
    static void parse(MockHttpServletRequest request) {
        String type = Objects.requireNonNullElse(request.getContentType(), "");
        byte[] body = request.getContentAsByteArray();
        if (body == null || !type.startsWith(MediaType.MULTIPART_FORM_DATA_VALUE)) {
            return;
        }
        String boundary =
                MediaType.parseMediaType(type).getParameters().getOrDefault("boundary", "");
        // This charset has one character for each byte.
        String[] parts = ("\r\n" + new String(body, ISO_8859_1))
                .split(Pattern.quote("\r\n--" + boundary.replace("\"", "")), -1);
        for (int i = 1; i < parts.length - 1; i++) {
            String[] halves = parts[i].split("\r\n\r\n", 2);
            add(
                    request,
                    new String(halves[0].getBytes(ISO_8859_1), UTF_8),
                    halves[1].getBytes(ISO_8859_1));
        }
    }

    private static void add(MockHttpServletRequest request, String head, byte[] content) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        head.strip()
                .lines()
                .map(line -> line.split(":", 2))
                .forEach(pair -> headers.put(pair[0], pair[1].strip()));
        ContentDisposition disposition = ContentDisposition.parse(
                Objects.requireNonNull(headers.get(HttpHeaders.CONTENT_DISPOSITION)));
        String name = Objects.requireNonNull(disposition.getName());
        MockPart part = new MockPart(name, disposition.getFilename(), content);
        headers.forEach(part.getHeaders()::set);
        request.addPart(part);
        if (disposition.getFilename() == null) {
            request.addParameter(name, new String(content, UTF_8));
        }
    }
}
