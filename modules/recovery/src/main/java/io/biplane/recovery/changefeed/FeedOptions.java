package io.biplane.recovery.changefeed;

import io.biplane.settings.registry.SettingText;
import io.biplane.sql.ast.ChangefeedStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The options of a changefeed, but for its times.
 *
 * @param resolved the least advance between resolved messages; empty if there are none
 */
public record FeedOptions(
        Scan scan,
        Envelope envelope,
        boolean hasUpdated,
        boolean hasDiff,
        Optional<Duration> resolved,
        Duration checkpointInterval,
        OnError onError,
        SchemaPolicy schemaPolicy) {
    public enum Scan {
        YES,
        NO,
        ONLY
    }

    public enum Envelope {
        WRAPPED,
        BARE,
        KEY_ONLY
    }

    public enum OnError {
        FAIL,
        PAUSE
    }

    public enum SchemaPolicy {
        BACKFILL,
        NOBACKFILL,
        STOP
    }

    /** Fails with 22023, or with 0A000 for a value that only CockroachDB has. */
    static FeedOptions of(ChangefeedStatement.Create statement) {
        Map<String, String> written = statement.options();
        boolean isQuery = statement.query().isPresent();
        refuse(written, "format", "avro", "experimental_avro", "parquet", "csv");
        refuse(written, "envelope", "row", "deprecated_row", "enriched");
        if (!written.getOrDefault("format", "json").equalsIgnoreCase("json")) {
            throw invalid(
                    "unknown format: " + written.get("format"), "Leave it out, or write 'json'.");
        }
        FeedOptions options = new FeedOptions(
                "".equals(written.get("initial_scan"))
                        ? Scan.YES
                        : word(
                                written,
                                "initial_scan",
                                written.containsKey("cursor") ? Scan.NO : Scan.YES),
                word(written, "envelope", isQuery ? Envelope.BARE : Envelope.WRAPPED),
                flag(written, "updated"),
                flag(written, "diff"),
                "".equals(written.get("resolved"))
                        ? Optional.of(Duration.ZERO)
                        : duration(written, "resolved"),
                duration(written, "min_checkpoint_frequency").orElse(Duration.ofSeconds(30)),
                word(written, "on_error", OnError.FAIL),
                word(written, "schema_change_policy", SchemaPolicy.BACKFILL));
        for (String name : List.of("end_time", "resolved", "diff", "updated")) {
            if (options.scan == Scan.ONLY && written.containsKey(name)) {
                throw invalid(
                        "cannot specify both initial_scan='only' and " + name,
                        "Leave one of them out.");
            }
        }
        if (options.hasDiff && options.envelope != Envelope.WRAPPED && !isQuery) {
            throw invalid("diff is only usable with envelope=wrapped", "Leave one of them out.");
        }
        if (options.hasUpdated && options.envelope == Envelope.KEY_ONLY) {
            throw invalid("updated is not usable with envelope=key_only", "Leave one of them out.");
        }
        return options;
    }

    private static void refuse(Map<String, String> written, String name, String... values) {
        String value = written.getOrDefault(name, "").toLowerCase(Locale.ROOT);
        if (List.of(values).contains(value)) {
            throw SqlError.unsupported(
                            name + " = '" + value + "'",
                            "Messages are JSON, in the envelope wrapped, bare or key_only.",
                            0)
                    .toException();
        }
    }

    private static boolean flag(Map<String, String> written, String name) {
        if (!written.getOrDefault(name, "").isEmpty()) {
            throw invalid(
                    "option \"" + name + "\" does not take a value",
                    "Write its name alone, or leave it out.");
        }
        return written.containsKey(name);
    }

    private static <E extends Enum<E>> E word(
            Map<String, String> written, String name, E otherwise) {
        String value = written.getOrDefault(name, otherwise.name());
        List<E> all = List.of(otherwise.getDeclaringClass().getEnumConstants());
        return all.stream()
                .filter(one -> one.name().equalsIgnoreCase(value))
                .findFirst()
                .orElseThrow(() -> invalid(
                        "unknown " + name + ": '" + value + "'",
                        "Write one of " + all.toString().toLowerCase(Locale.ROOT) + "."));
    }

    private static Optional<Duration> duration(Map<String, String> written, String name) {
        return Optional.ofNullable(written.get(name)).map(text -> {
            try {
                Duration value = Duration.ofNanos(SettingText.durationNanos(text));
                if (!value.isNegative()) {
                    return value;
                }
                throw invalid(
                        "negative durations are not accepted: " + name + "='" + text + "'",
                        "Write one such as '10s'.");
            } catch (IllegalArgumentException _) {
                throw invalid(
                        "invalid duration: " + name + "='" + text + "'",
                        "Write one such as '10s'.");
            }
        });
    }

    static SqlException invalid(String message, String hint) {
        return SqlError.of(SqlState.INVALID_PARAMETER_VALUE, message).hint(hint).toException();
    }
}
