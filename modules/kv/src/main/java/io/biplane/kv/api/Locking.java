package io.biplane.kv.api;

import org.jspecify.annotations.NullMarked;

/**
 * Which locks a batch takes, and how it waits for those of others.
 *
 * @param strength of the lock on each row that the batch returns
 * @param timeoutNanos limits the wait for each lock; 0 for no limit
 * @param isReplicated whether the locks are stored through Raft, and so survive the lease
 * @param parts a bit for each part of a row that is locked, such as a column family. Locks on
 *     different parts do not conflict
 */
@NullMarked
public record Locking(
        Strength strength, Wait policy, long timeoutNanos, boolean isReplicated, long parts) {
    /** The parts of a lock on the whole row. */
    public static final long WHOLE = -1;

    /** Takes no lock, and waits for as long as it must. */
    public static final Locking NONE = new Locking(Strength.NONE, Wait.BLOCK, 0);

    /** The order is part of the wire format and of stored locks. */
    public enum Strength {
        NONE,
        SHARED,
        EXCLUSIVE,
        /** Exclusive, on the key of each get whether or not it has a row. No value is returned. */
        BUFFERED_WRITE,
        /** The same, and it stands for an uncommitted write, for which later readers wait. */
        WRITE,
        /** Like {@link #EXCLUSIVE}, and later readers wait for it. */
        BLOCKING,
        /**
         * Like {@link #WRITE}, and it fixes the time of the write as an intent would. Only a read
         * that passes it pushes the write; a closed timestamp or a lease transfer does not.
         */
        PINNED,
        /**
         * Like {@link #WRITE}, but a plain read passes it, as under READ COMMITTED. Source:
         * cockroachdb/cockroach#103267.
         */
        YIELDING;

        /** Whether reads of a later time may have to wait for it. */
        public boolean stopsReaders() {
            return this == WRITE || this == BLOCKING || this == PINNED || this == YIELDING;
        }

        /** Whether it locks keys that are about to be written, rather than rows that are read. */
        public boolean isForWrite() {
            return this == BUFFERED_WRITE || this == WRITE || this == PINNED || this == YIELDING;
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
        this(strength, policy, timeoutNanos, false, WHOLE);
    }

    /** The same for some parts of each row. */
    public Locking of(long some) {
        return new Locking(strength, policy, timeoutNanos, isReplicated, some);
    }

    public Locking {
        if (timeoutNanos < 0) {
            throw new IllegalArgumentException("a lock timeout cannot be negative");
        }
    }
}
