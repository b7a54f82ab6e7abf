package io.biplane.kernel.cpu;

import java.util.ArrayList;
import java.util.List;

/**
 * How long the running task of a machine had waited before it began: for a core, or for the work
 * its own actor did.
 */
final class QueueTimes {
    /**
     * Mailboxes that were wanted while their actor worked, until they run again; at most a few, all
     * of one instant.
     */
    private final List<Resumed> resumed = new ArrayList<>();

    private long queuedNanos;
    private boolean wasHeld;

    private record Resumed(Runnable task, long sinceNanos) {}

    /** An actor has done its work and its mailbox is to run again; it was wanted since then. */
    void resumes(Runnable task, long sinceNanos) {
        resumed.add(new Resumed(task, sinceNanos));
    }

    /** Since when a task that has become ready was wanted. */
    long takeWantedSince(Runnable task, long nowNanos) {
        for (int i = 0; i < resumed.size(); i++) {
            if (resumed.get(i).task() == task) {
                return resumed.remove(i).sinceNanos();
            }
        }
        return nowNanos;
    }

    /** A task begins that has waited so long, in the gate or for a core. */
    void begins(long waitedNanos, boolean inGate) {
        queuedNanos = waitedNanos;
        wasHeld = inGate;
    }

    boolean wasHeld() {
        return wasHeld;
    }

    long queuedNanos() {
        return queuedNanos;
    }

    /** Nothing waits any more. */
    void clear() {
        resumed.clear();
    }
}
