package io.biplane.report.export;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/**
 * One metric with all its time series, in OpenMetrics text. The format wants a family in one piece,
 * each series of it in one piece, and its times rising; so points are collected here and written at
 * the end. Prometheus' client library holds only one point of a series, and cannot write this.
 * Source: the OpenMetrics specification 1.0.0.
 */
final class MetricFamily {
    private final String name;
    private final Type type;
    private final String unit;
    private final String help;
    private final Map<String, List<String>> pointsBySeries = new LinkedHashMap<>();

    /** What kind of metric it is. */
    enum Type {
        /** Goes up and down. */
        GAUGE(""),
        /** Only goes up. */
        COUNTER("_total"),
        /** A counter whose name cannot take the suffix. */
        UNKNOWN(""),
        HISTOGRAM("");

        private final String suffix;

        Type(String suffix) {
            this.suffix = suffix;
        }
    }

    /**
     * A family without series.
     *
     * @param name ends in the unit, where there is one
     * @param unit such as {@code seconds}, or empty
     * @param help one sentence
     */
    MetricFamily(String name, Type type, String unit, String help) {
        if (!unit.isEmpty() && !name.endsWith("_" + unit)) {
            throw new IllegalArgumentException(name + " does not end in its unit " + unit);
        }
        this.name = name;
        this.type = type;
        this.unit = unit;
        this.help = help;
    }

    /**
     * Adds a point; those of one series come in order of time.
     *
     * @param labels what tells this series from others, in the order they are written
     * @param value as text
     * @param timestamp seconds since 1970, as text
     */
    void add(Map<String, String> labels, String value, String timestamp) {
        add(labels, type.suffix, labels, value, timestamp);
    }

    /**
     * Adds a point of a histogram.
     *
     * @param bounds the upper bounds of all buckets but the last
     * @param buckets the observations in each
     */
    void add(
            Map<String, String> labels,
            List<Long> bounds,
            List<Long> buckets,
            long sum,
            String timestamp) {
        long count = 0;
        for (int i = 0; i < buckets.size(); i++) {
            Map<String, String> ofBucket = new LinkedHashMap<>(labels);
            ofBucket.put("le", i < bounds.size() ? String.valueOf((double) bounds.get(i)) : "+Inf");
            count += buckets.get(i);
            add(labels, "_bucket", ofBucket, String.valueOf(count), timestamp);
        }
        add(labels, "_count", labels, String.valueOf(count), timestamp);
        add(labels, "_sum", labels, String.valueOf(sum), timestamp);
    }

    private void add(
            Map<String, String> series,
            String suffix,
            Map<String, String> labels,
            String value,
            String timestamp) {
        pointsBySeries
                .computeIfAbsent(braced(series), first -> new ArrayList<>())
                .add(name + suffix + braced(labels) + " " + value + " " + timestamp);
    }

    private static String braced(Map<String, String> labels) {
        StringJoiner text = new StringJoiner(",", "{", "}");
        labels.forEach((label, content) -> text.add(label + "=\"" + escape(content) + '"'));
        return text.toString();
    }

    /** Writes the family; nothing when it has no series. */
    void write(StringBuilder text) {
        if (pointsBySeries.isEmpty()) {
            return;
        }
        text.append("# TYPE ").append(name).append(' ');
        text.append(type.name().toLowerCase(Locale.ROOT)).append('\n');
        if (!unit.isEmpty()) {
            text.append("# UNIT ").append(name).append(' ').append(unit).append('\n');
        }
        text.append("# HELP ").append(name).append(' ').append(escape(help)).append('\n');
        pointsBySeries
                .values()
                .forEach(points -> points.forEach(point -> text.append(point).append('\n')));
    }

    private static String escape(String raw) {
        return raw.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }
}
