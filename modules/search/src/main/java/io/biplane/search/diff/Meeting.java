package io.biplane.search.diff;

import java.util.Arrays;
import java.util.concurrent.Exchanger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Where two runs compare the digests of their events, a stretch at a time, each on its own thread.
 * Both see the same two stretches, so both know when it is over.
 */
final class Meeting {
    /**
     * Events in a stretch. A shorter one is a run's last. Our choice: some virtual milliseconds.
     */
    static final int STRETCH = 4096;

    private static final long NOWHERE = -1;

    private final Exchanger<long[]> exchanger = new Exchanger<>();
    private final AtomicLong partedAt = new AtomicLong(NOWHERE);

    /**
     * Waits for the other run's next stretch, and compares.
     *
     * @param own digests after each event
     * @param from number of the first event
     */
    void compare(long[] own, long from) {
        try {
            int same = Arrays.mismatch(own, exchanger.exchange(own));
            if (same >= 0) {
                partedAt.set(from + same);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while two runs were compared", stopped);
        }
    }

    /** Whether no event has differed so far. */
    boolean isTogether() {
        return partedAt.get() == NOWHERE;
    }

    /** How many events are the same before the first that is not, once there is one. */
    long partedAt() {
        return partedAt.get();
    }
}
