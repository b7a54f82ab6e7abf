package io.biplane.kvserver.gossip;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.config.NodeView;
import io.biplane.kvserver.liveness.LivenessView;
import io.biplane.kvserver.liveness.NodeLiveness;

import java.util.List;

/**
 * What a node's gossip works with.
 *
 * @param nodes read and written
 * @param join addresses that the process was started with
 * @param liveness read; what is heard goes to {@code listener}
 * @param stores read and written
 * @param clock the node's
 * @param services the machine
 * @param listener takes others' liveness records
 */
public record GossipSetup(
        AddressBook nodes,
        List<String> join,
        NodeView<LivenessView> liveness,
        StoreCapacities stores,
        HybridClock clock,
        HostServices services,
        ActorRef<NodeLiveness.Command> listener) {
    NodeId self() {
        return nodes.self();
    }
}
