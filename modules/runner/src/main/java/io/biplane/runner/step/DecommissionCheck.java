package io.biplane.runner.step;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.change.NodeState;
import io.biplane.sqlserver.status.DecommissionRules;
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
    private final DecommissionRules rules;

    /**
     * A check of one cluster.
     *
     * @param named its nodes that are to leave together
     * @param marked those that were told to before; liveness does not show it of one that is down
     */
    public DecommissionCheck(SimCluster cluster, List<NodeId> named, List<NodeId> marked) {
        this.cluster = cluster;
        this.rules = new DecommissionRules(
                named,
                marked,
                Availability.members(cluster).stream()
                        .filter(machine -> Availability.shown(cluster, machine) != NodeState.DEAD)
                        .flatMap(machine -> machine.id().stream())
                        .toList(),
                node -> cluster.nodeOf(node).filter(Availability::isUp).isPresent());
    }

    /** In the words of the modelled system; empty when they may leave. */
    public Optional<String> refusal() {
        List<RangeDescriptor> ranges = cluster.ranges();
        String counts = rules.leaving().stream()
                .filter(node -> !rules.blocked(node, ranges).isEmpty())
                .map(node -> name(node) + " has " + rules.blocked(node, ranges).size()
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
}
