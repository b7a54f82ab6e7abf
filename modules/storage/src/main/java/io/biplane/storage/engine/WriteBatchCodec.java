package io.biplane.storage.engine;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

import java.util.ArrayList;
import java.util.List;

/**
 * A {@link WriteBatch} or a {@link SpanSnapshot} as bytes and back, for logs and wires. Numbers are
 * big-endian, arrays have their length in front; no version tag, the caller's envelope has one.
 */
public final class WriteBatchCodec {
    private static final byte PUT = 1;
    private static final byte TOMBSTONE = 2;
    private static final byte REMOVE = 3;
    private static final byte CLEAR = 4;
    private static final byte COLLECT_GARBAGE = 5;
    private static final byte PUT_LOCAL = 6;
    private static final byte REMOVE_LOCAL = 7;
    private static final byte CLEAR_LOCALS = 8;
    private static final byte IMPORT = 9;

    /** The shortest operation: its kind and an empty key. */
    private static final int OPERATION_BYTES_MIN = 5;
    /** A tombstone of an empty key. */
    private static final int VERSION_BYTES_MIN = 17;
    /** Two empty arrays. */
    private static final int TWO_LENGTHS = 8;

    private WriteBatchCodec() {}

    /** Writes a batch; {@link WriteBatch#encodedBytes} long. */
    public static void write(ByteWriter out, WriteBatch batch) {
        out.i32(batch.operations().size());
        for (WriteOperation operation : batch.operations()) {
            write(out, operation);
        }
    }

    /** Reads what {@link #write(ByteWriter, WriteBatch)} wrote. */
    public static WriteBatch read(ByteReader in) {
        WriteBatch.Builder batch = WriteBatch.builder();
        for (int left = in.count32(OPERATION_BYTES_MIN); left > 0; left--) {
            batch.add(readOperation(in));
        }
        return batch.build();
    }

    public static byte[] encode(WriteBatch batch) {
        ByteWriter out = new ByteWriter(batch.encodedBytes());
        write(out, batch);
        return out.toBytes();
    }

    /** The batch that {@link #encode(WriteBatch)} made these bytes of. */
    public static WriteBatch decode(byte[] bytes) {
        return read(new ByteReader(bytes));
    }

    public static byte[] encode(SpanSnapshot snapshot) {
        ByteWriter out = new ByteWriter(1_024);
        write(out, snapshot);
        return out.toBytes();
    }

    /** The snapshot that {@link #encode(SpanSnapshot)} made these bytes of. */
    public static SpanSnapshot decodeSnapshot(byte[] bytes) {
        return readSnapshot(new ByteReader(bytes));
    }

    private static void write(ByteWriter out, WriteOperation operation) {
        switch (operation) {
            case WriteOperation.Put put -> write(out, put.version());
            case WriteOperation.Remove remove ->
                out.u8(REMOVE).key(remove.key()).timestamp(remove.at());
            case WriteOperation.Clear clear -> out.u8(CLEAR).span(clear.span());
            case WriteOperation.CollectGarbage collect ->
                out.u8(COLLECT_GARBAGE).span(collect.span()).timestamp(collect.threshold());
            case WriteOperation.PutLocal put -> out.u8(PUT_LOCAL).key(put.key()).bytes(put.value());
            case WriteOperation.RemoveLocal remove -> out.u8(REMOVE_LOCAL).key(remove.key());
            case WriteOperation.ClearLocals clear -> out.u8(CLEAR_LOCALS).span(clear.span());
            case WriteOperation.Import load -> write(out.u8(IMPORT), load.snapshot());
        }
    }

    private static WriteOperation readOperation(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case PUT, TOMBSTONE -> new WriteOperation.Put(readVersion(in, kind));
            case REMOVE -> new WriteOperation.Remove(in.key(), in.timestamp());
            case CLEAR -> new WriteOperation.Clear(in.span());
            case COLLECT_GARBAGE -> new WriteOperation.CollectGarbage(in.span(), in.timestamp());
            case PUT_LOCAL -> new WriteOperation.PutLocal(in.key(), in.bytes());
            case REMOVE_LOCAL -> new WriteOperation.RemoveLocal(in.key());
            case CLEAR_LOCALS -> new WriteOperation.ClearLocals(in.span());
            case IMPORT -> new WriteOperation.Import(readSnapshot(in));
            default ->
                throw new CorruptDataException(
                        CorruptDataException.Reason.MALFORMED, "no operation of kind " + kind);
        };
    }

    /** Writes a snapshot's spans and content. */
    public static void write(ByteWriter out, SpanSnapshot snapshot) {
        write(out, snapshot.versionSpans());
        write(out, snapshot.localSpans());
        out.i32(snapshot.versions().size());
        snapshot.versions().forEach(version -> write(out, version));
        out.i32(snapshot.locals().size());
        for (LocalRecord local : snapshot.locals()) {
            out.bytes(local.key().bytes());
            out.bytes(local.value());
        }
        out.i64(snapshot.bytes());
    }

    /** Reads what {@link #write(ByteWriter, SpanSnapshot)} wrote. */
    public static SpanSnapshot readSnapshot(ByteReader in) {
        List<Span> versionSpans = readSpans(in);
        List<Span> localSpans = readSpans(in);
        List<Version> versions = new ArrayList<>();
        for (int left = in.count32(VERSION_BYTES_MIN); left > 0; left--) {
            versions.add(readVersion(in, in.u8()));
        }
        List<LocalRecord> locals = new ArrayList<>();
        for (int left = in.count32(TWO_LENGTHS); left > 0; left--) {
            locals.add(new LocalRecord(in.key(), in.bytes()));
        }
        return new SpanSnapshot(versionSpans, localSpans, versions, locals, in.i64());
    }

    private static void write(ByteWriter out, Version version) {
        out.u8(version.tombstone() ? TOMBSTONE : PUT);
        out.bytes(version.key().bytes());
        out.timestamp(version.at());
        if (!version.tombstone()) {
            out.bytes(version.value());
        }
    }

    private static Version readVersion(ByteReader in, int kind) {
        Key key = in.key();
        Timestamp at = in.timestamp();
        return kind == TOMBSTONE ? Version.tombstone(key, at) : Version.of(key, at, in.bytes());
    }

    private static void write(ByteWriter out, List<Span> spans) {
        out.i32(spans.size());
        spans.forEach(out::span);
    }

    private static List<Span> readSpans(ByteReader in) {
        List<Span> spans = new ArrayList<>();
        for (int left = in.count32(TWO_LENGTHS); left > 0; left--) {
            spans.add(in.span());
        }
        return spans;
    }
}
