package io.biplane.base.key;

import org.jspecify.annotations.NullMarked;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The keys of padding: pairs that give an index its declared size and belong to no row. Scans skip
 * them. Whatever copies a span, such as a snapshot, an export or a rangefeed, includes them.
 *
 * <pre>
 *   a key or prefix in the index | mark | group (12 bits) | number in the group (20 bits)
 * </pre>
 *
 * <p>A group is what one range holds at the start. Its number is unique in its table.
 */
@NullMarked
public final class Padding {
    /** No encoded string contains 00 02, and no other key column is this long. */
    private static final byte[] MARK =
            "\377\0\2declared size".getBytes(StandardCharsets.ISO_8859_1);

    /** The keys of tables begin no lower. An addressing record may end in a key of padding. */
    private static final int TABLES_FIRST_BYTE = 0x80;

    private static final int SUFFIX_BYTES = MARK.length + Integer.BYTES;
    private static final int NUMBER_BITS = 20;

    private Padding() {}

    public static Key key(Key anchor, int group, int number) {
        return anchor.append(ByteBuffer.allocate(SUFFIX_BYTES)
                .put(MARK)
                .putInt(group << NUMBER_BITS | number)
                .array());
    }

    public static boolean isKey(Key key) {
        int from = key.length() - SUFFIX_BYTES;
        return from > 0
                && (key.bytes()[0] & 0xff) >= TABLES_FIRST_BYTE
                && key.bytes()[from] == MARK[0]
                && Arrays.equals(key.bytes(), from, from + MARK.length, MARK, 0, MARK.length);
    }

    public static Key anchor(Key padding) {
        return Key.wrap(Arrays.copyOf(padding.bytes(), padding.length() - SUFFIX_BYTES));
    }

    public static int group(Key padding) {
        return place(padding) >>> NUMBER_BITS;
    }

    public static int number(Key padding) {
        return place(padding) & ((1 << NUMBER_BITS) - 1);
    }

    private static int place(Key padding) {
        return ByteBuffer.wrap(padding.bytes()).getInt(padding.length() - Integer.BYTES);
    }
}
