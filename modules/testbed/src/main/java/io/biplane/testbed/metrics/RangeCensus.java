package io.biplane.testbed.metrics;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.allocator.Allocator;
import io.biplane.kvserver.change.NodeState;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.testbed.cluster.Availability;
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

    private final SpanConfigs configs;

    /** The members that are not being decommissioned, live or not. */
    private final int staying;

    RangeCensus(SimCluster cluster, List<NodeStatus> nodes) {
        this.configs = cluster.spanConfigs();
        this.staying = (int) Availability.members(cluster).stream()
                .filter(node -> Availability.shown(cluster, node) != NodeState.DECOMMISSIONING)
                .count();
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

    /** Whether it has fewer live voters, or fewer live replicas, than its target. */
    boolean isUnderreplicated(RangeDescriptor range) {
        SpanConfig config = configs.of(range);
        List<NodeId> replicas = range.replicas().stream()
                .filter(replica -> replica.isVoter() || replica.isNonVoter())
                .map(ReplicaDescriptor::node)
                .toList();
        int voters = target(config.voters(), Allocator.neededVoters(config.voters(), staying), (int)
                voters(range).count());
        int all = config.nonVoters() == 0
                ? voters
                : target(config.voters() + config.nonVoters(), staying, replicas.size());
        return voters(range).filter(live::contains).count() < voters
                || replicas.stream().filter(live::contains).count() < all;
    }

    /** What the zone wants, as far as the nodes allow it or the range already has it. */
    private static int target(int wanted, int possible, int present) {
        return Math.min(wanted, Math.max(possible, present));
    }
}
