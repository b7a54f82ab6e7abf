package io.biplane.kvserver.snapshot;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.apply.SnapshotData;
import io.biplane.kvserver.command.AppliedState;
import io.biplane.kvserver.snapshot.SnapshotMessage.Abandon;
import io.biplane.kvserver.snapshot.SnapshotMessage.Accepted;
import io.biplane.kvserver.snapshot.SnapshotMessage.Offer;
import io.biplane.kvserver.snapshot.SnapshotMessage.Part;
import io.biplane.kvserver.snapshot.SnapshotMessage.Queued;
import io.biplane.kvserver.snapshot.SnapshotMessage.Received;
import io.biplane.kvserver.snapshot.SnapshotMessage.Refused;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.log.Snapshot;
import io.biplane.raft.membership.Configuration;
import io.biplane.raft.message.RaftMessage.InstallSnapshot;
import io.biplane.storage.engine.WriteBatchCodec;

import java.util.List;
import java.util.Optional;

/** Bytes of what travels between two nodes' {@link SnapshotTransfers}. */
public final class SnapshotWire {
    /** All of this package. */
    public static final List<WireCodec<?>> CODECS =
            List.of(WireCodec.of(50, Parcel.class, SnapshotWire::write, SnapshotWire::read));

    private static final int OFFER = 1;
    private static final int QUEUED = 2;
    private static final int ACCEPTED = 3;
    private static final int PART = 4;
    private static final int RECEIVED = 5;
    private static final int REFUSED = 6;
    private static final int ABANDON = 7;

    private SnapshotWire() {}

    private static void write(Parcel parcel, WireWriter out) {
        out.varint(parcel.from().value()).varint(parcel.to().value()).timestamp(parcel.sentAt());
        TransferId id = parcel.message().id();
        switch (parcel.message()) {
            case Offer offer -> write(offer, head(out, OFFER, id));
            case Queued _ -> head(out, QUEUED, id);
            case Accepted _ -> head(out, ACCEPTED, id);
            case Part part ->
                WriteBatchCodec.write(head(out, PART, id).varint(part.number()), part.content());
            case Received received -> head(out, RECEIVED, id).varint(received.count());
            case Refused refused -> head(out, REFUSED, id).text(refused.reason());
            case Abandon _ -> head(out, ABANDON, id);
        }
    }

    private static WireWriter head(WireWriter out, int kind, TransferId id) {
        out.u8(kind).varint(id.from().value()).signedVarint(id.incarnation()).varint(id.number());
        return out;
    }

    private static void write(Offer offer, WireWriter out) {
        InstallSnapshot head = offer.head();
        Snapshot snapshot = head.snapshot();
        out.varint(offer.range().value())
                .varint(offer.partCount())
                .varint(offer.bytes())
                .varint(head.from().value())
                .varint(head.to().value())
                .varint(head.term())
                .varint(snapshot.index())
                .varint(snapshot.term());
        Configuration members = snapshot.configuration();
        write(members.voters(), out);
        write(members.outgoingVoters(), out);
        write(members.learners(), out);
        write(members.learnersNext(), out);
        out.bool(members.autoLeave());
        SnapshotData data = (SnapshotData) snapshot.data();
        out.bytes(data.state().applied().bytes(RecordFormat.FIXED));
        RangeCodec.write(out, data.state().descriptor());
        out.bool(data.state().lease().isPresent());
        data.state().lease().ifPresent(lease -> RangeCodec.write(out, lease));
        out.timestamp(data.state().gcThreshold());
        WriteBatchCodec.write(out, data.content());
    }

    private static void write(List<ReplicaId> replicas, WireWriter out) {
        out.list(replicas, replica -> out.varint(replica.value()));
    }

    private static Parcel read(WireReader in) {
        NodeId from = new NodeId(in.varint32());
        NodeId to = new NodeId(in.varint32());
        Timestamp sentAt = in.timestamp();
        int kind = in.u8();
        TransferId id = new TransferId(new NodeId(in.varint32()), in.signedVarint(), in.varint());
        SnapshotMessage message = switch (kind) {
            case OFFER -> readOffer(in, id);
            case QUEUED -> new Queued(id);
            case ACCEPTED -> new Accepted(id);
            case PART -> new Part(id, in.varint32(), WriteBatchCodec.readSnapshot(in));
            case RECEIVED -> new Received(id, in.varint32());
            case REFUSED -> new Refused(id, in.text());
            case ABANDON -> new Abandon(id);
            default ->
                throw new CorruptDataException(
                        Reason.MALFORMED, "no snapshot message of kind " + kind);
        };
        return new Parcel(from, to, sentAt, message);
    }

    private static Offer readOffer(WireReader in, TransferId id) {
        RangeId range = new RangeId(in.varint());
        int partCount = in.varint32();
        long bytes = in.varint();
        ReplicaId from = new ReplicaId(in.varint());
        ReplicaId to = new ReplicaId(in.varint());
        long term = in.varint();
        long snapshotIndex = in.varint();
        long snapshotTerm = in.varint();
        Configuration members = new Configuration(
                readReplicas(in), readReplicas(in), readReplicas(in), readReplicas(in), in.bool());
        RangeState state = new RangeState(
                AppliedState.of(in.bytes(), RecordFormat.FIXED),
                RangeCodec.readDescriptor(in),
                in.bool() ? Optional.of(RangeCodec.readLease(in)) : Optional.empty(),
                in.timestamp());
        SnapshotData data = new SnapshotData(state, WriteBatchCodec.readSnapshot(in));
        Snapshot snapshot = new Snapshot(snapshotIndex, snapshotTerm, members, data);
        return new Offer(
                id, range, new InstallSnapshot(from, to, term, snapshot), partCount, bytes);
    }

    private static List<ReplicaId> readReplicas(WireReader in) {
        return in.list(() -> new ReplicaId(in.varint()));
    }
}
