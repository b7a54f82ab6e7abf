package io.biplane.kvserver.store;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.command.PayloadCodec;
import io.biplane.kvserver.command.RaftMessageCodec;
import io.biplane.kvserver.command.ReplicatedCommand;

import java.util.ArrayList;
import java.util.List;

/** Bytes of envelopes: each item is a section, so that a newer store may add to its end. */
public final class RaftWire {
    /** All of this package. */
    public static final List<WireCodec<?>> CODECS =
            List.of(WireCodec.of(20, RaftEnvelope.class, RaftWire::write, RaftWire::read));

    private static final int RAFT = 1;
    private static final int PROPOSAL = 2;
    private static final int MEMBER_CHECK = 3;
    private static final int TOO_OLD = 4;
    /** Length, range and kind. */
    private static final int ITEM_BYTES_MIN = 3;

    private RaftWire() {}

    /** All items are for one node, which is written once. */
    private static void write(RaftEnvelope envelope, WireWriter out) {
        out.varint(envelope.from().value())
                .timestamp(envelope.sentAt())
                .varint(envelope.items().size());
        if (!envelope.items().isEmpty()) {
            out.varint(envelope.items().get(0).message().to().value());
        }
        for (RaftEnvelope.Item item : envelope.items()) {
            int start = out.beginSection();
            out.varint(item.range().value());
            write(item.message(), out);
            out.endSection(start);
        }
    }

    private static void write(Outgoing outgoing, WireWriter out) {
        switch (outgoing) {
            case Outgoing.Raft raft -> {
                out.u8(RAFT);
                RaftMessageCodec.write(out, raft.message());
            }
            case Outgoing.Proposal proposal -> {
                out.u8(PROPOSAL);
                PayloadCodec.write(out, proposal.command());
            }
            case Outgoing.MemberCheck check -> out.u8(MEMBER_CHECK).varint(check.replicaId());
            case Outgoing.TooOld tooOld -> out.u8(TOO_OLD).varint(tooOld.replicaId());
        }
    }

    private static RaftEnvelope read(WireReader in) {
        NodeId from = new NodeId(in.varint32());
        Timestamp sentAt = in.timestamp();
        int count = in.count(ITEM_BYTES_MIN);
        List<RaftEnvelope.Item> items = new ArrayList<>(count);
        if (count > 0) {
            NodeId to = new NodeId(in.varint32());
            for (int i = 0; i < count; i++) {
                int outer = in.beginSection();
                items.add(new RaftEnvelope.Item(new RangeId(in.varint()), readOutgoing(in, to)));
                in.endSection(outer);
            }
        }
        return new RaftEnvelope(from, sentAt, items);
    }

    private static Outgoing readOutgoing(WireReader in, NodeId to) {
        int kind = in.u8();
        return switch (kind) {
            case RAFT -> new Outgoing.Raft(to, RaftMessageCodec.read(in));
            case PROPOSAL -> {
                if (PayloadCodec.readPayload(in) instanceof ReplicatedCommand command) {
                    yield new Outgoing.Proposal(to, command);
                }
                throw new CorruptDataException(Reason.MALFORMED, "a proposal of no command");
            }
            case MEMBER_CHECK -> new Outgoing.MemberCheck(to, in.varint());
            case TOO_OLD -> new Outgoing.TooOld(to, in.varint());
            default -> throw new CorruptDataException(Reason.MALFORMED, "no item of kind " + kind);
        };
    }
}
