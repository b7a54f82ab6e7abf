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
        VOTER(true, true),
        LEARNER(false, false),
        VOTER_INCOMING(false, true),
        VOTER_OUTGOING(true, false),
        /** Applies the log and serves follower reads. To Raft it is a learner that stays. */
        NON_VOTER(false, false),
        /** An outgoing voter that stays as a non-voter. */
        VOTER_DEMOTING(true, false);

        private final boolean votesInOld;
        private final boolean votesInNew;

        Type(boolean votesInOld, boolean votesInNew) {
            this.votesInOld = votesInOld;
            this.votesInNew = votesInNew;
        }

        /** Whether it counts in the quorum that a joint configuration leaves. */
        public boolean votesInOld() {
            return votesInOld;
        }

        /** Whether it counts in the quorum that a joint configuration enters. */
        public boolean votesInNew() {
            return votesInNew;
        }

        /** Whether it exists only while a range's replicas change. */
        public boolean isTransient() {
            return switch (this) {
                case VOTER, NON_VOTER -> false;
                case LEARNER, VOTER_INCOMING, VOTER_OUTGOING, VOTER_DEMOTING -> true;
            };
        }
    }

    /** Whether it votes, in either half of a joint configuration. */
    public boolean isVoter() {
        return type.votesInOld() || type.votesInNew();
    }

    /** Whether it is a non-voter, as opposed to a voter or a learner. */
    public boolean isNonVoter() {
        return type == Type.NON_VOTER;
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
