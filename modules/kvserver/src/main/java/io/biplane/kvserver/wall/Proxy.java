package io.biplane.kvserver.wall;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.change.KvChange;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.kv.server.KvServerProtocol.Forwarded;
import io.biplane.kv.server.KvServerProtocol.Route;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Brings batches to a leaseholder that their sender cannot reach and this node can. The replica
 * here is asked first, since it may have got the lease; who it names instead gets the batch, once.
 * Without a connection to that node the sender gets the replica's refusal at once, and tries
 * another. Child of the kv-server, made when the first such batch comes.
 *
 * <p>Source: CockroachDB 24.1, {@code ProxyRangeInfo} in {@code kvpb/api.proto}, and
 * {@code ProxyFailedWithSendError} in {@code kvcoord/dist_sender.go}.
 */
final class Proxy extends AbstractBehavior<Proxy.Command> {
    /** What it understands. */
    sealed interface Command {}

    /** A batch of another node. */
    @TraceName("kv-proxy.pass")
    record Pass(Forwarded request) implements Command {}

    @TraceName("kv-proxy.answered")
    private record Answered(BatchAnswer answer) implements Command {}

    @TraceName("kv-proxy.peer-gone")
    private record PeerGone(Transport.PeerLost peer) implements Command {}

    /** A batch under way; {@code to} is this node while its own replica is asked. */
    private record UnderWay(Forwarded request, NodeId to, long atNanos) {}

    private final AddressBook nodes;
    private final ActorRef<Route> kvServer;
    private final HostServices services;
    private final ActorRef<BatchAnswer> answers;
    private final TreeMap<Long, UnderWay> underWay = new TreeMap<>();
    private long nextId = 1;

    private Proxy(
            ActorContext<Command> context,
            AddressBook nodes,
            ActorRef<Route> kvServer,
            HostServices services) {
        super(context);
        this.nodes = nodes;
        this.kvServer = kvServer;
        this.services = services;
        this.answers = context.messageAdapter(BatchAnswer.class, Answered::new);
        services.transport()
                .onPeerLost(
                        KvServerProtocol.SERVICE,
                        context.messageAdapter(Transport.PeerLost.class, PeerGone::new));
    }

    static Behavior<Command> create(
            AddressBook nodes, ActorRef<Route> kvServer, HostServices services) {
        return Behaviors.setup(context -> new Proxy(context, nodes, kvServer, services));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Pass.class, pass -> route(pass.request(), nodes.self()))
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(PeerGone.class, this::onPeerGone)
                .build();
    }

    private Behavior<Command> route(Forwarded request, NodeId to) {
        long id = nextId++;
        underWay.put(id, new UnderWay(request, to, services.monotonicNanos()));
        kvServer.tell(new Route(request.range(), to, request.batch(), id, answers, false));
        return this;
    }

    private Behavior<Command> onAnswered(Answered answered) {
        BatchAnswer answer = answered.answer();
        UnderWay asked = underWay.remove(answer.requestId());
        if (asked == null) {
            return this; // it was given up when the connection broke
        }
        Optional<NodeId> holder = answer.reply() instanceof BatchReply.NotLeaseHolder refusal
                ? refusal.holder().filter(node -> !node.equals(nodes.self()))
                : Optional.empty();
        if (holder.isPresent()
                && asked.to().equals(nodes.self())
                && !nodes.hasLeft(holder.get())
                && nodes.isConnected(holder.get(), services.transport())) {
            Forwarded request = asked.request();
            services.emit(
                    new KvChange.RequestProxied(request.range(), request.from(), holder.get()));
            return route(request, holder.get());
        }
        answer(asked.request(), answer);
        return this;
    }

    private static void answer(Forwarded request, BatchAnswer answer) {
        request.replyTo()
                .tell(new BatchAnswer(
                        request.requestId(),
                        answer.reply(),
                        answer.fresher(),
                        answer.leaseholder(),
                        answer.isGlobal(),
                        answer.observed()));
    }

    private Behavior<Command> onPeerGone(PeerGone gone) {
        TreeMap<NodeId, Long> lostBefore =
                new TreeMap<>(nodes.formerNodesAt(gone.peer().host()));
        nodes.nodeAt(gone.peer().host()).ifPresent(node -> lostBefore.put(node, Long.MAX_VALUE));
        List<Long> ids = underWay.entrySet().stream()
                .filter(each -> each.getValue().atNanos()
                        < lostBefore.getOrDefault(each.getValue().to(), Long.MIN_VALUE))
                .map(java.util.Map.Entry::getKey)
                .toList();
        for (long id : ids) {
            BatchReply unknown = new BatchReply.Ambiguous(
                    "the connection with " + underWay.get(id).to() + " broke before it answered");
            answer(underWay.remove(id).request(), BatchAnswer.of(id, unknown));
        }
        return this;
    }
}
