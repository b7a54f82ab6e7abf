package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

/** What a descriptor says beyond columns, indexes and constraints. It refers to columns by id. */
@NullMarked
public record ObjectInfo() {
    public static final ObjectInfo NONE = new ObjectInfo();

    public byte[] encode() {
        return new byte[0];
    }

    public static ObjectInfo decode(byte[] bytes) {
        return NONE;
    }
}
