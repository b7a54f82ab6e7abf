package io.biplane.testbed.result;

/**
 * Summary of a set of latencies, in nanoseconds; all 0 when the count is 0.
 *
 * @param count how many
 */
public record LatencySummary(
        long count,
        long minNanos,
        long meanNanos,
        long p50Nanos,
        long p90Nanos,
        long p95Nanos,
        long p99Nanos,
        long p999Nanos,
        long maxNanos) {
    /** Of nothing. */
    public static final LatencySummary NONE = new LatencySummary(0, 0, 0, 0, 0, 0, 0, 0, 0);

    /**
     * Of some values. A percentile is one of them, by nearest rank, and not the edge of a bucket:
     * bounds are held against it. The mean is rounded to whole nanoseconds.
     *
     * @param ascendingNanos the first {@code count} are the values
     */
    public static LatencySummary of(long[] ascendingNanos, int count) {
        if (count == 0) {
            return NONE;
        }
        double sum = 0;
        for (int i = 0; i < count; i++) {
            sum += ascendingNanos[i];
        }
        return new LatencySummary(
                count,
                ascendingNanos[0],
                StrictMath.round(sum / count),
                percentile(ascendingNanos, count, 500),
                percentile(ascendingNanos, count, 900),
                percentile(ascendingNanos, count, 950),
                percentile(ascendingNanos, count, 990),
                percentile(ascendingNanos, count, 999),
                ascendingNanos[count - 1]);
    }

    private static long percentile(long[] ascendingNanos, int count, long perMille) {
        return ascendingNanos[(int) ((perMille * count + 999) / 1_000) - 1];
    }
}
