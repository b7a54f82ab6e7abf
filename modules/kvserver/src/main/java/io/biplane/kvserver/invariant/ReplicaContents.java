package io.biplane.kvserver.invariant;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.replica.ReplicaObserver.Rows;
import io.biplane.kvserver.replica.ReplicaObserver.ServingProbe;
import io.biplane.storage.engine.SpanSnapshot;
import io.biplane.storage.engine.Version;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the replicas of running nodes hold at this instant. Only {@link #preload} changes a run. */
public final class ReplicaContents {
    private final TreeMap<RangeId, RangeWatch> ranges;
    private final Predicate<NodeId> isRunning;

    ReplicaContents(TreeMap<RangeId, RangeWatch> ranges, Predicate<NodeId> isRunning) {
        this.ranges = ranges;
        this.isRunning = isRunning;
    }

    /** Of the last entry that a node's replica has applied; 0 if it has none. */
    public long appliedIndex(RangeId range, NodeId node) {
        return probe(range, node).map(ServingProbe::appliedIndex).orElse(0L);
    }

    /**
     * Whether a node's replica follows a leader, and has applied all that it knows to be committed.
     */
    public boolean isWaitingForLeader(RangeId range, NodeId node) {
        return probe(range, node).filter(ServingProbe::isWaitingForLeader).isPresent();
    }

    /** Whether a leader sends a snapshot to a replica, or is about to. */
    public boolean awaitsSnapshot(RangeDescriptor range, long replicaId) {
        return range.replicas().stream()
                .flatMap(replica -> probe(range.id(), replica.node()).stream())
                .anyMatch(probe -> probe.sendsSnapshotTo(replicaId));
    }

    /**
     * The newest value of each key of a span, in the replica that has applied most; empty when none
     * can be read.
     *
     * @param range holds all of the span
     */
    public Optional<SortedMap<Key, byte[]>> values(RangeDescriptor range, Span span) {
        return newestFirst(range).flatMap(probe -> probe.values(span).stream()).findFirst();
    }

    /** As {@link #values}, but all versions, tombstones included. */
    public Optional<List<Version>> versions(RangeDescriptor range, Span span) {
        return newestFirst(range)
                .flatMap(probe -> probe.versions(span).stream())
                .findFirst();
    }

    /**
     * Whether {@link #values} shows every acknowledged write. A replica may lag, and a committed
     * write may still be an intent.
     */
    public boolean showsAllAcknowledged(RangeDescriptor range, Span span) {
        return newestFirst(range)
                .filter(probe -> probe.values(span).isPresent())
                .limit(1)
                .anyMatch(probe -> probe.appliedIndex() >= ranges.get(range.id()).acknowledgedIndex
                        && !probe.hasIntents(span));
    }

    /** Whether all replicas of a range run, and none of them is about to get a snapshot. */
    public boolean isSettled(RangeDescriptor range) {
        return !range.isChanging()
                && range.replicas().stream()
                        .allMatch(replica -> appliedIndex(range.id(), replica.node()) > 0
                                && !awaitsSnapshot(range, replica.replicaId()));
    }

    /** Puts versions into all replicas of a {@linkplain #isSettled settled} range at once. */
    public void preload(RangeDescriptor range, List<Version> versions) {
        SpanSnapshot content = new SpanSnapshot(
                List.of(),
                List.of(),
                versions,
                List.of(),
                versions.stream().mapToLong(Version::valueBytes).sum());
        newestFirst(range).forEach(probe -> probe.preload(content));
    }

    private Stream<ServingProbe> newestFirst(RangeDescriptor range) {
        return range.replicas().stream()
                .flatMap(replica -> probe(range.id(), replica.node()).stream())
                .filter(probe -> probe.appliedIndex() > 0)
                .sorted(Comparator.comparingLong(ServingProbe::appliedIndex).reversed());
    }

    private Optional<ServingProbe> probe(RangeId range, NodeId node) {
        return Optional.ofNullable(ranges.get(range))
                .filter(watch -> isRunning.test(node))
                .map(watch -> watch.probes.get(node));
    }

    /**
     * Two that have applied the same entries and hold other rows, or one that has not stored its
     * state, in words.
     */
    Optional<String> difference() {
        for (Map.Entry<RangeId, RangeWatch> entry : ranges.entrySet()) {
            TreeMap<Long, NodeId> holders = new TreeMap<>();
            TreeMap<Long, Long> checksums = new TreeMap<>();
            for (Map.Entry<NodeId, ServingProbe> probe : entry.getValue().probes.entrySet()) {
                NodeId node = probe.getKey();
                Optional<Rows> rows =
                        isRunning.test(node) ? probe.getValue().rows() : Optional.empty();
                if (rows.isEmpty()) {
                    continue;
                }
                long index = rows.get().index();
                if (!probe.getValue().isStateStored()) {
                    return Optional.of(
                            node + " has applied " + entry.getKey() + " up to " + index
                                    + " and stored another lease, descriptor or applied state than it works by");
                }
                Long other = checksums.putIfAbsent(index, rows.get().checksum());
                if (other != null && other != rows.get().checksum()) {
                    return Optional.of(holders.get(index) + " and " + node + " have applied "
                            + entry.getKey() + " up to " + index + " and hold other rows");
                }
                holders.putIfAbsent(index, node);
            }
        }
        return Optional.empty();
    }
}
