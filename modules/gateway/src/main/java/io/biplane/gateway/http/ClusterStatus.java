package io.biplane.gateway.http;

import io.biplane.sqlserver.control.AuthenticationRules;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.testbed.cluster.NodeStatus;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A cluster at one moment, as a bystander with all logs in hand knows it. Immutable.
 *
 * @param name empty if the session has no other cluster
 * @param defaultTarget virtual cluster of those who do not name one
 * @param virtualClusters by tenant id, {@code system} first
 */
record ClusterStatus(
        String name,
        boolean isVirtualized,
        String defaultTarget,
        List<NodeStatus> nodes,
        List<VirtualCluster> virtualClusters) {
    static final String SYSTEM = "system";

    /** Before anything is known. */
    static final ClusterStatus NONE = new ClusterStatus("", false, SYSTEM, List.of(), List.of());

    ClusterStatus {
        nodes = List.copyOf(nodes);
        virtualClusters = List.copyOf(virtualClusters);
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
            TenantRecord row,
            Map<String, Integer> sessions,
            Crossings crossings,
            Map<String, UserRecord> users,
            List<String> authenticationRules) {
        long id() {
            return row.id().value();
        }

        String name() {
            return row.name();
        }

        /** Whether it has pages: its service is started, even if no SQL server runs. */
        boolean isOpen() {
            return isServed() || row.serviceMode().isServed();
        }

        boolean isSystem() {
            return row.id().isSystem();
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

    Optional<VirtualCluster> virtualCluster(String named) {
        return virtualClusters.stream()
                .filter(cluster -> cluster.name().equals(named))
                .findFirst();
    }

    /** What something in this cluster is called outside it. */
    String fullName(String own) {
        return name.isEmpty() ? own : name + "." + own;
    }

    /** Whether a virtual cluster has a SQL server on that node. */
    boolean serves(String name, String node) {
        return virtualClusters.stream()
                .anyMatch(cluster ->
                        cluster.name().equals(name) && cluster.sessions().containsKey(node));
    }

    List<String> names() {
        return virtualClusters.stream().map(VirtualCluster::name).toList();
    }

    /** The node of that name. */
    Optional<NodeStatus> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }
}
