package io.biplane.sql.types.array;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.Null;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;

/**
 * A row as a value. There is one sort of rows that are such: a number out of an array, and its
 * place, which drivers ask PostgreSQL's {@code _pg_expandarray} for.
 */
public final class RecordKind extends ElementsKind {
    /** Names of the elements, in their order. */
    private static final List<String> FIELDS = List.of("x", "n");

    public static final RecordKind RECORD = new RecordKind();

    private RecordKind() {
        super(new Entry("record", 2249, 0, Category.USER), INT8, 1);
    }

    @Override
    public List<String> fields() {
        return FIELDS;
    }

    @Override
    public Object parse(String text) {
        throw DataErrors.invalidText("record", text);
    }

    /** {@code (7,1)}; a NULL is nothing. */
    @Override
    public String format(Object value) {
        StringJoiner text = new StringJoiner(",", "(", ")");
        for (Object item : ((SqlArray) value).elements()) {
            text.add(item == Null.NULL ? "" : item.toString());
        }
        return text.toString();
    }

    /** Each with its type and length. Source: {@code record_send}. */
    @Override
    public byte[] toBinary(Object value) {
        List<Object> items = ((SqlArray) value).elements();
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES + 2 * items.size() * Long.BYTES)
                .putInt(items.size());
        for (Object item : items) {
            bytes.putInt(INT8.oid()).putInt(item == Null.NULL ? -1 : Long.BYTES);
            if (item != Null.NULL) {
                bytes.putLong((Long) item);
            }
        }
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        throw DataErrors.invalidBinary("record");
    }

    @Override
    public Object fromParameter(byte[] bytes) {
        return fromBinary(bytes);
    }
}
