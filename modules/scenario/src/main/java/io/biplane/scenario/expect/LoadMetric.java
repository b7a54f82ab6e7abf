package io.biplane.scenario.expect;

import java.util.Locale;

/**
 * Metrics of a load. Latencies are response times from when an operation was due, over operations
 * that ended ok.
 */
public enum LoadMetric {
    ERRORS(
            Metric.Unit.COUNT,
            "operations that were refused, have an unknown outcome, or timed out before they were sent"),
    REFUSED(Metric.Unit.COUNT, "operations that certainly had no effect (the server refused them)"),
    UNKNOWN(
            Metric.Unit.COUNT,
            "operations that were sent, and whose outcome the client cannot know (timeout, lost connection)"),
    RETRIES(
            Metric.Unit.COUNT,
            "times that clients started a transaction or script again after 40001"),
    OPERATIONS(Metric.Unit.COUNT, "operations that ended ok"),
    THROUGHPUT(
            Metric.Unit.RATE,
            "operations per second that ended ok in the window, whenever they were due;"
                    + " measured over the part of the window in which the load runs, if that is at"
                    + " least one second"),
    MEAN(Metric.Unit.DURATION, "mean latency"),
    P50(Metric.Unit.DURATION, "median latency"),
    P90(Metric.Unit.DURATION, "90th percentile of latency"),
    P95(Metric.Unit.DURATION, "95th percentile of latency"),
    P99(Metric.Unit.DURATION, "99th percentile of latency"),
    P999(Metric.Unit.DURATION, "99.9th percentile of latency"),
    MAX(Metric.Unit.DURATION, "largest latency"),
    SERVICE_P99(
            Metric.Unit.DURATION,
            "99th percentile of service time, from when the operation was sent"),
    UNAVAILABLE(
            Metric.Unit.DURATION,
            "longest time from an operation that fails or waits until the next success on the same range"),
    AVAILABILITY(
            Metric.Unit.PERCENT,
            "share of operations that ended ok, and within the load's 'slo' if it has one"),
    TIME_TO_RECOVER(
            Metric.Unit.DURATION,
            "under 'during' or 'after' a step: time from the start of that scope until every later"
                    + " second of the run meets the load's 'slo', with 99% of the operations due in it."
                    + " A second in which clients wait does not meet it");

    private final Metric.Unit unit;
    private final String summary;

    LoadMetric(Metric.Unit unit, String summary) {
        this.unit = unit;
        this.summary = summary;
    }

    /** Unit of its values. */
    public Metric.Unit unit() {
        return unit;
    }

    /** Whether it has a value, which is 0, where there are no operations. */
    public boolean isKnownOfNone() {
        return this == OPERATIONS || this == THROUGHPUT;
    }

    /** One line for the reference. */
    public String summary() {
        return summary;
    }

    /** The word in the language. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
