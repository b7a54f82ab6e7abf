package io.biplane.runner.sweep;

import io.biplane.runner.api.Measure;

import java.util.Comparator;
import java.util.List;

/**
 * Values of one measure over seeds; at least one.
 *
 * @param points ascending by value, equal ones by seed
 * @param good which end is wished for
 */
public record MeasureDistribution(List<Point> points, Measure.Good good) {
    /** What a seed's run gave. */
    public record Point(double value, long seed) {}

    public MeasureDistribution {
        if (points.isEmpty()) {
            throw new IllegalArgumentException("a distribution of nothing");
        }
        points = points.stream()
                .sorted(Comparator.comparingDouble(Point::value).thenComparingLong(Point::seed))
                .toList();
    }

    /** The smallest. */
    public Point min() {
        return points.get(0);
    }

    /** The largest. */
    public Point max() {
        return points.get(points.size() - 1);
    }

    /**
     * The smallest value that at least so many percent of the seeds do not exceed: the nearest
     * rank, so it is a value that a seed has had.
     *
     * @param percent above 0, up to 100
     */
    public Point percentile(int percent) {
        return points.get((int) (((long) points.size() * percent + 99) / 100) - 1);
    }

    /** The middle value; of an even count, the mean of the two in the middle. */
    public double median() {
        return (points.get((points.size() - 1) / 2).value()
                        + points.get(points.size() / 2).value())
                / 2;
    }

    /** Whether all seeds have the same value. */
    public boolean isEven() {
        return min().value() == max().value();
    }

    /** The value furthest from what is wished for; of equal ones that of the smallest seed. */
    public Point worst() {
        if (good == Measure.Good.LARGE) {
            return min();
        }
        return points.stream()
                .filter(point -> point.value() == max().value())
                .findFirst()
                .orElseThrow();
    }
}
