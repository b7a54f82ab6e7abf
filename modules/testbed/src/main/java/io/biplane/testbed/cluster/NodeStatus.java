package io.biplane.testbed.cluster;

import io.biplane.base.id.ClusterVersion;
import io.biplane.kvserver.change.NodeState;

import java.util.Locale;

/**
 * One row of the node table.
 *
 * @param name such as {@code n3}
 * @param isRunning whether its process runs
 * @param isReady whether the process has come up and serves
 * @param isDraining whether a drain has begun since the process started
 * @param isDrained whether that drain has ended well
 * @param shown what the nodes take it to be
 * @param binary version of the process's binary, or of the last one
 * @param ranges those it has to do with
 * @param sessions client sessions open on it
 */
public record NodeStatus(
        String name,
        boolean isRunning,
        boolean isReady,
        boolean isDraining,
        boolean isDrained,
        NodeState shown,
        ClusterVersion binary,
        Ranges ranges,
        int sessions) {
    /**
     * Ranges of a node.
     *
     * @param leases it was last known to hold the lease of
     * @param leaders it was last known to lead
     * @param replicas it has a replica of
     */
    public record Ranges(int leases, int leaders, int replicas) {}

    /**
     * Whether it has come up, is a member, and its liveness record has not run out; it may drain.
     */
    public boolean isLive() {
        return isReady
                && shown != NodeState.UNAVAILABLE
                && shown != NodeState.DEAD
                && shown != NodeState.DECOMMISSIONED;
    }

    /**
     * One word: {@code live}, {@code starting}, {@code draining}, {@code drained}, {@code down};
     * {@code decommissioning}, {@code decommissioned}; {@code unavailable} if it serves and is not
     * live.
     */
    public String state() {
        if (!isRunning) {
            return "down";
        }
        if (shown == NodeState.DECOMMISSIONING || shown == NodeState.DECOMMISSIONED) {
            return shown.name().toLowerCase(Locale.ROOT);
        }
        if (isDrained) {
            return "drained";
        }
        if (isDraining) {
            return "draining";
        }
        if (!isReady) {
            return "starting";
        }
        return isLive() ? "live" : "unavailable";
    }
}
