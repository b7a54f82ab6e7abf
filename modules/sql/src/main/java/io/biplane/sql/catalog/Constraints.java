package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

/** The CHECK and foreign key constraints of a table. They refer to columns by id. */
@NullMarked
public record Constraints() {
    public static final Constraints NONE = new Constraints();

    public byte[] encode() {
        return new byte[0];
    }

    public static Constraints decode(byte[] bytes) {
        return NONE;
    }
}
