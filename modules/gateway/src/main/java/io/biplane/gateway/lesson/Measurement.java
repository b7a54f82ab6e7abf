package io.biplane.gateway.lesson;

import io.biplane.gateway.watch.SessionWatch;
import io.biplane.scenario.expect.Metric;
import io.biplane.testbed.measure.Samples;

import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** A window of virtual time, from its creation until {@link #end}, and the metrics in it. */
final class Measurement {
    private final SessionWatch watch;
    private final long fromNanos;

    /** The state changes in the window, by kind. */
    private final Map<String, Long> counts = new TreeMap<>();

    private final Map<String, OptionalDouble> measured = new TreeMap<>();

    /** Negative while the window is open. */
    private long untilNanos = -1;

    Measurement(SessionWatch watch) {
        this.watch = watch;
        this.fromNanos = watch.nowNanos();
    }

    void onStateChange(String kind) {
        if (!isOver()) {
            counts.merge(kind, 1L, Long::sum);
        }
    }

    long count(String kind) {
        return counts.getOrDefault(kind, 0L);
    }

    void end() {
        untilNanos = watch.nowNanos();
    }

    boolean isOver() {
        return untilNanos >= 0;
    }

    /**
     * A metric up to now, or up to the end. After the end it keeps its first value, although
     * operations that were still waiting end later.
     */
    OptionalDouble of(Metric metric) {
        return isOver()
                ? measured.computeIfAbsent(metric.text(), _ -> until(untilNanos, metric))
                : until(watch.nowNanos(), metric);
    }

    private OptionalDouble until(long endNanos, Metric metric) {
        Samples.Window window = new Samples.Window(fromNanos, endNanos);
        if (metric instanceof Metric.OfLoad ofLoad) {
            return watch.run().measure(ofLoad, window);
        }
        if (metric instanceof Metric.OfStream ofStream) {
            return watch.run().measure(ofStream, window);
        }
        return OptionalDouble.of(
                metric instanceof Metric.OfEvents events
                        ? count(events.stateChange())
                        : endNanos - fromNanos);
    }
}
