package io.biplane.testbed.measure;

import io.biplane.testbed.detail.RangeUse;
import io.biplane.testbed.measure.Silences.Silence;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds the {@link Silences} of each range, among the operations that waited on it or succeeded on
 * it. Takes operations in the reverse order of their ends.
 */
@NullMarked
final class RangeSilences {
    private final long fromNanos;
    private final long untilNanos;
    private final Map<String, Silences> byRange = new TreeMap<>();

    RangeSilences(long fromNanos, long untilNanos) {
        this.fromNanos = fromNanos;
        this.untilNanos = untilNanos;
    }

    void operation(RangeUse used, long doneAtNanos, boolean isAnswer) {
        if (!used.waitedOn().isEmpty()) {
            of(used.waitedOn()).operation(used.sinceNanos(), doneAtNanos, isAnswer);
        }
        for (String range : used.served()) {
            of(range).operation(doneAtNanos, doneAtNanos, true);
        }
    }

    private Silences of(String range) {
        return byRange.computeIfAbsent(range, _ -> new Silences(fromNanos, untilNanos));
    }

    /** Range after range, each in order of time. */
    List<Silence> found() {
        List<Silence> all = new ArrayList<>();
        byRange.forEach((range, silences) -> silences.found()
                .forEach(one ->
                        all.add(new Silence(one.fromNanos(), one.untilNanos(), List.of(range)))));
        return all;
    }

    /**
     * The outages that a report lists, in order of time: silences of at least a second. One of a
     * range is listed if a second of it lies outside those of the whole load. It is joined to a
     * longer one that covers at least half of it.
     */
    static List<Silence> outages(List<Silence> silences) {
        return outages(silences, (_, _) -> false);
    }

    /**
     * @param isApart whether a range's silence is an outage of its own, though a longer one covers
     *     it
     */
    static List<Silence> outages(List<Silence> silences, BiPredicate<Silence, Silence> isApart) {
        List<Silence> ofLoad = silences.stream()
                .filter(one -> one.isOutage() && one.ranges().isEmpty())
                .toList();
        List<Silence> partial = new ArrayList<>();
        silences.stream()
                .filter(one -> one.isOutage() && !isCovered(one, ofLoad))
                .sorted(Comparator.comparingLong(Silence::nanos).reversed())
                .forEach(one -> join(partial, one, isApart));
        return Stream.concat(ofLoad.stream(), partial.stream())
                .sorted(Comparator.comparingLong(Silence::fromNanos))
                .toList();
    }

    private static void join(
            List<Silence> longer, Silence one, BiPredicate<Silence, Silence> isApart) {
        for (int i = 0; i < longer.size(); i++) {
            Silence other = longer.get(i);
            if (2 * sharedNanos(one, other) >= one.nanos() && !isApart.test(one, other)) {
                List<String> ranges = Stream.concat(other.ranges().stream(), one.ranges().stream())
                        .distinct()
                        .toList();
                longer.set(i, new Silence(other.fromNanos(), other.untilNanos(), ranges));
                return;
            }
        }
        longer.add(one);
    }

    /** @param others without overlap */
    private static boolean isCovered(Silence one, List<Silence> others) {
        long covered =
                others.stream().mapToLong(other -> sharedNanos(one, other)).sum();
        return one.nanos() - covered < Silences.OUTAGE_NANOS_MIN;
    }

    private static long sharedNanos(Silence one, Silence other) {
        return one.nanosIn(new Samples.Window(other.fromNanos(), other.untilNanos()));
    }
}
