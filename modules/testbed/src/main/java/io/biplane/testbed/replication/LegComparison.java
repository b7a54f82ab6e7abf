package io.biplane.testbed.replication;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.replication.ClientLedger.Ended;
import io.biplane.testbed.replication.CommittedVersions.Stay;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares what one ingestion job has copied with what its source committed. All keys are the
 * standby's.
 */
final class LegComparison {
    private static final Comparator<Version> BY_KEY_AND_TIME =
            Comparator.comparing(Version::key).thenComparing(Version::at);

    private final Leg leg;
    private final NavigableSet<Version> source = new TreeSet<>(BY_KEY_AND_TIME);
    private final List<Stay> standby;
    private final Function<Timestamp, String> times;

    /**
     * A violation.
     *
     * @param kind the same for all keys and times
     */
    record Difference(String kind, String detail, long atNanos) {}

    /**
     * @param untilNanos when the source became a standby itself
     * @param times formats a timestamp
     */
    LegComparison(
            Leg leg,
            CommittedVersions source,
            CommittedVersions standby,
            long untilNanos,
            Function<Timestamp, String> times) {
        this.leg = leg;
        this.times = times;
        TenantId from = leg.plan().sourceTenant();
        TenantId to = leg.plan().destination();
        List<Span> spans = ReplicatedSpans.of(from);
        spans.stream()
                .flatMap(source::in)
                .filter(stay ->
                        stay.fromNanos() < untilNanos && stay.untilNanos() > leg.beganAtNanos())
                .map(Stay::version)
                .forEach(version -> this.source.add(new Version(
                        ReplicatedSpans.rewrite(version.key(), from, to),
                        version.at(),
                        version.value(),
                        version.tombstone())));
        this.standby = spans.stream()
                .flatMap(span -> standby.in(ReplicatedSpans.rewrite(span, from, to)))
                .filter(stay -> stay.fromNanos() < leg.replacedAtNanos())
                .toList();
    }

    /** The failover time, or else the last replicated time; zero if there is neither. */
    Timestamp time() {
        return leg.isComplete() ? leg.failoverTime() : leg.replicatedTime();
    }

    long rowCount() {
        return rowsAt(source.stream(), time()).size();
    }

    /** The first violation. Needs a {@link #time}. */
    Optional<Difference> difference(List<Ended> operations) {
        long atNanos = leg.completedAtNanos()
                .orElseGet(() -> leg.checkpoints().lastEntry().getValue());
        return Optional.ofNullable(leg.checkpoints().firstEntry())
                .flatMap(first -> otherRow(first.getKey(), first.getValue()))
                .or(this::passedVersion)
                .or(() -> otherRow(time(), atNanos))
                .or(() -> foreignVersion(atNanos))
                .or(() -> leg.isComplete()
                        ? survivor(atNanos).or(() -> gap(operations, atNanos))
                        : Optional.empty());
    }

    private Stream<Version> heldAt(long atNanos) {
        return standby.stream().filter(stay -> stay.covers(atNanos)).map(Stay::version);
    }

    private static TreeMap<Key, Version> rowsAt(Stream<Version> versions, Timestamp time) {
        TreeMap<Key, Version> rows = new TreeMap<>();
        versions.filter(version -> !version.at().isAfter(time))
                .forEach(version ->
                        rows.merge(version.key(), version, BinaryOperator.maxBy(BY_KEY_AND_TIME)));
        rows.values().removeIf(Version::tombstone);
        return rows;
    }

    private Optional<Difference> otherRow(Timestamp time, long atNanos) {
        TreeMap<Key, Version> wanted = rowsAt(source.stream(), time);
        TreeMap<Key, Version> found = rowsAt(heldAt(atNanos), time);
        return Stream.concat(wanted.keySet().stream(), found.keySet().stream())
                .filter(key -> !areEqual(wanted.get(key), found.get(key)))
                .findFirst()
                .map(key -> new Difference(
                        "the standby differs from the source",
                        "as of " + times.apply(time) + ", " + KeyPrinter.print(key) + " has "
                                + describe(found.get(key)) + ", and the source had "
                                + describe(wanted.get(key)),
                        atNanos));
    }

    private static boolean areEqual(@Nullable Version one, @Nullable Version other) {
        return one != null
                && other != null
                && BY_KEY_AND_TIME.compare(one, other) == 0
                && one.tombstone() == other.tombstone()
                && Arrays.equals(one.value(), other.value());
    }

    private String describe(@Nullable Version version) {
        return version == null ? "no row" : "a row written at " + times.apply(version.at());
    }

    private String name(Version version) {
        return "the version of " + KeyPrinter.print(version.key()) + " at "
                + times.apply(version.at());
    }

    /** A version that had not arrived when the replicated time passed it, even if it came later. */
    private Optional<Difference> passedVersion() {
        TreeMap<Version, Long> arrivals = new TreeMap<>(BY_KEY_AND_TIME);
        standby.forEach(stay -> arrivals.merge(stay.version(), stay.fromNanos(), Math::min));
        return source.stream()
                .filter(version -> version.at().isAfter(leg.plan().start()))
                .flatMap(version -> Stream.ofNullable(leg.checkpoints().ceilingEntry(version.at()))
                        .filter(passed -> arrivals.getOrDefault(version, CommittedVersions.NEVER)
                                > passed.getValue())
                        .map(passed -> new Difference(
                                "the replicated time passed a missing version",
                                "the replicated time reached " + times.apply(passed.getKey())
                                        + " without " + name(version),
                                passed.getValue())))
                .min(Comparator.comparingLong(Difference::atNanos));
    }

    /**
     * A failback keeps older revisions that its source never received, so only those above its
     * start count.
     */
    private Optional<Difference> foreignVersion(long atNanos) {
        return heldAt(atNanos)
                .filter(version -> version.at().isAfter(leg.plan().start())
                        && !version.at().isAfter(time()))
                .filter(version -> !areEqual(version, source.ceiling(version)))
                .findFirst()
                .map(version -> new Difference(
                        "the standby has a version of its own",
                        name(version) + " is not the source's",
                        atNanos));
    }

    /** A version that the revert missed, or that was ingested after it. */
    private Optional<Difference> survivor(long completedAtNanos) {
        return standby.stream()
                .filter(stay -> stay.untilNanos() > completedAtNanos
                        && stay.version().at().isAfter(leg.failoverTime())
                        && source.contains(stay.version()))
                .min(Comparator.comparingLong(Stay::fromNanos))
                .map(stay -> new Difference(
                        "a version above the failover time survived",
                        name(stay.version()) + " survived the failover to "
                                + times.apply(leg.failoverTime()),
                        Math.max(completedAtNanos, stay.fromNanos())));
    }

    /** A write that arrived although an earlier one of its session is lost. */
    private Optional<Difference> gap(List<Ended> operations, long atNanos) {
        Set<Ended> lost = new LinkedHashSet<>(lostWrites(operations));
        Map<String, Timestamp> firstLost = new TreeMap<>();
        for (Ended write : writes(operations)) {
            String session = write.client() + " on " + write.gateway();
            Timestamp at = write.committedAt().orElseThrow();
            if (lost.contains(write)) {
                firstLost.putIfAbsent(session, at);
            } else if (firstLost.containsKey(session)) {
                return Optional.of(new Difference(
                        "a session's writes are no prefix",
                        "the write of " + session + " at " + times.apply(at)
                                + " arrived, and its earlier one at "
                                + times.apply(firstLost.get(session)) + " is lost",
                        atNanos));
            }
        }
        return Optional.empty();
    }

    /** The acknowledged writes that changed the source. */
    List<Ended> writes(List<Ended> operations) {
        Set<Timestamp> written = timesOf(source.stream());
        return operations.stream()
                .filter(operation ->
                        operation.committedAt().filter(written::contains).isPresent())
                .filter(operation -> SimClusters.nameIn(operation.gateway())
                        .equals(SimClusters.nameIn(leg.from())))
                .toList();
    }

    /**
     * The writes of which the standby lacked a version when its failover was complete. Those from
     * before the initial scan are compared as rows, because the scan skips overwritten versions.
     */
    List<Ended> lostWrites(List<Ended> operations) {
        long atNanos = leg.completedAtNanos().orElseThrow();
        Set<Version> kept = new TreeSet<>(BY_KEY_AND_TIME);
        standby.stream()
                .filter(stay -> stay.covers(atNanos) || stay.isCollected())
                .forEach(stay -> kept.add(stay.version()));
        Set<Timestamp> lost = timesOf(source.stream()
                .filter(version ->
                        version.at().isAfter(leg.plan().start()) && !kept.contains(version)));
        return writes(operations).stream()
                .filter(write -> lost.contains(write.committedAt().orElseThrow()))
                .toList();
    }

    private static Set<Timestamp> timesOf(Stream<Version> versions) {
        return versions.map(Version::at).collect(Collectors.toCollection(TreeSet::new));
    }
}
