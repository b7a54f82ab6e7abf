package io.biplane.runner.budget;

import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.api.ReplicaDescriptor.Type;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The good copies of a cluster's ranges.
 *
 * @param without machines that do not count
 * @param areCaughtUp whether a copy has to hold all that is committed: a node that forgets still
 *     votes, and would elect one that lags
 */
record Copies(SimCluster cluster, Set<String> without, boolean areCaughtUp) {
    /** While members change, both the old and the new ones need a majority. */
    boolean hasQuorum(RangeDescriptor range) {
        return hasMajority(range, Type::votesInOld) && hasMajority(range, Type::votesInNew);
    }

    private boolean hasMajority(RangeDescriptor range, Predicate<Type> votes) {
        List<ReplicaDescriptor> voters = range.replicas().stream()
                .filter(replica -> votes.test(replica.type()))
                .toList();
        return 2 * voters.stream().filter(voter -> isGood(range, voter)).count() > voters.size();
    }

    /** A node whose machine another one has taken lost its disk. */
    boolean isGood(RangeDescriptor range, ReplicaDescriptor replica) {
        return cluster.nodeOf(replica.node())
                        .filter(node ->
                                !without.contains(node.name()) && !isOnBadDisk(node, cluster))
                        .isPresent()
                && (!areCaughtUp
                        || cluster.invariants().holdsAllCommitted(range.id(), replica.replicaId()));
    }

    /** Whether a record of a node is damaged, or it has lost syncs; it may still serve. */
    static boolean isOnBadDisk(SimNode node, SimCluster cluster) {
        return node.location().isDamaged()
                || node.id().filter(cluster.invariants()::isDiskDistrusted).isPresent();
    }
}
