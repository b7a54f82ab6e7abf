package io.biplane.node.status;

import akka.actor.typed.ActorRef;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.error.ErrorCodec;
import io.biplane.sqlserver.status.ListedSession;
import io.biplane.sqlserver.status.StatusReply;
import io.biplane.sqlserver.status.StatusRequest;

import java.util.List;
import java.util.Optional;

/** Codecs of the requests that status services pass to each other. */
public final class StatusWire {
    public static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(
                    175,
                    StatusService.PeerRequest.class,
                    StatusWire::write,
                    StatusWire::readRequest),
            WireCodec.of(
                    176, StatusService.PeerReply.class, StatusWire::write, StatusWire::readReply));

    private static final int LIST = 1;
    private static final int CANCEL = 2;
    private static final int DRAIN = 3;
    private static final int FAILED = 4;

    private StatusWire() {}

    private static void write(StatusService.PeerRequest message, WireWriter out) {
        out.ref(message.replyTo())
                .varint(message.id())
                .varint(message.tenant().value())
                .varint(message.request().node().value());
        switch (message.request()) {
            case StatusRequest.ListSessions _ -> out.u8(LIST);
            case StatusRequest.Cancel(var _, var work, String id) ->
                out.u8(CANCEL).constant(work).text(id);
            case StatusRequest.Drain _ -> out.u8(DRAIN);
        }
    }

    private static StatusService.PeerRequest readRequest(WireReader in) {
        ActorRef<StatusService.PeerReply> replyTo = in.ref();
        long id = in.varint();
        TenantId tenant = new TenantId(in.varint());
        NodeId node = new NodeId(in.varint32());
        int kind = in.u8();
        StatusRequest.ToNode request = switch (kind) {
            case LIST -> new StatusRequest.ListSessions(node);
            case CANCEL ->
                new StatusRequest.Cancel(
                        node, in.constant(StatusStatement.Work.values()), in.text());
            case DRAIN -> new StatusRequest.Drain(node);
            default -> throw unknown(kind);
        };
        return new StatusService.PeerRequest(id, tenant, request, replyTo);
    }

    private static void write(StatusService.PeerReply message, WireWriter out) {
        out.varint(message.id());
        switch (message.reply()) {
            case StatusReply.Sessions(var sessions) ->
                out.u8(LIST).list(sessions, session -> write(session, out));
            case StatusReply.Draining(long remaining) -> out.u8(DRAIN).varint(remaining);
            case StatusReply.Failed(var error) -> ErrorCodec.write(out.u8(FAILED), error);
            case StatusReply.Nodes _ ->
                throw new InvariantViolation("a list of nodes is never passed to a peer");
        }
    }

    private static StatusService.PeerReply readReply(WireReader in) {
        long id = in.varint();
        int kind = in.u8();
        StatusReply reply = switch (kind) {
            case LIST -> new StatusReply.Sessions(in.list(() -> readSession(in)));
            case DRAIN -> new StatusReply.Draining(in.varint());
            case FAILED -> new StatusReply.Failed(ErrorCodec.read(in));
            default -> throw unknown(kind);
        };
        return new StatusService.PeerReply(id, reply);
    }

    private static void write(ListedSession session, WireWriter out) {
        out.text(session.id())
                .text(session.user())
                .text(session.client())
                .text(session.application())
                .i64(session.startedAtNanos())
                .bool(session.active().isPresent());
        session.active()
                .ifPresent(query ->
                        out.text(query.id()).text(query.text()).i64(query.startedAtNanos()));
        out.text(session.lastStatement());
    }

    private static ListedSession readSession(WireReader in) {
        return new ListedSession(
                in.text(),
                in.text(),
                in.text(),
                in.text(),
                in.i64(),
                in.bool()
                        ? Optional.of(new ListedSession.Query(in.text(), in.text(), in.i64()))
                        : Optional.empty(),
                in.text());
    }

    private static CorruptDataException unknown(int kind) {
        return new CorruptDataException(
                CorruptDataException.Reason.MALFORMED, "no status message of kind " + kind);
    }
}
