package io.biplane.kvserver.allocator;

import io.biplane.base.id.NodeId;

import java.util.Optional;

/** A replica to add, one to remove, or both at once. With neither, a change that has begun ends. */
public record ReplicaChange(Optional<NodeId> add, Optional<NodeId> remove, Kind kind) {
    /** Completes a joint configuration and removes learners. */
    public static final ReplicaChange FINISH =
            new ReplicaChange(Optional.empty(), Optional.empty());

    /** The roles of the two replicas. */
    public enum Kind {
        /**
         * {@code add} becomes a voter, by promotion if it is a non-voter. {@code remove} leaves.
         */
        VOTER,
        /** The same, but the voter {@code remove} stays as a non-voter. */
        DEMOTION,
        /** {@code add} becomes a non-voter, and the non-voter {@code remove} leaves. */
        NON_VOTER
    }

    /** A change of voters. */
    public ReplicaChange(Optional<NodeId> add, Optional<NodeId> remove) {
        this(add, remove, Kind.VOTER);
    }

    public static ReplicaChange move(NodeId from, NodeId to) {
        return new ReplicaChange(Optional.of(to), Optional.of(from));
    }
}
