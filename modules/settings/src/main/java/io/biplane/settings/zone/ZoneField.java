package io.biplane.settings.zone;

import java.util.Arrays;
import java.util.Optional;

/** The fields of a zone, in the order in which they are shown. */
public enum ZoneField {
    RANGE_MIN_BYTES("range_min_bytes", "33554432"),
    RANGE_MAX_BYTES("range_max_bytes", "134217728"),
    GC_TTL_SECONDS("gc.ttlseconds", "600"),
    GLOBAL_READS("global_reads", "true"),
    NUM_REPLICAS("num_replicas", "5"),
    NUM_VOTERS("num_voters", "3"),
    CONSTRAINTS("constraints", "'[+region=us-east]' or '{+region=us-east: 2, +region=us-west: 1}'"),
    VOTER_CONSTRAINTS("voter_constraints", "'[+region=us-east]' or '{+region=us-east: 2}'"),
    LEASE_PREFERENCES("lease_preferences", "'[[+region=us-east], [+region=us-west]]'");

    /** The SQL type of a field's value. */
    public enum Kind {
        INTEGER,
        BOOLEAN,
        STRING
    }

    private final String text;
    private final String example;

    ZoneField(String text, String example) {
        this.text = text;
        this.example = example;
    }

    /** The field that users call so. */
    public static Optional<ZoneField> named(String name) {
        return Arrays.stream(values()).filter(field -> field.text.equals(name)).findFirst();
    }

    public Kind kind() {
        return switch (this) {
            case RANGE_MIN_BYTES, RANGE_MAX_BYTES, GC_TTL_SECONDS, NUM_REPLICAS, NUM_VOTERS ->
                Kind.INTEGER;
            case GLOBAL_READS -> Kind.BOOLEAN;
            case CONSTRAINTS, VOTER_CONSTRAINTS, LEASE_PREFERENCES -> Kind.STRING;
        };
    }

    /** Valid values, as they are written in SQL. */
    public String example() {
        return example;
    }

    /**
     * The value in the form in which it is stored and shown.
     *
     * @throws IllegalArgumentException if it has the wrong syntax
     */
    public String canonical(String value) {
        return switch (this) {
            case RANGE_MIN_BYTES, RANGE_MAX_BYTES -> Long.toString(byteCount(value));
            case GC_TTL_SECONDS, NUM_REPLICAS, NUM_VOTERS -> Integer.toString(number(value));
            case GLOBAL_READS -> Boolean.toString(flag(value));
            case CONSTRAINTS, VOTER_CONSTRAINTS ->
                ConstraintSyntax.printConstraints(ConstraintSyntax.constraints(value));
            case LEASE_PREFERENCES ->
                ConstraintSyntax.printLeasePreferences(ConstraintSyntax.leasePreferences(value));
        };
    }

    private static boolean flag(String value) {
        return switch (value) {
            case "true", "t" -> true;
            case "false", "f" -> false;
            default -> throw new IllegalArgumentException(value + " is not true or false");
        };
    }

    private static long byteCount(String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException(value + " is not a number of bytes", notANumber);
        }
    }

    private static int number(String value) {
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException(value + " is not a 32-bit integer", notANumber);
        }
    }

    @Override
    public String toString() {
        return text;
    }
}
