package io.biplane.scenario.model;

import io.biplane.base.random.Latency;

import java.util.List;
import java.util.Optional;

/**
 * All links: one-way latency by distance, and loss.
 *
 * @param withinZone between machines of one zone
 * @param betweenZones between zones of one region
 * @param betweenRegions between regions
 * @param regionPairs the exceptions to {@code betweenRegions}
 * @param betweenClusters between machines of different clusters, whatever their places; by place
 *     when empty
 * @param clients between a client and the load balancer or a node
 * @param lossFraction of packets lost, 0 to 1; a connection sends a lost packet again
 * @param rtoMinNanos least time until it does, above 0
 */
public record NetworkSpec(
        Latency.Uniform withinZone,
        Latency.Uniform betweenZones,
        Latency.Uniform betweenRegions,
        List<RegionPair> regionPairs,
        Optional<Latency.Uniform> betweenClusters,
        Latency.Uniform clients,
        double lossFraction,
        long rtoMinNanos) {
    /** The latency between two different regions, in both directions. */
    public record RegionPair(String one, String other, Latency.Uniform latency) {}
}
