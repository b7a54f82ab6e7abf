package io.biplane.scenario.expect;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;

/**
 * Metrics of a replication stream. All but the lag are about the failovers requested in the window.
 */
@NullMarked
public enum StreamMetric {
    LAG(
            Metric.Unit.DURATION,
            "largest replication lag, from the end of the initial scan until a failover stops the stream. It keeps growing after the stream is canceled or fails"),
    RPO(
            Metric.Unit.DURATION,
            "time from the recovery point until the old primary failed, or else until the failover; 0 if that was planned. The largest of all failovers"),
    RTO(
            Metric.Unit.DURATION,
            "time from the clients' last answer by the old primary to their first by the new one; the largest of all loads and failovers"),
    LOST_WRITES(
            Metric.Unit.COUNT,
            "acknowledged writes of the loads that the standby lacks after a failover; the sum of all failovers. Writes of steps do not count");

    private final Metric.Unit unit;
    private final String summary;

    StreamMetric(Metric.Unit unit, String summary) {
        this.unit = unit;
        this.summary = summary;
    }

    public Metric.Unit unit() {
        return unit;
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
