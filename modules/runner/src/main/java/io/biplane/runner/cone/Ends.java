package io.biplane.runner.cone;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a picture leads to.
 *
 * @param title what it is about
 * @param violation what does not hold there; empty when nothing is asked about but the course of
 *     things
 * @param untilNanos where it ends, since the run's zero
 * @param operations whose ways it shows
 * @param causes numbers of other happenings it shows, with what led to them
 * @param ranges whose changes it shows, by their ids
 * @param host whose state does not hold: what it was told and said last of the ranges is shown;
 *     empty when it is nobody's
 */
record Ends(
        String title,
        String violation,
        long untilNanos,
        List<CauseLog.Ended> operations,
        List<Integer> causes,
        Set<String> ranges,
        String host) {
    /** What is no single machine's. */
    Ends(
            String title,
            String violation,
            long untilNanos,
            List<CauseLog.Ended> operations,
            List<Integer> causes,
            Set<String> ranges) {
        this(title, violation, untilNanos, operations, causes, ranges, "");
    }

    Ends {
        operations = List.copyOf(operations);
        causes = List.copyOf(causes);
        ranges = new TreeSet<>(ranges);
    }

    /** Whether it was seen when its operations were over, as by a final read. */
    boolean isSeenLater() {
        return answeredAtNanos() < untilNanos;
    }

    /** When the last of its operations was over; without any, where it ends. */
    long answeredAtNanos() {
        return operations.stream().mapToLong(CauseLog.Ended::untilNanos).max().orElse(untilNanos);
    }
}
