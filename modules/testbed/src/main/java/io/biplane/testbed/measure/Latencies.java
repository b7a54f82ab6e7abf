package io.biplane.testbed.measure;

import io.biplane.testbed.result.LatencySummary;

import java.util.Arrays;

/**
 * Latencies of the operations of one window, in nanoseconds. Summed up by sorting them: a histogram
 * would have thousands of buckets to fill and to walk through, for each phase of each run.
 */
final class Latencies {
    private long[] nanos = new long[64];
    private int count;

    void add(long latencyNanos) {
        if (count == nanos.length) {
            nanos = Arrays.copyOf(nanos, count * 2);
        }
        nanos[count++] = latencyNanos;
    }

    /** Summary of all; the order they came in is lost. */
    LatencySummary summary() {
        Arrays.sort(nanos, 0, count);
        return LatencySummary.of(nanos, count);
    }
}
