package io.biplane.node.supervisor;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.TraceName;
import io.biplane.node.change.NodeChange;
import io.biplane.node.join.ClusterSeat;
import io.biplane.node.join.JoinClient;
import io.biplane.node.join.JoinProtocol;

import java.util.function.Supplier;

/**
 * The guardian's first state on an empty disk: becomes somebody, and has that on the disk before
 * anything is said in its name. Orders wait.
 */
final class Joining {
    /** Orders that may wait; our choice, as in {@link SystemClusterSupervisor}. */
    private static final int STASH_MAX = 1_000;

    @TraceName("supervisor.join-answered")
    private record JoinAnswered(JoinProtocol.Answer answer)
            implements SystemClusterSupervisor.Command {}

    @TraceName("supervisor.seat-synced")
    private record SeatSynced(Disk.SyncOutcome outcome)
            implements SystemClusterSupervisor.Command {}

    private Joining() {}

    /** @param begin what follows once the disk is this node's */
    static Behavior<SystemClusterSupervisor.Command> create(
            NodeBoot boot,
            HostServices services,
            NodeMetadata memory,
            ActorContext<SystemClusterSupervisor.Command> context,
            Supplier<Behavior<SystemClusterSupervisor.Command>> begin) {
        if (boot.origin() instanceof NodeBoot.Founder founder) {
            // Whatever is synced later covers it, and until then it would be founded alike.
            memory.take(founder.seat());
            return begin.get();
        }
        NodeBoot.Newcomer newcomer = (NodeBoot.Newcomer) boot.origin();
        context.spawn(
                JoinClient.create(
                        newcomer.addresses(),
                        boot.binary(),
                        services,
                        context.messageAdapter(JoinProtocol.Answer.class, JoinAnswered::new)),
                "join-client");
        return Behaviors.withStash(
                STASH_MAX,
                stash -> Behaviors.receive(SystemClusterSupervisor.Command.class)
                        .onMessage(
                                JoinAnswered.class,
                                message -> onAnswer(message.answer(), services, memory, context))
                        .onMessage(
                                SeatSynced.class,
                                synced -> synced.outcome() == Disk.SyncOutcome.SYNCED
                                        ? stash.unstashAll(begin.get())
                                        : SystemClusterSupervisor.endOverDisk(
                                                services, "the id of the node cannot be written"))
                        .onAnyMessage(order -> {
                            stash.stash(order);
                            return Behaviors.same();
                        })
                        .build());
    }

    private static Behavior<SystemClusterSupervisor.Command> onAnswer(
            JoinProtocol.Answer answer,
            HostServices services,
            NodeMetadata memory,
            ActorContext<SystemClusterSupervisor.Command> context) {
        return switch (answer) {
            case JoinProtocol.Refused(String reason) -> {
                services.emit(new NodeChange.BinaryRefused(services.hostName(), reason));
                yield Behaviors.stopped();
            }
            case JoinProtocol.Joined(ClusterSeat seat) -> {
                services.emit(new NodeChange.NodeJoined(seat.node(), seat.cluster()));
                memory.take(seat);
                services.disk().sync(outcome -> context.getSelf().tell(new SeatSynced(outcome)));
                yield Behaviors.same();
            }
        };
    }
}
