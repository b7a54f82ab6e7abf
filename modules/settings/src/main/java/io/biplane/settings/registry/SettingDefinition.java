package io.biplane.settings.registry;

import java.util.List;

/**
 * A setting as the reference lists it.
 *
 * @param name its present name
 * @param defaultValue in canonical notation
 * @param isPublic whether {@code SHOW CLUSTER SETTINGS} lists it; {@code SHOW ALL} lists every one
 */
public record SettingDefinition(
        String name,
        SettingType type,
        String defaultValue,
        SettingScope scope,
        boolean isPublic,
        String description)
        implements Comparable<SettingDefinition> {

    /**
     * No node counts as dead sooner. Stores tell of themselves each minute; 15 s for the news to
     * travel. Source: CockroachDB {@code minTimeUntilNodeDead}.
     */
    public static final long STORE_DEAD_NANOS_MIN = 75_000_000_000L;

    /**
     * With less, not even the settings could be read to put it right. Source: CockroachDB
     * {@code replicaCircuitBreakerSlowReplicationThreshold}.
     */
    private static final long BREAKER_NANOS_MIN = 500_000_000L;

    /** Source: CockroachDB {@code minSnapshotRate}. */
    private static final long SNAPSHOT_RATE_MIN = 1L << 20;

    private static final List<String> NON_NEGATIVE = List.of(
            SettingNames.LOAD_REBALANCING_INTERVAL,
            SettingNames.REBALANCE_CPU,
            SettingNames.REBALANCE_QPS,
            SettingNames.SPLIT_CPU,
            SettingNames.SPLIT_QPS);

    /**
     * A value of this setting in canonical notation.
     *
     * @throws IllegalArgumentException with a text for the user when it is not one
     */
    public String canonical(String text) {
        String value = SettingText.canonical(type, text);
        if (!words().isEmpty()) {
            return word(value);
        }
        if (name.equals(SettingNames.STORE_DEAD)
                && SettingText.durationNanos(value) < STORE_DEAD_NANOS_MIN) {
            throw new IllegalArgumentException("cannot be set to a value smaller than 1m15s");
        }
        if (name.equals(SettingNames.BREAKER_THRESHOLD)
                && SettingText.durationNanos(value) != 0
                && SettingText.durationNanos(value) < BREAKER_NANOS_MIN) {
            throw new IllegalArgumentException(
                    "cannot be set to a value smaller than 500ms, but for 0, which turns it off");
        }
        if (name.equals(SettingNames.SNAPSHOT_RATE)
                && SettingText.bytes(value) < SNAPSHOT_RATE_MIN) {
            throw new IllegalArgumentException(
                    "snapshot rate cannot be set to a value below 1.0 MiB: " + value);
        }
        if (NON_NEGATIVE.contains(name) && value.startsWith("-")) {
            throw new IllegalArgumentException(
                    "cannot be set to a negative value: " + value + "; use 0 or more");
        }
        if (name.equals(SettingNames.WORKMEM) && SettingText.bytes(value) <= 0) {
            throw new IllegalArgumentException("cannot be set to a non-positive value: " + value);
        }
        if (name.startsWith(RateLimits.PREFIX) && !value.equals(defaultValue)) {
            checkRateLimit(Double.parseDouble(value));
        }
        return value;
    }

    /** The default rate is the only negative one; it counts per vCPU. */
    private void checkRateLimit(double number) {
        boolean isCost = name.contains("_cost");
        if (!(number >= (isCost ? 0 : 0.001) && number <= 1e9)) {
            throw new IllegalArgumentException("must be from " + (isCost ? "0" : "0.001")
                    + " to 1000000000, or the default " + defaultValue);
        }
    }

    /** The word of an enumeration that is given as itself or as its number. */
    private String word(String value) {
        for (int number = 0; number < words().size(); number++) {
            String word = words().get(number);
            if (value.equals(word) || value.equals(String.valueOf(number))) {
                return word;
            }
        }
        throw new IllegalArgumentException("invalid string value '" + value
                + "' for enum setting, expected one of " + String.join(", ", words()));
    }

    /**
     * Of the enumerations that the model itself acts on, numbered from 0; others take any. Source:
     * CockroachDB {@code DistSenderCircuitBreakersMode}, and "SET (session setting)".
     */
    private List<String> words() {
        return switch (name) {
            case SettingNames.DISTSQL -> List.of("off", "auto", "on", "always");
            case SettingNames.SERIAL ->
                List.of(
                        "rowid",
                        "virtual_sequence",
                        "sql_sequence",
                        "sql_sequence_cached",
                        "unordered_rowid",
                        "sql_sequence_cached_node");
            case SettingNames.BREAKERS -> List.of("no ranges", "liveness range only", "all ranges");
            case SettingNames.LOAD_REBALANCING -> List.of("off", "leases", "leases and replicas");
            case SettingNames.LOAD_OBJECTIVE -> List.of("qps", "cpu");
            default -> List.of();
        };
    }

    @Override
    public int compareTo(SettingDefinition other) {
        return name.compareTo(other.name);
    }
}
