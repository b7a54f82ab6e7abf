package io.biplane.search.failover;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One phase of what follows when a node goes, over all samples.
 *
 * @param name for people
 * @param published empty when nothing is
 */
record Phase(String name, Optional<Published> published, List<Sample> samples) {
    Phase {
        samples = List.copyOf(samples);
    }

    /**
     * One time.
     *
     * @param seed of its run
     * @param of the range, client or node it is about: {@code r7}
     * @param nanos since the node went, or that an answer took
     */
    record Sample(long seed, String of, long nanos) {}

    /** Median, and from the least to the longest, in seconds with so many decimals. */
    String spread(int decimals) {
        String format = "%." + decimals + "f";
        List<Long> sorted = nanos();
        return sorted.isEmpty()
                ? "-"
                : String.format(
                        Locale.ROOT,
                        format + " (" + format + " to " + format + ")",
                        (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2e9,
                        sorted.get(0) / 1e9,
                        sorted.get(sorted.size() - 1) / 1e9);
    }

    /** How many samples are as published; all when nothing is. */
    long inside() {
        return samples.stream()
                .filter(sample ->
                        published.map(times -> times.holds(sample.nanos())).orElse(true))
                .count();
    }

    /** Share of the samples that are as published; empty when there is nothing to compare. */
    String insidePercent() {
        return published.isEmpty() || samples.isEmpty()
                ? ""
                : 100 * inside() / samples.size() + "%";
    }

    /** Ascending. */
    List<Long> nanos() {
        return samples.stream()
                .map(Sample::nanos)
                .sorted(Comparator.naturalOrder())
                .toList();
    }
}
