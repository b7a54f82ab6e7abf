package io.biplane.kv.api;

import org.jspecify.annotations.NullMarked;

/**
 * Which locks a batch takes, and how it waits for those of others.
 *
 * @param strength of the lock on each row that the batch returns
 * @param timeoutNanos limits the wait for each lock; 0 for no limit
 */
@NullMarked
public record Locking(Strength strength, Wait policy, long timeoutNanos) {
    /** Takes no lock, and waits for as long as it must. */
    public static final Locking NONE = new Locking(Strength.NONE, Wait.BLOCK, 0);

    /** The order is part of the wire format. */
    public enum Strength {
        NONE,
        SHARED,
        EXCLUSIVE
    }

    /** The order is part of the wire format. */
    public enum Wait {
        BLOCK,
        NOWAIT,
        SKIP_LOCKED
    }

    public Locking {
        if (timeoutNanos < 0) {
            throw new IllegalArgumentException("a lock timeout cannot be negative");
        }
    }
}
