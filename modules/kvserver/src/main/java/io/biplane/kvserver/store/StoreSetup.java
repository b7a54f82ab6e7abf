package io.biplane.kvserver.store;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kv.route.KvClient;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.kvserver.bootstrap.BootstrapPlan;
import io.biplane.kvserver.replica.NodeViews;
import io.biplane.kvserver.replica.ReplicaNode;
import io.biplane.kvserver.replica.ReplicaObserver;
import io.biplane.kvserver.replica.ReplicaSettings;
import io.biplane.storage.engine.Engine;

import java.util.List;

/**
 * What a store is made from.
 *
 * @param machine what it runs on
 * @param views what it reads of its node
 * @param settings of its replicas
 * @param cluster how the cluster began
 * @param ports whom it talks to
 * @param observer watches all replicas of the simulation
 */
public record StoreSetup(
        Machine machine,
        NodeViews views,
        ReplicaSettings settings,
        Cluster cluster,
        Ports ports,
        ReplicaObserver observer) {
    /** The node's services and its engine. */
    public record Machine(HostServices services, Engine engine) {}

    /**
     * How the cluster began, and who is in it.
     *
     * @param plan its ranges
     * @param nodes who is where, and where each node stands, for placing replicas
     */
    public record Cluster(BootstrapPlan plan, AddressBook nodes) {}

    /**
     * Whom it talks to.
     *
     * @param kvServer told which replicas can serve
     * @param client writes addressing records
     * @param liveness raises epochs
     */
    public record Ports(
            ActorRef<KvServerProtocol.Command> kvServer,
            ActorRef<KvClient.Command> client,
            ReplicaNode.LivenessPort liveness) {}

    ProcessIds ids() {
        return cluster.nodes().process();
    }

    NodeId self() {
        return cluster.nodes().self();
    }

    HostServices services() {
        return machine.services();
    }

    Engine engine() {
        return machine.engine();
    }

    /** A batch of the system virtual cluster, at a time that its leaseholder chooses. */
    BatchRequest systemBatch(List<KvRequest> requests) {
        return new BatchRequest(
                TenantId.SYSTEM, ids().nextTxn(), Timestamp.ZERO, Timestamp.ZERO, requests);
    }

    boolean isConnected(NodeId peer) {
        return cluster.nodes().isConnected(peer, services().transport());
    }
}
