package io.biplane.sqlserver.rpc;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.async.Promise;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.trace.TraceName;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.context.CoordinatorPort;

import java.util.Optional;
import java.util.TreeMap;

/** Sends a node's calls, and ends each with its reply, a lost connection or its timeout. */
public final class RpcCaller extends AbstractBehavior<RpcCaller.Command> {
    public sealed interface Command permits Local, RpcWire.Reply, TimedOut, Lost {}

    /** A call by an actor of this node. */
    @TraceName("rpc.local")
    public record Local(CoordinatorClient.Question question, CoordinatorPort.Call call)
            implements Command {}

    @TraceName("rpc.timed-out")
    private record TimedOut(long id) implements Command {}

    @TraceName("rpc.lost")
    private record Lost(Transport.PeerLost peer) implements Command {}

    private final TimerScheduler<Command> timers;
    private final Transport transport;
    /** The calls without a reply, by id. */
    private final TreeMap<Long, Local> pending = new TreeMap<>();

    private long lastId;

    private RpcCaller(
            ActorContext<Command> context, TimerScheduler<Command> timers, Transport transport) {
        super(context);
        this.timers = timers;
        this.transport = transport;
        transport.onPeerLost(context.messageAdapter(Transport.PeerLost.class, Lost::new));
    }

    public static Behavior<Command> create(Transport transport) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new RpcCaller(context, timers, transport)));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Local.class, this::onLocal)
                .onMessage(RpcWire.Reply.class, reply -> end(reply.id(), reply.outcome()))
                .onMessage(TimedOut.class, late -> end(late.id(), failure("i/o timeout")))
                .onMessage(Lost.class, this::onLost)
                .build();
    }

    private Behavior<Command> onLocal(Local local) {
        long id = ++lastId;
        CoordinatorPort.Call call = local.call();
        pending.put(id, local);
        timers.startSingleTimer(id, new TimedOut(id), call.timeout());
        transport.send(
                call.host(),
                call.service(),
                new RpcWire.Request(id, call.request(), getContext().getSelf().narrow()));
        return this;
    }

    private Behavior<Command> onLost(Lost lost) {
        Transport.PeerLost peer = lost.peer();
        boolean isRefusal = !peer.service().isEmpty();
        new TreeMap<>(pending).forEach((id, local) -> {
            CoordinatorPort.Call call = local.call();
            if (call.host().equals(peer.host())
                    && (!isRefusal || call.service().equals(peer.service()))) {
                end(id, failure(isRefusal ? "connection refused" : "connection lost"));
            }
        });
        return this;
    }

    static Promise.Outcome<Bytes> failure(String reason) {
        return new Promise.Failure<>(SqlError.of(SqlState.CONNECTION_FAILURE, reason));
    }

    private Behavior<Command> end(long id, Promise.Outcome<Bytes> outcome) {
        Local local = pending.remove(id);
        if (local != null) {
            timers.cancel(id);
            CoordinatorClient.Question question = local.question();
            question.replyTo()
                    .tell(new CoordinatorClient.Answer(
                            question.id(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.of(outcome)));
        }
        return this;
    }
}
