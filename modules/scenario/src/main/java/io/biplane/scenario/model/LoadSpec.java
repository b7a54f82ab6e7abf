package io.biplane.scenario.model;

import io.biplane.scenario.script.SqlStatement;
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
 * @param lifetime of a connection; empty if a client keeps it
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
        Optional<Lifetime> lifetime,
        Optional<Long> sloNanos,
        boolean hasDefaultChecks,
        SourcePosition position) {
    /** A connection is replaced at an age of {@code maxNanos}, less up to {@code jitterNanos}. */
    public record Lifetime(long maxNanos, long jitterNanos) {}

    public LoadSpec {
        regions = List.copyOf(regions);
    }

    /** Whether it runs SQL scripts, of which one can write. */
    public boolean writesBySql() {
        return workload instanceof WorkloadSpec.Sql sql
                && sql.scripts().stream()
                        .flatMap(each -> each.script().sends())
                        .anyMatch(send -> send.statement().kind() == SqlStatement.Kind.WRITE);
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
