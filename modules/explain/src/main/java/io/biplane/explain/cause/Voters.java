package io.biplane.explain.cause;

import io.biplane.base.id.RangeId;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.node.change.NodeChange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** On which machines the ranges of a run had their voters, over time. */
public final class Voters {
    private final List<Placed> placed = new ArrayList<>();

    private record Placed(long atNanos, String id, String range, List<String> hosts) {}

    /** Takes where the replicas of a cluster are at the run's zero. */
    public void begin(SimCluster cluster) {
        cluster.ranges().forEach(range -> place(0, cluster, range.id(), range.replicas()));
    }

    /** Follows what happens on the machines of these clusters, in order of time. */
    public void change(long atNanos, String host, StateChange change, SimClusters clusters) {
        if (change instanceof KvServerChange.ReplicasChanged changed) {
            place(atNanos, clusters.of(host), changed.range(), changed.replicas());
        } else if (change instanceof KvServerChange.RangeSplit split) {
            SimCluster cluster = clusters.of(host);
            cluster.range(split.range())
                    .ifPresent(left -> place(atNanos, cluster, split.right(), left.replicas()));
        } else if (change instanceof NodeChange.NodeMoved moved) {
            SimCluster cluster = clusters.of(host);
            cluster.ranges().stream()
                    .filter(range -> range.isOn(moved.node()))
                    .forEach(range -> place(atNanos, cluster, range.id(), range.replicas()));
        }
    }

    /** While replicas change, the voters that were count. */
    private void place(
            long atNanos, SimCluster cluster, RangeId id, List<ReplicaDescriptor> replicas) {
        String range = cluster.fullName(id.toString());
        placed.add(new Placed(
                atNanos,
                range,
                range,
                replicas.stream()
                        .filter(replica -> replica.type().votesInOld())
                        .map(replica -> cluster.nameOf(replica.node()))
                        .sorted()
                        .toList()));
    }

    /** When the replicas of a range have last changed, by its id; 0 if never. */
    public long changedAtNanos(String range) {
        return at(range, Long.MAX_VALUE).map(Placed::atNanos).orElse(0L);
    }

    /** The same, with the ranges called as people do: {@code main.kv/1}. */
    public Voters named(UnaryOperator<String> names) {
        Voters named = new Voters();
        placed.forEach(one -> named.placed.add(
                new Placed(one.atNanos(), one.id(), names.apply(one.range()), one.hosts())));
        return named;
    }

    /** In order of their names; none of a range that is not known. */
    List<String> of(String range, long atNanos) {
        return at(range, atNanos).map(Placed::hosts).orElse(List.of());
    }

    /** What the machines call a range: {@code r7}, {@code east.r7}; empty if it is not known. */
    String idOf(String range, long atNanos) {
        return at(range, atNanos).map(Placed::id).orElse("");
    }

    /** The instants within a stretch at which a range got other voters, or one of them moved. */
    List<Long> changes(String range, long fromNanos, long untilNanos) {
        return placed.stream()
                .filter(one -> one.range().equals(range))
                .map(Placed::atNanos)
                .filter(at -> fromNanos < at && at < untilNanos)
                .toList();
    }

    /** Since when those of an instant have been the range's voters. */
    long sinceNanos(String range, long atNanos) {
        return at(range, atNanos).map(Placed::atNanos).orElse(atNanos);
    }

    private Optional<Placed> at(String range, long atNanos) {
        return placed.stream()
                .filter(one -> one.range().equals(range) && one.atNanos() <= atNanos)
                .reduce((earlier, later) -> later);
    }
}
