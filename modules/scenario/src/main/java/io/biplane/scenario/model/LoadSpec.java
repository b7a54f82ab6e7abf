package io.biplane.scenario.model;

import io.biplane.scenario.source.SourcePosition;

import java.util.List;
import java.util.Optional;

/**
 * Clients outside the cluster that send SQL through the load balancer.
 *
 * @param name key under {@code load}; first word of its metrics ({@code kv.p99}) and name of its
 *     table
 * @param virtualCluster where its table lives; {@code east.main} where there are several clusters
 * @param regions which the clients take in turn; empty if they are equally near to all nodes
 * @param workload what the clients do
 * @param clients connections; client names are {@code <load>-1} and up
 * @param arrivals when operations are due
 * @param timeoutNanos after which a client gives an operation up as unknown
 * @param sloNanos the latency objective
 * @param hasDefaultChecks whether it gets its workload's safety checks if no check names it
 * @param position of the name
 */
public record LoadSpec(
        String name,
        String virtualCluster,
        List<String> regions,
        WorkloadSpec workload,
        int clients,
        Arrivals arrivals,
        long timeoutNanos,
        Optional<Long> sloNanos,
        boolean hasDefaultChecks,
        SourcePosition position) {
    public LoadSpec {
        regions = List.copyOf(regions);
    }

    /** The region of a client, 0 and up. */
    public Optional<String> regionOf(int client) {
        return regions.isEmpty()
                ? Optional.empty()
                : Optional.of(regions.get(client % regions.size()));
    }

    /** The regions that have metrics of their own; none for a load without a region. */
    public List<String> distinctRegions() {
        return regions.stream().distinct().toList();
    }
}
