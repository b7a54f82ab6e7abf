package io.biplane.sqlserver.wire;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.codec.ValueCodec;
import io.biplane.sql.error.ErrorCodec;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.session.Row;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.KindCodec;

import java.util.List;
import java.util.Optional;

/**
 * Bytes of how a statement ended: columns, rows, tag, error, and what it cost. What is known on the
 * gateway only, such as a column's origin, stays there.
 */
final class ResultCodec {
    /** An empty name, a type's id, width and scale. */
    private static final int COLUMN_BYTES_MIN = 4;

    private ResultCodec() {}

    static void write(ByteWriter out, StatementResult result) {
        out.list(result.columns(), column -> {
            KindCodec.write(out.text(column.name()), column.type().kind());
            out.varint(column.type().width()).varint(column.type().scale());
        });
        out.list(result.rows(), row -> {
            out.varint(row.size());
            for (int i = 0; i < row.size(); i++) {
                ValueCodec.write(out, row.value(i));
            }
        });
        out.text(result.commandTag()).bool(result.error().isPresent());
        result.error().ifPresent(error -> ErrorCodec.write(out, error));
        for (long count : result.work().counts()) {
            out.varint(count);
        }
    }

    static StatementResult read(ByteReader in) {
        List<ResultColumn> columns =
                in.list(COLUMN_BYTES_MIN, () -> new ResultColumn(in.text(), readType(in)));
        List<Row> rows = in.list(() -> Row.of(ValueCodec.readAll(in).toArray()));
        String tag = in.text();
        Optional<SqlError> error = in.bool() ? Optional.of(ErrorCodec.read(in)) : Optional.empty();
        long[] counts = new WorkCounters().counts();
        for (int i = 0; i < counts.length; i++) {
            counts[i] = in.varint();
        }
        return new StatementResult(columns, rows, tag, error, WorkCounters.of(counts));
    }

    private static SqlType readType(ByteReader in) {
        return new SqlType(KindCodec.read(in), in.varint32(), in.varint32());
    }
}
