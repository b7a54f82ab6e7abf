package io.biplane.testbed.metrics;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The values of the metrics of one scope. All begin at zero. */
final class Meters {
    private final Map<Metric, Meter> meters = new EnumMap<>(Metric.class);

    /** Of a histogram, the value is the sum of its observations. */
    private static final class Meter {
        private final long[] buckets;
        private long value;

        Meter(Metric.Type type) {
            this.buckets =
                    new long[type == Metric.Type.HISTOGRAM ? Metric.BUCKET_NANOS.size() + 1 : 0];
        }
    }

    Meters(Metric.Scope scope) {
        for (Metric metric : Metric.values()) {
            if (metric.scope() == scope) {
                meters.put(metric, new Meter(metric.type()));
            }
        }
    }

    private Meter meter(Metric metric) {
        return Objects.requireNonNull(meters.get(metric), "a metric of another scope");
    }

    void add(Metric metric, long amount) {
        meter(metric).value += amount;
    }

    void set(Metric metric, long value) {
        meter(metric).value = value;
    }

    void observe(Metric histogram, long nanos) {
        int bucket = 0;
        while (bucket < Metric.BUCKET_NANOS.size() && nanos > Metric.BUCKET_NANOS.get(bucket)) {
            bucket++;
        }
        meter(histogram).buckets[bucket]++;
        add(histogram, nanos);
    }

    List<NodeMetrics.Sample> read(String tenant, Function<Metric, String> names) {
        return meters.entrySet().stream()
                .map(entry -> new NodeMetrics.Sample(
                        entry.getKey(),
                        names.apply(entry.getKey()),
                        tenant,
                        entry.getValue().value,
                        Arrays.stream(entry.getValue().buckets).boxed().toList()))
                .toList();
    }
}
