package io.biplane.kv.api;

import org.jspecify.annotations.NullMarked;

/**
 * Which locks a batch takes, and how it waits for those of others.
 *
 * @param strength of the lock on each row that the batch returns
 * @param timeoutNanos limits the wait for each lock; 0 for no limit
 * @param isReplicated whether the locks are stored through Raft, and so survive the lease
 */
@NullMarked
public record Locking(Strength strength, Wait policy, long timeoutNanos, boolean isReplicated) {
    /** Takes no lock, and waits for as long as it must. */
    public static final Locking NONE = new Locking(Strength.NONE, Wait.BLOCK, 0);

    /** From weak to strong. The order is part of the wire format and of stored locks. */
    public enum Strength {
        NONE,
        SHARED,
        EXCLUSIVE,
        /** Exclusive, on the key of each get whether or not it has a row. No value is returned. */
        BUFFERED_WRITE,
        /** The same, and it stands for an uncommitted write, for which later readers wait. */
        WRITE;

        /** Whether it locks keys that are about to be written, rather than rows that are read. */
        public boolean isForWrite() {
            return this == BUFFERED_WRITE || this == WRITE;
        }
    }

    /** The order is part of the wire format. */
    public enum Wait {
        BLOCK,
        NOWAIT,
        SKIP_LOCKED
    }

    /** Locks that live in the leaseholder's memory. */
    public Locking(Strength strength, Wait policy, long timeoutNanos) {
        this(strength, policy, timeoutNanos, false);
    }

    public Locking {
        if (timeoutNanos < 0) {
            throw new IllegalArgumentException("a lock timeout cannot be negative");
        }
    }
}
