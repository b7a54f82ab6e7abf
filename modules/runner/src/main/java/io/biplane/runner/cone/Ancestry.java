package io.biplane.runner.cone;

import io.biplane.kernel.trace.TraceEvent;

import java.util.Arrays;
import java.util.BitSet;

/**
 * For each number what led to it, and when it began: some bytes each, so that a run of minutes has
 * room.
 */
final class Ancestry {
    private int[] causes = new int[1 << 12];
    private long[] atNanos = new long[1 << 12];
    private final BitSet timers = new BitSet();
    private final BitSet lost = new BitSet();

    void add(int number, int cause, TraceEvent event) {
        if (number == causes.length) {
            causes = Arrays.copyOf(causes, 2 * number);
            atNanos = Arrays.copyOf(atNanos, 2 * number);
        }
        causes[number] = cause;
        atNanos[number] = event.atNanos();
        timers.set(number, event instanceof TraceEvent.TimerFired);
        lost.set(number, event instanceof TraceEvent.PacketVerdict packet && !packet.arrives());
    }

    int cause(int number) {
        return causes[number];
    }

    /** In simulation time. */
    long atNanos(int number) {
        return atNanos[number];
    }

    boolean isTimer(int number) {
        return timers.get(number);
    }

    /** Whether it is a timer that the one before it has set: something that goes on and on. */
    boolean isPeriodic(int number) {
        return timers.get(number) && timers.get(causes[number]);
    }

    /** Messages that were lost. */
    BitSet lost() {
        return lost;
    }
}
