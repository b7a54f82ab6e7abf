package io.biplane.spring;

import io.biplane.jdbc.socket.DataSourceUrl;
import io.biplane.junit.suite.DatabaseServer;
import io.biplane.junit.suite.Suite;

import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps Spring Boot from starting the databases of a Docker Compose file, and gives each a virtual
 * cluster. Source: Spring Boot's reference, "Docker Compose Support".
 */
final class ComposeDatabases {
    private static final String KEY = "spring.docker.compose.";
    private static final String LABEL = "org.springframework.boot.";
    private static final List<String> FILES =
            List.of("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml");
    private static final Pattern IMAGE =
            Pattern.compile("(.*/)?(postgres|postgresql|postgis|pgvector|cockroach)([:@].*)?");
    private static final Pattern PUBLISHED = Pattern.compile("(\\d+):(?:5432|26257)\\b");
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)(?::?-([^}]*))?}");

    private final Binder binder;
    private final Map<String, Object> properties = new TreeMap<>();

    /** The port of each virtual cluster, by the one that its service publishes. */
    private final Map<String, Integer> ports = new TreeMap<>();

    /** Changes the environment, if Spring Boot would start a database. */
    ComposeDatabases(Suite suite, ConfigurableEnvironment environment) {
        this.binder = Binder.get(environment);
        if (!binder.bind(KEY + "enabled", Boolean.class).orElse(true)
                || binder.bind(KEY + "skip.in-tests", Boolean.class).orElse(true)) {
            return;
        }
        List<String> files = list("file").isEmpty()
                ? FILES.stream()
                        .filter(name -> Files.exists(Path.of(name)))
                        .limit(1)
                        .toList()
                : list("file");
        Map<String, Map<String, Object>> services = services(files);
        List<String> arguments = new ArrayList<>(list("start.arguments"));
        if (arguments.stream().anyMatch(services::containsKey)) {
            services.keySet().retainAll(arguments);
        } else {
            services.values()
                    .removeIf(service -> service.get("profiles") instanceof List<?> own
                            && own.stream().noneMatch(list("profiles.active")::contains));
        }
        List<String> databases = services.keySet().stream()
                .filter(name -> isDatabase(Objects.requireNonNull(services.get(name))))
                .toList();
        for (String name : databases) {
            DatabaseServer server = suite.server(files + name);
            server.start();
            connect(Objects.requireNonNull(services.get(name)), server.port());
            arguments.addFirst("--scale=" + name + "=0");
        }
        if (!databases.isEmpty()) {
            properties.put(KEY + "enabled", databases.size() < services.size());
            properties.put(KEY + "start.arguments", String.join(",", arguments));
            environment
                    .getPropertySources()
                    .addFirst(new MapPropertySource("biplane-compose", properties));
        }
    }

    /** The URL for the cluster, if it names the port that a database's service publishes. */
    Optional<String> redirect(String url) {
        return ports.entrySet().stream()
                .filter(port -> url.contains(":" + port.getKey() + "/")
                        && DataSourceUrl.at(url, "").isPresent())
                .map(port -> Suite.at(url, port.getValue()))
                .findFirst();
    }

    private List<String> list(String key) {
        return binder.bind(KEY + key, Bindable.listOf(String.class)).orElseGet(List::of);
    }

    private static Map<String, Map<String, Object>> services(List<String> files) {
        Map<String, Map<String, Object>> services = new LinkedHashMap<>();
        for (String file : files) {
            try {
                String text = VARIABLE.matcher(
                                Files.readString(Path.of(file.replaceFirst("^file:", ""))))
                        .replaceAll(use -> Matcher.quoteReplacement(System.getenv()
                                .getOrDefault(use.group(1), Objects.toString(use.group(2), ""))));
                entries(entries(new Load(LoadSettings.builder().build()).loadFromString(text))
                                .get("services"))
                        .forEach(
                                (name, keys) -> services.computeIfAbsent(name, _ -> new TreeMap<>())
                                        .putAll(entries(keys)));
            } catch (IOException unreadable) {
                throw new UncheckedIOException(
                        "cannot read " + KEY + "file " + file + ": give a path", unreadable);
            }
        }
        return services;
    }

    /** Of a mapping, or of a list of {@code KEY=value}. */
    private static Map<String, Object> entries(@Nullable Object node) {
        Map<String, Object> entries = new LinkedHashMap<>();
        if (node instanceof Map<?, ?> map) {
            map.forEach((key, value) ->
                    entries.put(String.valueOf(key), Objects.requireNonNullElse(value, "")));
        } else if (node instanceof List<?> list) {
            list.stream()
                    .map(item -> String.valueOf(item).split("=", 2))
                    .forEach(pair -> entries.put(pair[0], pair[pair.length - 1]));
        }
        return entries;
    }

    private static boolean isDatabase(Map<String, Object> service) {
        Object image = entries(service.get("labels"))
                .getOrDefault(LABEL + "service-connection", service.getOrDefault("image", ""));
        return IMAGE.matcher(image.toString()).matches();
    }

    /** The first database is the application's, whatever its properties say. */
    private void connect(Map<String, Object> service, int port) {
        PUBLISHED
                .matcher(String.valueOf(service.get("ports")))
                .results()
                .forEach(found -> ports.put(found.group(1), port));
        Map<String, Object> labels = entries(service.get("labels"));
        if (labels.containsKey(LABEL + "ignore") || properties.containsKey(SuiteDatabase.URL)) {
            return;
        }
        Map<String, Object> variables = entries(service.get("environment"));
        boolean isCockroach = String.valueOf(service.get("image")).contains("cockroach");
        String user = first(
                variables,
                isCockroach ? "root" : "postgres",
                "POSTGRES_USER",
                "POSTGRESQL_USERNAME",
                "COCKROACH_USER");
        String database = first(
                variables,
                isCockroach ? "defaultdb" : user,
                "POSTGRES_DB",
                "POSTGRESQL_DATABASE",
                "COCKROACH_DATABASE");
        String parameters = first(labels, "", LABEL + "jdbc.parameters");
        properties.put(
                SuiteDatabase.URL,
                Suite.at(
                        "jdbc:postgresql:" + database
                                + (parameters.isEmpty() ? "" : "?" + parameters),
                        port));
        properties.put("spring.datasource.username", user);
        properties.put(SuiteDatabase.REPLACE, "none");
    }

    private static String first(Map<String, Object> values, String otherwise, String... keys) {
        return Stream.of(keys)
                .filter(values::containsKey)
                .map(key -> String.valueOf(values.get(key)))
                .findFirst()
                .orElse(otherwise);
    }
}
