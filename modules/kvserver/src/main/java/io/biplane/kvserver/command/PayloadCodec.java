package io.biplane.kvserver.command;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Timestamp;
import io.biplane.raft.EmptyPayload;
import io.biplane.raft.Payload;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.log.Entry;
import io.biplane.raft.membership.MembershipChange;
import io.biplane.storage.engine.WriteBatch;
import io.biplane.storage.engine.WriteBatchCodec;

import java.util.ArrayList;
import java.util.List;

/** Bytes of Raft entries, for the journal and for wire checks. */
public final class PayloadCodec {
    private static final int EMPTY = 0;
    private static final int COMMAND = 1;
    private static final int MEMBERSHIP = 2;
    private static final int CLOSING_COMMAND = 3;

    /** A kind and a replica. */
    private static final int STEP_BYTES = 9;

    private static final MembershipChange.Transition[] TRANSITIONS =
            MembershipChange.Transition.values();
    private static final MembershipChange.Kind[] KINDS = MembershipChange.Kind.values();

    private PayloadCodec() {}

    public static void write(ByteWriter out, Entry entry) {
        out.i64(entry.term()).i64(entry.index());
        write(out, entry.payload());
    }

    public static Entry readEntry(ByteReader in) {
        return new Entry(in.i64(), in.i64(), readPayload(in));
    }

    /** Writes any payload of a range's log. */
    public static void write(ByteWriter out, Payload payload) {
        if (payload instanceof ReplicatedCommand command) {
            if (command.closed().isZero()) {
                out.u8(COMMAND);
            } else {
                out.u8(CLOSING_COMMAND).timestamp(command.closed());
            }
            out.i32(command.id().node())
                    .i64(command.id().incarnation())
                    .i64(command.id().number())
                    .i64(command.leaseSequence())
                    .i64(command.leaseIndex());
            command.batch().writeSized(out);
            command.trigger().write(out);
        } else if (payload instanceof MembershipChange change) {
            out.u8(MEMBERSHIP)
                    .u8(change.transition().ordinal())
                    .i32(change.steps().size());
            for (MembershipChange.Step step : change.steps()) {
                out.u8(step.kind().ordinal()).i64(step.replica().value());
            }
            write(out, change.context());
        } else if (payload instanceof EmptyPayload) {
            out.u8(EMPTY);
        } else {
            throw new InvariantViolation(
                    "no bytes for a payload " + payload.getClass().getName());
        }
    }

    /** Reads any payload of a range's log. */
    public static Payload readPayload(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case EMPTY -> EmptyPayload.INSTANCE;
            case COMMAND -> readCommand(in, Timestamp.ZERO);
            case CLOSING_COMMAND -> readCommand(in, in.timestamp());
            case MEMBERSHIP -> readMembership(in);
            default ->
                throw new CorruptDataException(Reason.MALFORMED, "no payload of kind " + kind);
        };
    }

    private static ReplicatedCommand readCommand(ByteReader in, Timestamp closed) {
        ProposalId id = new ProposalId(in.i32(), in.i64(), in.i64());
        long leaseSequence = in.i64();
        long leaseIndex = in.i64();
        int size = in.count32(1);
        int end = in.remaining() - size;
        WriteBatch batch = WriteBatchCodec.read(in);
        if (in.remaining() != end) {
            throw new CorruptDataException(
                    Reason.MALFORMED, "a write batch that does not end where it should");
        }
        return new ReplicatedCommand(
                id, leaseSequence, leaseIndex, batch, Trigger.read(in), closed);
    }

    private static MembershipChange readMembership(ByteReader in) {
        MembershipChange.Transition transition = in.constant(TRANSITIONS);
        int count = in.count32(STEP_BYTES);
        List<MembershipChange.Step> steps = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            MembershipChange.Kind kind = in.constant(KINDS);
            steps.add(new MembershipChange.Step(kind, ReplicaId.of(in.i64())));
        }
        return new MembershipChange(steps, transition, readPayload(in));
    }
}
