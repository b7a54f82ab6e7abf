package io.biplane.kvserver.evaluate;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.codec.TxnCodec;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.LocalRecord;
import io.biplane.storage.engine.WriteBatch;
import io.biplane.storage.engine.WriteOperation;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The intents of a range, at most one per key. They are local records of the range, so they are
 * replicated and travel with snapshots, and stored versions are always committed.
 */
@NullMarked
public final class Intents {
    private static final int FORMAT = 1;

    private final Engine engine;
    private final Key prefix;

    public Intents(Engine engine, RangeId range) {
        this.engine = engine;
        this.prefix = RangeRecords.intents(range);
    }

    /** The intent that an operation of a range's command lays, if any. */
    public static Optional<Intent> laidBy(WriteOperation operation) {
        return operation instanceof WriteOperation.PutLocal put
                ? rowOf(put.key()).map(row -> read(row, put.value()))
                : Optional.empty();
    }

    /** The key whose intent an operation of a range's command removes, if any. */
    public static Optional<Key> removedBy(WriteOperation operation) {
        return operation instanceof WriteOperation.RemoveLocal remove
                ? rowOf(remove.key())
                : Optional.empty();
    }

    private static Optional<Key> rowOf(Key local) {
        Key prefix = RangeRecords.intents(RangeRecords.rangeOf(local));
        return local.startsWith(prefix)
                ? Optional.of(Key.wrap(
                        Arrays.copyOfRange(local.bytes(), prefix.length(), local.length())))
                : Optional.empty();
    }

    public Optional<Intent> on(Key key) {
        return engine.local(local(key)).map(bytes -> read(key, bytes));
    }

    public List<Intent> in(Span span) {
        List<LocalRecord> records = engine.locals(new Span(local(span.start()), local(span.end())));
        return records.isEmpty()
                ? List.of()
                : records.stream()
                        .map(record -> read(rowOf(record.key()).orElseThrow(), record.value()))
                        .toList();
    }

    /** Adds the intents in a span up to a time that are not the batch's own. */
    void addConflicts(BatchRequest batch, Span span, Timestamp upTo, List<Intent> conflicts) {
        for (Intent intent : in(span)) {
            boolean isOwn = batch.meta().filter(own -> intent.isOf(own.id())).isPresent();
            if (!isOwn && !intent.at().isAfter(upTo)) {
                conflicts.add(intent);
            }
        }
    }

    void put(Intent intent, WriteBatch.Builder effect) {
        ByteWriter out = TxnCodec.write(new ByteWriter(64).varint(FORMAT), intent.txn())
                .timestamp(intent.at())
                .bool(intent.isMoved())
                .bool(intent.value().isPresent());
        intent.value().ifPresent(out::varBytes);
        effect.putLocal(local(intent.key()), out.toBytes());
    }

    void remove(Intent intent, WriteBatch.Builder effect) {
        effect.removeLocal(local(intent.key()));
    }

    /** Removes the intents of a new range's keys, and gives them to it if it is on this store. */
    public void split(RangeDescriptor right, boolean isHere, WriteBatch.Builder batch) {
        Intents target = new Intents(engine, right.id());
        for (Intent intent : in(right.span())) {
            remove(intent, batch);
            if (isHere) {
                target.put(intent, batch);
            }
        }
    }

    private Key local(Key key) {
        return prefix.append(key.bytes());
    }

    private static Intent read(Key key, byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        return new Intent(
                key,
                TxnCodec.readMeta(in),
                in.timestamp(),
                in.bool(),
                in.bool() ? Optional.of(in.varBytes()) : Optional.empty());
    }
}
