package io.biplane.testbed.cluster;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.network.ActiveRule;
import io.biplane.kernel.network.Network;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.change.NodeState;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Tells which nodes of a cluster take part in it now. */
public final class Availability {
    private Availability() {}

    /**
     * Names of nodes that are down, starting, draining, paused, without a disk, or cut off from so
     * many others that a majority is out of reach.
     */
    public static Set<String> unavailable(SimCluster cluster) {
        return unavailable(cluster, (from, to) -> false);
    }

    /** The same, if nothing passed from some nodes to others, too. */
    public static Set<String> unavailable(
            SimCluster cluster, BiPredicate<String, String> alsoCuts) {
        List<SimNode> nodes = members(cluster);
        List<SimNode> up = nodes.stream().filter(Availability::isUp).toList();
        BiPredicate<String, String> cuts = alsoCuts.or(cuts(cluster));
        Set<String> unavailable = new TreeSet<>();
        nodes.stream().map(SimNode::name).forEach(unavailable::add);
        for (SimNode node : up) {
            long reached = up.stream()
                    .filter(other -> !cuts.test(node.name(), other.name())
                            && !cuts.test(other.name(), node.name()))
                    .count();
            // A node alone in the world is cut from itself by 'isolate', too.
            if (2 * reached > nodes.size()) {
                unavailable.remove(node.name());
            }
        }
        return unavailable;
    }

    /** The nodes that were not decommissioned; no others count. */
    public static List<SimNode> members(SimCluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.location().isMember())
                .toList();
    }

    /**
     * Nodes that still vote in some range, and whose machines others have taken: each as
     * {@code former node n3}. They are away for good.
     */
    public static List<String> former(SimCluster cluster) {
        return cluster.ranges().stream()
                .flatMap(range -> range.replicas().stream())
                .filter(replica ->
                        replica.isVoter() && cluster.nodeOf(replica.node()).isEmpty())
                .map(replica -> formerName(cluster.fullName(replica.node().toString())))
                .distinct()
                .toList();
    }

    /** What a node is called whose machine another has taken. */
    public static String formerName(String id) {
        return "former node " + id;
    }

    /** What node liveness shows the node on a machine to be. */
    public static NodeState shown(SimCluster cluster, SimNode machine) {
        return machine.id().map(cluster.shown()::of).orElse(NodeState.LIVE);
    }

    /** The same of all nodes that have a record, former ones too; by their names. */
    public static Map<String, NodeState> shown(SimClusters clusters) {
        Map<String, NodeState> states = new TreeMap<>();
        for (SimCluster cluster : clusters.all()) {
            String host = cluster.machines().get(0).name();
            for (NodeId node : cluster.shown().nodes()) {
                states.put(clusters.machineOf(host, node), cluster.shown().of(node));
            }
        }
        return states;
    }

    /**
     * Full names of the ranges of which no voter reaches a majority of working voters. Node
     * liveness is not consulted: without its own quorum it shows every node as dead, while most
     * ranges work.
     */
    public static Set<String> withoutQuorum(SimClusters clusters) {
        Set<String> ranges = new TreeSet<>();
        for (SimCluster cluster : clusters.all()) {
            BiPredicate<String, String> cuts = cuts(cluster);
            Map<List<NodeId>, Boolean> hasQuorum = new LinkedHashMap<>();
            for (RangeDescriptor range : cluster.ranges()) {
                List<NodeId> voters = range.replicas().stream()
                        .filter(ReplicaDescriptor::isVoter)
                        .map(ReplicaDescriptor::node)
                        .toList();
                if (!hasQuorum.computeIfAbsent(voters, _ -> hasQuorum(cluster, voters, cuts))) {
                    ranges.add(cluster.fullName(range.id().toString()));
                }
            }
        }
        return ranges;
    }

    private static boolean hasQuorum(
            SimCluster cluster, List<NodeId> voters, BiPredicate<String, String> cuts) {
        List<String> working = voters.stream()
                .flatMap(voter -> cluster.nodeOf(voter).stream())
                .filter(node -> node.hasOpenStore()
                        && !node.host().cpu().isPaused()
                        && !node.host().disk().isStalled())
                .map(SimNode::name)
                .toList();
        return working.stream()
                .anyMatch(one -> 2
                                * working.stream()
                                        .filter(other -> one.equals(other)
                                                || !cuts.test(one, other) && !cuts.test(other, one))
                                        .count()
                        > voters.size());
    }

    /** Whether nothing passes from one machine to another. */
    private static BiPredicate<String, String> cuts(SimCluster cluster) {
        Network network = cluster.simulation().network();
        List<ActiveRule> rules = network.rules();
        return (from, to) -> !rules.isEmpty()
                && (rules.stream().anyMatch(rule -> rule.cuts(from, to))
                        || network.endpoint(from).cannotDial(network.endpoint(to)));
    }

    /** Whether a node has come up, and does not stand still. */
    public static boolean answers(SimNode node) {
        return node.isReady() && !node.host().cpu().isPaused();
    }

    /** Whether a node would take part if it reached a majority. */
    public static boolean isUp(SimNode node) {
        return answers(node)
                && !node.isDraining()
                && !node.isAskedToDrain()
                && !node.host().disk().isStalled()
                && node.host().faults().stream().noneMatch(Availability::refusesWrites);
    }

    /** The node ends itself at its next write. */
    private static boolean refusesWrites(ActiveFault active) {
        return active.fault().diskAnswer() == HostFault.DiskAnswer.REFUSED;
    }

    /**
     * Of the nodes that are up: one that takes part in the cluster, serves what is asked for, and
     * does not drain, as far as there is any.
     */
    public static Optional<SimNode> toAsk(SimCluster cluster, Predicate<SimNode> serves) {
        Set<String> away = unavailable(cluster);
        return members(cluster).stream()
                .filter(SimNode::isReady)
                .min(Comparator.comparing((SimNode node) -> away.contains(node.name()))
                        .thenComparing(serves.negate()::test)
                        .thenComparing(SimNode::isDraining));
    }
}
