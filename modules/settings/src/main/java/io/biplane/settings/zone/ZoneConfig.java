package io.biplane.settings.zone;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The fields that are set in a zone. The others are inherited.
 *
 * @param values in {@linkplain ZoneField#canonical canonical} form
 */
public record ZoneConfig(SortedMap<ZoneField, String> values) {
    /** Inherits everything. */
    public static final ZoneConfig EMPTY = new ZoneConfig(new TreeMap<>());

    private static final int FORMAT = 1;

    /** @throws IllegalArgumentException if a value has the wrong syntax */
    public ZoneConfig {
        TreeMap<ZoneField, String> canonical = new TreeMap<>(values);
        canonical.replaceAll(ZoneField::canonical);
        values = Collections.unmodifiableSortedMap(canonical);
    }

    public Optional<String> value(ZoneField field) {
        return Optional.ofNullable(values.get(field));
    }

    /** @throws IllegalArgumentException if the value has the wrong syntax */
    public ZoneConfig with(ZoneField field, String value) {
        TreeMap<ZoneField, String> next = new TreeMap<>(values);
        next.put(field, value);
        return new ZoneConfig(next);
    }

    /** This zone, overridden by the fields that {@code child} sets. */
    public ZoneConfig with(ZoneConfig child) {
        if (values.isEmpty() || child.values.isEmpty()) {
            return values.isEmpty() ? child : this;
        }
        TreeMap<ZoneField, String> next = new TreeMap<>(values);
        next.putAll(child.values);
        return new ZoneConfig(next);
    }

    /**
     * Why a later change of the parent could make this zone invalid; empty if it cannot. Source:
     * CockroachDB {@code ValidateTandemFields}.
     */
    public Optional<String> tandemProblem() {
        boolean hasCounts = value(ZoneField.CONSTRAINTS).map(ConstraintSyntax::constraints).stream()
                .flatMap(List::stream)
                .anyMatch(conjunction -> conjunction.replicas() != Conjunction.ALL);
        if (hasCounts && !values.containsKey(ZoneField.NUM_REPLICAS)) {
            return Optional.of(
                    "when per-replica constraints are set, num_replicas must be set as well");
        }
        if (!value(ZoneField.VOTER_CONSTRAINTS).orElse("[]").equals("[]")
                && !values.containsKey(ZoneField.NUM_VOTERS)) {
            return Optional.of("when voter_constraints are set, num_voters must be set as well");
        }
        if (values.containsKey(ZoneField.LEASE_PREFERENCES)
                && !values.containsKey(ZoneField.VOTER_CONSTRAINTS)
                && !values.containsKey(ZoneField.CONSTRAINTS)) {
            return Optional.of("lease preferences can not be set unless the constraints are"
                    + " explicitly set as well, if only to '[]'");
        }
        return Optional.empty();
    }

    /**
     * Why the zone's own {@code range_max_bytes} is invalid; empty if it is valid or not set.
     *
     * @param minimumBytes the least that the cluster accepts
     */
    public Optional<String> sizeProblem(long minimumBytes) {
        return value(ZoneField.RANGE_MAX_BYTES)
                .filter(bytes -> Long.parseLong(bytes) < minimumBytes)
                .map(bytes ->
                        "RangeMaxBytes " + bytes + " less than minimum allowed " + minimumBytes);
    }

    /** The stored form: a format version, then the name and value of each field. */
    public byte[] bytes() {
        ByteWriter out = new ByteWriter(64).varint(FORMAT);
        values.forEach((field, value) -> out.text(field.toString()).text(value));
        return out.toBytes();
    }

    /** @throws CorruptDataException if the bytes are not those of a zone */
    public static ZoneConfig read(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        TreeMap<ZoneField, String> values = new TreeMap<>();
        try {
            while (!in.atEnd()) {
                String name = in.text();
                values.put(
                        ZoneField.named(name)
                                .orElseThrow(
                                        () -> new IllegalArgumentException("no field " + name)),
                        in.text());
            }
            return new ZoneConfig(values);
        } catch (IllegalArgumentException invalid) {
            throw new CorruptDataException(
                    CorruptDataException.Reason.MALFORMED, "invalid zone: " + invalid.getMessage());
        }
    }
}
