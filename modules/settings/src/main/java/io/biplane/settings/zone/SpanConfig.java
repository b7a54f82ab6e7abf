package io.biplane.settings.zone;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What applies to a span of keys: a zone with all its fields.
 *
 * @param numReplicas voters and non-voters, if the cluster has enough nodes
 * @param numVoters how many of them vote; empty if all do
 * @param gcTtlNanos how long an overwritten version can be read
 * @param rangeMinBytes only shown, since ranges do not merge
 * @param rangeMaxBytes a range splits when its versions take more
 * @param globalReads whether the range closes timestamps in the future
 * @param constraints one conjunction for all replicas, or any number with a count each
 * @param voterConstraints the same for the voters alone
 * @param leasePreferences the best first
 */
public record SpanConfig(
        int numReplicas,
        OptionalInt numVoters,
        long gcTtlNanos,
        long rangeMinBytes,
        long rangeMaxBytes,
        boolean globalReads,
        List<Conjunction> constraints,
        List<Conjunction> voterConstraints,
        List<Conjunction> leasePreferences) {
    /** Source: docs/reference/operations.md §7. */
    public static final long DEFAULT_RANGE_MAX_BYTES = 512L << 20;

    /** The default {@code range_max_bytes} divided by the default {@code range_min_bytes}. */
    private static final int SIZE_RATIO = 4;

    public SpanConfig {
        constraints = List.copyOf(constraints);
        voterConstraints = List.copyOf(voterConstraints);
        leasePreferences = List.copyOf(leasePreferences);
    }

    /** A configuration that lets replicas and the lease be anywhere. */
    public static SpanConfig of(int numReplicas, long gcTtlNanos) {
        return new SpanConfig(
                numReplicas,
                OptionalInt.empty(),
                gcTtlNanos,
                DEFAULT_RANGE_MAX_BYTES / SIZE_RATIO,
                DEFAULT_RANGE_MAX_BYTES,
                false,
                List.of(),
                List.of(),
                List.of());
    }

    /**
     * This configuration, overridden by the fields that the zone sets. An inherited minimum size
     * shrinks to stay below the zone's maximum.
     */
    public SpanConfig with(ZoneConfig zone) {
        long maxBytes =
                zone.value(ZoneField.RANGE_MAX_BYTES).map(Long::parseLong).orElse(rangeMaxBytes);
        return new SpanConfig(
                zone.value(ZoneField.NUM_REPLICAS).map(Integer::parseInt).orElse(numReplicas),
                zone.value(ZoneField.NUM_VOTERS)
                        .map(count -> OptionalInt.of(Integer.parseInt(count)))
                        .orElse(numVoters),
                zone.value(ZoneField.GC_TTL_SECONDS)
                        .map(seconds -> TimeUnit.SECONDS.toNanos(Long.parseLong(seconds)))
                        .orElse(gcTtlNanos),
                zone.value(ZoneField.RANGE_MIN_BYTES)
                        .map(Long::parseLong)
                        .orElse(rangeMinBytes < maxBytes ? rangeMinBytes : maxBytes / SIZE_RATIO),
                maxBytes,
                zone.value(ZoneField.GLOBAL_READS).map(Boolean::parseBoolean).orElse(globalReads),
                zone.value(ZoneField.CONSTRAINTS)
                        .map(ConstraintSyntax::constraints)
                        .orElse(constraints),
                zone.value(ZoneField.VOTER_CONSTRAINTS)
                        .map(ConstraintSyntax::constraints)
                        .orElse(voterConstraints),
                zone.value(ZoneField.LEASE_PREFERENCES)
                        .map(ConstraintSyntax::leasePreferences)
                        .orElse(leasePreferences));
    }

    /** How many replicas vote, if the cluster has enough nodes. */
    public int voters() {
        return numVoters.orElse(numReplicas);
    }

    /** How many replicas do not vote, if the cluster has enough nodes. */
    public int nonVoters() {
        return Math.max(0, numReplicas - voters());
    }

    /** The fields that {@code SHOW ZONE CONFIGURATION} lists: those of regions only if in use. */
    public List<ZoneField> shownFields() {
        return Stream.of(ZoneField.values())
                .filter(field -> switch (field) {
                    case GLOBAL_READS -> globalReads;
                    case NUM_VOTERS -> numVoters.isPresent();
                    case VOTER_CONSTRAINTS -> numVoters.isPresent() || !voterConstraints.isEmpty();
                    case RANGE_MIN_BYTES,
                            RANGE_MAX_BYTES,
                            GC_TTL_SECONDS,
                            NUM_REPLICAS,
                            CONSTRAINTS,
                            LEASE_PREFERENCES -> true;
                })
                .toList();
    }

    /** A field as it is shown. A default TTL is rounded up to whole seconds. */
    public String value(ZoneField field) {
        return switch (field) {
            case GC_TTL_SECONDS -> Long.toString(-Math.floorDiv(-gcTtlNanos, 1_000_000_000L));
            case RANGE_MIN_BYTES -> Long.toString(rangeMinBytes);
            case GLOBAL_READS -> Boolean.toString(globalReads);
            case NUM_VOTERS -> Integer.toString(voters());
            case VOTER_CONSTRAINTS -> ConstraintSyntax.printConstraints(voterConstraints);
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

    /** How many voters the voter constraints with a count ask for. */
    public long countedVoters() {
        return voterConstraints.stream().mapToLong(Conjunction::replicas).sum();
    }

    /** The constraints on replicas, on voters and of the lease preferences. */
    public List<Constraint> allConstraints() {
        return Stream.of(constraints, voterConstraints, leasePreferences)
                .flatMap(List::stream)
                .flatMap(conjunction -> conjunction.constraints().stream())
                .toList();
    }

    /** Why no range can have it; empty if it is valid. Source: CockroachDB {@code Validate}. */
    public Optional<String> problem() {
        if (numReplicas < 1) {
            return Optional.of("at least one replica is required");
        }
        if (numReplicas == 2 && numVoters.isEmpty()) {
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
        if (rangeMinBytes < 0) {
            return Optional.of("RangeMinBytes " + rangeMinBytes + " less than minimum allowed 0");
        }
        if (rangeMaxBytes > 0 && rangeMinBytes >= rangeMaxBytes) {
            return Optional.of("RangeMinBytes " + rangeMinBytes
                    + " is greater than or equal to RangeMaxBytes " + rangeMaxBytes);
        }
        return voterProblem();
    }

    private Optional<String> voterProblem() {
        if (voters() < 1) {
            return Optional.of("at least one voting replica is required");
        }
        if (voters() == 2) {
            return Optional.of(
                    "at least 3 voting replicas are required for multi-replica configurations");
        }
        if (voters() > numReplicas) {
            return Optional.of("num_voters cannot be greater than num_replicas");
        }
        if (countedVoters() > voters()) {
            return Optional.of("the number of replicas specified in voter_constraints ("
                    + countedVoters() + ") cannot be greater than the number of voters"
                    + " configured for the zone (" + voters() + ")");
        }
        boolean prohibits = voterConstraints.stream()
                .flatMap(conjunction -> conjunction.constraints().stream())
                .anyMatch(constraint -> !constraint.isRequired());
        return prohibits
                ? Optional.of("voter_constraints cannot contain prohibitive constraints")
                : Optional.empty();
    }
}
