package io.biplane.kvserver.store;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.allocator.StoreDescriptor;
import io.biplane.kvserver.allocator.StorePool;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.spanconfig.SpanConfigs;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.TreeMap;

/** Collects what the allocator needs from the views of a store's node. */
@NullMarked
final class Allocation {
    private final StoreSetup setup;

    Allocation(StoreSetup setup) {
        this.setup = setup;
    }

    /** Empty until this process has read them. Nothing is decided by a guess. */
    Optional<SpanConfigs> configs() {
        return setup.views().spanConfigs().current();
    }

    StorePool pool() {
        LivenessView liveness = setup.views().liveness().current();
        Timestamp now = setup.views().clock().peek();
        TreeMap<NodeId, StoreDescriptor> stores = new TreeMap<>();
        for (NodeId node : liveness.records().keySet()) {
            stores.put(
                    node,
                    new StoreDescriptor(
                            node,
                            setup.cluster().nodes().locality(node),
                            liveness.state(node, now, setup.views().settings()),
                            liveness.isLive(node, now),
                            node.equals(setup.self()) || setup.isConnected(node),
                            setup.views().stores().replicas(node)));
        }
        return new StorePool(stores, liveness.active());
    }

    boolean isPinned(RangeDescriptor range) {
        return setup.settings().placement().isPinned(range);
    }
}
