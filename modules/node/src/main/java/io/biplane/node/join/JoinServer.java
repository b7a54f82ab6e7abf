package io.biplane.node.join;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.keys.Keyspace;
import io.biplane.settings.version.VersionRules;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Takes new nodes in: gives each the next id. It keeps nothing; a question whose answer is lost is
 * asked again, and costs an id.
 */
public final class JoinServer extends AbstractBehavior<JoinServer.Command> {
    /** The last node id given out. Source: CockroachDB {@code keys.NodeIDGenerator}. */
    public static final Key LAST_ID = Keyspace.systemLocal("node-idgen");

    /** What it takes. */
    public interface Command {}

    @TraceName("join.kv-answered")
    private record Answered(BatchAnswer answer) implements Command {}

    private final Supplier<ClusterVersion> version;
    private final Function<NodeId, ClusterSeat> seats;
    private final KvPort kv;

    private JoinServer(
            ActorContext<Command> context,
            KvPort.Setup setup,
            Supplier<ClusterVersion> version,
            Function<NodeId, ClusterSeat> seats) {
        super(context);
        this.version = version;
        this.seats = seats;
        this.kv = new KvPort(setup, context.messageAdapter(BatchAnswer.class, Answered::new));
    }

    /**
     * The server of a node; binds itself as service {@value JoinProtocol#SERVICE}.
     *
     * @param version the active storage cluster version
     * @param seats what a node of that id has to know
     */
    public static Behavior<Command> create(
            KvPort.Setup setup,
            HostServices services,
            Supplier<ClusterVersion> version,
            Function<NodeId, ClusterSeat> seats) {
        return Behaviors.setup(context -> {
            services.transport().bind(JoinProtocol.SERVICE, context.getSelf());
            return new JoinServer(context, setup, version, seats);
        });
    }

    /** The stored form of a last id. */
    public static byte[] idBytes(long lastId) {
        return new ByteWriter(8).i64(lastId).toBytes();
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(JoinProtocol.Ask.class, this::onAsk)
                .onMessage(Answered.class, this::onAnswered)
                .build();
    }

    private Behavior<Command> onAsk(JoinProtocol.Ask ask) {
        Optional<String> refusal = VersionRules.refusalToJoin(ask.binary(), version.get());
        if (refusal.isPresent()) {
            ask.replyTo().tell(new JoinProtocol.Refused(refusal.get()));
            return this;
        }
        kv.send(List.of(new KvRequest.Get(LAST_ID)))
                .then(reply -> {
                    if (reply instanceof BatchReply.Ok ok) {
                        raise(
                                ((KvResponse.Value) ok.responses().get(0))
                                        .value()
                                        .orElseThrow(),
                                ask);
                    }
                })
                .detach();
        return this;
    }

    /**
     * Counts one up from what was last seen there. Whoever fails is asked again by the new node.
     */
    private void raise(byte[] last, JoinProtocol.Ask ask) {
        long id = new ByteReader(last).i64() + 1;
        KvRequest put = new KvRequest.ConditionalPut(LAST_ID, last, idBytes(id));
        kv.send(List.of(put)).then(reply -> onRaised(reply, id, ask)).detach();
    }

    private void onRaised(BatchReply reply, long id, JoinProtocol.Ask ask) {
        if (reply instanceof BatchReply.Ok) {
            NodeId node = new NodeId(Math.toIntExact(id));
            ask.replyTo().tell(new JoinProtocol.Joined(seats.apply(node)));
        } else if (reply instanceof BatchReply.ConditionFailed failed) {
            failed.actual().ifPresent(actual -> raise(actual, ask));
        }
    }

    private Behavior<Command> onAnswered(Answered answered) {
        kv.onAnswer(answered.answer());
        return this;
    }
}
