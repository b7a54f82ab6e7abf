package io.biplane.node.files;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.address.AddressBook;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Serves the file requests of a node's SQL servers, and its peers' requests for its own folder.
 *
 * <pre>
 *   object store:  Local ──(timer)──> Arrived ──(timer)──> Returned
 *   a folder:      Local ──> PeerRequest ──(that node's disk)──> PeerReply | TimedOut | Lost
 * </pre>
 */
public final class FileService extends AbstractBehavior<FileService.Command> {
    /** Service name on each node. */
    public static final String SERVICE = "files";

    /** How long a node may take to answer. Our choice: above the limit of a disk stall. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final TimerScheduler<Command> timers;
    private final AddressBook nodes;
    private final HostServices services;
    private final ObjectStore store;
    private final LocalFolder folder;

    /** Requests to a node's folder that have no reply yet, by id. */
    private final TreeMap<Long, Pending> pending = new TreeMap<>();

    private long lastId;

    /**
     * Where files are kept.
     *
     * @param folder opens a process's external I/O folder
     */
    public record Places(ObjectStore objectStore, Function<HostServices, LocalFolder> folder) {}

    /** What the service takes. */
    public sealed interface Command {}

    /** A request of a SQL server on this node. */
    @TraceName("files.local")
    public record Local(CoordinatorClient.Question question, CoordinatorPort.AccessFile access)
            implements Command {}

    @TraceName("files.request")
    record PeerRequest(long id, FileRequest request, ActorRef<PeerReply> replyTo)
            implements Command, WireMessage {}

    @TraceName("files.reply")
    record PeerReply(long id, FileReply reply) implements Command, WireMessage {}

    /** This node's folder has carried a request out. */
    @TraceName("files.applied")
    private record Applied(PeerReply reply, ActorRef<PeerReply> replyTo) implements Command {}

    /** A request has reached the object store. */
    @TraceName("files.arrived")
    private record Arrived(Local local) implements Command {}

    /** The object store's reply has reached this node. */
    @TraceName("files.returned")
    private record Returned(Local local, FileReply reply) implements Command {}

    @TraceName("files.timed-out")
    private record TimedOut(long id) implements Command {}

    @TraceName("files.lost")
    private record Lost(Transport.PeerLost peer) implements Command {}

    private record Pending(Local local, NodeId node, String address) {}

    private FileService(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            AddressBook nodes,
            HostServices services,
            Places places) {
        super(context);
        this.timers = timers;
        this.nodes = nodes;
        this.services = services;
        this.store = places.objectStore();
        this.folder = places.folder().apply(services);
        services.transport()
                .onPeerLost(SERVICE, context.messageAdapter(Transport.PeerLost.class, Lost::new));
    }

    public static Behavior<Command> create(
            AddressBook nodes, HostServices services, Places places) {
        return Behaviors.setup(context -> Behaviors.withTimers(
                timers -> new FileService(context, timers, nodes, services, places)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Local.class, this::onLocal)
                .onMessage(Arrived.class, this::onArrived)
                .onMessage(Returned.class, this::onReturned)
                .onMessage(PeerRequest.class, this::onPeerRequest)
                .onMessage(Applied.class, this::onApplied)
                .onMessage(PeerReply.class, this::onPeerReply)
                .onMessage(TimedOut.class, late -> giveUp(List.of(late.id()), "did not answer"))
                .onMessage(Lost.class, this::onLost)
                .build();
    }

    private Behavior<Command> onLocal(Local local) {
        local.access()
                .node()
                .ifPresentOrElse(
                        node -> askNode(local, node),
                        () -> afterTransfer(
                                local.access().request().sizeBytes(), new Arrived(local)));
        return this;
    }

    private void afterTransfer(long bytes, Command message) {
        long nanos =
                store.transfer(bytes, services.monotonicNanos(), services.random("object-store"));
        timers.startSingleTimer(++lastId, message, Duration.ofNanos(nanos));
    }

    private Behavior<Command> onArrived(Arrived arrived) {
        FileReply reply = store.apply(arrived.local().access().request());
        afterTransfer(reply.sizeBytes(), new Returned(arrived.local(), reply));
        return this;
    }

    private Behavior<Command> onReturned(Returned returned) {
        answer(returned.local(), store.deliver(returned.reply()));
        return this;
    }

    private void askNode(Local local, NodeId node) {
        Optional<String> address = nodes.address(node);
        if (!nodes.members().contains(node)) {
            answer(local, new FileReply.Failed("the cluster has no node " + node.value(), false));
        } else if (address.isEmpty()) {
            answer(local, new FileReply.Failed("node " + node.value() + " has no address", true));
        } else {
            long id = ++lastId;
            pending.put(id, new Pending(local, node, address.get()));
            timers.startSingleTimer(id, new TimedOut(id), TIMEOUT);
            FileRequest request = local.access().request();
            nodes.send(
                    node,
                    SERVICE,
                    new PeerRequest(id, request, getContext().getSelf().narrow()));
        }
    }

    private Behavior<Command> onPeerRequest(PeerRequest request) {
        ActorRef<Command> self = getContext().getSelf();
        folder.apply(
                request.request(),
                reply -> self.tell(
                        new Applied(new PeerReply(request.id(), reply), request.replyTo())));
        return this;
    }

    private Behavior<Command> onApplied(Applied applied) {
        applied.replyTo().tell(applied.reply());
        return this;
    }

    private Behavior<Command> onPeerReply(PeerReply reply) {
        take(reply.id()).ifPresent(waiting -> answer(waiting.local(), reply.reply()));
        return this;
    }

    private Behavior<Command> onLost(Lost lost) {
        Transport.PeerLost peer = lost.peer();

        return giveUp(
                pending.entrySet().stream()
                        .filter(entry -> entry.getValue().address().equals(peer.host()))
                        .map(Map.Entry::getKey)
                        .toList(),
                "is unreachable");
    }

    private Behavior<Command> giveUp(List<Long> ids, String why) {
        for (long id : ids) {
            take(id).ifPresent(waiting -> answer(
                    waiting.local(),
                    new FileReply.Failed("node " + waiting.node().value() + " " + why, true)));
        }
        return this;
    }

    /** Empty if the request was given up already. */
    private Optional<Pending> take(long id) {
        timers.cancel(id);
        return Optional.ofNullable(pending.remove(id));
    }

    private static void answer(Local local, FileReply reply) {
        CoordinatorClient.Question question = local.question();
        question.replyTo()
                .tell(new CoordinatorClient.Answer(
                        question.id(), Optional.empty(), Optional.of(reply)));
    }
}
