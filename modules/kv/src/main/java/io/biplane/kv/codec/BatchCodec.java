package io.biplane.kv.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchHeader;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KnownRows;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnView;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Bytes of batches on their way to a range. Each request is a section. */
public final class BatchCodec {
    private static final int GET = 1;
    private static final int SCAN = 2;
    private static final int PUT = 3;
    private static final int DELETE = 4;
    private static final int PUT_IF_ABSENT = 5;
    private static final int CONDITIONAL_PUT = 6;
    private static final int REFRESH = 7;
    private static final int SPLIT = 8;
    private static final int UNSPLIT = 9;
    private static final int RANGE_STATS = 10;

    private static final int RELOCATE_REPLICA = 11;
    private static final int RELOCATE_LEASE = 12;
    private static final int SCATTER = 13;
    private static final int EXPORT = 14;
    private static final int INGEST = 15;
    private static final int CLEAR = 16;
    private static final int FEED = 30;
    private static final int REVERT = 17;
    private static final int FENCE = 18;
    private static final int SCAN_OF_KNOWN = 19;
    private static final int PROBE = 50;
    private static final int QUERY_LOCKS = 51;

    /** Flags for the optional fields at the end of a batch. */
    private static final int HAS_DEADLINE = 1;

    private static final int HAS_EPOCH = 2;
    private static final int HAS_META = 4;
    private static final int HAS_LOCKING = 8;
    private static final int HAS_OBSERVED = 16;
    private static final int IS_BACKGROUND = 32;
    private static final int IS_REPLICATED = 64;
    private static final int HAS_VIEW = 128;
    /** Length, kind, and an empty key. */
    private static final int REQUEST_BYTES_MIN = 3;

    private BatchCodec() {}

    public static void write(ByteWriter out, BatchRequest batch) {
        write(out.varint(batch.tenant().value()), batch.txn());
        out.timestamp(batch.readAt())
                .timestamp(batch.uncertainTo())
                .varint(batch.requests().size());
        for (KvRequest request : batch.requests()) {
            int start = out.beginSection();
            write(out, request);
            out.endSection(start);
        }
        boolean hasDeadline = !batch.deadline().equals(Timestamp.MAX);
        boolean hasLocking = !batch.locking().equals(Locking.NONE);
        boolean hasView = !batch.view().equals(TxnView.DEFAULT);
        out.u8((hasDeadline ? HAS_DEADLINE : 0)
                | (batch.epoch() > 0 ? HAS_EPOCH : 0)
                | (batch.meta().isPresent() ? HAS_META : 0)
                | (hasLocking ? HAS_LOCKING : 0)
                | (batch.observed().isEmpty() ? 0 : HAS_OBSERVED)
                | (batch.isBackground() ? IS_BACKGROUND : 0)
                | (batch.locking().isReplicated() ? IS_REPLICATED : 0)
                | (hasView ? HAS_VIEW : 0));
        if (hasDeadline) {
            out.timestamp(batch.deadline());
        }
        if (batch.epoch() > 0) {
            out.varint(batch.epoch());
        }
        batch.meta().ifPresent(meta -> TxnCodec.write(out, meta));
        if (hasLocking) {
            LockCodec.write(out, batch.locking());
        }
        if (!batch.observed().isEmpty()) {
            writeObserved(out, batch.observed());
        }
        if (hasView) {
            LockCodec.write(out, batch.view());
        }
    }

    private static void write(ByteWriter out, KvRequest request) {
        switch (request) {
            case KvRequest.Get get -> out.u8(GET).varKey(get.key());
            case KvRequest.Scan scan -> {
                out.u8(scan.known().isPresent() ? SCAN_OF_KNOWN : SCAN);
                out.varSpan(scan.span()).varint(scan.maxRows()).bool(scan.reverse());
                scan.known().ifPresent(known -> write(out, known));
            }
            case KvRequest.Put put -> out.u8(PUT).varKey(put.key()).varBytes(put.value());
            case KvRequest.Delete delete -> out.u8(DELETE).varKey(delete.key());
            case KvRequest.PutIfAbsent put ->
                out.u8(PUT_IF_ABSENT).varKey(put.key()).varBytes(put.value());
            case KvRequest.ConditionalPut put ->
                out.u8(CONDITIONAL_PUT)
                        .varKey(put.key())
                        .varBytes(put.expected())
                        .varBytes(put.value());
            case KvRequest.Refresh refresh ->
                out.u8(REFRESH).varSpan(refresh.span()).timestamp(refresh.since());
            case KvRequest.Split split ->
                out.u8(SPLIT).varKey(split.key()).timestamp(split.enforcedUntil());
            case KvRequest.Unsplit unsplit -> out.u8(UNSPLIT).varKey(unsplit.key());
            case KvRequest.RangeStats stats -> out.u8(RANGE_STATS).varKey(stats.key());
            case KvRequest.RelocateReplica move ->
                out.u8(RELOCATE_REPLICA)
                        .varKey(move.key())
                        .varint(move.from().value())
                        .varint(move.to().value());
            case KvRequest.RelocateLease move ->
                out.u8(RELOCATE_LEASE).varKey(move.key()).varint(move.to().value());
            case KvRequest.Scatter scatter ->
                out.u8(SCATTER)
                        .varKey(scatter.key())
                        .list(scatter.order(), node -> out.varint(node.value()));
            case KvRequest.Feed feed -> {
                out.u8(FEED)
                        .varSpan(feed.span())
                        .timestamp(feed.after())
                        .bool(feed.cursor().isPresent());
                feed.cursor().ifPresent(cursor -> write(out, cursor));
            }
            case KvRequest.Export export ->
                out.u8(EXPORT)
                        .varSpan(export.span())
                        .timestamp(export.after())
                        .bool(export.allRevisions())
                        .varint(export.maxBytes());
            case KvRequest.Ingest ingest -> {
                VersionsCodec.write(out.u8(INGEST), ingest.versions());
                out.bool(ingest.keepsTimestamps());
            }
            case KvRequest.Clear clear ->
                out.u8(CLEAR)
                        .varSpan(clear.span())
                        .timestamp(clear.collectedUpTo())
                        .bool(clear.raisesThreshold());
            case KvRequest.Revert revert ->
                out.u8(REVERT)
                        .varSpan(revert.span())
                        .timestamp(revert.to())
                        .timestamp(revert.historyFrom());
            case KvRequest.Fence fence -> out.u8(FENCE).varSpan(fence.span()).varint(fence.epoch());
            case KvRequest.Probe probe ->
                LockCodec.writeEdges(TxnCodec.write(out.u8(PROBE), probe.txn()), probe.waiters());
            case KvRequest.QueryLocks query -> out.u8(QUERY_LOCKS).varSpan(query.span());
            case KvRequest.OfTxn ofTxn -> TxnCodec.write(out, ofTxn);
        }
    }

    public static void writeObserved(ByteWriter out, List<ObservedTimestamp> observed) {
        out.list(observed, reading -> out.varint(reading.node().value()).timestamp(reading.at()));
    }

    public static List<ObservedTimestamp> readObserved(ByteReader in) {
        return in.list(2, () -> new ObservedTimestamp(new NodeId(in.varint32()), in.timestamp()));
    }

    static void write(ByteWriter out, TxnId id) {
        out.varint(id.coordinator()).signedVarint(id.incarnation()).varint(id.sequence());
    }

    static void write(ByteWriter out, KnownRows known) {
        out.timestamp(known.at()).i64(known.digest());
    }

    static KnownRows readKnown(ByteReader in) {
        return new KnownRows(in.timestamp(), in.i64());
    }

    static TxnId readId(ByteReader in) {
        return new TxnId(in.varint32(), in.signedVarint(), in.varint());
    }

    /** Reads what {@link #write(ByteWriter, BatchRequest)} wrote. */
    public static BatchRequest read(ByteReader in) {
        TenantId tenant = new TenantId(in.varint());
        TxnId txn = readId(in);
        Timestamp readAt = in.timestamp();
        Timestamp uncertainTo = in.timestamp();
        int count = in.count(REQUEST_BYTES_MIN);
        List<KvRequest> requests = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int outer = in.beginSection();
            requests.add(readRequest(in));
            in.endSection(outer);
        }
        int flags = in.u8();
        Timestamp deadline = (flags & HAS_DEADLINE) != 0 ? in.timestamp() : Timestamp.MAX;
        long epoch = (flags & HAS_EPOCH) != 0 ? in.varint() : 0;
        Optional<TxnMeta> meta =
                (flags & HAS_META) != 0 ? Optional.of(TxnCodec.readMeta(in)) : Optional.empty();
        Locking locking = (flags & HAS_LOCKING) != 0
                ? LockCodec.readLocking(in, (flags & IS_REPLICATED) != 0)
                : Locking.NONE;
        List<ObservedTimestamp> observed =
                (flags & HAS_OBSERVED) != 0 ? readObserved(in) : List.of();
        return new BatchRequest(
                tenant,
                txn,
                readAt,
                uncertainTo,
                requests,
                new BatchHeader(
                        deadline,
                        epoch,
                        meta,
                        locking,
                        observed,
                        (flags & IS_BACKGROUND) != 0,
                        (flags & HAS_VIEW) != 0 ? LockCodec.readView(in) : TxnView.DEFAULT));
    }

    private static KvRequest readRequest(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case GET -> new KvRequest.Get(in.varKey());
            case SCAN -> new KvRequest.Scan(in.varSpan(), in.varint32(), in.bool());
            case SCAN_OF_KNOWN ->
                new KvRequest.Scan(
                        in.varSpan(), in.varint32(), in.bool(), Optional.of(readKnown(in)));
            case PUT -> new KvRequest.Put(in.varKey(), in.varBytes());
            case DELETE -> new KvRequest.Delete(in.varKey());
            case PUT_IF_ABSENT -> new KvRequest.PutIfAbsent(in.varKey(), in.varBytes());
            case CONDITIONAL_PUT ->
                new KvRequest.ConditionalPut(in.varKey(), in.varBytes(), in.varBytes());
            case REFRESH -> new KvRequest.Refresh(in.varSpan(), in.timestamp());
            case SPLIT -> new KvRequest.Split(in.varKey(), in.timestamp());
            case RANGE_STATS -> new KvRequest.RangeStats(in.varKey());
            case UNSPLIT -> new KvRequest.Unsplit(in.varKey());
            case RELOCATE_REPLICA ->
                new KvRequest.RelocateReplica(
                        in.varKey(), new NodeId(in.varint32()), new NodeId(in.varint32()));
            case RELOCATE_LEASE ->
                new KvRequest.RelocateLease(in.varKey(), new NodeId(in.varint32()));
            case SCATTER ->
                new KvRequest.Scatter(in.varKey(), in.list(() -> new NodeId(in.varint32())));
            case FEED ->
                new KvRequest.Feed(
                        in.varSpan(),
                        in.timestamp(),
                        in.bool() ? Optional.of(readId(in)) : Optional.empty());
            case EXPORT ->
                new KvRequest.Export(in.varSpan(), in.timestamp(), in.bool(), in.varint32());
            case INGEST -> new KvRequest.Ingest(VersionsCodec.read(in), in.bool());
            case CLEAR -> new KvRequest.Clear(in.varSpan(), in.timestamp(), in.bool());
            case REVERT -> new KvRequest.Revert(in.varSpan(), in.timestamp(), in.timestamp());
            case FENCE -> new KvRequest.Fence(in.varSpan(), in.varint());
            case PROBE -> new KvRequest.Probe(TxnCodec.readMeta(in), LockCodec.readEdges(in));
            case QUERY_LOCKS -> new KvRequest.QueryLocks(in.varSpan());
            default -> TxnCodec.readRequest(kind, in);
        };
    }
}
