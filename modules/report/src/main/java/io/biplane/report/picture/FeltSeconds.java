package io.biplane.report.picture;

import io.biplane.report.outline.ClientFigures;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What clients felt of an operation, second by second: latencies and errors of what was
 * <em>due</em> in each. An outage is high while it lasts, and not when it is over and its backlog
 * is answered.
 */
final class FeltSeconds {
    private static final Pattern LONE_POINT = Pattern.compile("M[^ML]++(?!L)");

    private static final long SECOND_NANOS = 1_000_000_000L;

    private FeltSeconds() {}

    /**
     * One second.
     *
     * @param fromNanos its begin
     * @param sorted latencies of what was due after the warm-up and not refused, as in the
     *     headline; ascending, in nanoseconds
     * @param errors operations that did not end ok
     */
    record Second(long fromNanos, long[] sorted, int errors) {
        boolean isTimed() {
            return sorted.length > 0;
        }

        /** The middle of it, where a curve's point stands. */
        long middleNanos() {
            return fromNanos + SECOND_NANOS / 2;
        }

        /**
         * The latency that so many of a hundred operations did not exceed; there has to be one.
         *
         * @param percent above 0, at most 100
         */
        double quantileMs(double percent) {
            int rank = (int) StrictMath.ceil(percent / 100 * sorted.length);
            return sorted[Math.max(1, rank) - 1] / 1e6;
        }
    }

    /** The seconds in which something was due, in order of time. */
    static List<Second> of(VariantResult variant, String load, String operation) {
        return of(
                variant,
                sample -> sample.load().equals(load) && sample.operation().equals(operation));
    }

    static List<Second> of(VariantResult variant, Predicate<RawSample> isMeant) {
        TreeMap<Long, List<RawSample>> bySecond = new TreeMap<>();
        for (RawSample sample : variant.details().operations()) {
            if (isMeant.test(sample) && sample.dueAtNanos() < variant.trace().endedAtNanos()) {
                bySecond.computeIfAbsent(
                                sample.dueAtNanos() / SECOND_NANOS, second -> new ArrayList<>())
                        .add(sample);
            }
        }
        List<Second> seconds = new ArrayList<>();
        long warmAtNanos = ClientFigures.warmUpNanos(variant);
        bySecond.forEach((second, samples) -> {
            long[] latencies = samples.stream()
                    .filter(sample -> sample.ending() != RawSample.Ending.FAIL
                            && sample.dueAtNanos() >= warmAtNanos)
                    .mapToLong(RawSample::responseNanos)
                    .toArray();
            Arrays.sort(latencies);
            long errors = samples.stream()
                    .filter(sample -> sample.ending() != RawSample.Ending.OK)
                    .count();
            seconds.add(new Second(second * SECOND_NANOS, latencies, (int) errors));
        });
        return seconds;
    }

    /** A curve's points; seconds in which all was refused interrupt it. */
    static String curve(
            List<Second> seconds, double percent, TimeAxis axis, LogScale scale, double top) {
        StringBuilder points = new StringBuilder();
        long reached = Long.MIN_VALUE;
        for (Second second : seconds) {
            if (second.isTimed()) {
                points.append(second.fromNanos() == reached ? 'L' : 'M');
                points.append(io.biplane.report.svg.Svg.number(axis.x(second.middleNanos())));
                points.append(' ');
                points.append(
                        io.biplane.report.svg.Svg.number(scale.y(second.quantileMs(percent), top)));
                reached = second.fromNanos() + SECOND_NANOS;
            }
        }
        return withLonePoints(points);
    }

    /** A point without a neighbour is no line, and would not be seen: it gets a short one. */
    static String withLonePoints(CharSequence path) {
        return LONE_POINT.matcher(path).replaceAll("$0m-3 0h6");
    }
}
