package io.biplane.junit.suite;

import io.biplane.sql.parse.SqlScript;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The initialization that a {@code jdbc:tc:} URL asks for. Source: Testcontainers, "JDBC support".
 */
final class ContainerUrls {
    private static final Pattern SCRIPT = Pattern.compile("[?&]TC_INITSCRIPT=(file:)?/?([^&]+)");
    private static final Pattern FUNCTION = Pattern.compile("[?&]TC_INITFUNCTION=([^&]+)::([^&]+)");

    private ContainerUrls() {}

    /** @param url leads to the cluster, and has Testcontainers' parameters */
    static void initialize(String url) {
        if (!url.contains("TC_INIT")) {
            return;
        }
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try (Connection connection = DriverManager.getConnection(url, "test", "test");
                Statement statement = connection.createStatement()) {
            Matcher script = SCRIPT.matcher(url);
            if (script.find()) {
                for (SqlScript.Piece piece : SqlScript.split(text(script, loader))) {
                    statement.execute(piece.text());
                }
            }
            Matcher function = FUNCTION.matcher(url);
            if (function.find()) {
                loader.loadClass(function.group(1))
                        .getMethod(function.group(2), Connection.class)
                        .invoke(null, connection);
            }
        } catch (SQLException | IOException | ReflectiveOperationException failure) {
            throw new IllegalStateException(
                    "TC_INITSCRIPT or TC_INITFUNCTION has failed: " + failure, failure);
        }
    }

    private static String text(Matcher script, ClassLoader loader) throws IOException {
        if (script.group(1) != null) {
            return Files.readString(
                    Path.of(script.group().substring(script.group().indexOf(':') + 1)));
        }
        try (InputStream in = loader.getResourceAsStream(script.group(2))) {
            if (in == null) {
                throw new IOException("there is no resource " + script.group(2));
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
