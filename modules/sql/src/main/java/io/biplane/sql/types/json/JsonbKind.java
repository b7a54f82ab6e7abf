package io.biplane.sql.types.json;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.style.Utf8;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** JSONB; JSON is another name for it, as in CockroachDB. */
public final class JsonbKind extends Kind {
    public static final JsonbKind JSONB = new JsonbKind();

    /** First byte on the wire. Source: {@code jsonb_send}. */
    private static final int VERSION = 1;

    private JsonbKind() {
        super(new Entry("jsonb", 3802, 3807, Category.USER), Json.class);
    }

    @Override
    public List<String> aliases() {
        return List.of("json");
    }

    @Override
    public Object parse(String text) {
        return JsonReader.read(text);
    }

    @Override
    public String format(Object value) {
        return JsonWriter.write((Json) value);
    }

    @Override
    public byte[] toBinary(Object value) {
        byte[] text = format(value).getBytes(StandardCharsets.UTF_8);
        byte[] bytes = new byte[text.length + 1];
        bytes[0] = VERSION;
        System.arraycopy(text, 0, bytes, 1, text.length);
        return bytes;
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        if (bytes.length == 0 || bytes[0] != VERSION) {
            throw DataErrors.invalidBinary("jsonb");
        }
        byte[] text = Arrays.copyOfRange(bytes, 1, bytes.length);
        return parse(Utf8.decode(text));
    }

    /** Of a number or a truth value; 22023 for anything else. */
    @Override
    public List<Conversion> conversions() {
        List<Conversion> all = new ArrayList<>();
        all.add(new Conversion(this, BOOL, Conversion.Context.EXPLICIT, value -> {
            if (value instanceof Json.Truth truth) {
                return truth.value() ? Boolean.TRUE : Boolean.FALSE;
            }
            throw cannotCast(BOOL);
        }));
        for (Kind number : List.of(DECIMAL, INT8, INT4, INT2, FLOAT8, FLOAT4)) {
            all.add(new Conversion(this, number, Conversion.Context.EXPLICIT, value -> {
                if (value instanceof Json.Number found) {
                    BigDecimal rounded = number.valueClass() == Long.class
                            ? found.value().setScale(0, RoundingMode.HALF_UP)
                            : found.value();
                    return number.parse(rounded.toPlainString());
                }
                throw cannotCast(number);
            }));
        }
        return all;
    }

    private static SqlException cannotCast(Kind to) {
        return new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "cannot cast this jsonb value to type " + to.standardName());
    }

    @Override
    public int compare(Object left, Object right) {
        return ((Json) left).compareTo((Json) right);
    }

    @Override
    public boolean hasCompositeKey() {
        return true;
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        JsonKeys.write(writer, (Json) value);
    }

    @Override
    public Object readKey(KeyReader reader) {
        return JsonKeys.read(reader);
    }

    @Override
    public void writeValue(KeyWriter writer, Object value) {
        writer.bytes(format(value).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Object readValue(KeyReader reader) {
        return parse(new String(reader.bytes(), StandardCharsets.UTF_8));
    }

    @Override
    public String toJava(Object value) {
        return format(value);
    }
}
