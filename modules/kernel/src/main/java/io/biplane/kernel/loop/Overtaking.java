package io.biplane.kernel.loop;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.queue.SimEvent;

/**
 * Draws whether the next event comes before the tasks that are ready, as on a machine whose threads
 * are late. Without that, all that one message leads to on its host is done before the next one
 * arrives, and no race between two requests is ever run.
 */
final class Overtaking {
    /** One draw in so many lets it. Our choice: about once in the few tasks of a request. */
    private static final int ONE_IN = 4;

    private final SimRandom random;

    /** For how long tasks have been ready without a break. */
    private long waitedNanos;

    Overtaking(SimRandom random) {
        this.random = random;
    }

    /** No task is ready. */
    void rest() {
        waitedNanos = 0;
    }

    /** Whether ready tasks wait for an event that is due in so long; zero draws say no. */
    boolean lets(SimEvent next, long dueInNanos) {
        long latest = next.overtakesWithinNanos();
        boolean isNear = dueInNanos == 0 ? latest >= 0 : dueInNanos <= latest - waitedNanos;
        if (!isNear || random.nextInt(ONE_IN) < ONE_IN - 1) {
            return false;
        }
        waitedNanos += dueInNanos;
        return true;
    }
}
