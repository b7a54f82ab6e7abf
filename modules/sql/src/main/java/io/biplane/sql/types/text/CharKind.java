package io.biplane.sql.types.text;

import static io.biplane.sql.types.Conversion.Context.ASSIGNMENT;
import static io.biplane.sql.types.Conversion.Context.IMPLICIT;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.style.Utf8;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** CHAR(n): text of exactly n characters, filled up with blanks. Without a width it is not. */
public final class CharKind extends Kind {
    public static final CharKind CHAR = new CharKind();

    private CharKind() {
        super(new Entry("char", 1042, 1014, Category.STRING), PaddedText.class);
    }

    @Override
    public String standardName() {
        return "character";
    }

    @Override
    public List<String> aliases() {
        return List.of("bpchar");
    }

    @Override
    public Object parse(String text) {
        return new PaddedText(text);
    }

    /** Blanks at the end are lost. Source: PostgreSQL 15 manual §8.3. */
    @Override
    public String toText(Object value) {
        return ((PaddedText) value).stripped();
    }

    @Override
    public byte[] toBinary(Object value) {
        return ((PaddedText) value).whole().getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        return new PaddedText(Utf8.decode(bytes));
    }

    @Override
    public int compare(Object left, Object right) {
        return Datums.compareText(((PaddedText) left).stripped(), ((PaddedText) right).stripped());
    }

    /** Keys have no blanks at the end. */
    @Override
    public boolean hasCompositeKey() {
        return true;
    }

    @Override
    public void writeKey(KeyWriter writer, Object value) {
        writer.bytes(((PaddedText) value).stripped().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Object readKey(KeyReader reader) {
        return fromBinary(reader.bytes());
    }

    @Override
    public void writeValue(KeyWriter writer, Object value) {
        writer.bytes(toBinary(value));
    }

    @Override
    public Optional<SqlType> withModifiers(List<Integer> modifiers) {
        return modifiers.size() == 1 && modifiers.get(0) > 0
                ? Optional.of(new SqlType(this, modifiers.get(0), 0))
                : Optional.empty();
    }

    /** Blanks beyond the width are cut off without a word. */
    @Override
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        String text = ((PaddedText) value).whole();
        int length = text.codePointCount(0, text.length());
        if (type.width() == 0 || length == type.width()) {
            return value;
        }
        if (length < type.width()) {
            return new PaddedText(text + " ".repeat(type.width() - length));
        }
        int end = text.offsetByCodePoints(0, type.width());
        if (isAssignment && !text.substring(end).isBlank()) {
            throw new SqlException(SqlState.STRING_TOO_LONG, "value too long for type " + type);
        }
        return new PaddedText(text.substring(0, end));
    }

    @Override
    public List<Conversion> conversions() {
        return List.of(
                new Conversion(this, STRING, IMPLICIT, this::toText),
                new Conversion(this, VARCHAR, IMPLICIT, this::toText),
                new Conversion(
                        this, NameKind.NAME, IMPLICIT, value -> NameKind.NAME.parse(toText(value))),
                new Conversion(STRING, this, ASSIGNMENT, text -> new PaddedText((String) text)),
                new Conversion(VARCHAR, this, ASSIGNMENT, text -> new PaddedText((String) text)));
    }

    @Override
    public String toJava(Object value) {
        return value.toString();
    }
}
