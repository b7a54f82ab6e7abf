package io.biplane.settings.zone;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What applies to a span of keys: a zone with all its fields.
 *
 * @param numReplicas voters, if the cluster has enough nodes
 * @param gcTtlNanos how long an overwritten version can be read
 * @param rangeMaxBytes a range splits when its versions take more
 * @param constraints one conjunction for all replicas, or any number with a count each
 * @param leasePreferences the best first
 */
public record SpanConfig(
        int numReplicas,
        long gcTtlNanos,
        long rangeMaxBytes,
        List<Conjunction> constraints,
        List<Conjunction> leasePreferences) {
    /** Source: docs/reference/operations.md §7. */
    public static final long DEFAULT_RANGE_MAX_BYTES = 512L << 20;

    public SpanConfig {
        constraints = List.copyOf(constraints);
        leasePreferences = List.copyOf(leasePreferences);
    }

    /** A configuration that lets replicas and the lease be anywhere. */
    public static SpanConfig of(int numReplicas, long gcTtlNanos) {
        return new SpanConfig(
                numReplicas, gcTtlNanos, DEFAULT_RANGE_MAX_BYTES, List.of(), List.of());
    }

    /** This configuration, overridden by the fields that the zone sets. */
    public SpanConfig with(ZoneConfig zone) {
        return new SpanConfig(
                zone.value(ZoneField.NUM_REPLICAS).map(Integer::parseInt).orElse(numReplicas),
                zone.value(ZoneField.GC_TTL_SECONDS)
                        .map(seconds -> TimeUnit.SECONDS.toNanos(Long.parseLong(seconds)))
                        .orElse(gcTtlNanos),
                zone.value(ZoneField.RANGE_MAX_BYTES).map(Long::parseLong).orElse(rangeMaxBytes),
                zone.value(ZoneField.CONSTRAINTS)
                        .map(ConstraintSyntax::constraints)
                        .orElse(constraints),
                zone.value(ZoneField.LEASE_PREFERENCES)
                        .map(ConstraintSyntax::leasePreferences)
                        .orElse(leasePreferences));
    }

    /** A field as it is shown. A default TTL is rounded up to whole seconds. */
    public String value(ZoneField field) {
        return switch (field) {
            case GC_TTL_SECONDS -> Long.toString(-Math.floorDiv(-gcTtlNanos, 1_000_000_000L));
            case RANGE_MAX_BYTES -> Long.toString(rangeMaxBytes);
            case NUM_REPLICAS -> Integer.toString(numReplicas);
            case CONSTRAINTS -> ConstraintSyntax.printConstraints(constraints);
            case LEASE_PREFERENCES -> ConstraintSyntax.printLeasePreferences(leasePreferences);
        };
    }

    /** How many replicas the constraints with a count ask for. */
    public long countedReplicas() {
        return constraints.stream().mapToLong(Conjunction::replicas).sum();
    }

    /** The constraints on replicas, followed by those of the lease preferences. */
    public List<Constraint> allConstraints() {
        return Stream.concat(constraints.stream(), leasePreferences.stream())
                .flatMap(conjunction -> conjunction.constraints().stream())
                .toList();
    }

    /** Why no range can have it; empty if it is valid. Source: CockroachDB {@code Validate}. */
    public Optional<String> problem() {
        if (numReplicas < 1) {
            return Optional.of("at least one replica is required");
        }
        if (numReplicas == 2) {
            return Optional.of("at least 3 replicas are required for multi-replica configurations");
        }
        if (gcTtlNanos <= 0) {
            return Optional.of("GC.TTLSeconds " + value(ZoneField.GC_TTL_SECONDS)
                    + " less than minimum allowed 1");
        }
        if (countedReplicas() > numReplicas) {
            return Optional.of("the number of replicas specified in constraints ("
                    + countedReplicas() + ") cannot be greater than the number of replicas"
                    + " configured for the zone (" + numReplicas + ")");
        }
        return Optional.empty();
    }
}
