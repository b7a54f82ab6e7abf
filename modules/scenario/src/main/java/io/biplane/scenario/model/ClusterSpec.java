package io.biplane.scenario.model;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.source.SourcePosition;

import java.util.List;
import java.util.Optional;

/**
 * One physical cluster.
 *
 * @param name key under {@code clusters}
 * @param nodes n1 and up, spare machines last
 * @param version of every binary at the start, and the active version of the cluster
 * @param virtualized false: the only virtual cluster is {@code system}, and all loads go there (the
 *     control experiment)
 * @param virtualClusters application virtual clusters as written, also when {@code virtualized} is
 *     false: each names a share of tables and ranges then, all of them inside {@code system}
 * @param enforcesCapabilities whether a shared service has only the capabilities granted to it
 * @param isLimitedToOne whether a second application virtual cluster is refused
 * @param settings set in the system virtual cluster before scenario zero, in file order
 * @param secure whether clients use TLS and prove themselves by SCRAM-SHA-256, as they do unless a
 *     cluster is started insecure
 * @param cores of each machine
 * @param backgroundCpu the share of each core that background load takes; from 0 to below 1
 * @param storage copies of the data and where a node keeps them
 * @param position of the cluster's name
 */
public record ClusterSpec(
        String name,
        List<NodeSpec> nodes,
        ClusterVersion version,
        boolean virtualized,
        List<VirtualClusterSpec> virtualClusters,
        boolean enforcesCapabilities,
        boolean isLimitedToOne,
        List<SettingSpec> settings,
        boolean secure,
        int cores,
        double backgroundCpu,
        StorageSpec storage,
        SourcePosition position) {
    public ClusterSpec {
        nodes = List.copyOf(nodes);
        virtualClusters = List.copyOf(virtualClusters);
        settings = List.copyOf(settings);
    }

    /** Those that are there from the beginning. */
    public List<NodeSpec> founders() {
        return nodes.stream().filter(node -> !node.isSpare()).toList();
    }

    /** Of each table range at the start: as many as are asked for and the nodes allow, and odd. */
    public int voters() {
        return mostVoters(Math.min(storage.replicationFactor(), founders().size()));
    }

    /** The largest odd number of voters that so many nodes allow; at least one. */
    public static int mostVoters(int nodes) {
        return Math.max(1, nodes % 2 == 0 ? nodes - 1 : nodes);
    }

    /** The node of that name. */
    public Optional<NodeSpec> node(String nodeName) {
        return nodes.stream().filter(node -> node.name().equals(nodeName)).findFirst();
    }

    /** The application virtual cluster of that name. */
    public Optional<VirtualClusterSpec> virtualCluster(String virtualClusterName) {
        return virtualClusters.stream()
                .filter(spec -> spec.name().equals(virtualClusterName))
                .findFirst();
    }

    /**
     * Whether what is written for a virtual cluster goes to {@code place}: that is itself, and the
     * system virtual cluster of a cluster that is not virtualized. Names are full ones, with their
     * cluster's where there are several.
     */
    public static boolean isServedBy(List<ClusterSpec> clusters, String written, String place) {
        String prefix = written.substring(0, written.indexOf('.') + 1);
        return written.equals(place)
                || place.equals(prefix + "system")
                        && clusters.stream()
                                .anyMatch(cluster -> !cluster.virtualized
                                        && (prefix.isEmpty() || prefix.equals(cluster.name + ".")));
    }
}
