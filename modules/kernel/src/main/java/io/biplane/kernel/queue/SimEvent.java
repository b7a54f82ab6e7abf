package io.biplane.kernel.queue;

/**
 * Something that happens at a virtual instant. One object sits in one queue at most once at a time.
 */
public abstract class SimEvent {
    /** Place in the queue's slot table; -1 while not queued. Kept by {@link EventQueue}. */
    int slot = -1;

    /** What led to it, as {@link io.biplane.kernel.trace.Causes} has it; set when it is queued. */
    private long cause;

    /** Whether the event waits in a queue. */
    public final boolean isQueued() {
        return slot >= 0;
    }

    /** What led to it. */
    public final long cause() {
        return cause;
    }

    /** Says what led to it. */
    public final void cause(long newCause) {
        cause = newCause;
    }

    /** Carries it out. Called once each time it is queued, at its instant. */
    public abstract void fire();

    /**
     * Whether it dies with {@code owner}: such events are taken out of the queue when a process
     * ends.
     */
    public boolean belongsTo(Object owner) {
        return false;
    }

    /**
     * For how long ready tasks may wait so that it comes before them, where arrivals are explored:
     * 0 if it has to be due already, negative if it never does.
     */
    public long overtakesWithinNanos() {
        return -1;
    }
}
