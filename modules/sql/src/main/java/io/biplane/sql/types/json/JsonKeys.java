package io.biplane.sql.types.json;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;

import org.jspecify.annotations.NullMarked;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * JSON values in index keys, whose bytes sort as {@link Json#compareTo} does: the rank, then the
 * size of an array or object, then the contents. Numbers lose their scale.
 */
@NullMarked
final class JsonKeys {
    private JsonKeys() {}

    static void write(KeyWriter out, Json json) {
        out.uvarint(json.rank());
        switch (json) {
            case Json.Absent _ -> {}
            case Json.Text(String text) -> out.bytes(text.getBytes(StandardCharsets.UTF_8));
            case Json.Number(BigDecimal number) -> out.decimal(number);
            case Json.Truth(boolean isTrue) -> out.uvarint(isTrue ? 1 : 0);
            case Json.Array(List<Json> elements) -> {
                out.uvarint(elements.size());
                elements.forEach(element -> write(out, element));
            }
            case Json.Members object -> {
                out.uvarint(object.members().size());
                object.members().forEach((name, value) -> {
                    byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
                    write(out.uvarint(bytes.length).bytes(bytes), value);
                });
            }
        }
    }

    static Json read(KeyReader in) {
        return switch ((int) in.varint()) {
            case 0 -> Json.Absent.NULL;
            case 1 -> new Json.Text(text(in));
            case 2 -> new Json.Number((BigDecimal) in.decimal());
            case 3 -> new Json.Truth(in.varint() != 0);
            case 4 -> {
                List<Json> elements = new ArrayList<>();
                for (long left = in.varint(); left > 0; left--) {
                    elements.add(read(in));
                }
                yield new Json.Array(elements);
            }
            case 5 -> {
                TreeMap<String, Json> members = new TreeMap<>(Json.KEYS);
                for (long left = in.varint(); left > 0; left--) {
                    long _ = in.varint(); // the name's length, which only orders
                    members.put(text(in), read(in));
                }
                yield new Json.Members(members);
            }
            default -> throw new SqlException(SqlState.DATA_CORRUPTED, "malformed key");
        };
    }

    private static String text(KeyReader in) {
        return new String(in.bytes(), StandardCharsets.UTF_8);
    }
}
