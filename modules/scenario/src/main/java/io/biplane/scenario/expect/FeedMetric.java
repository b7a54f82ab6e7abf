package io.biplane.scenario.expect;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;

/** Metrics of the jobs of changefeeds. A time is the largest of all jobs, and a count their sum. */
@NullMarked
public enum FeedMetric {
    LAG(
            Metric.Unit.DURATION,
            "largest age of a changefeed's high-water mark. It keeps growing while the job is paused, and after it fails until another feed takes over"),
    DELAY(
            Metric.Unit.DURATION,
            "longest time from a change's commit until Kafka first has it. A change that is still missing counts with its age, and the rows of scans do not count"),
    MESSAGES(
            Metric.Unit.COUNT,
            "messages that Kafka has stored, with the duplicates and without resolved messages"),
    DUPLICATES(Metric.Unit.COUNT, "messages that Kafka already had from the same job"),
    RESTARTS(
            Metric.Unit.COUNT,
            "how often a changefeed went back to its checkpoint: after an error, an adoption or RESUME JOB");

    private final Metric.Unit unit;
    private final String summary;

    FeedMetric(Metric.Unit unit, String summary) {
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
