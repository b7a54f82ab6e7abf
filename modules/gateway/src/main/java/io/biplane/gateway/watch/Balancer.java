package io.biplane.gateway.watch;

import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Whether a cluster's load balancer can place a new connection. */
@NullMarked
public final class Balancer {
    private Balancer() {}

    /** Why it cannot: no node that it reaches passes {@code /health?ready=1}. */
    public static Optional<String> obstacle(SimCluster cluster) {
        String balancer = Loads.balancerOf(cluster);
        List<NodeStatus> serving = cluster.status().stream()
                .filter(node -> Availability.answers(cluster.node(node.name()))
                        && !node.isDraining()
                        && Links.connect(cluster.simulation().network(), balancer, node.name()))
                .toList();
        if (serving.stream().anyMatch(NodeStatus::isLive)) {
            return Optional.empty();
        }
        List<String> direct = serving.stream().map(NodeStatus::name).toList();
        return Optional.of("the load balancer has no ready node"
                + (direct.isEmpty()
                        ? ""
                        : ", so new connections reach " + String.join(", ", direct)
                                + " only on a node's own port"));
    }
}
