package io.biplane.sql.types.enums;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.Utf8;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.TreeMap;

/** The kind of one version of an enum. */
final class EnumKind extends Kind {
    /** Above the oids of tables and below those of databases. */
    private static final int FIRST_ARRAY_OID = 500_000_000;

    private final EnumType definition;
    private final TreeMap<String, EnumValue> byLabel = new TreeMap<>();

    EnumKind(EnumType definition) {
        super(
                new Entry(
                        definition.name(),
                        FIRST_USER_OID + (int) definition.id(),
                        FIRST_ARRAY_OID + (int) definition.id(),
                        Category.USER),
                EnumValue.class);
        this.definition = definition;
        definition.values().forEach(value -> byLabel.put(value.label(), value));
    }

    EnumType definition() {
        return definition;
    }

    @Override
    public String standardName() {
        return definition.schema().equals("public") ? EnumType.quoted(sqlName()) : describe(0, 0);
    }

    @Override
    public String describe(int width, int scale) {
        return EnumType.quoted(definition.schema()) + "." + EnumType.quoted(sqlName());
    }

    @Override
    public Object parse(String text) {
        return Optional.ofNullable(byLabel.get(text))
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
        EnumValue typed = (EnumValue) value;
        writer.float8(typed.order())
                .bytes(definition.storedLabel(typed).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Object readKey(KeyReader reader) {
        EnumValue stored =
                new EnumValue(reader.float8(), new String(reader.bytes(), StandardCharsets.UTF_8));
        return definition.storedLabels().containsKey(stored.order())
                ? definition.at(stored.order()).orElseThrow()
                : stored;
    }
}
