package io.biplane.runner.step;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.change.NodeState;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What is checked before nodes are marked as decommissioning: that each of their ranges has
 * somewhere to go. Source: docs/reference/operations.md §3.
 */
public final class DecommissionCheck {
    private final SimCluster cluster;
    private final List<NodeId> leaving;
    private final List<NodeId> marked;

    /** Those that may take a replica, at the latest when they are back. */
    private final List<NodeId> stores;

    /**
     * A check of one cluster.
     *
     * @param named its nodes that are to leave together
     * @param marked those that were told to before; liveness does not show it of one that is down
     */
    public DecommissionCheck(SimCluster cluster, List<NodeId> named, List<NodeId> marked) {
        this.marked = List.copyOf(marked);
        this.cluster = cluster;
        this.leaving = List.copyOf(named);
        this.stores = Availability.members(cluster).stream()
                .filter(machine -> Availability.shown(cluster, machine) != NodeState.DEAD)
                .flatMap(machine -> machine.id().stream())
                .filter(this::stays)
                .toList();
    }

    private boolean stays(NodeId node) {
        return !leaving.contains(node) && !marked.contains(node);
    }

    /** In the words of the modelled system; empty when they may leave. */
    public Optional<String> refusal() {
        List<RangeDescriptor> blocked =
                cluster.ranges().stream().filter(this::isBlocked).toList();
        String counts = leaving.stream()
                .filter(node -> blocked.stream().anyMatch(range -> range.isOn(node)))
                .map(node -> name(node) + " has "
                        + blocked.stream().filter(range -> range.isOn(node)).count()
                        + " replicas blocked")
                .collect(Collectors.joining(", "));
        return Optional.of("ranges blocking decommission detected: " + counts
                        + "; likely not enough nodes in cluster")
                .filter(text -> !counts.isEmpty());
    }

    private String name(NodeId node) {
        return cluster.nodeOf(node)
                .map(machine -> machine.name())
                .orElse(Availability.formerName(node.toString()));
    }

    /**
     * One that is amid a change of its replicas is not judged, unless it is getting its third: no
     * range goes back from three.
     */
    private boolean isBlocked(RangeDescriptor range) {
        long staying = range.replicas().stream()
                .filter(replica -> stays(replica.node()))
                .count();
        long free = stores.stream().filter(node -> !range.isOn(node)).count();
        return (!range.isChanging() || isGettingItsThird(range))
                && staying + free < Math.min(range.replicas().size(), RangeDescriptor.VOTERS_MIN);
    }

    /** The learner of a node that is down is taken back. */
    private boolean isGettingItsThird(RangeDescriptor range) {
        return range.replicas().size() == RangeDescriptor.VOTERS_MIN
                && range.replicas().stream()
                        .allMatch(replica -> !marked.contains(replica.node())
                                && cluster.nodeOf(replica.node())
                                        .filter(Availability::isUp)
                                        .isPresent());
    }
}
