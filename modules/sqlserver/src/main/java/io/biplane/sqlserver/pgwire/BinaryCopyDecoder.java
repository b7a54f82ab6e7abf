package io.biplane.sqlserver.pgwire;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.style.TextStyle;
import io.biplane.sqlserver.pgwire.message.ClientStream;

import org.jspecify.annotations.NullMarked;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Source: PostgreSQL 15 manual, "COPY", "Binary Format". */
@NullMarked
final class BinaryCopyDecoder implements CopyDecoder {
    /** The signature, no flags, and no header extension, which CockroachDB refuses too. */
    private static final byte[] HEADER =
            "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);

    private enum Part {
        HEADER,
        FIELD_COUNT,
        LENGTH,
        VALUE,
        AFTER_TRAILER
    }

    private final List<ResultColumn> columns;
    private final TextStyle style;
    private final List<Object> row = new ArrayList<>();

    /** The part that comes next, its length in bytes, and the bytes of it that have come. */
    private Part part = Part.HEADER;

    private int length = HEADER.length;
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();

    BinaryCopyDecoder(List<ResultColumn> columns, TextStyle style) {
        this.columns = columns;
        this.style = style;
    }

    @Override
    public void read(byte[] bytes, Consumer<List<Object>> rows) {
        int at = 0;
        while (length - received.size() <= bytes.length - at) {
            int count = length - received.size();
            received.write(bytes, at, count);
            at += count;
            ByteBuffer whole = ByteBuffer.wrap(received.toByteArray());
            received.reset();
            take(whole, rows);
        }
        received.write(bytes, at, bytes.length - at);
    }

    private void take(ByteBuffer bytes, Consumer<List<Object>> rows) {
        switch (part) {
            case HEADER -> {
                require(Arrays.equals(bytes.array(), HEADER), "COPY file signature not recognized");
                expect(Part.FIELD_COUNT, Short.BYTES);
            }
            case FIELD_COUNT -> {
                int count = bytes.getShort();
                require(
                        count == -1 || count == columns.size(),
                        "row field count is " + count + ", expected " + columns.size());
                expect(
                        count == -1 ? Part.AFTER_TRAILER : Part.LENGTH,
                        count == -1 ? 1 : Integer.BYTES);
            }
            case LENGTH -> {
                int size = bytes.getInt();
                require(size >= -1 && size <= ClientStream.MESSAGE_BYTES_MAX, "invalid field size");
                if (size == -1) {
                    add(Null.NULL, rows);
                } else {
                    expect(Part.VALUE, size);
                }
            }
            case VALUE ->
                add(
                        ParameterDecoder.value(
                                columns.get(row.size()).type().kind(), bytes.array(), true, style),
                        rows);
            case AFTER_TRAILER -> require(false, "received copy data after EOF marker");
        }
    }

    private void add(Object value, Consumer<List<Object>> rows) {
        row.add(value);
        if (row.size() < columns.size()) {
            expect(Part.LENGTH, Integer.BYTES);
        } else {
            rows.accept(List.copyOf(row));
            row.clear();
            expect(Part.FIELD_COUNT, Short.BYTES);
        }
    }

    private void expect(Part next, int bytes) {
        part = next;
        length = bytes;
    }

    /** The trailer is optional: pgx sends none. */
    @Override
    public void end(Consumer<List<Object>> rows) {
        require(
                part == Part.AFTER_TRAILER || (part == Part.FIELD_COUNT && received.size() == 0),
                "unexpected EOF in COPY data");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new SqlException(SqlState.BAD_COPY_FILE_FORMAT, message);
        }
    }
}
