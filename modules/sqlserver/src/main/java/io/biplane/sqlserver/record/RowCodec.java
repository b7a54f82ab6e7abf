package io.biplane.sqlserver.record;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.types.TimestampText;

import java.util.ArrayList;
import java.util.List;

/** A row's value: the format of its table, then its columns as texts. */
public final class RowCodec {
    /** Format of every table that has one column; none has changed yet. */
    private static final int ONE_CELL = 1;

    private RowCodec() {}

    /** A row of one text. */
    public static byte[] encode(String cell) {
        return encode(ONE_CELL, List.of(cell));
    }

    /**
     * The text of a row of one.
     *
     * @throws io.biplane.base.codec.CorruptDataException when its format is newer than this build
     */
    public static String decodeOne(byte[] value) {
        return decode(value, ONE_CELL).get(0);
    }

    /** A wall time as a TIMESTAMP cell of a result. */
    public static Object timestamp(long wallNanos) {
        return wallNanos / 1_000 - TimestampText.EPOCH_MICROS;
    }

    static byte[] encode(int format, List<String> cells) {
        ByteWriter out = new ByteWriter(64).varint(format);
        cells.forEach(out::text);
        return out.toBytes();
    }

    /**
     * The texts of a row.
     *
     * @throws io.biplane.base.codec.CorruptDataException when its format is above {@code newest}
     */
    static List<String> decode(byte[] value, int newest) {
        ByteReader in = new ByteReader(value);
        in.version(newest);
        List<String> cells = new ArrayList<>();
        while (!in.atEnd()) {
            cells.add(in.text());
        }
        return cells;
    }
}
