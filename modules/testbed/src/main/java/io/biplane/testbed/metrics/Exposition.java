package io.biplane.testbed.metrics;

import io.prometheus.metrics.expositionformats.OpenMetrics2TextFormatWriter;
import io.prometheus.metrics.model.snapshots.ClassicHistogramBuckets;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot.HistogramDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricMetadata;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A node's metrics as the text that Prometheus scrapes, with the labels node_id and tenant. */
public enum Exposition {
    /** {@code /_status/vars}. */
    VARS,

    /** {@code /metrics}: the statement counters are one family, {@code sql_count}. */
    STATIC_LABELS;

    public static final String CONTENT_TYPE = "text/plain; version=0.0.4";

    private static final String SQL_COUNT = "sql_count";
    private static final Pattern STATEMENT_COUNTER = Pattern.compile(
            "sql_(?:txn_)?(select|insert|update|delete|begin|commit|rollback)_count");

    private record Series(NodeMetrics.Sample sample, Labels labels) {}

    /**
     * The library's other writers append {@code _total} to a counter, which would change
     * CockroachDB's names. Without timestamps, this one's output is also in text format 0.0.4.
     */
    public String text(NodeMetrics node) {
        SortedMap<String, List<Series>> families = new TreeMap<>();
        for (NodeMetrics.Sample sample : node.samples()) {
            String name = sample.name();
            Labels labels =
                    Labels.of("node_id", String.valueOf(node.nodeId()), "tenant", sample.tenant());
            Matcher counter = STATEMENT_COUNTER.matcher(name);
            if (this == STATIC_LABELS && counter.matches()) {
                name = SQL_COUNT;
                labels = labels.add("query_type", counter.group(1));
            }
            families.computeIfAbsent(name, any -> new ArrayList<>())
                    .add(new Series(sample, labels));
        }
        MetricSnapshots snapshots = new MetricSnapshots(families.entrySet().stream()
                .map(family -> snapshot(family.getKey(), family.getValue()))
                .toList());
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try {
            OpenMetrics2TextFormatWriter.create().write(text, snapshots);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private static MetricSnapshot snapshot(String name, List<Series> all) {
        Metric metric = all.get(0).sample().metric();
        MetricMetadata metadata = new MetricMetadata(
                name, name.equals(SQL_COUNT) ? "SQL statements that succeeded" : metric.help());
        return switch (metric.type()) {
            case COUNTER ->
                new CounterSnapshot(
                        metadata, all.stream().map(Exposition::counter).toList());
            case GAUGE ->
                new GaugeSnapshot(metadata, all.stream().map(Exposition::gauge).toList());
            case HISTOGRAM ->
                new HistogramSnapshot(
                        metadata, all.stream().map(Exposition::histogram).toList());
        };
    }

    private static CounterDataPointSnapshot counter(Series series) {
        return CounterDataPointSnapshot.builder()
                .labels(series.labels())
                .value((double) series.sample().value())
                .build();
    }

    private static GaugeDataPointSnapshot gauge(Series series) {
        return GaugeDataPointSnapshot.builder()
                .labels(series.labels())
                .value((double) series.sample().value())
                .build();
    }

    private static HistogramDataPointSnapshot histogram(Series series) {
        List<Double> bounds = Stream.concat(
                        Metric.BUCKET_NANOS.stream().map(Long::doubleValue),
                        Stream.of(Double.POSITIVE_INFINITY))
                .toList();
        return HistogramDataPointSnapshot.builder()
                .labels(series.labels())
                .classicHistogramBuckets(
                        ClassicHistogramBuckets.of(bounds, series.sample().buckets()))
                .sum((double) series.sample().value())
                .build();
    }
}
