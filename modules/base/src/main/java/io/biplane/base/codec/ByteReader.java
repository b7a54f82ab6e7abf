package io.biplane.base.codec;

import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads what {@link ByteWriter} wrote, in the same order. Every method throws
 * {@link CorruptDataException} when the bytes end too early or hold no such value, and before it
 * allocates anything. One use, one owner.
 */
public class ByteReader {
    private final byte[] bytes;
    private int position;
    /** End of the innermost section, or of all bytes. */
    private int limit;

    public ByteReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    /** Reads the bytes from {@code from} up to and without {@code to}. */
    public ByteReader(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.position = from;
        this.limit = to;
    }

    /** Bytes left of the innermost section, or of all. */
    public final int remaining() {
        return limit - position;
    }

    public final boolean atEnd() {
        return position == limit;
    }

    /** Takes {@code count} bytes; the offset they begin at. */
    private int advance(int count) {
        int at = position;
        if (count > limit - at) {
            throw new CorruptDataException(
                    Reason.TRUNCATED,
                    count + " bytes expected at offset " + at + ", " + (limit - at) + " left");
        }
        position = at + count;
        return at;
    }

    public final int u8() {
        return bytes[advance(1)] & 0xff;
    }

    public final boolean bool() {
        int value = u8();
        if (value > 1) {
            throw malformed("neither yes nor no: " + value);
        }
        return value == 1;
    }

    public final int i32() {
        return intAt(advance(4));
    }

    public final long i64() {
        int at = advance(8);
        return (long) intAt(at) << 32 | intAt(at + 4) & 0xffffffffL;
    }

    private int intAt(int at) {
        return bytes[at] << 24
                | (bytes[at + 1] & 0xff) << 16
                | (bytes[at + 2] & 0xff) << 8
                | bytes[at + 3] & 0xff;
    }

    public final double f64() {
        return Double.longBitsToDouble(i64());
    }

    /** A variable-length number. Only the shortest form is one: equal values have equal bytes. */
    public final long varint() {
        long value = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            int next = u8();
            value |= (long) (next & 0x7f) << shift;
            if (next < 0x80) {
                if (next == 0 && shift > 0 || shift == 63 && next > 1) {
                    throw malformed("a number with superfluous bits");
                }
                return value;
            }
        }
        throw malformed("a number of more than ten bytes");
    }

    /** A variable-length number from 0 to {@link Integer#MAX_VALUE}. */
    public final int varint32() {
        long value = varint();
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw malformed("not a number of 31 bits: " + value);
        }
        return (int) value;
    }

    public final long signedVarint() {
        long value = varint();
        return value >>> 1 ^ -(value & 1);
    }

    /**
     * The number of elements that follow.
     *
     * @param elementBytesMin what the smallest element takes, at least 1: more of them than fit
     *     into what is left are refused
     */
    public final int count(int elementBytesMin) {
        return checkedCount(varint(), elementBytesMin);
    }

    /** {@link #count} for a count written as four bytes. */
    public final int count32(int elementBytesMin) {
        return checkedCount(i32(), elementBytesMin);
    }

    /**
     * For how many of {@code count} elements a list makes room before it has read them. A reference
     * may take eight times what its element took: a corrupt count would ask for more than all the
     * bytes there are.
     */
    public final int room(int count) {
        return Math.min(count, remaining() / Long.BYTES);
    }

    private int checkedCount(long count, int elementBytesMin) {
        if (count < 0 || count > remaining() / elementBytesMin) {
            throw new CorruptDataException(
                    Reason.OVERSIZED,
                    "a count of " + count + " before offset " + position + ", " + remaining()
                            + " bytes left");
        }
        return (int) count;
    }

    /** One of an enum's constants, which the caller keeps so that no call copies them. */
    public final <E extends Enum<E>> E constant(E[] values) {
        int ordinal = u8();
        if (ordinal >= values.length) {
            throw malformed("no constant " + ordinal + " of "
                    + values.getClass().getComponentType().getSimpleName());
        }
        return values[ordinal];
    }

    /** Bytes with their length in four bytes before them. */
    public final byte[] bytes() {
        return raw(count32(1));
    }

    /** Bytes with their length as a variable-length number before them. */
    public final byte[] varBytes() {
        return raw(count(1));
    }

    /** The next {@code count} bytes, at least 0. */
    public final byte[] raw(int count) {
        int at = advance(count);
        return Arrays.copyOfRange(bytes, at, at + count);
    }

    public final String text() {
        return text(Integer.MAX_VALUE);
    }

    /** {@link #text} that takes no more than {@code bytesMax}. */
    public final String text(int bytesMax) {
        int count = count(1);
        if (count > bytesMax) {
            throw new CorruptDataException(
                    Reason.OVERSIZED,
                    "text of " + count + " bytes before offset " + position + ", at most "
                            + bytesMax + " are allowed");
        }
        return new String(bytes, advance(count), count, StandardCharsets.UTF_8);
    }

    public final Key key() {
        return Key.wrap(bytes());
    }

    public final Key varKey() {
        return Key.wrap(varBytes());
    }

    public final Span span() {
        return checkedSpan(key(), key());
    }

    public final Span varSpan() {
        return checkedSpan(varKey(), varKey());
    }

    private Span checkedSpan(Key start, Key end) {
        try {
            return new Span(start, end);
        } catch (IllegalArgumentException empty) {
            throw malformed(String.valueOf(empty.getMessage()));
        }
    }

    /** What {@link ByteWriter#list} wrote, as a list that the caller may change. */
    public final <T> List<T> list(Supplier<? extends T> read) {
        return list(1, read);
    }

    /** @param elementBytesMin see {@link #count} */
    public final <T> List<T> list(int elementBytesMin, Supplier<? extends T> read) {
        int count = count(elementBytesMin);
        List<T> elements = new ArrayList<>(room(count));
        for (int i = 0; i < count; i++) {
            elements.add(read.get());
        }
        return elements;
    }

    public final Timestamp timestamp() {
        return new Timestamp(i64(), i32());
    }

    public final ClusterVersion clusterVersion() {
        return new ClusterVersion(varint32(), varint32());
    }

    /**
     * Enters a section: until {@link #endSection}, the bytes end where it ends.
     *
     * @return to hand to {@link #endSection}
     */
    public final int beginSection() {
        int size = count(1);
        int outer = limit;
        limit = position + size;
        return outer;
    }

    /** Leaves a section and skips what is left of it: fields of a writer newer than this reader. */
    public final void endSection(int outer) {
        position = limit;
        limit = outer;
    }

    /**
     * A format version, written as {@link ByteWriter#varint}.
     *
     * @param newest what this build knows, at least 1
     */
    public final int version(int newest) {
        long version = varint();
        if (version < 1) {
            throw malformed("no format version: " + version);
        }
        if (version > newest) {
            throw new CorruptDataException(
                    Reason.FUTURE_VERSION,
                    "format version " + version + "; this build reads 1 to " + newest);
        }
        return (int) version;
    }

    private CorruptDataException malformed(String what) {
        return new CorruptDataException(Reason.MALFORMED, what + ", before offset " + position);
    }
}
