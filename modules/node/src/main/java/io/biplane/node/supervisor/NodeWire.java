package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.node.health.Health;
import io.biplane.node.supervisor.PeerRequest.Answer;
import io.biplane.node.supervisor.PeerRequest.Bump;
import io.biplane.node.supervisor.PeerRequest.IsUp;
import io.biplane.node.supervisor.PeerRequest.Question;
import io.biplane.node.supervisor.PeerRequest.RefreshNode;
import io.biplane.node.supervisor.PeerRequest.RefreshRows;
import io.biplane.node.supervisor.PeerRequest.Validate;
import io.biplane.sql.admin.TableRelease;

import java.util.List;
import java.util.Optional;

/** Codecs of what nodes' control planes say to each other, and of health checks. */
public final class NodeWire {
    /** All of this module. */
    public static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(60, PeerRequest.class, NodeWire::write, NodeWire::readRequest),
            WireCodec.of(61, Answer.class, NodeWire::write, NodeWire::readAnswer),
            WireCodec.of(
                    70,
                    Health.Ready.class,
                    (ready, out) -> out.ref(ready.replyTo())
                            .text(ready.virtualCluster())
                            .varint(ready.check()),
                    NodeWire::readReady),
            WireCodec.of(
                    71,
                    Health.Live.class,
                    (live, out) -> out.ref(live.replyTo()),
                    in -> new Health.Live(in.ref())),
            WireCodec.of(
                    72,
                    Health.Answer.class,
                    (answer, out) -> out.text(answer.node())
                            .varint(answer.status())
                            .text(answer.reason())
                            .varint(answer.check()),
                    in -> new Health.Answer(in.text(), in.varint32(), in.text(), in.varint32())));

    private static final int REFRESH_ROWS = 1;
    private static final int VALIDATE = 2;
    private static final int BUMP = 3;
    private static final int IS_UP = 4;
    private static final int REFRESH_NODE = 5;

    private NodeWire() {}

    private static void write(PeerRequest request, WireWriter out) {
        out.ref(request.replyTo()).varint(request.id());
        write(request.question(), out);
    }

    private static void write(Question question, WireWriter out) {
        switch (question) {
            case RefreshRows(TenantId tenant, TableRelease tables) ->
                out.u8(REFRESH_ROWS)
                        .varint(tenant.value())
                        .list(tables.ids(), out::varint)
                        .bool(tables.isForced());
            case Validate(var to) -> out.u8(VALIDATE).clusterVersion(to);
            case Bump(var to) -> out.u8(BUMP).clusterVersion(to);
            case IsUp(TenantId tenant) -> out.u8(IS_UP).varint(tenant.value());
            case RefreshNode() -> out.u8(REFRESH_NODE);
        }
    }

    private static PeerRequest readRequest(WireReader in) {
        ActorRef<Answer> replyTo = in.ref();
        long id = in.varint();
        int kind = in.u8();
        Question question = switch (kind) {
            case REFRESH_ROWS ->
                new RefreshRows(
                        new TenantId(in.varint()),
                        new TableRelease(in.list(in::varint), in.bool()));
            case VALIDATE -> new Validate(in.clusterVersion());
            case BUMP -> new Bump(in.clusterVersion());
            case REFRESH_NODE -> new RefreshNode();
            case IS_UP -> new IsUp(new TenantId(in.varint()));
            default ->
                throw new CorruptDataException(Reason.MALFORMED, "no question of kind " + kind);
        };
        return new PeerRequest(id, question, replyTo);
    }

    private static void write(Answer answer, WireWriter out) {
        out.varint(answer.id())
                .varint(answer.node().value())
                .bool(answer.refusal().isPresent());
        answer.refusal().ifPresent(out::text);
    }

    private static Answer readAnswer(WireReader in) {
        return new Answer(
                in.varint(),
                new NodeId(in.varint32()),
                in.bool() ? Optional.of(in.text()) : Optional.empty());
    }

    private static Health.Ready readReady(WireReader in) {
        ActorRef<Health.Answer> replyTo = in.ref();
        return new Health.Ready(in.text(), in.varint32(), replyTo);
    }
}
