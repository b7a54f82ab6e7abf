package io.biplane.gateway.http;

import io.biplane.sqlserver.control.AuthenticationRules;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.testbed.cluster.NodeStatus;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster at one moment, as a bystander with all logs in hand knows it. Immutable.
 *
 * @param atNanos virtual time since the session's zero
 * @param isPaused whether virtual time stands still
 * @param defaultTarget virtual cluster of those who do not name one
 * @param virtualClusters by tenant id, {@code system} first
 * @param ranges in key order
 */
record ClusterStatus(
        long atNanos,
        boolean isPaused,
        String defaultTarget,
        List<Node> nodes,
        List<VirtualCluster> virtualClusters,
        List<Range> ranges) {
    static final String SYSTEM = "system";

    /** Before anything is known. */
    static final ClusterStatus NONE =
            new ClusterStatus(0, false, SYSTEM, List.of(), List.of(), List.of());

    ClusterStatus {
        nodes = List.copyOf(nodes);
        virtualClusters = List.copyOf(virtualClusters);
        ranges = List.copyOf(ranges);
    }

    /**
     * A node.
     *
     * @param place region and zone
     */
    record Node(NodeStatus status, String place) {
        String name() {
            return status.name();
        }
    }

    /**
     * A virtual cluster.
     *
     * @param sessions open ones by node; nodes on which it has no SQL server are left out
     * @param crossings requests of those SQL servers for the key-value layer
     * @param users by name, as last read
     * @param authenticationRules the host-based configurations that its SQL servers know; they
     *     differ while a change spreads
     */
    record VirtualCluster(
            long id,
            String name,
            Map<String, Integer> sessions,
            Crossings crossings,
            Map<String, UserRecord> users,
            List<String> authenticationRules) {
        boolean isSystem() {
            return name.equals(SYSTEM);
        }

        /** Whether it has a SQL server somewhere. */
        boolean isServed() {
            return !sessions.isEmpty();
        }

        /** Whether a rule for TCP clients rejects the user on any of its SQL servers. */
        boolean rejects(String user) {
            return authenticationRules.stream()
                    .anyMatch(rules -> AuthenticationRules.of(rules, user, false)
                            == AuthenticationRules.Method.REJECT);
        }

        Optional<UserRecord> user(String user) {
            return Optional.ofNullable(users.get(user));
        }
    }

    /** Requests at the wall, since the cluster began. */
    record Crossings(long letThrough, long turnedAway) {
        static final Crossings NONE = new Crossings(0, 0);

        Crossings with(boolean isLetThrough) {
            return isLetThrough
                    ? new Crossings(letThrough + 1, turnedAway)
                    : new Crossings(letThrough, turnedAway + 1);
        }
    }

    /**
     * A range.
     *
     * @param start its first key, printed
     * @param virtualCluster whose data it holds; empty for what belongs to the nodes themselves
     * @param replicas nodes that have one
     */
    record Range(
            String id,
            String start,
            Optional<String> virtualCluster,
            Optional<String> leaseholder,
            Optional<String> leader,
            List<String> replicas) {
        Range {
            replicas = List.copyOf(replicas);
        }
    }

    /** Whether a virtual cluster of that name has a SQL server somewhere. */
    boolean serves(String name) {
        return virtualClusters.stream()
                .anyMatch(cluster -> cluster.name().equals(name) && cluster.isServed());
    }

    /** Whether it has one on that node. */
    boolean serves(String name, String node) {
        return virtualClusters.stream()
                .anyMatch(cluster ->
                        cluster.name().equals(name) && cluster.sessions().containsKey(node));
    }

    List<String> names() {
        return virtualClusters.stream().map(VirtualCluster::name).toList();
    }

    /**
     * What a page has: the system's nodes and ranges, and no SQL activity; another virtual
     * cluster's its SQL activity and its ranges, and no node's health. Source:
     * docs/reference/virtual-clusters.md §8; CockroachDB "DB Console overview".
     */
    ClusterStatus seenBy(View view) {
        if (view.virtualCluster().isEmpty()) {
            return this;
        }
        String name = view.virtualCluster().get();
        boolean isSystem = name.equals(SYSTEM);
        return new ClusterStatus(
                atNanos,
                isPaused,
                defaultTarget,
                isSystem ? nodes : List.of(),
                virtualClusters.stream()
                        .filter(cluster -> !isSystem && cluster.name().equals(name))
                        .toList(),
                ranges.stream()
                        .filter(range ->
                                isSystem || range.virtualCluster().equals(Optional.of(name)))
                        .toList());
    }

    /** The node of that name. */
    Optional<Node> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }
}
