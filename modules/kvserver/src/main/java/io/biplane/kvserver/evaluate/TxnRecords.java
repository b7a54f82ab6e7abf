package io.biplane.kvserver.evaluate;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;
import io.biplane.kv.codec.TxnCodec;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** The records of the transactions whose anchors lie in a range, among its local records. */
@NullMarked
public final class TxnRecords {
    private static final int FORMAT = 1;

    private final Engine engine;
    private final Key prefix;

    public TxnRecords(Engine engine, RangeId range) {
        this.engine = engine;
        this.prefix = RangeRecords.transactions(range);
    }

    /**
     * What a request about a record latches. No row has this key, so a heartbeat does not delay the
     * readers of the anchor.
     */
    static Span latch(TxnMeta txn) {
        return Span.of(
                Key.wrap(withId(new ByteWriter(22).u8(0).u8('t'), txn.id()).toBytes()));
    }

    TxnRecord get(TxnMeta txn, Timestamp now) {
        return engine.local(local(txn))
                .map(TxnRecords::read)
                .orElseGet(() -> TxnRecord.absent(txn, now));
    }

    public List<TxnRecord> all() {
        return engine.locals(new Span(prefix, prefix.prefixEnd())).stream()
                .map(local -> read(local.value()))
                .toList();
    }

    void put(TxnRecord record, WriteBatch.Builder effect) {
        effect.putLocal(
                local(record.txn()),
                TxnCodec.write(new ByteWriter(96).varint(FORMAT), record).toBytes());
    }

    public void remove(TxnRecord record, WriteBatch.Builder effect) {
        effect.removeLocal(local(record.txn()));
    }

    /** Removes the records anchored in a new range, and gives them to it if it is on this store. */
    public void split(RangeDescriptor right, boolean isHere, WriteBatch.Builder batch) {
        TxnRecords target = new TxnRecords(engine, right.id());
        for (TxnRecord record : all()) {
            if (right.span().contains(record.txn().anchor())) {
                remove(record, batch);
                if (isHere) {
                    target.put(record, batch);
                }
            }
        }
    }

    /** Only the anchor is authorized, so it is part of the key. */
    private Key local(TxnMeta txn) {
        return prefix.append(
                withId(new ByteWriter(48), txn.id()).raw(txn.anchor().bytes()).toBytes());
    }

    static ByteWriter withId(ByteWriter out, TxnId id) {
        return out.i32(id.coordinator()).i64(id.incarnation()).i64(id.sequence());
    }

    private static TxnRecord read(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        return TxnCodec.readRecord(in);
    }
}
