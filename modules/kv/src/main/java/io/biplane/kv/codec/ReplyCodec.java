package io.biplane.kv.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.kv.api.RangeDescriptor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Bytes of a batch's outcome. Each response is a section. */
public final class ReplyCodec {
    private static final int OK = 1;
    private static final int NOT_LEASE_HOLDER = 2;
    private static final int RANGE_KEY_MISMATCH = 3;
    private static final int CONDITION_FAILED = 4;
    private static final int REFRESH_FAILED = 5;
    private static final int UNCERTAIN = 6;
    private static final int UNAUTHORIZED = 7;
    private static final int UNAVAILABLE = 8;
    private static final int CLOCK_UNTRUSTED = 9;
    private static final int AMBIGUOUS = 11;
    private static final int DEADLINE_EXCEEDED = 12;
    private static final int BEFORE_GC_THRESHOLD = 13;
    private static final int REJECTED = 14;
    private static final int TXN_ABORTED = 15;
    private static final int WAITING = 16;
    private static final int LOCK_NOT_AVAILABLE = 17;
    private static final int WRITE_TOO_OLD = 18;
    private static final int FUTURE_CONDITION_FAILED = 19;

    private static final int VALUE = 1;
    private static final int ROWS = 2;
    private static final int DONE = 3;
    private static final int RANGE_INFO = 4;
    private static final int VERSIONS = 5;
    private static final int PROGRESS = 6;
    private static final int DELTA = 7;
    private static final int FEED_PAGE = 30;
    private static final int TXN_STATE = 40;
    private static final int INTENT_STATE = 41;
    private static final int WAITERS = 50;
    private static final int LOCKS = 51;

    /** Length and kind of a response. */
    private static final int RESPONSE_BYTES_MIN = 2;
    /** Ids, two keys and a count. */
    private static final int DESCRIPTOR_BYTES_MIN = 36;

    private ReplyCodec() {}

    public static void write(ByteWriter out, BatchReply reply) {
        switch (reply) {
            case BatchReply.Ok ok -> {
                out.u8(OK).timestamp(ok.at()).varint(ok.responses().size());
                for (KvResponse response : ok.responses()) {
                    int start = out.beginSection();
                    write(out, response);
                    out.endSection(start);
                }
            }
            case BatchReply.NotLeaseHolder elsewhere -> {
                out.u8(NOT_LEASE_HOLDER).varint(elsewhere.range().value());
                write(out, elsewhere.descriptor());
                writeNode(out, elsewhere.holder());
            }
            case BatchReply.RangeKeyMismatch mismatch ->
                out.u8(RANGE_KEY_MISMATCH)
                        .list(mismatch.known(), descriptor -> RangeCodec.write(out, descriptor));
            case BatchReply.ConditionFailed failed -> {
                boolean isFuture = !failed.futureAt().isZero();
                out.u8(isFuture ? FUTURE_CONDITION_FAILED : CONDITION_FAILED).varKey(failed.key());
                writeValue(out, failed.actual());
                if (isFuture) {
                    out.timestamp(failed.futureAt());
                }
            }
            case BatchReply.RefreshFailed failed ->
                out.u8(REFRESH_FAILED).varKey(failed.key()).timestamp(failed.at());
            case BatchReply.DeadlineExceeded late -> out.u8(DEADLINE_EXCEEDED).timestamp(late.at());
            case BatchReply.BeforeGcThreshold late ->
                out.u8(BEFORE_GC_THRESHOLD).timestamp(late.readAt()).timestamp(late.threshold());
            case BatchReply.Uncertain uncertain -> {
                writeNode(
                        out.u8(UNCERTAIN).timestamp(uncertain.at()),
                        uncertain.observed().map(ObservedTimestamp::node));
                uncertain.observed().ifPresent(reading -> out.timestamp(reading.at()));
            }
            case BatchReply.Waiting waiting ->
                LockCodec.writeHolders(out.u8(WAITING), waiting.holders());
            case BatchReply.LockNotAvailable locked ->
                out.u8(LOCK_NOT_AVAILABLE).varKey(locked.key()).bool(locked.isTimeout());
            case BatchReply.WriteTooOld newer ->
                out.u8(WRITE_TOO_OLD).varKey(newer.key()).timestamp(newer.at());
            case BatchReply.Unauthorized refusal -> out.u8(UNAUTHORIZED).text(refusal.message());
            case BatchReply.Unavailable refusal -> out.u8(UNAVAILABLE).text(refusal.reason());
            case BatchReply.ClockUntrusted refusal ->
                out.u8(CLOCK_UNTRUSTED).text(refusal.message());
            case BatchReply.TxnAborted aborted -> out.u8(TXN_ABORTED).text(aborted.reason());
            case BatchReply.Rejected refusal -> out.u8(REJECTED).text(refusal.message());
            case BatchReply.Ambiguous doubt -> out.u8(AMBIGUOUS).text(doubt.reason());
        }
    }

    private static void write(ByteWriter out, KvResponse response) {
        switch (response) {
            case KvResponse.Value value -> writeValue(out.u8(VALUE), value.value());
            case KvResponse.Rows rows -> {
                writeRows(out.u8(ROWS), rows.rows());
                writeResume(out, rows.resume());
            }
            case KvResponse.Delta delta -> {
                writeRows(out.u8(DELTA), delta.written());
                BatchCodec.write(out.list(delta.removed(), out::varKey), delta.result());
            }
            case KvResponse.Versions page -> {
                VersionsCodec.write(out.u8(VERSIONS), page.versions());
                writeResume(out, page.resume());
                out.timestamp(page.gcThreshold()).varint(page.keysRead());
            }
            case KvResponse.FeedPage page -> {
                VersionsCodec.write(out.u8(FEED_PAGE), page.versions());
                writeResume(out.timestamp(page.resolved()), page.beyond());
                BatchCodec.write(out, page.cursor());
                out.varint(page.keysRead());
            }
            case KvResponse.Progress progress -> writeResume(out.u8(PROGRESS), progress.resume());
            case KvResponse.TxnState state -> TxnCodec.write(out.u8(TXN_STATE), state.record());
            case KvResponse.IntentState state -> out.u8(INTENT_STATE).bool(state.isFound());
            case KvResponse.Waiters waiters ->
                LockCodec.writeEdges(out.u8(WAITERS), waiters.edges());
            case KvResponse.Locks page -> {
                LockCodec.writeStates(out.u8(LOCKS).varint(page.range().value()), page.locks());
                writeResume(out, page.resume());
            }
            case KvResponse.Done _ -> out.u8(DONE);
            case KvResponse.RangeInfo info -> {
                RangeCodec.write(out.u8(RANGE_INFO), info.descriptor());
                out.varint(info.leaseholder().value())
                        .varint(info.keyCount())
                        .varint(info.liveCount())
                        .varint(info.versionCount())
                        .varint(info.liveBytes())
                        .varint(info.totalBytes());
                writeResume(out, info.firstPadding());
            }
        }
    }

    private static void writeRows(ByteWriter out, List<KvResponse.Row> rows) {
        out.list(rows, row -> out.varKey(row.key()).varBytes(row.value()));
    }

    private static void writeResume(ByteWriter out, Optional<Key> resume) {
        out.bool(resume.isPresent());
        resume.ifPresent(out::varKey);
    }

    private static void writeValue(ByteWriter out, Optional<byte[]> value) {
        out.bool(value.isPresent());
        value.ifPresent(out::varBytes);
    }

    static void write(ByteWriter out, Optional<RangeDescriptor> descriptor) {
        out.bool(descriptor.isPresent());
        descriptor.ifPresent(known -> RangeCodec.write(out, known));
    }

    static void writeNode(ByteWriter out, Optional<NodeId> node) {
        out.varint(node.map(NodeId::value).orElse(0));
    }

    /** Reads what {@link #write(ByteWriter, BatchReply)} wrote. */
    public static BatchReply read(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case OK -> readOk(in);
            case NOT_LEASE_HOLDER ->
                new BatchReply.NotLeaseHolder(
                        new RangeId(in.varint()), readDescriptor(in), readNode(in));
            case RANGE_KEY_MISMATCH ->
                new BatchReply.RangeKeyMismatch(
                        in.list(DESCRIPTOR_BYTES_MIN, () -> RangeCodec.readDescriptor(in)));
            case CONDITION_FAILED -> new BatchReply.ConditionFailed(in.varKey(), readValue(in));
            case FUTURE_CONDITION_FAILED ->
                new BatchReply.ConditionFailed(in.varKey(), readValue(in), in.timestamp());
            case REFRESH_FAILED -> new BatchReply.RefreshFailed(in.varKey(), in.timestamp());
            case DEADLINE_EXCEEDED -> new BatchReply.DeadlineExceeded(in.timestamp());
            case BEFORE_GC_THRESHOLD ->
                new BatchReply.BeforeGcThreshold(in.timestamp(), in.timestamp());
            case UNCERTAIN ->
                new BatchReply.Uncertain(
                        in.timestamp(),
                        readNode(in).map(node -> new ObservedTimestamp(node, in.timestamp())));
            case WAITING -> new BatchReply.Waiting(LockCodec.readHolders(in));
            case LOCK_NOT_AVAILABLE -> new BatchReply.LockNotAvailable(in.varKey(), in.bool());
            case WRITE_TOO_OLD -> new BatchReply.WriteTooOld(in.varKey(), in.timestamp());
            case UNAUTHORIZED -> new BatchReply.Unauthorized(in.text());
            case UNAVAILABLE -> new BatchReply.Unavailable(in.text());
            case CLOCK_UNTRUSTED -> new BatchReply.ClockUntrusted(in.text());
            case TXN_ABORTED -> new BatchReply.TxnAborted(in.text());
            case REJECTED -> new BatchReply.Rejected(in.text());
            case AMBIGUOUS -> new BatchReply.Ambiguous(in.text());
            default -> throw new CorruptDataException(Reason.MALFORMED, "no reply of kind " + kind);
        };
    }

    private static BatchReply.Ok readOk(ByteReader in) {
        var at = in.timestamp();
        int count = in.count(RESPONSE_BYTES_MIN);
        List<KvResponse> responses = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int outer = in.beginSection();
            responses.add(readResponse(in));
            in.endSection(outer);
        }
        return new BatchReply.Ok(responses, at);
    }

    private static KvResponse readResponse(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case VALUE -> new KvResponse.Value(readValue(in));
            case ROWS -> new KvResponse.Rows(readRows(in), readResume(in));
            case DELTA ->
                new KvResponse.Delta(readRows(in), in.list(in::varKey), BatchCodec.readKnown(in));
            case VERSIONS ->
                new KvResponse.Versions(
                        VersionsCodec.read(in), readResume(in), in.timestamp(), in.varint32());
            case FEED_PAGE ->
                new KvResponse.FeedPage(
                        VersionsCodec.read(in),
                        in.timestamp(),
                        readResume(in),
                        BatchCodec.readId(in),
                        in.varint32());
            case PROGRESS -> new KvResponse.Progress(readResume(in));
            case TXN_STATE -> new KvResponse.TxnState(TxnCodec.readRecord(in));
            case INTENT_STATE -> new KvResponse.IntentState(in.bool());
            case WAITERS -> new KvResponse.Waiters(LockCodec.readEdges(in));
            case LOCKS ->
                new KvResponse.Locks(
                        new RangeId(in.varint()), LockCodec.readStates(in), readResume(in));
            case DONE -> KvResponse.Done.INSTANCE;
            case RANGE_INFO ->
                new KvResponse.RangeInfo(
                        RangeCodec.readDescriptor(in),
                        new NodeId(in.varint32()),
                        in.varint(),
                        in.varint(),
                        in.varint(),
                        in.varint(),
                        in.varint(),
                        readResume(in));
            default ->
                throw new CorruptDataException(Reason.MALFORMED, "no response of kind " + kind);
        };
    }

    private static List<KvResponse.Row> readRows(ByteReader in) {
        return in.list(2, () -> new KvResponse.Row(in.varKey(), in.varBytes()));
    }

    private static Optional<Key> readResume(ByteReader in) {
        return in.bool() ? Optional.of(in.varKey()) : Optional.empty();
    }

    private static Optional<byte[]> readValue(ByteReader in) {
        return in.bool() ? Optional.of(in.varBytes()) : Optional.empty();
    }

    static Optional<RangeDescriptor> readDescriptor(ByteReader in) {
        return in.bool() ? Optional.of(RangeCodec.readDescriptor(in)) : Optional.empty();
    }

    static Optional<NodeId> readNode(ByteReader in) {
        int node = in.varint32();
        return node == 0 ? Optional.empty() : Optional.of(new NodeId(node));
    }
}
