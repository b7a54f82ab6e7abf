package io.biplane.testbed.result;

import java.util.List;
import java.util.Optional;

/**
 * Counts over time that explain a latency: reconnects, cold caches, redirects, lease moves, flow
 * reruns. Each cluster has its own.
 *
 * @param cluster where it happened; empty where there is one cluster
 * @param name stable id: {@code reconnects}, {@code cold_caches}, {@code redirects},
 *     {@code lease_moves}, {@code flow_reruns}
 * @param title for people
 * @param explanation one sentence: why this makes statements slower
 * @param bucketNanos width of a point's interval
 * @param points intervals with a count above zero, in order of time
 */
public record Series(
        String cluster,
        String name,
        String title,
        String explanation,
        long bucketNanos,
        List<Point> points) {
    public Series {
        points = List.copyOf(points);
    }

    /** Count in the interval that ends at {@code atNanos}. */
    public record Point(long atNanos, long count) {}

    /** The title, with the cluster before it where there are several. */
    public String label() {
        return cluster.isEmpty() ? title : cluster + ": " + title;
    }

    /**
     * The first of the stretches of that length in which most happened: the end of its first
     * interval, and the count in all of it. Empty without points.
     */
    public Optional<Point> peak(long nanos) {
        Optional<Point> peak = Optional.empty();
        long count = 0;
        int behind = 0;
        for (Point first : points) {
            while (behind < points.size()
                    && points.get(behind).atNanos() - first.atNanos() < nanos) {
                count += points.get(behind++).count();
            }
            if (count > peak.map(Point::count).orElse(0L)) {
                peak = Optional.of(new Point(first.atNanos(), count));
            }
            count -= first.count();
        }
        return peak;
    }

    /** Sum of all points. */
    public long total() {
        return points.stream().mapToLong(Point::count).sum();
    }
}
