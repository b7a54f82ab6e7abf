package io.biplane.sql.types.registry;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;

import java.nio.ByteBuffer;

/**
 * FLOAT4, as which clients send parameters. Its values are the FLOAT8 that they equal; no column
 * and no expression has it. Source: PostgreSQL's {@code float4in} and {@code float4recv}.
 */
final class RealKind extends Kind {
    RealKind() {
        super(new Entry("float4", 700, 1021, Category.NUMERIC), Double.class);
    }

    /** Rounded once, from the text: by way of a FLOAT8 it would be rounded twice. */
    @Override
    public Object parse(String text) {
        double wide = (Double) FLOAT8.parse(text);
        if (text.chars().noneMatch(Character::isDigit)) {
            return wide;
        }
        float narrow = Float.parseFloat(text.strip());
        if (Float.isInfinite(narrow) || narrow == 0 && wide != 0) {
            throw DataErrors.outOfRange(sqlName());
        }
        return (double) narrow;
    }

    @Override
    public byte[] toBinary(Object value) {
        return ByteBuffer.allocate(Float.BYTES)
                .putFloat(((Double) value).floatValue())
                .array();
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        if (bytes.length != Float.BYTES) {
            throw DataErrors.invalidBinary(sqlName());
        }
        return (double) ByteBuffer.wrap(bytes).getFloat();
    }

    @Override
    public int compare(Object left, Object right) {
        return FLOAT8.compare(left, right);
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        FLOAT8.writeKey(writer, value);
    }

    @Override
    public Object readKey(KeyReader reader) {
        return FLOAT8.readKey(reader);
    }
}
