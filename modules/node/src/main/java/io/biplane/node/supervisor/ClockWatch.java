package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;

import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kvserver.clock.NodeClock;
import io.biplane.kvserver.clock.NodeClockSetup;
import io.biplane.kvserver.peer.PeerPolicy;
import io.biplane.node.join.ClusterSeat;
import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.registry.LiveSettings;

/**
 * A process's hybrid clock and the actor that watches it, with what that needs: who is where, and
 * the cluster settings as this node last knew them. They come before everything else of the
 * process, and nothing is said to a peer before it is settled whom this process speaks with.
 */
record ClockWatch(
        HybridClock clock,
        ActorRef<NodeClock.Command> actor,
        AddressBook nodes,
        LiveSettings settings) {
    /** Spawns the watch as a child of the guardian, which gets its news. */
    static ClockWatch spawn(
            NodeBoot boot,
            ProcessIds process,
            HostServices services,
            NodeMetadata memory,
            ActorContext<SystemClusterSupervisor.Command> context) {
        ClusterSeat seat = memory.seat().orElseThrow();
        KvConfig config = boot.kv().settings().config();
        HybridClock clock = new HybridClock(services::wallNanos, config.maxOffsetNanos());
        AddressBook nodes = new AddressBook(
                process, services.transport()::send, services::monotonicNanos, seat.nodes());
        nodes.remove(memory.tombstones());
        services.transport()
                .policy(new PeerPolicy(
                        new PeerPolicy.Identity(seat.cluster(), boot.binary(), memory::version),
                        config.routing(),
                        nodes,
                        services,
                        reason -> context.getSelf()
                                .tell(new SystemClusterSupervisor.Outcast(reason))));
        LiveSettings settings = new LiveSettings(memory.control().systemSettings());
        NodeClockSetup setup = new NodeClockSetup(
                nodes,
                config,
                clock,
                settings,
                services,
                context.messageAdapter(
                        NodeClock.News.class, SystemClusterSupervisor.ClockNews::new));
        return new ClockWatch(
                clock, context.spawn(NodeClock.create(setup), "clock"), nodes, settings);
    }
}
