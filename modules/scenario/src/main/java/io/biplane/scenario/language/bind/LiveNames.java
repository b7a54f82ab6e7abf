package io.biplane.scenario.language.bind;

import org.jspecify.annotations.NullMarked;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * What a typed step may name in a running scenario, besides what its file configures.
 *
 * @param virtualClusters the names of a cluster's virtual clusters, by the cluster's name
 */
@NullMarked
public record LiveNames(
        RangeCounts rangeCounts, Function<String, Collection<String>> virtualClusters) {
    public static final LiveNames NONE = new LiveNames(RangeCounts.NONE, cluster -> List.of());

    /** A view in which a name stays known after its table or virtual cluster is dropped. */
    public LiveNames remembered() {
        Map<String, Integer> counts = new TreeMap<>();
        Map<String, Set<String>> names = new TreeMap<>();
        return new LiveNames(
                (virtualCluster, table) -> counts.merge(
                        virtualCluster + "." + table,
                        rangeCounts.of(virtualCluster, table),
                        Math::max),
                cluster -> {
                    Set<String> known = names.computeIfAbsent(cluster, any -> new TreeSet<>());
                    known.addAll(virtualClusters.apply(cluster));
                    return known;
                });
    }
}
