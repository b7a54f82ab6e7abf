package io.biplane.base.codec;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * Appends numbers and byte strings to a growing array; the counterpart of {@link ByteReader}. One
 * made by {@link #counting()} keeps no bytes and only tells how many there would be, so that a size
 * and an encoding come out of one description of the format.
 */
public class ByteWriter {
    private static final byte[] NONE = new byte[0];

    private final boolean isCounting;
    private byte[] buffer;
    private int length;

    /** What the fillers in the counted bytes leave out; 0 unless it is a counting writer. */
    private long omittedBytes;

    public ByteWriter(int capacityBytes) {
        this(false, new byte[Math.max(16, capacityBytes)]);
    }

    private ByteWriter(boolean isCounting, byte[] buffer) {
        this.isCounting = isCounting;
        this.buffer = buffer;
    }

    /** For writers that know more kinds of values; they write them by the methods here. */
    protected ByteWriter(boolean isCounting) {
        this(isCounting, isCounting ? NONE : new byte[256]);
    }

    /** A writer that keeps nothing: see {@link #length()}. */
    public static ByteWriter counting() {
        return new ByteWriter(true, NONE);
    }

    /** Bytes written, or counted, so far. */
    public final int length() {
        return length;
    }

    /** Of a counting writer: what the {@link DeclaredLength} of its bytes exceeds them by. */
    public final long omittedBytes() {
        return omittedBytes;
    }

    /** Counts what fillers leave out of content that a counting writer has skipped. */
    public final void omit(long bytes) {
        omittedBytes += isCounting ? bytes : 0;
    }

    /** Makes room for {@code more} bytes and counts them; the offset they begin at. */
    private int advance(int more) {
        int at = length;
        length = Math.addExact(at, more);
        if (!isCounting && length > buffer.length) {
            buffer = Arrays.copyOf(buffer, (int)
                    Math.min(Integer.MAX_VALUE - 8L, Math.max(buffer.length * 2L, length)));
        }
        return at;
    }

    /**
     * Counts bytes that are not written. For counting writers.
     *
     * @param count as many as would be written
     */
    protected final void skip(int count) {
        if (!isCounting) {
            throw new IllegalStateException("only a counting writer can skip bytes");
        }
        advance(count);
    }

    public final ByteWriter u8(int value) {
        int at = advance(1);
        if (!isCounting) {
            buffer[at] = (byte) value;
        }
        return this;
    }

    public final ByteWriter bool(boolean value) {
        return u8(value ? 1 : 0);
    }

    /** Four bytes, highest first. */
    public final ByteWriter i32(int value) {
        int at = advance(4);
        if (!isCounting) {
            putInt(at, value);
        }
        return this;
    }

    /** Eight bytes, highest first. */
    public final ByteWriter i64(long value) {
        int at = advance(8);
        if (!isCounting) {
            putInt(at, (int) (value >> 32));
            putInt(at + 4, (int) value);
        }
        return this;
    }

    private void putInt(int at, int value) {
        buffer[at] = (byte) (value >> 24);
        buffer[at + 1] = (byte) (value >> 16);
        buffer[at + 2] = (byte) (value >> 8);
        buffer[at + 3] = (byte) value;
    }

    /** The bits of a double: every value, each kind of NaN too, comes back as it was. */
    public final ByteWriter f64(double value) {
        return i64(Double.doubleToRawLongBits(value));
    }

    /**
     * Seven bits a byte, lowest first: one byte below 128, ten for a negative number. For counts
     * and ids.
     */
    public final ByteWriter varint(long value) {
        int at = advance(varintBytes(value));
        if (!isCounting) {
            putVarint(at, value);
        }
        return this;
    }

    private void putVarint(int from, long value) {
        int at = from;
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            buffer[at++] = (byte) (rest & 0x7f | 0x80);
            rest >>>= 7;
        }
        buffer[at] = (byte) rest;
    }

    /** How many bytes {@link #varint} takes, 1 to 10. */
    public static int varintBytes(long value) {
        return (value & ~0x7fL) == 0 ? 1 : (70 - Long.numberOfLeadingZeros(value)) / 7;
    }

    /** A variable-length number that is short on both sides of zero. */
    public final ByteWriter signedVarint(long value) {
        return varint(value << 1 ^ value >> 63);
    }

    /** A constant by its ordinal, in one byte. New constants go to the end of their enum. */
    public final ByteWriter constant(Enum<?> value) {
        return u8(value.ordinal());
    }

    /** Length in four bytes, then the bytes. */
    public final ByteWriter bytes(byte[] value) {
        return i32(value.length).raw(value);
    }

    /** Length as a variable-length number, then the bytes. */
    public final ByteWriter varBytes(byte[] value) {
        return varint(value.length).raw(value);
    }

    /** The bytes alone; the reader has to know how many. */
    public final ByteWriter raw(byte[] value) {
        int at = advance(value.length);
        if (isCounting) {
            omittedBytes += DeclaredLength.omitted(value);
        } else {
            System.arraycopy(value, 0, buffer, at, value.length);
        }
        return this;
    }

    /**
     * What {@code content} writes, with its length in four bytes before it. A counting writer does
     * not ask it.
     *
     * @param size exactly what {@code content} writes
     */
    public final ByteWriter sized(int size, Consumer<ByteWriter> content) {
        i32(size);
        int start = length;
        if (isCounting) {
            advance(size);
        } else {
            content.accept(this);
        }
        if (length - start != size) {
            throw new IllegalArgumentException(
                    "content of " + (length - start) + " bytes, announced were " + size);
        }
        return this;
    }

    /** Text as {@link #varBytes} of its UTF-8; a lone surrogate becomes a question mark. */
    public final ByteWriter text(String value) {
        return varBytes(value.getBytes(StandardCharsets.UTF_8));
    }

    public final ByteWriter key(Key key) {
        return bytes(key.bytes());
    }

    public final ByteWriter varKey(Key key) {
        return varBytes(key.bytes());
    }

    public final ByteWriter span(Span span) {
        return key(span.start()).key(span.end());
    }

    public final ByteWriter varSpan(Span span) {
        return varKey(span.start()).varKey(span.end());
    }

    /** The number of elements as a {@link #varint}, then what {@code write} writes for each. */
    public final <T> ByteWriter list(Collection<T> elements, Consumer<? super T> write) {
        varint(elements.size());
        elements.forEach(write);
        return this;
    }

    public final ByteWriter timestamp(Timestamp timestamp) {
        return i64(timestamp.wallNanos()).i32(timestamp.logical());
    }

    public final ByteWriter clusterVersion(ClusterVersion version) {
        return varint(version.year()).varint(version.release());
    }

    /**
     * Begins a section; what is written until {@link #endSection} has its length before it.
     * Sections nest.
     *
     * @return to hand to {@link #endSection}
     */
    public final int beginSection() {
        return length;
    }

    /** Ends the section begun at {@code start} and puts its length before it. */
    public final ByteWriter endSection(int start) {
        int size = length - start;
        int prefix = varintBytes(size);
        advance(prefix);
        if (!isCounting) {
            System.arraycopy(buffer, start, buffer, start + prefix, size);
            putVarint(start, size);
        }
        return this;
    }

    /** A copy of what was written so far. */
    public final byte[] toBytes() {
        if (isCounting) {
            throw new IllegalStateException("a counting writer keeps no bytes");
        }
        return Arrays.copyOf(buffer, length);
    }
}
