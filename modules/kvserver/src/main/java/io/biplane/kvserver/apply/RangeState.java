package io.biplane.kvserver.apply;

import io.biplane.base.codec.RecordReader;
import io.biplane.base.codec.RecordWriter;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kvserver.command.AppliedState;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.kvserver.command.Trigger;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.WriteBatch;

import java.util.Optional;

/**
 * What a replica knows besides rows, as of one log index. Immutable.
 *
 * @param lease empty until the range's first one
 * @param gcThreshold versions that only a read below it could see may be gone; never falls
 */
public record RangeState(
        AppliedState applied,
        RangeDescriptor descriptor,
        Optional<Lease> lease,
        Timestamp gcThreshold) {
    /** The state of a range that has all its history. */
    public RangeState(AppliedState applied, RangeDescriptor descriptor, Optional<Lease> lease) {
        this(applied, descriptor, lease, Timestamp.ZERO);
    }

    /** Sequence of the lease in force, 0 before the first. */
    public long leaseSequence() {
        return lease.map(Lease::sequence).orElse(0L);
    }

    /** What triggers judge and change. */
    Trigger.Metadata metadata() {
        return new Trigger.Metadata(descriptor, lease);
    }

    /**
     * What the engine holds of a range; empty when there is nothing, as for a replica that waits
     * for its snapshot.
     *
     * @param newest form of records that this binary reads
     */
    public static Optional<RangeState> load(Engine engine, RangeId range, int newest) {
        return engine.local(RangeRecords.applied(range))
                .map(applied -> new RangeState(
                        AppliedState.of(applied, newest),
                        RangeCodec.descriptor(
                                engine.local(RangeRecords.descriptor(range)).orElseThrow(), newest),
                        engine.local(RangeRecords.lease(range))
                                .map(lease -> RangeCodec.lease(lease, newest)),
                        engine.local(RangeRecords.gcThreshold(range))
                                .map(bytes -> new RecordReader(bytes, newest).timestamp())
                                .orElse(Timestamp.ZERO)));
    }

    /** Adds what makes the engine hold this state, in records of {@code format}. */
    public void store(WriteBatch.Builder batch, int format) {
        RangeId range = descriptor.id();
        batch.putLocal(RangeRecords.applied(range), applied.bytes(format));
        batch.putLocal(RangeRecords.descriptor(range), RangeCodec.bytes(descriptor, format));
        lease.ifPresent(
                held -> batch.putLocal(RangeRecords.lease(range), RangeCodec.bytes(held, format)));
        if (!gcThreshold.isZero()) {
            batch.putLocal(RangeRecords.gcThreshold(range), gcThresholdRecord(format));
        }
    }

    byte[] gcThresholdRecord(int format) {
        return new RecordWriter(format, 16).timestamp(gcThreshold).toBytes();
    }
}
