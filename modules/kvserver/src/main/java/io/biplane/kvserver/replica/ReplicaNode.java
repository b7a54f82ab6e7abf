package io.biplane.kvserver.replica;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kvserver.closed.ReceivedUpdates;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.load.RangeLoads;
import io.biplane.kvserver.load.RangeSizes;
import io.biplane.kvserver.lock.SplitLocks;
import io.biplane.kvserver.snapshot.SnapshotTransfers;
import io.biplane.storage.engine.Engine;

import java.util.List;
import java.util.function.Predicate;

/**
 * The node's part of what its replicas work with.
 *
 * @param ids the node's process
 * @param services its machine
 * @param engine its store; each replica touches only its own span and records
 * @param spans which replica owns which keys of the engine
 * @param splitLocks the locks of new ranges whose replicas have not started
 * @param closed what the side transport has delivered
 * @param loads the load of the ranges that it serves
 * @param sizes their sizes
 * @param views what replicas read without messages
 * @param settings what does not change
 * @param ports whom replicas talk to
 */
public record ReplicaNode(
        ProcessIds ids,
        HostServices services,
        Engine engine,
        StoreSpans spans,
        SplitLocks splitLocks,
        ReceivedUpdates closed,
        RangeLoads loads,
        RangeSizes sizes,
        NodeViews views,
        ReplicaSettings settings,
        Ports ports) {
    /**
     * Whom replicas talk to.
     *
     * @param store their parent
     * @param snapshots brings snapshots to other nodes
     * @param sender takes messages for peers
     * @param door admits the timestamps of Raft messages from peers
     * @param isConnected whether there is a connection with a peer, as far as this node knows
     * @param liveness raises epochs and heartbeats this node
     * @param observer watches the whole simulation
     */
    public record Ports(
            ActorRef<ReplicaNotice> store,
            ActorRef<SnapshotTransfers.Command> snapshots,
            RaftSender sender,
            ClockDoor door,
            Predicate<NodeId> isConnected,
            LivenessPort liveness,
            ReplicaObserver observer) {}

    /**
     * The way of Raft messages out of the node: a call and no message, because every Raft message
     * of the node goes through it. Like the engine it is shared by the node's replicas, which run
     * on one thread.
     */
    @FunctionalInterface
    public interface RaftSender {
        /** Takes messages of one range, in order. */
        void send(RangeId range, List<Outgoing> messages);
    }

    /** What replicas ask of node liveness. Answers show in the liveness view, which wakes them. */
    public interface LivenessPort {
        /** Raise the epoch of a node whose record has expired above {@code epoch}. */
        void bumpEpoch(NodeId node, long epoch);

        /** Heartbeat this node's own record soon. */
        void heartbeat();

        /** Read the records of all nodes, unless that is under way. */
        void lookAround();
    }

    NodeId self() {
        return ids.node();
    }

    ReplicaObserver observer() {
        return ports.observer();
    }
}
