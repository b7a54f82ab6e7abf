package io.biplane.kvserver.allocator;

import io.biplane.base.id.NodeId;
import io.biplane.kv.address.Locality;
import io.biplane.kvserver.change.NodeState;
import io.biplane.settings.zone.Conjunction;

import java.util.OptionalInt;

/**
 * A node's store, as the deciding node sees it.
 *
 * @param isLive whether its liveness record has not expired, whatever its state
 * @param isConnected whether the deciding node is this one, or has a connection with it
 * @param replicas how many it has of ranges that are rebalanced; empty until it has reported that
 */
public record StoreDescriptor(
        NodeId node,
        Locality locality,
        NodeState state,
        boolean isLive,
        boolean isConnected,
        OptionalInt replicas) {
    /** A node whose machine was wiped stays live by its record for some seconds. */
    public boolean isAvailable() {
        return state == NodeState.LIVE && isConnected;
    }

    /** Whether its replicas have to go elsewhere. */
    boolean isDeadOrLeaving() {
        return state == NodeState.DEAD
                || state == NodeState.DECOMMISSIONING
                || state == NodeState.DECOMMISSIONED;
    }

    boolean satisfies(Conjunction conjunction) {
        return conjunction.constraints().stream().allMatch(locality::satisfies);
    }
}
