package io.biplane.base.codec;

import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;

/** Reads what a {@link RecordWriter} wrote, whatever form that chose. */
public final class RecordReader {
    private final int format;
    private final ByteReader in;

    /**
     * @param newest the newest form that the reading binary knows: see {@link RecordFormat#of}
     * @throws CorruptDataException when the record is of a newer one
     */
    public RecordReader(byte[] bytes, int newest) {
        this.in = new ByteReader(bytes);
        this.format = in.version(newest);
    }

    /** The record's form. */
    public int format() {
        return format;
    }

    public long number() {
        return format == RecordFormat.FIXED ? in.i64() : in.varint();
    }

    /** A number that has to fit into 32 bits. */
    public int number32() {
        long value = number();
        if (value != (int) value) {
            throw new CorruptDataException(Reason.MALFORMED, "not a number of 32 bits: " + value);
        }
        return (int) value;
    }

    /** How many of something follow, each of {@code elementBytesMin} bytes at least. */
    public int count(int elementBytesMin) {
        long count = number();
        if (count < 0 || count > in.remaining() / elementBytesMin) {
            throw new CorruptDataException(
                    Reason.OVERSIZED,
                    "a count of " + count + " with " + in.remaining() + " bytes left");
        }
        return (int) count;
    }

    public Key key() {
        return format == RecordFormat.FIXED ? in.key() : in.varKey();
    }

    public Timestamp timestamp() {
        return new Timestamp(number(), number32());
    }

    public <E extends Enum<E>> E constant(E[] values) {
        return in.constant(values);
    }

    /** Whether the record has no further field. */
    public boolean atEnd() {
        return in.atEnd();
    }

    public boolean bool() {
        return in.bool();
    }
}
