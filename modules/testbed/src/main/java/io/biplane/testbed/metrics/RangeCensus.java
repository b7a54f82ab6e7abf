package io.biplane.testbed.metrics;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.cluster.SimCluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A cluster's ranges at one moment, each assigned to one node so that sums count it once. */
public final class RangeCensus {
    private final SimCluster cluster;
    private final Set<NodeId> live = new TreeSet<>();
    private final Set<NodeId> running = new TreeSet<>();
    private final TreeMap<String, List<RangeDescriptor>> byHost = new TreeMap<>();

    RangeCensus(SimCluster cluster, List<NodeStatus> nodes) {
        this.cluster = cluster;
        for (NodeStatus node : nodes) {
            Optional<NodeId> id = cluster.node(node.name()).id();
            id.filter(any -> node.isLive()).ifPresent(live::add);
            id.filter(any -> node.isRunning()).ifPresent(running::add);
        }
        for (RangeDescriptor range : cluster.ranges()) {
            counter(range)
                    .ifPresent(node -> byHost.computeIfAbsent(
                                    cluster.nameOf(node), any -> new ArrayList<>())
                            .add(range));
        }
    }

    /** The ranges that the metric {@code ranges_underreplicated} counts now. */
    public static List<RangeDescriptor> underreplicated(SimCluster cluster) {
        RangeCensus census = new RangeCensus(cluster, cluster.status());
        return cluster.ranges().stream().filter(census::isUnderreplicated).toList();
    }

    /** The leaseholder, else the first live voter, else the first that runs. */
    private Optional<NodeId> counter(RangeDescriptor range) {
        return cluster.leaseholder(range.id())
                .filter(live::contains)
                .or(() -> voters(range).filter(live::contains).findFirst())
                .or(() -> voters(range).filter(running::contains).findFirst());
    }

    private static Stream<NodeId> voters(RangeDescriptor range) {
        return range.replicas().stream()
                .filter(ReplicaDescriptor::isVoter)
                .map(ReplicaDescriptor::node);
    }

    int liveNodes() {
        return live.size();
    }

    List<RangeDescriptor> countedBy(String host) {
        return byHost.getOrDefault(host, List.of());
    }

    boolean isUnavailable(RangeDescriptor range) {
        return 2 * voters(range).filter(live::contains).count() <= voters(range).count();
    }

    boolean isUnderreplicated(RangeDescriptor range) {
        return range.replicas().stream()
                .anyMatch(replica -> (replica.isVoter() || replica.isNonVoter())
                        && !live.contains(replica.node()));
    }
}
