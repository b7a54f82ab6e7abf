package io.biplane.cli.command;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Rejects a scenario whose replicas alone cannot fit the Java heap. */
@NullMarked
final class HeapCheck {
    /**
     * A lower bound, so that no scenario that fits is rejected. Source: 6,000 empty replicas keep
     * 160 MiB live on OpenJDK 17 before the load starts.
     */
    private static final long REPLICA_BYTES_MIN = 25 << 10;

    /**
     * The suggested heap is this multiple of the lower bound: a run also keeps logs and results.
     */
    private static final int HEADROOM = 3;

    private HeapCheck() {}

    /** @throws InvalidScenario at the virtual cluster with the most replicas */
    static void check(Scenario scenario, long heapBytes) throws InvalidScenario {
        long total = 0;
        long most = 0;
        SourcePosition position = scenario.clusters().get(0).position();
        for (ClusterSpec cluster : scenario.clusters()) {
            for (VirtualClusterSpec virtualCluster : cluster.virtualClusters()) {
                long replicas = tables(scenario, cluster, virtualCluster)
                        * virtualCluster.ranges()
                        * cluster.voters();
                total += replicas;
                if (replicas > most) {
                    most = replicas;
                    position = virtualCluster.position();
                }
            }
        }
        long neededBytes = total * REPLICA_BYTES_MIN;
        if (neededBytes > heapBytes) {
            throw new InvalidScenario(List.of(new Problem(
                    position,
                    Problem.Kind.MEANING,
                    "the ranges have " + total + " replicas, which need at least "
                            + (neededBytes >> 20) + " MiB; the Java heap has " + (heapBytes >> 20)
                            + " MiB",
                    Optional.of("lower 'ranges', or raise the heap: BIPLANE_JAVA_OPTS=-Xmx"
                            + ((HEADROOM * neededBytes >> 30) + 1) + "g"))));
        }
    }

    /** Each load has a table. A virtual cluster without a load has the ranges of one. */
    private static long tables(
            Scenario scenario, ClusterSpec cluster, VirtualClusterSpec virtualCluster) {
        String name = scenario.fullName(cluster, virtualCluster.name());
        long loads = scenario.loads().stream()
                .filter(load -> load.virtualCluster().equals(name))
                .count();
        return cluster.virtualized() ? Math.max(1, loads) : loads;
    }
}
