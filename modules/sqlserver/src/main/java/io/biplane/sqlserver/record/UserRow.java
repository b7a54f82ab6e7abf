package io.biplane.sqlserver.record;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** The value of a row of {@code system.users}. Its fields are those of {@link UserRecord}. */
@NullMarked
public record UserRow(String credential, String id) {
    private static final int FORMAT = 1;

    public byte[] encode() {
        return RowCodec.encode(FORMAT, List.of(credential, id));
    }

    /** Reads a row. That of root, which is never dropped, may have no id. */
    public static UserRow decode(byte[] value) {
        List<String> cells = RowCodec.decode(value, FORMAT);
        return new UserRow(cells.get(0), cells.size() > 1 ? cells.get(1) : "");
    }
}
