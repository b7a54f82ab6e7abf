package io.biplane.sql.types.enums;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.ArrayKind;
import io.biplane.sql.types.style.Utf8;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** One version of an enum. All versions of an enum are equal. */
public final class EnumKind extends Kind {
    /** Above the oids of tables and below those of databases. */
    private static final int FIRST_ARRAY_OID = 500_000_000;

    private final long id;
    private final String schema;
    private final List<EnumValue> values;
    private final TreeMap<String, EnumValue> byLabel = new TreeMap<>();

    /** @param id of its descriptor */
    public EnumKind(long id, String schema, String name, List<EnumValue> values) {
        super(
                new Entry(
                        name, FIRST_USER_OID + (int) id, FIRST_ARRAY_OID + (int) id, Category.USER),
                EnumValue.class);
        this.id = id;
        this.schema = schema;
        this.values = values.stream()
                .sorted(Comparator.comparingDouble(EnumValue::order))
                .toList();
        values.forEach(value -> byLabel.put(value.label(), value));
    }

    /** The enum that {@code kind} is, or is an array of. */
    public static Optional<EnumKind> within(Kind kind) {
        return kind.element().orElse(kind) instanceof EnumKind found
                ? Optional.of(found)
                : Optional.empty();
    }

    /** A name in quotes, unless it is a word in lower case. */
    public static String quoted(String name) {
        return name.matches("[a-z_][a-z_0-9$]*") ? name : '"' + name.replace("\"", "\"\"") + '"';
    }

    public long id() {
        return id;
    }

    public String schema() {
        return schema;
    }

    /** In their order. */
    public List<EnumValue> values() {
        return values;
    }

    public Optional<EnumValue> value(String label) {
        return Optional.ofNullable(byLabel.get(label));
    }

    public Kind array() {
        return new ArrayKind(this);
    }

    public EnumKind with(long newId, List<EnumValue> newValues) {
        return new EnumKind(newId, schema, sqlName(), newValues);
    }

    @Override
    public String standardName() {
        return schema.equals("public") ? quoted(sqlName()) : describe(0, 0);
    }

    @Override
    public String describe(int width, int scale) {
        return quoted(schema) + "." + quoted(sqlName());
    }

    @Override
    public Object parse(String text) {
        return value(text)
                .orElseThrow(() -> new SqlException(
                        SqlState.INVALID_TEXT_REPRESENTATION,
                        "invalid input value for enum " + standardName() + ": \"" + text + "\""));
    }

    @Override
    public Object toJava(Object value) {
        return format(value);
    }

    @Override
    public byte[] toBinary(Object value) {
        return format(value).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        return parse(Utf8.decode(bytes));
    }

    /** The label may be newer than the statement's description; {@link #fit} looks it up. */
    @Override
    public Object fromParameter(byte[] bytes) {
        return new EnumValue(Double.NaN, Utf8.decode(bytes));
    }

    @Override
    public boolean isFitted(SqlType type) {
        return true;
    }

    @Override
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        return Double.isNaN(((EnumValue) value).order()) ? parse(format(value)) : value;
    }

    @Override
    public int compare(Object left, Object right) {
        return Double.compare(((EnumValue) left).order(), ((EnumValue) right).order());
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        writer.float8(((EnumValue) value).order()).bytes(toBinary(value));
    }

    @Override
    public Object readKey(KeyReader reader) {
        return new EnumValue(reader.float8(), new String(reader.bytes(), StandardCharsets.UTF_8));
    }
}
