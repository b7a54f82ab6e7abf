package io.biplane.testbed.metrics;

import java.util.List;

/** All series of one node at one moment. */
public record NodeMetrics(int nodeId, List<Sample> samples) {
    public NodeMetrics {
        samples = List.copyOf(samples);
    }

    /**
     * The value of one series.
     *
     * @param name as Prometheus has it
     * @param value of a histogram, the sum of its observations
     * @param buckets of a histogram, the observations in each bucket; otherwise empty
     */
    public record Sample(
            Metric metric, String name, String tenant, long value, List<Long> buckets) {
        public Sample {
            buckets = List.copyOf(buckets);
        }
    }

    /** What a scrape of a virtual cluster gets: its own series, or all for the system's. */
    public NodeMetrics seenBy(String virtualCluster) {
        return virtualCluster.equals(MetricRegistry.SYSTEM)
                ? this
                : new NodeMetrics(
                        nodeId,
                        samples.stream()
                                .filter(sample -> sample.tenant().equals(virtualCluster))
                                .toList());
    }
}
