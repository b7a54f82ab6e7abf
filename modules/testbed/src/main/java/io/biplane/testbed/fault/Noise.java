package io.biplane.testbed.fault;

import io.biplane.base.random.Latency;

/**
 * What befalls segments of a link beside loss. Each share is 0 … 1, and is drawn for each segment.
 *
 * @param reorderBy how late one is that is overtaken
 * @param undetectedFraction share of the damaged ones that TCP's checksum misses
 */
public record Noise(
        double reorderFraction,
        Latency reorderBy,
        double duplicateFraction,
        double corruptFraction,
        double undetectedFraction) {
    /** Every segment arrives in its turn, once and whole. */
    public static final Noise NONE = new Noise(0, Latency.fixed(0), 0, 0, 0);

    boolean reorders() {
        return reorderFraction > 0 && !reorderBy.isZero();
    }

    boolean isNone() {
        return !reorders() && duplicateFraction == 0 && corruptFraction == 0;
    }
}
