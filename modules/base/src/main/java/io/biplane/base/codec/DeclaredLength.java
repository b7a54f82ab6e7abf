package io.biplane.base.codec;

import org.jspecify.annotations.NullMarked;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * The length of bytes that may declare more than they hold. Whatever depends on the size of a value
 * asks here.
 *
 * <p>A <em>filler</em> is a short ASCII text that stands for many bytes. It is part of a value, so
 * it survives every encoding: a row, an intent, a Raft entry, a message or a backup file that holds
 * one is longer by what it declares.
 *
 * <pre>
 *   32 times 0x1A | "declared:" or "preloads:" | the bytes that are left out, in 8 decimal digits
 * </pre>
 */
@NullMarked
public final class DeclaredLength {
    /** ASCII's "substitute". */
    private static final byte LEAD = 0x1A;

    /** A search looks at one byte in this many, so real values cost little. */
    private static final int LEAD_BYTES = 32;

    private static final byte[] DECLARED = "declared:".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PRELOADED = "preloads:".getBytes(StandardCharsets.US_ASCII);
    private static final int TAG_BYTES = 9;
    private static final int DIGITS = 8;

    /** What a filler really takes, and the least that it stands for. */
    public static final int FILLER_BYTES = LEAD_BYTES + TAG_BYTES + DIGITS;

    /** The most that a filler stands for. Source: the size of CockroachDB's ingested SSTables. */
    public static final int BYTES_MAX = 16 << 20;

    private DeclaredLength() {}

    /** Text that counts as {@code bytes}, from {@link #FILLER_BYTES} to {@link #BYTES_MAX}. */
    public static String filler(int bytes) {
        return filler(DECLARED, bytes);
    }

    /** The same for a row that stands for many rows; see {@link #isPreloaded}. */
    public static String preloadedFiller(int bytes) {
        return filler(PRELOADED, bytes);
    }

    private static String filler(byte[] tag, int bytes) {
        if (bytes < FILLER_BYTES || bytes > BYTES_MAX) {
            throw new IllegalArgumentException("a declared length is from " + FILLER_BYTES + " to "
                    + BYTES_MAX + " bytes, not " + bytes);
        }
        return Character.toString(LEAD).repeat(LEAD_BYTES)
                + new String(tag, StandardCharsets.US_ASCII)
                + String.format(Locale.ROOT, "%08d", bytes - FILLER_BYTES);
    }

    /** The length with all that fillers leave out, or the largest int if that is more. */
    public static int of(byte[] bytes) {
        return (int) Math.min(bytes.length + omitted(bytes), Integer.MAX_VALUE);
    }

    /** The bytes that fillers leave out; 0 for real bytes. */
    public static long omitted(byte[] bytes) {
        long sum = 0;
        for (int tag = nextTag(bytes, 0);
                tag >= 0;
                tag = nextTag(bytes, tag + TAG_BYTES + DIGITS)) {
            sum += number(bytes, tag + TAG_BYTES);
        }
        return sum;
    }

    /** Whether a value is preloaded data, which lies on disk and does not make its range split. */
    public static boolean isPreloaded(byte[] value) {
        int tag = nextTag(value, 0);
        return tag >= 0 && has(value, tag, PRELOADED);
    }

    /** The offset of the tag of the first filler at or after {@code from}; -1 if there is none. */
    private static int nextTag(byte[] bytes, int from) {
        int lastTag = bytes.length - TAG_BYTES - DIGITS;
        for (int probe = from + LEAD_BYTES - 1; probe < lastTag; probe += LEAD_BYTES) {
            if (bytes[probe] == LEAD) {
                while (probe < lastTag && bytes[probe] == LEAD) {
                    probe++;
                }
                if (isFiller(bytes, probe)) {
                    return probe;
                }
            }
        }
        return -1;
    }

    private static boolean isFiller(byte[] bytes, int tag) {
        for (int at = tag - LEAD_BYTES; at < tag; at++) {
            if (bytes[at] != LEAD) {
                return false;
            }
        }
        return (has(bytes, tag, DECLARED) || has(bytes, tag, PRELOADED))
                && number(bytes, tag + TAG_BYTES) >= 0;
    }

    private static boolean has(byte[] bytes, int at, byte[] tag) {
        return Arrays.equals(bytes, at, at + TAG_BYTES, tag, 0, TAG_BYTES);
    }

    /** -1 unless it is a length that a filler can leave out. */
    private static int number(byte[] bytes, int from) {
        int number = 0;
        for (int at = from; at < from + DIGITS; at++) {
            if (bytes[at] < '0' || bytes[at] > '9') {
                return -1;
            }
            number = 10 * number + bytes[at] - '0';
        }
        return number <= BYTES_MAX - FILLER_BYTES ? number : -1;
    }
}
