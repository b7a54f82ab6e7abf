package io.biplane.kvserver.gossip;

import io.biplane.base.id.NodeId;

import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * What a node knows of the stores of all nodes: its own at once, the others' as gossip brings it.
 * On the node's one thread.
 */
public final class StoreCapacities {
    private final TreeMap<NodeId, StoreCapacity> latest = new TreeMap<>();
    /** The same as a list; rebuilt with each change. */
    private List<StoreCapacity> all = List.of();

    /** News of a store; older news than is known changes nothing. */
    public void learn(StoreCapacity news) {
        StoreCapacity known = latest.get(news.node());
        if (known == null || news.at().isAfter(known.at())) {
            latest.put(news.node(), news);
            all = List.copyOf(latest.values());
        }
    }

    /** Of how many ranges a node holds the lease; empty before anything was heard of it. */
    public OptionalInt leases(NodeId node) {
        StoreCapacity known = latest.get(node);
        return known == null ? OptionalInt.empty() : OptionalInt.of(known.leases());
    }

    /** How many replicas that count for rebalancing a node has; empty before anything was heard. */
    public OptionalInt replicas(NodeId node) {
        StoreCapacity known = latest.get(node);
        return known == null ? OptionalInt.empty() : OptionalInt.of(known.replicas());
    }

    /** The load of a node's store; 0 before anything was heard. */
    public int load(NodeId node) {
        StoreCapacity known = latest.get(node);
        return known == null ? 0 : known.load();
    }

    /** All that is known, in order of nodes. */
    List<StoreCapacity> all() {
        return all;
    }
}
