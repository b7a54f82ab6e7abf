package io.biplane.runner.sweep;

/**
 * How often a run fails whose future is drawn anew from an instant on.
 *
 * @param atNanos since the run's zero
 * @param failed of the futures that were tried
 */
public record Moment(long atNanos, Share failed) {
    /** The share that failed, 0 to 1. */
    public double probability() {
        return (double) failed.count() / Math.max(1, failed.total());
    }
}
