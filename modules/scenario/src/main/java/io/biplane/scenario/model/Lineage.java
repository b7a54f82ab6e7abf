package io.biplane.scenario.model;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run of a swarm has of other seeds. It prints as {@code --draws-of} takes it:
 * {@code 17,402,731@12.5s}.
 *
 * @param seeds that draw its faults and conditions, the first all, each later one a part anew;
 *     empty: the seed with which the run begins
 * @param splices in order of time: each one's seed makes all other decisions until then, and the
 *     run's own seed those behind the last
 */
public record Lineage(List<Long> seeds, List<Fork> splices) {
    /** Of a run that draws everything for itself. */
    public static final Lineage NONE = of(List.of());

    public Lineage {
        seeds = List.copyOf(seeds);
        splices = List.copyOf(splices);
    }

    /** Of a run that has only its faults and conditions of others. */
    public static Lineage of(List<Long> seeds) {
        return new Lineage(seeds, List.of());
    }

    /** Whether it is {@link #NONE}. */
    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Who draws the faults and conditions of the run with that seed; at least one. */
    public List<Long> drawers(long runSeed) {
        if (!seeds.isEmpty()) {
            return seeds;
        }
        return List.of(splices.isEmpty() ? runSeed : splices.get(0).seed());
    }

    /**
     * That of a run which is, until an instant, the one with this lineage and that seed.
     *
     * @param atNanos since the run's zero
     */
    public Lineage splicedAt(long atNanos, long runSeed) {
        List<Fork> past = new ArrayList<>();
        long last = runSeed;
        for (Fork splice : splices) {
            if (splice.atNanos() >= atNanos) {
                last = splice.seed();
                break;
            }
            past.add(splice);
        }
        past.add(new Fork(atNanos, last));
        return new Lineage(seeds, past);
    }

    /** One splice as it is written: {@code 731@12.5s}. */
    public static String text(Fork splice) {
        return splice.seed() + "@"
                + BigDecimal.valueOf(splice.atNanos(), 9).stripTrailingZeros().toPlainString()
                + "s";
    }

    @Override
    public String toString() {
        return Stream.concat(
                        seeds.stream().map(String::valueOf), splices.stream().map(Lineage::text))
                .collect(Collectors.joining(","));
    }
}
