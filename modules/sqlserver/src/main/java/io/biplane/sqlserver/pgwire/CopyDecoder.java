package io.biplane.sqlserver.pgwire;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.Consumer;

/** Turns the bytes of a COPY from the client, which may be cut anywhere, into rows of values. */
@NullMarked
interface CopyDecoder {
    /** Passes on the rows that these bytes complete; fails with 22P04 and what the types refuse. */
    void read(byte[] bytes, Consumer<List<Object>> rows);

    /** The client has sent all. */
    void end(Consumer<List<Object>> rows);

    /** Of the formats text and CSV. */
    record Text(CopyReader reader, CopyRows table) implements CopyDecoder {
        @Override
        public void read(byte[] bytes, Consumer<List<Object>> rows) {
            reader.read(bytes, row -> rows.accept(table.values(row, reader)));
        }

        @Override
        public void end(Consumer<List<Object>> rows) {
            reader.end(row -> rows.accept(table.values(row, reader)));
        }
    }
}
