package io.biplane.testbed.metrics;

/**
 * A node's metrics at an instant of a run.
 *
 * @param atNanos since the run's zero
 * @param cluster empty where there is only one
 */
public record Scrape(long atNanos, String cluster, NodeMetrics metrics) {}
