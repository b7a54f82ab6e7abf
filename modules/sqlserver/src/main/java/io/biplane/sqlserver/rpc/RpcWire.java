package io.biplane.sqlserver.rpc;

import akka.actor.typed.ActorRef;

import io.biplane.base.async.Promise;
import io.biplane.kernel.host.StreamMessage;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.sql.error.ErrorCodec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.types.Bytes;

import java.util.List;

/** The two messages of a call, and their codecs. */
public final class RpcWire {
    public static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(
                    140,
                    Request.class,
                    (request, out) -> out.ref(request.replyTo())
                            .varint(request.id())
                            .varBytes(request.body().array()),
                    RpcWire::readRequest),
            WireCodec.of(141, Reply.class, RpcWire::write, RpcWire::readReply));

    @TraceName("rpc.request")
    public record Request(long id, Bytes body, ActorRef<Reply> replyTo)
            implements RpcServer.Command, StreamMessage {
        /** The body may hold a password. */
        @Override
        public String toString() {
            return "Request[" + id + ", " + body.array().length + " bytes]";
        }
    }

    @TraceName("rpc.reply")
    public record Reply(long id, Promise.Outcome<Bytes> outcome)
            implements RpcCaller.Command, StreamMessage {
        /** The body may hold rows of {@code system.users}. */
        @Override
        public String toString() {
            return "Reply[" + id + ", "
                    + (outcome instanceof Promise.Success<Bytes> success
                            ? success.value().array().length + " bytes"
                            : outcome)
                    + "]";
        }
    }

    private RpcWire() {}

    private static Request readRequest(WireReader in) {
        ActorRef<Reply> replyTo = in.ref();
        return new Request(in.varint(), Bytes.wrap(in.varBytes()), replyTo);
    }

    private static void write(Reply reply, WireWriter out) {
        out.varint(reply.id());
        switch (reply.outcome()) {
            case Promise.Success<Bytes>(Bytes body) -> out.bool(true).varBytes(body.array());
            case Promise.Failure<Bytes>(var error) ->
                ErrorCodec.write(out.bool(false), SqlError.from(error));
        }
    }

    private static Reply readReply(WireReader in) {
        return new Reply(
                in.varint(),
                in.bool()
                        ? new Promise.Success<>(Bytes.wrap(in.varBytes()))
                        : new Promise.Failure<>(ErrorCodec.read(in)));
    }
}
