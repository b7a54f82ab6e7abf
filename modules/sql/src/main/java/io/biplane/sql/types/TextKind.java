package io.biplane.sql.types;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** STRING and VARCHAR, and UNKNOWN: text that may still become something else. */
final class TextKind extends Kind.OfString {
    private final String standardName;
    private final List<String> aliases;

    TextKind(Entry entry, String standardName, List<String> aliases) {
        super(entry);
        this.standardName = standardName;
        this.aliases = aliases;
    }

    @Override
    public String standardName() {
        return standardName;
    }

    @Override
    public List<String> aliases() {
        return aliases;
    }

    /** Text with a width is VARCHAR, whatever it was called. */
    @Override
    public Optional<SqlType> withModifiers(List<Integer> modifiers) {
        return modifiers.size() == 1 && modifiers.get(0) > 0
                ? Optional.of(new SqlType(VARCHAR, modifiers.get(0), 0))
                : Optional.empty();
    }

    @Override
    public Object fit(Object value, SqlType type, boolean isAssignment) {
        String text = (String) value;
        if (type.width() == 0 || text.codePointCount(0, text.length()) <= type.width()) {
            return value;
        }
        if (isAssignment) {
            throw new SqlException(SqlState.STRING_TOO_LONG, "value too long for type " + type);
        }
        return text.substring(0, text.offsetByCodePoints(0, type.width()));
    }

    @Override
    public Kind general() {
        return this == UNKNOWN ? this : STRING;
    }

    @Override
    public List<Conversion> conversions() {
        return this == VARCHAR
                ? List.of(
                        new Conversion(
                                VARCHAR, STRING, Conversion.Context.IMPLICIT, Conversion.SAME),
                        new Conversion(
                                STRING, VARCHAR, Conversion.Context.IMPLICIT, Conversion.SAME))
                : List.of();
    }

    @Override
    public List<OperatorSignature> operators() {
        return this == STRING
                ? List.of(OperatorSignature.infix("||", this, this, this, TextKind::joined))
                : List.of();
    }

    private static Object joined(Object left, Object right) {
        DataErrors.checkLength((long) ((String) left).length() + ((String) right).length());
        return (String) left + right;
    }

    /** As it was written, also with a zero character: it is for the session to refuse that. */
    @Override
    public Object fromBinary(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public Object fromParameter(byte[] bytes) {
        return super.fromBinary(bytes);
    }
}
