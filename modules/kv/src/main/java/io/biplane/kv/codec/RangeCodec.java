package io.biplane.kv.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.RecordFormat;
import io.biplane.base.codec.RecordReader;
import io.biplane.base.codec.RecordWriter;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;

import java.util.ArrayList;
import java.util.List;

/**
 * Bytes of descriptors and leases: parts of messages and log entries, whose versions their
 * envelopes have, and records, which have their own.
 */
public final class RangeCodec {
    /** Node, id and type. */
    private static final int REPLICA_BYTES = 13;
    /** The same in the shortest form. */
    private static final int RECORDED_REPLICA_BYTES = 3;

    private static final ReplicaDescriptor.Type[] TYPES = ReplicaDescriptor.Type.values();
    private static final LeaseKind[] KINDS = LeaseKind.values();

    private RangeCodec() {}

    public static void write(ByteWriter out, RangeDescriptor descriptor) {
        out.i64(descriptor.id().value())
                .span(descriptor.span())
                .i64(descriptor.generation())
                .i64(descriptor.nextReplicaId())
                .i32(descriptor.replicas().size());
        for (ReplicaDescriptor replica : descriptor.replicas()) {
            out.i32(replica.node().value())
                    .i64(replica.replicaId())
                    .u8(replica.type().ordinal());
        }
        boolean isEnforced = !descriptor.splitEnforcedUntil().isZero();
        out.bool(isEnforced);
        if (isEnforced) {
            out.timestamp(descriptor.splitEnforcedUntil());
        }
    }

    public static RangeDescriptor readDescriptor(ByteReader in) {
        RangeId id = new RangeId(in.i64());
        Span span = in.span();
        long generation = in.i64();
        long nextReplicaId = in.i64();
        int count = in.count32(REPLICA_BYTES);
        List<ReplicaDescriptor> replicas = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            replicas.add(new ReplicaDescriptor(new NodeId(in.i32()), in.i64(), in.constant(TYPES)));
        }
        return new RangeDescriptor(
                id,
                span,
                generation,
                replicas,
                nextReplicaId,
                in.bool() ? in.timestamp() : Timestamp.ZERO);
    }

    /** A descriptor as a record; see {@link RecordFormat} for the form. */
    public static byte[] bytes(RangeDescriptor descriptor, int format) {
        RecordWriter out = new RecordWriter(format, 96)
                .number(descriptor.id().value())
                .key(descriptor.span().start())
                .key(descriptor.span().end())
                .number(descriptor.generation())
                .number(descriptor.nextReplicaId())
                .number(descriptor.replicas().size());
        for (ReplicaDescriptor replica : descriptor.replicas()) {
            out.number(replica.node().value()).number(replica.replicaId()).constant(replica.type());
        }
        return out.timestamp(descriptor.splitEnforcedUntil()).toBytes();
    }

    /** Reads a record that is no newer than {@code newest}. */
    public static RangeDescriptor descriptor(byte[] bytes, int newest) {
        RecordReader in = new RecordReader(bytes, newest);
        RangeId id = new RangeId(in.number());
        Span span = new Span(in.key(), in.key());
        long generation = in.number();
        long nextReplicaId = in.number();
        int count = in.count(RECORDED_REPLICA_BYTES);
        List<ReplicaDescriptor> replicas = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            replicas.add(new ReplicaDescriptor(
                    new NodeId(in.number32()), in.number(), in.constant(TYPES)));
        }
        return new RangeDescriptor(id, span, generation, replicas, nextReplicaId, in.timestamp());
    }

    public static void write(ByteWriter out, Lease lease) {
        out.u8(lease.kind().ordinal())
                .i32(lease.holder().value())
                .i64(lease.sequence())
                .timestamp(lease.start())
                .timestamp(lease.expiration())
                .i64(lease.epoch());
    }

    public static Lease readLease(ByteReader in) {
        return new Lease(
                in.constant(KINDS),
                new NodeId(in.i32()),
                in.i64(),
                in.timestamp(),
                in.timestamp(),
                in.i64());
    }

    /** A lease as a record. */
    public static byte[] bytes(Lease lease, int format) {
        return new RecordWriter(format, 64)
                .constant(lease.kind())
                .number(lease.holder().value())
                .number(lease.sequence())
                .timestamp(lease.start())
                .timestamp(lease.expiration())
                .number(lease.epoch())
                .toBytes();
    }

    /** Reads a record that is no newer than {@code newest}. */
    public static Lease lease(byte[] bytes, int newest) {
        RecordReader in = new RecordReader(bytes, newest);
        return new Lease(
                in.constant(KINDS),
                new NodeId(in.number32()),
                in.number(),
                in.timestamp(),
                in.timestamp(),
                in.number());
    }
}
