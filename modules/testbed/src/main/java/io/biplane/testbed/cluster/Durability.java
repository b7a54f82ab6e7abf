package io.biplane.testbed.cluster;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.api.ReplicaDescriptor.Type;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the ranges that no restart or heal brings back. A replica is gone with a wiped disk, and
 * with a damaged one on which its node refuses to run. A node that is only down has lost nothing.
 */
@NullMarked
public final class Durability {
    private Durability() {}

    /**
     * When a range lost the majority of its voters or a committed write, in the simulation's time.
     * Ask once every node has been started: only then does damage or a forgotten write show.
     */
    public static Optional<Long> lostAtNanos(SimCluster cluster, RangeDescriptor range) {
        return Stream.of(
                        majorityGoneAtNanos(cluster, range, Type::votesInOld),
                        majorityGoneAtNanos(cluster, range, Type::votesInNew),
                        forgottenAtNanos(cluster, range))
                .flatMap(Optional::stream)
                .min(Comparator.naturalOrder());
    }

    /** While members change, both the old and the new voters need a majority. */
    private static Optional<Long> majorityGoneAtNanos(
            SimCluster cluster, RangeDescriptor range, Predicate<Type> votes) {
        List<ReplicaDescriptor> voters = range.replicas().stream()
                .filter(replica -> votes.test(replica.type()))
                .toList();
        return voters.stream()
                .flatMap(voter -> goneAtNanos(cluster, voter.node()).stream())
                .sorted()
                .skip((voters.size() - 1) / 2)
                .findFirst();
    }

    private static Optional<Long> goneAtNanos(SimCluster cluster, NodeId node) {
        return cluster.machines().stream()
                .flatMap(machine -> machine.wipedAtNanos(node).stream())
                .findFirst()
                .or(() -> cluster.nodeOf(node)
                        .filter(SimNode::hasMetDamage)
                        .flatMap(machine -> machine.location().damagedAtNanos()));
    }

    /** A majority holds each committed write, unless disks have lost what they had synced. */
    private static Optional<Long> forgottenAtNanos(SimCluster cluster, RangeDescriptor range) {
        return range.replicas().stream()
                .flatMap(replica -> cluster.nodeOf(replica.node()).stream())
                .flatMap(machine -> machine.location().forgotAtNanos().stream())
                .max(Comparator.naturalOrder())
                .filter(_ -> range.replicas().stream()
                        .filter(replica -> goneAtNanos(cluster, replica.node()).isEmpty())
                        .noneMatch(replica -> cluster.invariants()
                                .holdsAllCommitted(range.id(), replica.replicaId())));
    }
}
