package io.biplane.explain.path;

import io.biplane.kernel.trace.Causes;
import io.biplane.kernel.trace.Stage;
import io.biplane.testbed.client.ClientStage;

/**
 * A place that a request has reached.
 *
 * @param wasHeld whether its task had queued in admission control
 * @param cause what led to it, as {@link Causes} has it
 */
record StageReached(
        long atNanos,
        long queuedNanos,
        Stage stage,
        String host,
        Object about,
        long cause,
        boolean wasHeld)
        implements Item {
    /** Before a way's first. */
    static final StageReached NONE = new StageReached(0, 0, ClientStage.CONNECTED, "", "");

    /** One of which nobody knows what led to it. */
    StageReached(long atNanos, long queuedNanos, Stage stage, String host, Object about) {
        this(atNanos, queuedNanos, stage, host, about, Causes.NONE, false);
    }

    /** The same about something else. */
    StageReached about(Object other) {
        return new StageReached(atNanos, queuedNanos, stage, host, other, cause, wasHeld);
    }

    /**
     * Whether its task had to queue for so long; marks of one task have waited once, before the
     * first of them.
     */
    boolean hasQueued(long nanosMin, StageReached before) {
        boolean isSameTask = before.host.equals(host) && before.queuedNanos == queuedNanos;
        return queuedNanos >= nanosMin && !isSameTask;
    }
}
