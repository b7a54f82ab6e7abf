package io.biplane.testbed.metrics;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The values of the metrics of one scope. All begin at zero. */
final class Meters {
    private static final List<Metric> ALL = List.of(Metric.values());

    private final Metric.Scope scope;
    private final long[] values = new long[ALL.size()];
    private final Map<Metric, long[]> buckets = new EnumMap<>(Metric.class);

    Meters(Metric.Scope scope) {
        this.scope = scope;
    }

    void add(Metric metric, long amount) {
        values[metric.ordinal()] += amount;
    }

    void set(Metric metric, long value) {
        values[metric.ordinal()] = value;
    }

    void observe(Metric histogram, long nanos) {
        int bucket = 0;
        while (bucket < Metric.BUCKET_NANOS.size() && nanos > Metric.BUCKET_NANOS.get(bucket)) {
            bucket++;
        }
        bucketsOf(histogram)[bucket]++;
        add(histogram, nanos);
    }

    private long[] bucketsOf(Metric histogram) {
        return buckets.computeIfAbsent(histogram, any -> new long[Metric.BUCKET_NANOS.size() + 1]);
    }

    List<NodeMetrics.Sample> read(String tenant, Function<Metric, String> names) {
        return ALL.stream()
                .filter(metric -> metric.scope() == scope)
                .map(metric -> new NodeMetrics.Sample(
                        metric,
                        names.apply(metric),
                        tenant,
                        values[metric.ordinal()],
                        metric.type() == Metric.Type.HISTOGRAM
                                ? Arrays.stream(bucketsOf(metric)).boxed().toList()
                                : List.of()))
                .toList();
    }
}
