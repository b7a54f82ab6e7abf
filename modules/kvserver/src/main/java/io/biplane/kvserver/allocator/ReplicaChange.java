package io.biplane.kvserver.allocator;

import io.biplane.base.id.NodeId;

import java.util.Optional;

/** A replica to add, one to remove, or both at once. With neither, a change that has begun ends. */
public record ReplicaChange(Optional<NodeId> add, Optional<NodeId> remove) {
    /** Completes a joint configuration and removes learners. */
    public static final ReplicaChange FINISH =
            new ReplicaChange(Optional.empty(), Optional.empty());

    public static ReplicaChange move(NodeId from, NodeId to) {
        return new ReplicaChange(Optional.of(to), Optional.of(from));
    }
}
