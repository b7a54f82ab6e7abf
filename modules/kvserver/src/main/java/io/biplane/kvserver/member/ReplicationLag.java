package io.biplane.kvserver.member;

import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.core.RaftCore;

/**
 * Tells a follower that is behind from one that is far away. Under steady writes the latter never
 * has all that is committed, but it has what was committed a round ago. No follower has anything
 * unless this replica leads.
 */
public final class ReplicationLag {
    /** Entries a follower may lack however little is written. Our choice. */
    private static final long ENTRIES_ALLOWED = 64;

    /** Longer than a round trip between any two regions. Our choice. */
    private static final long ROUND_NANOS = 500_000_000L;

    private static final long NONE = Long.MAX_VALUE;

    private final RaftCore core;

    /** When this round began. */
    private long roundNanos;

    /** What was committed then. */
    private long roundIndex;

    /** What was committed one to two rounds ago; {@link #NONE} in the first round. */
    private long dueIndex;

    public ReplicationLag(RaftCore core, long nowNanos) {
        this.core = core;
        restart(nowNanos);
    }

    /** Begins with a first round: whoever keeps up from now on has all that is committed now. */
    public void restart(long nowNanos) {
        roundNanos = nowNanos;
        roundIndex = core.committedIndex();
        dueIndex = NONE;
    }

    /** To be called whenever something was applied. */
    public void observe(long nowNanos) {
        long ageNanos = nowNanos - roundNanos;
        if (ageNanos >= ROUND_NANOS) {
            long due = ageNanos < 2 * ROUND_NANOS ? roundIndex : core.committedIndex();
            restart(nowNanos);
            dueIndex = due;
        }
    }

    /** Whether a follower has all that is committed. */
    public boolean isNone(ReplicaDescriptor follower) {
        return isAtMost(follower, 0);
    }

    /** Whether a follower lacks few entries, or only those that may be on their way. */
    public boolean isSmall(ReplicaDescriptor follower, long nowNanos) {
        return isAtMost(follower, ENTRIES_ALLOWED) || keepsUp(follower, nowNanos);
    }

    /** Whether a follower has what was committed a round ago. */
    public boolean keepsUp(ReplicaDescriptor follower, long nowNanos) {
        observe(nowNanos);
        return dueIndex != NONE && isAtMost(follower, core.committedIndex() - dueIndex);
    }

    private boolean isAtMost(ReplicaDescriptor follower, long entries) {
        return core.status().isCaughtUp(ReplicaId.of(follower.replicaId()), entries);
    }
}
