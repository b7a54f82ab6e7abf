package io.biplane.scenario.timeline;

import io.biplane.base.random.Latency;

/**
 * What a {@code slow_network} does to segments that TCP makes up for: each share is 0 … 1, and is
 * drawn for each segment.
 *
 * @param reorderFraction share that is overtaken
 * @param reorderBy how late each of those is
 * @param duplicateFraction share that arrives twice
 * @param corruptFraction share that is damaged
 * @param undetectedFraction share of the damaged ones that TCP's checksum misses
 */
public record LinkNoise(
        double reorderFraction,
        Latency reorderBy,
        double duplicateFraction,
        double corruptFraction,
        double undetectedFraction) {
    /** Whether any segment is late. */
    public boolean reorders() {
        return reorderFraction > 0 && !reorderBy.isZero();
    }

    /** Whether it does nothing to any segment. */
    public boolean isNone() {
        return !reorders() && duplicateFraction == 0 && corruptFraction == 0;
    }

    /** What follows the rest of a step's label; empty when there is nothing to say. */
    String label() {
        String late = reorders()
                ? ", " + Amounts.share(reorderFraction) + " reordered by "
                        + Amounts.latency(reorderBy)
                : "";
        String twice = duplicateFraction == 0
                ? ""
                : ", " + Amounts.share(duplicateFraction) + " duplicated";
        String damaged = corruptFraction == 0
                ? ""
                : ", " + Amounts.share(corruptFraction) + " corrupted ("
                        + Amounts.share(undetectedFraction) + " undetected)";
        return late + twice + damaged;
    }
}
