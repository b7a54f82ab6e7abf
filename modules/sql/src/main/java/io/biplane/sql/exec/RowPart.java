package io.biplane.sql.exec;

import io.biplane.base.key.Key;

import org.jspecify.annotations.NullMarked;

/** Some column families of a table's rows, which are locked and written without the others. */
@NullMarked
public interface RowPart {
    /** The highest bit of {@link #bits} is the adapter's own. */
    int FAMILIES_MAX = Long.SIZE - 1;

    /** Whether a key is that of one of the table's rows. */
    boolean isOf(Key key);

    /** A bit for each of the families. */
    long bits();

    /** The stored row {@code onto}, with these families as they are in {@code from}. */
    byte[] copy(Key key, byte[] from, byte[] onto);
}
