package io.biplane.gateway.watch;

import io.biplane.kernel.network.Network;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.NodeState;
import io.biplane.runner.LiveRun;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Whether ranges can serve, from the machines and links of their voters. Node liveness matters only
 * to epoch leases: without its quorum no node is live, and ranges with other leases go on.
 */
public final class RangeHealth {
    private final Network network;

    /** The kind of each range's last lease, by the range's full name. */
    private final Map<String, LeaseKind> kinds = new TreeMap<>();

    /**
     * The kind that each cluster last gave a table range. A split passes it on without an event.
     */
    private final Map<String, LeaseKind> usualKinds = new TreeMap<>();

    public enum State {
        HEALTHY("healthy"),
        UNDER_REPLICATED("under-replicated"),
        UNAVAILABLE("unavailable");

        private final String word;

        State(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    RangeHealth(LiveRun run) {
        this.network = run.simulation().network();
        run.simulation().trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof KvServerChange.LeaseAcquired lease) {
                kinds.put(
                        SimClusters.beside(event.host(), lease.range().toString()),
                        lease.leaseKind());
                if (lease.leaseKind() != LeaseKind.EXPIRATION) {
                    usualKinds.put(SimClusters.nameIn(event.host()), lease.leaseKind());
                }
            }
        });
    }

    /** The full names of a cluster's ranges that cannot serve. */
    public List<String> unavailable(SimCluster cluster) {
        return cluster.ranges().stream()
                .filter(range -> of(cluster, range) == State.UNAVAILABLE)
                .map(range -> cluster.fullName(range.id().toString()))
                .toList();
    }

    public State of(SimCluster cluster, RangeDescriptor range) {
        List<ReplicaDescriptor> voters =
                range.replicas().stream().filter(ReplicaDescriptor::isVoter).toList();
        List<SimNode> working = voters.stream()
                .flatMap(voter -> cluster.nodeOf(voter.node()).stream())
                .filter(RangeHealth::works)
                .toList();
        boolean needsLiveness = kinds.getOrDefault(
                        cluster.fullName(range.id().toString()),
                        usualKinds.getOrDefault(cluster.name(), LeaseKind.LEADER))
                == LeaseKind.EPOCH;
        long reached = working.stream()
                .filter(holder -> !needsLiveness || isLive(cluster, holder))
                .map(holder -> working.stream()
                        .filter(other -> other == holder
                                || Links.connect(network, holder.name(), other.name()))
                        .count())
                .max(Comparator.naturalOrder())
                .orElse(0L);
        if (2 * reached <= voters.size()) {
            return State.UNAVAILABLE;
        }
        boolean hasNonVoters = range.replicas().stream()
                .filter(ReplicaDescriptor::isNonVoter)
                .allMatch(replica -> cluster.nodeOf(replica.node())
                        .filter(node -> works(node)
                                && working.stream()
                                        .anyMatch(voter ->
                                                Links.connect(network, voter.name(), node.name())))
                        .isPresent());
        return reached == voters.size() && hasNonVoters ? State.HEALTHY : State.UNDER_REPLICATED;
    }

    /** A node that has not finished its start already takes part in Raft. */
    private static boolean works(SimNode node) {
        return node.isRunning()
                && !node.host().cpu().isPaused()
                && !node.host().disk().isStalled();
    }

    private static boolean isLive(SimCluster cluster, SimNode node) {
        NodeState shown = Availability.shown(cluster, node);
        return shown != NodeState.UNAVAILABLE && shown != NodeState.DEAD;
    }
}
