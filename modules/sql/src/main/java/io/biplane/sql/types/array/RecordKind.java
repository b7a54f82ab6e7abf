package io.biplane.sql.types.array;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.style.TextStyle;

import org.jspecify.annotations.NullMarked;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/**
 * Rows as values, such as {@code (1, 'a')}. Each {@link RecordValue} carries the kinds of its
 * fields.
 */
@NullMarked
public final class RecordKind extends Kind {
    public static final RecordKind RECORD = new RecordKind();

    private RecordKind() {
        super(new Entry("record", 2249, 0, Category.USER), RecordValue.class);
    }

    /**
     * Only the rows of {@code _pg_expandarray} have named fields: a number from an array, and its
     * place.
     */
    @Override
    public List<String> fields() {
        return List.of("x", "n");
    }

    @Override
    public Object parse(String text) {
        throw DataErrors.invalidText("record", text);
    }

    @Override
    public String format(Object value) {
        return text((RecordValue) value, Kind::format);
    }

    @Override
    public String format(Object value, TextStyle style) {
        return text((RecordValue) value, (kind, field) -> kind.format(field, style));
    }

    /** {@code (7,,"a b")}; a NULL is nothing. Source: PostgreSQL 15 manual §8.16.6. */
    private static String text(RecordValue row, BiFunction<Kind, Object, String> format) {
        StringJoiner text = new StringJoiner(",", "(", ")");
        for (int i = 0; i < row.fields().size(); i++) {
            Object field = row.fields().get(i);
            text.add(field == Null.NULL ? "" : quoted(format.apply(row.kinds().get(i), field)));
        }
        return text.toString();
    }

    private static String quoted(String text) {
        boolean isPlain = !text.isEmpty()
                && text.chars().noneMatch(c -> "(),\"\\ \t\n\013\f\r".indexOf(c) >= 0);
        return isPlain ? text : '"' + text.replace("\\", "\\\\").replace("\"", "\"\"") + '"';
    }

    @Override
    public boolean isStyled() {
        return true;
    }

    @Override
    public boolean isReadByStyle() {
        return false;
    }

    /** A list, in which NULL is null. */
    @Override
    public Object toJava(Object value) {
        RecordValue row = (RecordValue) value;
        return IntStream.range(0, row.fields().size())
                .mapToObj(i -> row.fields().get(i) == Null.NULL
                        ? null
                        : row.kinds().get(i).toJava(row.fields().get(i)))
                .toList();
    }

    /** Each field with its type and length. Source: {@code record_send}. */
    @Override
    public byte[] toBinary(Object value) {
        RecordValue row = (RecordValue) value;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(INT4.toBinary((long) row.fields().size()));
        for (int i = 0; i < row.fields().size(); i++) {
            Object field = row.fields().get(i);
            byte[] content =
                    field == Null.NULL ? new byte[0] : row.kinds().get(i).toBinary(field);
            bytes.writeBytes(INT4.toBinary((long) row.kinds().get(i).oid()));
            bytes.writeBytes(INT4.toBinary(field == Null.NULL ? -1L : content.length));
            bytes.writeBytes(content);
        }
        return bytes.toByteArray();
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        throw DataErrors.invalidBinary("record");
    }

    /** By the first fields that differ, with NULL first; 42804 for rows of different types. */
    @Override
    public int compare(Object left, Object right) {
        RecordValue a = (RecordValue) left;
        RecordValue b = (RecordValue) right;
        if (a.fields().size() != b.fields().size()) {
            throw new SqlException(
                    SqlState.DATATYPE_MISMATCH,
                    "cannot compare record types with different numbers of columns");
        }
        for (int i = 0; i < a.fields().size(); i++) {
            Object one = a.fields().get(i);
            Object other = b.fields().get(i);
            int order = one == Null.NULL || other == Null.NULL
                    ? Boolean.compare(one != Null.NULL, other != Null.NULL)
                    : common(a, b, i).compare(one, other);
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private static Kind common(RecordValue a, RecordValue b, int field) {
        Kind one = a.kinds().get(field);
        Kind other = b.kinds().get(field);
        if (!one.general().equals(other.general())) {
            throw new SqlException(
                    SqlState.DATATYPE_MISMATCH,
                    "cannot compare dissimilar column types " + one.sqlName() + " and "
                            + other.sqlName() + " at record column " + (field + 1));
        }
        return one;
    }

    @Override
    public boolean hasEqualVariants() {
        return true;
    }

    @Override
    public boolean isIndexable() {
        return false;
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        throw notStored();
    }

    @Override
    public Object readKey(KeyReader reader) {
        throw notStored();
    }

    private static SqlException notStored() {
        return SqlError.of(
                        SqlState.INVALID_TABLE_DEFINITION,
                        "a column cannot have the pseudo-type record")
                .hint("Store each field in a column of its own.")
                .toException();
    }
}
