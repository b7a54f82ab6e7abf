package io.biplane.node.status;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.Capability;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.kvserver.liveness.NodeLiveness;
import io.biplane.kvserver.node.KvNodeRefs;
import io.biplane.kvserver.wall.TenantAuthorizer;
import io.biplane.node.drain.DrainListener;
import io.biplane.node.drain.DrainOutcome;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.status.StatusRequest;
import io.biplane.sqlserver.tenant.TenantServerProtocol;
import io.biplane.sqlserver.tenant.VirtualClusters;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Answers the {@link StatusRequest}s of a node's SQL servers, and those that peers pass on. A
 * request reaches only the sessions of the virtual cluster that made it.
 */
public final class StatusService extends AbstractBehavior<StatusService.Command> {
    /** Service name on each node. */
    public static final String SERVICE = "status";

    /** How long a node may take to answer. Our choice: above the timeout of a dial. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final TimerScheduler<Command> timers;
    private final Setup setup;
    private final ActorRef<TenantServerProtocol.Sessions> fromServers;

    /** Questions of this node that a peer has not answered yet, by id. */
    private final TreeMap<Long, CoordinatorClient.Question> asked = new TreeMap<>();

    /** Requests that a SQL server here has not answered yet, by id. */
    private final TreeMap<Long, PeerRequest> serving = new TreeMap<>();

    /** What the drain that this service has asked for has left; empty before its first report. */
    private OptionalLong remaining = OptionalLong.empty();

    /** Requests that wait for that first report. */
    private final List<PeerRequest> awaitingDrain = new ArrayList<>();

    private long lastId;

    /** @param drain starts this node's drain, or joins it */
    public record Setup(
            AddressBook nodes,
            NodeTable table,
            KvNodeRefs kv,
            ActorRef<VirtualClusters.Command> virtualClusters,
            Consumer<DrainListener> drain) {}

    /** What the service takes. */
    public sealed interface Command {}

    /** A request of a SQL server on this node. */
    @TraceName("status.local")
    public record Local(CoordinatorClient.Question question, StatusRequest request)
            implements Command {}

    @TraceName("status.request")
    record PeerRequest(
            long id, TenantId tenant, StatusRequest.ToNode request, ActorRef<PeerReply> replyTo)
            implements Command, WireMessage {}

    /** @param reply of a kind that answers a {@link StatusRequest.ToNode} */
    @TraceName("status.reply")
    record PeerReply(long id, StatusReply reply) implements Command, WireMessage {}

    @TraceName("status.from-server")
    private record FromServer(TenantServerProtocol.Sessions sessions) implements Command {}

    @TraceName("status.drain-progress")
    private record DrainProgress(OptionalLong remaining) implements Command {}

    @TraceName("status.timed-out")
    private record TimedOut(long id, NodeId node) implements Command {}

    private StatusService(
            ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        super(context);
        this.timers = timers;
        this.setup = setup;
        this.fromServers =
                context.messageAdapter(TenantServerProtocol.Sessions.class, FromServer::new);
    }

    public static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new StatusService(context, timers, setup)));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Local.class, this::onLocal)
                .onMessage(PeerRequest.class, this::onPeerRequest)
                .onMessage(PeerReply.class, reply -> finish(reply.id(), reply.reply()))
                .onMessage(TimedOut.class, late -> finish(late.id(), silent(late.node())))
                .onMessage(FromServer.class, this::onFromServer)
                .onMessage(DrainProgress.class, this::onDrainProgress)
                .build();
    }

    private Behavior<Command> onLocal(Local local) {
        CoordinatorClient.Question question = local.question();
        Optional<SqlError> refusal = refusal(question.tenant(), local.request());
        if (refusal.isPresent()) {
            answer(question, new StatusReply.Failed(refusal.get()));
            return this;
        }
        switch (local.request()) {
            case StatusRequest.ToNode request -> askNode(question, request);
            case StatusRequest.SetStanding set -> setStanding(question, set);
            case StatusRequest.ListNodes _ ->
                answer(question, new StatusReply.Nodes(setup.table().nodes()));
        }
        return this;
    }

    /** A virtual cluster reaches its own sessions, and node information only by a capability. */
    private Optional<SqlError> refusal(TenantId tenant, StatusRequest request) {
        if (tenant.isSystem() || request instanceof StatusRequest.ToServer) {
            return Optional.empty();
        }
        if (request != StatusRequest.ListNodes.INSTANCE) {
            return Optional.of(StatusReply.SYSTEM_ONLY);
        }
        return TenantAuthorizer.refusal(
                        tenant,
                        Capability.CAN_VIEW_NODE_INFO,
                        setup.kv().tenants().current())
                .map(StatusReply.SYSTEM_ONLY::detail);
    }

    private void askNode(CoordinatorClient.Question question, StatusRequest.ToNode request) {
        NodeId node = request.node();
        if (!node.equals(setup.nodes().self()) && !setup.table().isLive(node)) {
            answer(question, failure(node + " is not live"));
            return;
        }
        long id = ++lastId;
        asked.put(id, question);
        timers.startSingleTimer(id, new TimedOut(id, node), TIMEOUT);
        ActorRef<PeerReply> self = getContext().getSelf().narrow();
        setup.nodes().send(node, SERVICE, new PeerRequest(id, question.tenant(), request, self));
    }

    private void setStanding(CoordinatorClient.Question question, StatusRequest.SetStanding set) {
        Membership wanted = Membership.valueOf(set.standing().name());
        ActorRef<NodeLiveness.Stored> stored = getContext()
                .spawn(
                        Behaviors.receiveMessage(done -> {
                            Membership now = done.record().membership();
                            answer(
                                    question,
                                    wanted == Membership.ACTIVE && now != wanted
                                            ? failure(set.node() + " is decommissioned")
                                            : new StatusReply.Nodes(
                                                    setup.table().nodes()));
                            setup.table().onStored(done.record());
                            return Behaviors.stopped();
                        }),
                        "membership-" + ++lastId);
        setup.kv().liveness().tell(new NodeLiveness.SetMembership(set.node(), wanted, stored));
    }

    private Behavior<Command> onPeerRequest(PeerRequest peer) {
        Optional<SqlError> refusal = refusal(peer.tenant(), peer.request());
        if (refusal.isPresent()) {
            peer.replyTo().tell(new PeerReply(peer.id(), new StatusReply.Failed(refusal.get())));
            return this;
        }
        switch (peer.request()) {
            case StatusRequest.ToServer request -> {
                serving.put(++lastId, peer);
                setup.virtualClusters()
                        .tell(new VirtualClusters.AskSessions(
                                peer.tenant(),
                                new TenantServerProtocol.AskSessions(
                                        lastId, request, fromServers)));
            }
            case StatusRequest.Drain _ -> drain(peer);
        }
        return this;
    }

    private void drain(PeerRequest peer) {
        if (remaining.isEmpty() && awaitingDrain.isEmpty()) {
            setup.drain().accept(new Progress(getContext().getSelf()));
        }
        awaitingDrain.add(peer);
        reportDrain();
    }

    private void reportDrain() {
        remaining.ifPresent(left -> {
            StatusReply reply = new StatusReply.Draining(left);
            awaitingDrain.forEach(peer -> peer.replyTo().tell(new PeerReply(peer.id(), reply)));
            awaitingDrain.clear();
        });
    }

    /** Only the drain's end reports 0. After a timeout, the next request joins the drain again. */
    private record Progress(ActorRef<Command> service) implements DrainListener {
        @Override
        public void onRemaining(long left) {
            if (left > 0) {
                service.tell(new DrainProgress(OptionalLong.of(left)));
            }
        }

        @Override
        public void onEnd(DrainOutcome outcome) {
            service.tell(new DrainProgress(
                    outcome instanceof DrainOutcome.Drained
                            ? OptionalLong.of(0)
                            : OptionalLong.empty()));
        }
    }

    private Behavior<Command> onDrainProgress(DrainProgress progress) {
        remaining = progress.remaining();
        reportDrain();
        if (remaining.isEmpty()) {
            awaitingDrain.clear(); // Their askers have timed out long before.
        }
        return this;
    }

    private Behavior<Command> onFromServer(FromServer message) {
        PeerRequest peer = serving.remove(message.sessions().id());
        if (peer != null) {
            peer.replyTo().tell(new PeerReply(peer.id(), message.sessions().reply()));
        }
        return this;
    }

    private Behavior<Command> finish(long id, StatusReply reply) {
        timers.cancel(id);
        CoordinatorClient.Question question = asked.remove(id);
        if (question != null) {
            answer(question, reply);
        }
        return this;
    }

    private static StatusReply silent(NodeId node) {
        return failure(node + " did not answer");
    }

    private static StatusReply failure(String message) {
        return new StatusReply.Failed(SqlError.of(SqlState.UNCATEGORIZED, message));
    }

    private static void answer(CoordinatorClient.Question question, StatusReply reply) {
        question.replyTo().tell(CoordinatorClient.Answer.of(question.id(), reply));
    }
}
