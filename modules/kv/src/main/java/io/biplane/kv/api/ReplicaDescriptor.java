package io.biplane.kv.api;

import io.biplane.base.id.NodeId;

/**
 * One replica of a range.
 *
 * @param node where it lives; one store a node
 * @param replicaId its Raft id, never reused within the range
 * @param type its voice in the group
 */
public record ReplicaDescriptor(NodeId node, long replicaId, Type type) {
    /** A replica's voice. Source: CockroachDB {@code ReplicaType}. */
    public enum Type {
        VOTER,
        LEARNER,
        VOTER_INCOMING,
        VOTER_OUTGOING
    }

    /** Whether it votes, in either half of a joint configuration. */
    public boolean isVoter() {
        return type != Type.LEARNER;
    }

    // Written out: a record's own goes through method handles, slow in short runs.
    @Override
    public boolean equals(Object other) {
        return other instanceof ReplicaDescriptor replica
                && replica.replicaId == replicaId
                && replica.type == type
                && replica.node.equals(node);
    }

    @Override
    public int hashCode() {
        return (31 * node.hashCode() + Long.hashCode(replicaId)) * 31 + type.ordinal();
    }
}
