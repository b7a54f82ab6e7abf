package io.biplane.sql.types.json;

import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.style.Utf8;

import org.jspecify.annotations.NullMarked;

import java.nio.charset.StandardCharsets;

/**
 * JSON, as which clients send parameters. Its values are JSONB; no column and no expression has it.
 * Its binary format is its text, without the version byte of JSONB.
 */
@NullMarked
public final class JsonKind extends Kind {
    public static final JsonKind JSON = new JsonKind();

    private JsonKind() {
        super(new Entry("json", 114, 199, Category.USER), Json.class);
    }

    @Override
    public Object parse(String text) {
        return JsonbKind.JSONB.parse(text);
    }

    @Override
    public byte[] toBinary(Object value) {
        return JsonbKind.JSONB.format(value).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        return parse(Utf8.decode(bytes));
    }

    @Override
    public int compare(Object left, Object right) {
        return JsonbKind.JSONB.compare(left, right);
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        JsonbKind.JSONB.writeKey(writer, value);
    }

    @Override
    public Object readKey(KeyReader reader) {
        return JsonbKind.JSONB.readKey(reader);
    }
}
