package io.biplane.kv.codec;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.server.KvServerProtocol.Forwarded;
import io.biplane.kv.server.KvServerProtocol.Proxied;

import java.util.List;
import java.util.Optional;

/** Codecs of what kv-servers and their clients on other nodes say to each other. */
public final class KvWire {
    /** All of this module. */
    public static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(10, Forwarded.class, KvWire::write, KvWire::readForwarded),
            WireCodec.of(11, BatchAnswer.class, KvWire::write, KvWire::readAnswer),
            WireCodec.of(
                    12,
                    Proxied.class,
                    (proxied, out) -> write(proxied.request(), out),
                    in -> new Proxied(readForwarded(in))));

    /** Flags of an answer. */
    private static final int HAS_RANGE = 1;

    private static final int IS_GLOBAL = 2;
    private static final int HAS_OBSERVED = 4;

    private KvWire() {}

    private static void write(Forwarded forwarded, WireWriter out) {
        out.varint(forwarded.from().value())
                .varint(forwarded.range().value())
                .timestamp(forwarded.sentAt())
                .varint(forwarded.requestId());
        out.ref(forwarded.replyTo());
        BatchCodec.write(out, forwarded.batch());
    }

    private static Forwarded readForwarded(WireReader in) {
        NodeId from = new NodeId(in.varint32());
        RangeId range = new RangeId(in.varint());
        Timestamp sentAt = in.timestamp();
        long requestId = in.varint();
        ActorRef<BatchAnswer> replyTo = in.ref();
        BatchRequest batch = BatchCodec.read(in);
        return new Forwarded(from, range, sentAt, batch, requestId, replyTo);
    }

    private static void write(BatchAnswer answer, WireWriter out) {
        out.varint(answer.requestId());
        ReplyCodec.write(out, answer.reply());
        out.u8((answer.fresher().isPresent() ? HAS_RANGE : 0)
                | (answer.isGlobal() ? IS_GLOBAL : 0)
                | (answer.observed().isEmpty() ? 0 : HAS_OBSERVED));
        answer.fresher().ifPresent(range -> RangeCodec.write(out, range));
        ReplyCodec.writeNode(out, answer.leaseholder());
        if (!answer.observed().isEmpty()) {
            BatchCodec.writeObserved(out, answer.observed());
        }
    }

    private static BatchAnswer readAnswer(WireReader in) {
        long requestId = in.varint();
        BatchReply reply = ReplyCodec.read(in);
        int flags = in.u8();
        return new BatchAnswer(
                requestId,
                reply,
                (flags & HAS_RANGE) != 0
                        ? Optional.of(RangeCodec.readDescriptor(in))
                        : Optional.empty(),
                ReplyCodec.readNode(in),
                (flags & IS_GLOBAL) != 0,
                (flags & HAS_OBSERVED) != 0 ? BatchCodec.readObserved(in) : List.of());
    }
}
