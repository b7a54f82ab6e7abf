package io.biplane.recovery.changefeed;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Where the messages of a changefeed go. The address and the credentials of a URI have no effect.
 *
 * @param topicName replaces the names of the tables, unless it is empty
 */
record Sink(Kind kind, String topicPrefix, String topicName) {
    /** Our choice: the default of Kafka's clients for a request. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Pattern URI_PARTS =
            Pattern.compile("(?s)([A-Za-z][\\w+.-]*)://([^?]*)(?:\\?(.*))?");
    private static final Pattern PARAMETER = Pattern.compile(
            "topic_prefix|topic_name|tls_enabled|insecure_tls_skip_verify|ca_cert|client_cert|client_key|sasl_\\w+");
    private static final String HINT = "Write 'kafka://host:9092' or 'null://'.";

    enum Kind {
        KAFKA,
        NULL,
        CLIENT
    }

    /** @param uri empty for a feed that streams to its client */
    static Sink of(Optional<String> uri) {
        if (uri.isEmpty()) {
            return new Sink(Kind.CLIENT, "", "");
        }
        var parts = URI_PARTS.matcher(uri.get().strip());
        if (!parts.matches()) {
            throw FeedOptions.invalid("no scheme found for sink URL", HINT);
        }
        String scheme = parts.group(1).toLowerCase(Locale.ROOT);
        if (scheme.equals("null")) {
            return new Sink(Kind.NULL, "", "");
        }
        if (!scheme.equals("kafka")) {
            throw SqlError.unsupported("the sink " + scheme + "://", HINT, 0).toException();
        }
        if (parts.group(2).isEmpty()) {
            throw FeedOptions.invalid("the Kafka sink has no address", HINT);
        }
        TreeMap<String, String> parameters =
                parameters(Objects.requireNonNullElse(parts.group(3), ""));
        return new Sink(
                Kind.KAFKA,
                parameters.getOrDefault("topic_prefix", ""),
                parameters.getOrDefault("topic_name", ""));
    }

    private static TreeMap<String, String> parameters(String query) {
        TreeMap<String, String> parameters = new TreeMap<>();
        for (String pair : query.split("&", -1)) {
            String[] sides = pair.split("=", 2);
            if (!pair.isEmpty() && !PARAMETER.matcher(sides[0]).matches()) {
                throw FeedOptions.invalid(
                        "unknown kafka sink query parameters: " + sides[0],
                        "It takes topic_prefix, topic_name, and those of TLS and SASL.");
            }
            try {
                parameters.put(
                        sides[0],
                        sides.length < 2
                                ? ""
                                : URLDecoder.decode(sides[1], StandardCharsets.UTF_8));
            } catch (IllegalArgumentException _) {
                throw FeedOptions.invalid(
                        "invalid URL escape in the parameter " + sides[0],
                        "Write a percent sign as %25.");
            }
        }
        return parameters;
    }

    /** Source of the escapes: CockroachDB "Create and Configure Changefeeds", topic names. */
    String topic(String table) {
        String name = topicPrefix + (topicName.isEmpty() ? table : topicName);
        return kind != Kind.KAFKA
                ? name
                : Pattern.compile("[^a-zA-Z0-9._-]")
                        .matcher(name)
                        .replaceAll(found -> String.format(
                                Locale.ROOT, "_u%04x_", found.group().codePointAt(0)));
    }

    /** Completes when the sink has acknowledged the messages. */
    Promise<Unit> send(ControlContext context, long job, List<FeedMessage> messages) {
        if (kind != Kind.KAFKA) {
            return Promise.done();
        }
        return context.coordinator()
                .call(new CoordinatorPort.Call(
                        context.server().remoteAccess().kafkaHost(),
                        Produce.SERVICE,
                        new Produce(job, messages).encode(),
                        TIMEOUT))
                .unit()
                .recover(
                        SqlError.class,
                        error -> Promise.failed(SqlError.of(
                                SqlState.CONNECTION_FAILURE,
                                "kafka: client has run out of available brokers to talk to: "
                                        + error.message())));
    }
}
