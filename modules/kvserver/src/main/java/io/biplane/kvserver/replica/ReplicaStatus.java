package io.biplane.kvserver.replica;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.RangeDescriptor;

import java.util.Optional;

/**
 * A replica's part in its range, as it last reported.
 *
 * @param range the range
 * @param replicaId this replica within it
 * @param descriptor empty while it waits for its first snapshot
 * @param lease the last lease applied here
 * @param part its part in the Raft group
 */
public record ReplicaStatus(
        RangeId range,
        long replicaId,
        Optional<RangeDescriptor> descriptor,
        Optional<Lease> lease,
        Part part) {
    /**
     * Raft's side of it.
     *
     * @param term Raft term
     * @param leader who leads the group, if known
     * @param isLeader whether this replica leads
     * @param isCandidate whether it has asked for votes and may lead at any moment
     * @param holdsLease whether the lease names this node and was not given up; says nothing of its
     *     validity, but of a follower that drains
     * @param isQuiesced whether the group sleeps
     * @param isHandingOver whether it has proposed to hand the lease to another, and does not know
     *     the outcome
     */
    public record Part(
            long term,
            Optional<NodeId> leader,
            boolean isLeader,
            boolean isCandidate,
            boolean holdsLease,
            boolean isQuiesced,
            boolean isHandingOver) {}

    public boolean isLeader() {
        return part.isLeader();
    }

    public boolean holdsLease() {
        return part.holdsLease();
    }

    /**
     * Whether lease or leadership is here, or on its way to or from here. Who ended its process
     * with a lease on its way would leave the range waiting for its end. A range's only voter has
     * nobody to give them to. Source: CockroachDB {@code Store.SetDraining}.
     */
    public boolean isLeftToDrain() {
        boolean isAlone = descriptor.filter(RangeDescriptor::hasOneVoter).isPresent();
        return !isAlone
                && (holdsLease() || isLeader() || part.isCandidate() || part.isHandingOver());
    }
}
