package io.biplane.kvserver.evaluate;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.RangeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * The lowest epoch that a range admits for the keys of a virtual cluster. It is a local record of
 * the range, so it is replicated and travels with snapshots. A range that was never fenced has no
 * record.
 *
 * <p>A node's copy of {@code system.tenants} can be stale for any length of time, and a paused
 * coordinator can send a request at any later time. Only the range can reject both. Source: the
 * fencing tokens of Kleppmann, Designing Data-Intensive Applications, chapter 8.
 */
@NullMarked
public final class Fences {
    private static final int FORMAT = 1;

    private final Engine engine;
    private final RangeId range;

    public Fences(Engine engine, RangeId range) {
        this.engine = engine;
        this.range = range;
    }

    /** Gives the range that is split off at {@code start} the fence of its keys. */
    public void copyTo(RangeId right, Key start, WriteBatch.Builder batch) {
        TenantId owner = TenantKeys.owner(start);
        engine.local(RangeRecords.fence(range, owner))
                .ifPresent(record -> batch.putLocal(RangeRecords.fence(right, owner), record));
    }

    /** Adds the new fence to {@code effect}, unless the present one is as high. */
    void raise(KvRequest.Fence fence, WriteBatch.Builder effect) {
        TenantId owner = TenantKeys.owner(fence.span().start());
        if (fence.epoch() > epoch(owner)) {
            effect.putLocal(
                    RangeRecords.fence(range, owner),
                    new ByteWriter(8).varint(FORMAT).varint(fence.epoch()).toBytes());
        }
    }

    /** The reply to a write that comes too late; empty if it is admitted. */
    Optional<BatchReply> refusal(BatchRequest batch) {
        if (!batch.tenant().isSystem()) {
            return batch.epoch() < epoch(batch.tenant())
                    ? Optional.of(new BatchReply.Unauthorized(
                            "operation not allowed when in service mode \"none\""))
                    : Optional.empty();
        }
        KvRequest request = batch.requests().get(0);
        if (!request.rewritesHistory()) {
            return Optional.empty();
        }
        long fence = epoch(TenantKeys.owner(request.span().start()));
        return batch.epoch() < fence
                ? Optional.of(new BatchReply.Rejected(
                        KvRequest.Fence.REFUSAL + fence + ", and the request has " + batch.epoch()))
                : Optional.empty();
    }

    /** Whether this replica has applied the fence at which the batch's epoch began. */
    boolean hasReached(BatchRequest batch) {
        return epoch(batch.tenant()) >= batch.epoch();
    }

    /** Whether the virtual cluster that owns a span was ever fenced here. */
    boolean isRaised(Span span) {
        return epoch(TenantKeys.owner(span.start())) > 0;
    }

    private long epoch(TenantId owner) {
        return engine.local(RangeRecords.fence(range, owner)).map(Fences::read).orElse(0L);
    }

    private static long read(byte[] record) {
        ByteReader in = new ByteReader(record);
        in.version(FORMAT);
        return in.varint();
    }
}
