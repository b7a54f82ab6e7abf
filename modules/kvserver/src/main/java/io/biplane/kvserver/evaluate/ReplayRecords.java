package io.biplane.kvserver.evaluate;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.RangeId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.TxnId;
import io.biplane.kvserver.command.RangeRecords;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.LocalRecord;
import io.biplane.storage.engine.WriteBatch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Which write batches took effect in a range, with their answers, among the range's local records,
 * so that they replicate and travel with snapshots. A sender that lost the answer may repeat the
 * batch; it gets the first answer and nothing happens twice.
 *
 * <p>A record is kept longer than any sender's patience. The leaseholder drops old ones with the
 * writes it evaluates, {@value #DROPPED_A_BATCH} at most each, so that none of them pays for many.
 * Our choice; the modelled system guards repeated one-phase commits by the intents and records of
 * its transactions.
 */
public final class ReplayRecords {
    private static final int DROPPED_A_BATCH = 4;
    private static final int RECORD_BYTES = 48;
    /** The only one so far; the next is to be written at the active cluster version. */
    private static final int FORMAT = 1;

    private record Kept(Key key, long atNanos) {}

    private final Engine engine;
    private final Span records;
    private final LongSupplier keepNanos;

    /**
     * The records in order of their times, nearly; kept by the leaseholder only, rebuilt from the
     * engine.
     */
    private final ArrayDeque<Kept> oldestFirst = new ArrayDeque<>();

    /** The records of a range in {@code engine}, each kept for {@code keepNanos}. */
    public ReplayRecords(Engine engine, RangeId range, LongSupplier keepNanos) {
        this.engine = engine;
        this.keepNanos = keepNanos;
        this.records = span(range);
    }

    /** Where the records of a range lie among its local records. */
    public static Span span(RangeId range) {
        Key prefix = RangeRecords.all(range).start().append((byte) 'x');
        return new Span(prefix, prefix.prefixEnd());
    }

    /**
     * Copies a range's records to the range that is split off it. A record does not name the keys
     * of its batch, so both halves keep all.
     */
    public static void copy(Engine engine, RangeId from, RangeId to, WriteBatch.Builder batch) {
        Span source = span(from);
        Key target = span(to).start();
        for (LocalRecord record : engine.locals(source)) {
            byte[] key = record.key().bytes();
            batch.putLocal(
                    target.append(Arrays.copyOfRange(key, source.start().length(), key.length)),
                    record.value());
        }
    }

    /** Builds the list of what to drop; called when this replica's lease begins. */
    public void reload() {
        oldestFirst.clear();
        List<Kept> found = new ArrayList<>();
        for (LocalRecord local : engine.locals(records)) {
            ByteReader in = reader(local.value());
            Timestamp at = read(in).at();
            long atNanos = (in.atEnd() ? at : in.timestamp()).wallNanos();
            found.add(new Kept(local.key(), atNanos));
        }
        found.sort((a, b) -> Long.compare(a.atNanos(), b.atNanos()));
        oldestFirst.addAll(found);
    }

    /** The answer the batch got when it took effect; empty when it has not. */
    public Optional<BatchReply.Ok> find(TxnId txn) {
        return engine.local(key(txn)).map(bytes -> read(reader(bytes)));
    }

    /** Adds the record of a batch to its effect, and drops some old ones. */
    void note(TxnId txn, BatchReply.Ok reply, Timestamp now, WriteBatch.Builder effect) {
        Key key = key(txn);
        // A record ages from the time of its write. One that lies far back says when it was made.
        boolean isBackdated = now.wallNanos() - reply.at().wallNanos() > keepNanos.getAsLong() / 4;
        Timestamp madeAt = isBackdated ? now : reply.at();
        ByteWriter record = write(reply);
        effect.putLocal(key, (isBackdated ? record.timestamp(now) : record).toBytes());
        long horizonNanos = madeAt.wallNanos() - keepNanos.getAsLong();
        for (int i = 0; i < DROPPED_A_BATCH && !oldestFirst.isEmpty(); i++) {
            if (oldestFirst.peekFirst().atNanos() >= horizonNanos) {
                break;
            }
            Key old = oldestFirst.pollFirst().key();
            if (engine.local(old).isPresent()) {
                effect.removeLocal(old);
            }
        }
        oldestFirst.addLast(new Kept(key, madeAt.wallNanos()));
    }

    private Key key(TxnId txn) {
        return records.start()
                .append(new ByteWriter(20)
                        .i32(txn.coordinator())
                        .i64(txn.incarnation())
                        .i64(txn.sequence())
                        .toBytes());
    }

    private static ByteWriter write(BatchReply.Ok reply) {
        ByteWriter out = new ByteWriter(RECORD_BYTES)
                .varint(FORMAT)
                .timestamp(reply.at())
                .i32(reply.responses().size());
        for (KvResponse response : reply.responses()) {
            if (response instanceof KvResponse.Done) {
                out.u8('d');
            } else if (response instanceof KvResponse.Value value) {
                out.u8(value.value().isPresent() ? 'v' : 'n');
                value.value().ifPresent(out::bytes);
            } else if (response instanceof KvResponse.Rows rows) {
                writeRows(out.u8('r'), rows);
            } else if (response instanceof KvResponse.Progress progress) {
                out.u8(progress.resume().isPresent() ? 'p' : 'e');
                progress.resume().ifPresent(out::key);
            } else {
                throw new InvariantViolation("no stored form of " + response.getClass());
            }
        }
        return out;
    }

    private static void writeRows(ByteWriter out, KvResponse.Rows rows) {
        out.i32(rows.rows().size());
        for (KvResponse.Row row : rows.rows()) {
            out.key(row.key()).bytes(row.value());
        }
        out.u8(rows.resume().isPresent() ? 1 : 0);
        rows.resume().ifPresent(out::key);
    }

    private static ByteReader reader(byte[] record) {
        ByteReader in = new ByteReader(record);
        in.version(FORMAT);
        return in;
    }

    private static BatchReply.Ok read(ByteReader in) {
        Timestamp at = in.timestamp();
        int count = in.i32();
        List<KvResponse> responses = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            responses.add(
                    switch (in.u8()) {
                        case 'd' -> KvResponse.Done.INSTANCE;
                        case 'v' -> new KvResponse.Value(Optional.of(in.bytes()));
                        case 'n' -> new KvResponse.Value(Optional.empty());
                        case 'r' -> readRows(in);
                        case 'p' -> new KvResponse.Progress(Optional.of(in.key()));
                        case 'e' -> new KvResponse.Progress(Optional.empty());
                        default -> throw new InvariantViolation("a commit record of unknown form");
                    });
        }
        return new BatchReply.Ok(responses, at);
    }

    private static KvResponse.Rows readRows(ByteReader in) {
        int count = in.i32();
        List<KvResponse.Row> rows = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            rows.add(new KvResponse.Row(in.key(), in.bytes()));
        }
        return new KvResponse.Rows(rows, in.u8() == 1 ? Optional.of(in.key()) : Optional.empty());
    }
}
