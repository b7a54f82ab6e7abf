package io.biplane.runner.api;

import io.biplane.scenario.expect.Metric;

import java.util.Locale;
import java.util.OptionalDouble;

/**
 * What a metric came to over a variant's whole run.
 *
 * @param name as a scenario's {@code expect} has it: {@code kv.p99}, {@code lease_expired}
 * @param unit of the value; durations are nanoseconds
 * @param value empty when there was nothing to measure, such as latencies when no operation ended
 *     ok
 * @param good which values are wished for
 */
public record Measure(String name, Metric.Unit unit, OptionalDouble value, Good good) {
    /** Which way is better. */
    public enum Good {
        SMALL,
        LARGE
    }

    /** A value with its unit: {@code 41.2ms}, {@code 3}, {@code 99.98%}. */
    public static String text(Metric.Unit unit, double value) {
        return switch (unit) {
            case DURATION -> duration(value);
            // A median may lie between two counts.
            case COUNT -> String.format(Locale.ROOT, value % 1 == 0.5 ? "%.1f" : "%.0f", value);
            case RATE -> String.format(Locale.ROOT, "%.1f/s", value);
            case PERCENT -> String.format(Locale.ROOT, "%.2f%%", value);
        };
    }

    private static String duration(double nanos) {
        return nanos >= 1e9
                ? String.format(Locale.ROOT, "%.2fs", nanos / 1e9)
                : String.format(Locale.ROOT, "%.1fms", nanos / 1e6);
    }

    /** One value against another, for people: {@code 1.17x}. */
    public static String ratio(double value) {
        return String.format(Locale.ROOT, "%.2fx", value);
    }
}
