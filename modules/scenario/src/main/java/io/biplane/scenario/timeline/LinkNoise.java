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
        @Key(
                name = "reorder",
                form = Form.SHARE,
                isDrawn = true,
                otherwise = "0%",
                doc =
                        "Share of packets that are overtaken; later data of their connection waits for them.")
        double reorderFraction,

        @Key(
                name = "reorder_by",
                form = Form.DELAY,
                isDrawn = true,
                otherwise = "10ms",
                doc = "Delay of each overtaken packet.")
        Latency reorderBy,

        @Key(
                name = "duplicate",
                form = Form.SHARE,
                isDrawn = true,
                otherwise = "0%",
                doc =
                        "Share of packets that arrive twice; a copy takes room on a narrow link, and is dropped.")
        double duplicateFraction,

        @Key(
                name = "corrupt",
                form = Form.SHARE,
                isDrawn = true,
                otherwise = "0%",
                doc = "Share of packets that are damaged, fail their checksum and are sent again.")
        double corruptFraction,

        @Key(
                name = "undetected",
                form = Form.SHARE,
                isDrawn = true,
                otherwise = "0.0015%",
                doc = "Share of the damaged packets that the checksum misses; a 16-bit checksum"
                        + " misses one in 65,536. TLS detects them and closes the connection between"
                        + " the two nodes.")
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
