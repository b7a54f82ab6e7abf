package io.biplane.runner;

import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.metrics.MetricRegistry;
import io.biplane.testbed.metrics.Scrape;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the metrics of all nodes during a run that writes files. */
@NullMarked
final class Scraper {
    /** Source: the resolution of CockroachDB's own time series. */
    private static final long INTERVAL_NANOS = 10_000_000_000L;

    /** The files have times in milliseconds, and those of a series must rise. */
    private static final long DISTANCE_NANOS_MIN = 1_000_000L;

    /** By cluster; empty in a run without files, which counts nothing. */
    private final Map<String, MetricRegistry> registries = new LinkedHashMap<>();

    private final List<Scrape> scrapes = new ArrayList<>();
    private long lastAtNanos = -INTERVAL_NANOS;

    /** @param clusters not booted yet */
    Scraper(List<SimCluster> clusters) {
        clusters.forEach(cluster -> registries.put(cluster.name(), MetricRegistry.watch(cluster)));
    }

    void reached(long atNanos) {
        if (atNanos % INTERVAL_NANOS == 0) {
            scrape(atNanos);
        }
    }

    void scrape(long atNanos) {
        if (atNanos - lastAtNanos >= DISTANCE_NANOS_MIN) {
            lastAtNanos = atNanos;
            registries.forEach((cluster, registry) -> registry.read()
                    .values()
                    .forEach(node -> scrapes.add(new Scrape(atNanos, cluster, node))));
        }
    }

    List<Scrape> scrapes() {
        return scrapes;
    }
}
