package io.biplane.kv.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;

import org.jspecify.annotations.NullMarked;

/** Bytes of a transaction's identity, record and requests. The first two are also stored. */
@NullMarked
public final class TxnCodec {
    private static final int HEARTBEAT = 40;
    private static final int STAGE = 41;
    private static final int END = 42;
    private static final int PUSH = 43;
    private static final int RECOVER = 44;
    private static final int FORGET = 45;
    private static final int QUERY_INTENT = 46;
    private static final int RESOLVE = 47;

    private TxnCodec() {}

    public static ByteWriter write(ByteWriter out, TxnMeta txn) {
        BatchCodec.write(out, txn.id());
        return out.varKey(txn.anchor()).signedVarint(txn.priority()).timestamp(txn.began());
    }

    public static TxnMeta readMeta(ByteReader in) {
        return new TxnMeta(
                BatchCodec.readId(in), in.varKey(), (int) in.signedVarint(), in.timestamp());
    }

    public static ByteWriter write(ByteWriter out, TxnRecord record) {
        return write(out, record.txn())
                .constant(record.status())
                .timestamp(record.at())
                .timestamp(record.lastActive())
                .list(record.writes(), out::varKey);
    }

    public static TxnRecord readRecord(ByteReader in) {
        return new TxnRecord(
                readMeta(in),
                in.constant(TxnRecord.Status.values()),
                in.timestamp(),
                in.timestamp(),
                in.list(in::varKey));
    }

    static void write(ByteWriter out, KvRequest.OfTxn request) {
        switch (request) {
            case KvRequest.Heartbeat heartbeat -> write(out.u8(HEARTBEAT), heartbeat.txn());
            case KvRequest.Stage stage ->
                write(out.u8(STAGE), stage.txn()).list(stage.writes(), out::varKey);
            case KvRequest.End end -> write(out.u8(END), end.txn()).timestamp(end.commitAt());
            case KvRequest.Push push -> write(out.u8(PUSH), push.txn()).bool(push.force());
            case KvRequest.Recover recover ->
                write(out.u8(RECOVER), recover.txn())
                        .timestamp(recover.stagedAt())
                        .bool(recover.isCommitted());
            case KvRequest.Forget forget -> write(out.u8(FORGET), forget.txn());
            case KvRequest.QueryIntent query -> {
                BatchCodec.write(out.u8(QUERY_INTENT).varKey(query.key()), query.txn());
                out.timestamp(query.at());
            }
            case KvRequest.Resolve resolve -> {
                BatchCodec.write(out.u8(RESOLVE).varSpan(resolve.span()), resolve.txn());
                out.timestamp(resolve.commitAt());
            }
        }
    }

    static KvRequest readRequest(int kind, ByteReader in) {
        return switch (kind) {
            case HEARTBEAT -> new KvRequest.Heartbeat(readMeta(in));
            case STAGE -> new KvRequest.Stage(readMeta(in), in.list(in::varKey));
            case END -> new KvRequest.End(readMeta(in), in.timestamp());
            case PUSH -> new KvRequest.Push(readMeta(in), in.bool());
            case RECOVER -> new KvRequest.Recover(readMeta(in), in.timestamp(), in.bool());
            case FORGET -> new KvRequest.Forget(readMeta(in));
            case QUERY_INTENT ->
                new KvRequest.QueryIntent(in.varKey(), BatchCodec.readId(in), in.timestamp());
            case RESOLVE ->
                new KvRequest.Resolve(in.varSpan(), BatchCodec.readId(in), in.timestamp());
            default ->
                throw new CorruptDataException(
                        CorruptDataException.Reason.MALFORMED, "no request of kind " + kind);
        };
    }
}
