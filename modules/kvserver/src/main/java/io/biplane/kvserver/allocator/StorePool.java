package io.biplane.kvserver.allocator;

import io.biplane.base.id.NodeId;
import io.biplane.kv.address.Locality;
import io.biplane.kvserver.change.NodeState;

import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All stores, as one node sees them at one moment.
 *
 * @param stores those that it has heard of
 * @param staying the nodes that neither have left the cluster nor are about to, dead ones too
 */
public record StorePool(SortedMap<NodeId, StoreDescriptor> stores, List<NodeId> staying) {
    public StorePool {
        stores = Collections.unmodifiableSortedMap(new TreeMap<>(stores));
        staying = List.copyOf(staying);
    }

    /** The store of a node; an unknown one is unavailable. */
    public StoreDescriptor store(NodeId node) {
        StoreDescriptor known = stores.get(node);
        return known != null
                ? known
                : new StoreDescriptor(
                        node,
                        Locality.UNKNOWN,
                        NodeState.UNAVAILABLE,
                        false,
                        false,
                        OptionalInt.empty());
    }
}
