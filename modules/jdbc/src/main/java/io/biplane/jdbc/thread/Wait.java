package io.biplane.jdbc.thread;

import java.util.function.BooleanSupplier;

/**
 * What a thread waits for.
 *
 * @param what for messages, such as {@code a lock}
 * @param condition ends the wait; any thread may evaluate it, so it has no side effects
 * @param deadlineNanos virtual instant that ends the wait, or {@link Waits#FOREVER}
 */
record Wait(String what, BooleanSupplier condition, long deadlineNanos, Kind kind) {
    enum Kind {
        INTERRUPTIBLE,
        UNINTERRUPTIBLE,
        /** Uninterruptible, and ended by the simulation rather than by another thread. */
        NETWORK
    }
}
