package io.biplane.gateway.http;

import java.util.List;

/**
 * Somebody who has logged in. Source: docs/reference/cockroachdb-virtual-clusters.md §8: an
 * administrator of the system virtual cluster sees and changes everything; other users pick among
 * the virtual clusters that know them, and {@link Page} says what they see there.
 *
 * @param isOperator whether the user is an administrator of the system virtual cluster
 * @param virtualClusters those that the user may pick
 */
record Visitor(String user, boolean isOperator, List<String> virtualClusters) {
    Visitor {
        virtualClusters = List.copyOf(virtualClusters);
    }

    /** An operator; at an insecure cluster everybody is one. */
    static Visitor operator(String user, ClusterStatus status) {
        return new Visitor(user, true, status.names());
    }

    boolean maySee(String virtualCluster) {
        return virtualClusters.contains(virtualCluster);
    }
}
