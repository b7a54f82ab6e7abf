package io.biplane.sql.error;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;

import org.jspecify.annotations.NullMarked;

/** An error as messages between hosts carry it. */
@NullMarked
public final class ErrorCodec {
    /** Source: PostgreSQL, appendix A: all codes are five characters long. */
    private static final int SQLSTATE_BYTES = 5;

    private ErrorCodec() {}

    public static void write(ByteWriter out, SqlError error) {
        out.text(error.code())
                .text(error.message())
                .varint(error.position())
                .text(error.hint())
                .text(error.detail());
    }

    public static SqlError read(ByteReader in) {
        String code = in.text(SQLSTATE_BYTES);
        SqlState state = SqlState.of(code)
                .orElseThrow(
                        () -> new CorruptDataException(Reason.MALFORMED, "no SQLSTATE " + code));
        return SqlError.of(state, in.text()).at(in.varint32()).hint(in.text()).detail(in.text());
    }
}
