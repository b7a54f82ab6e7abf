package io.biplane.sql.session;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.SessionInfo;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.Utf8;

import java.util.List;
import java.util.Optional;

/** Values a client sent for placeholders, as values of the types that were inferred. */
final class ParameterValues {
    private ParameterValues() {}

    static Object[] convert(List<?> values, List<SqlType> types, SessionInfo session) {
        if (values.size() != types.size()) {
            throw new SqlException(
                    SqlState.UNDEFINED_PARAMETER,
                    "expected " + types.size() + " arguments, got " + values.size());
        }
        Object[] converted = new Object[types.size()];
        for (int i = 0; i < converted.length; i++) {
            converted[i] = convert(values.get(i), types.get(i), i + 1, session);
        }
        return converted;
    }

    private static Object convert(Object value, SqlType type, int number, SessionInfo session) {
        if (value == Null.NULL) {
            return value;
        }
        checkTexts(value);
        Kind to = type.kind();
        if (value.getClass() == to.valueClass()) {
            return to.fit(value, type, false);
        }
        if (value instanceof String text && to.isStyled()) {
            return to.fit(to.parse(text, session.style()), type, false);
        }
        Object normal = normal(value);
        return kind(normal)
                .flatMap(from -> Types.conversion(from, to))
                .map(conversion -> to.fit(conversion.function().apply(normal), type, false))
                .orElseThrow(() -> new SqlException(
                        SqlState.DATATYPE_MISMATCH,
                        "argument $" + number + " of class " + value.getClass().getSimpleName()
                                + " is no value of type " + to.sqlName()));
    }

    private static void checkTexts(Object value) {
        if (value instanceof String text) {
            Utf8.checkNoZero(text);
        } else if (value instanceof SqlArray array) {
            array.elements().forEach(ParameterValues::checkTexts);
        }
    }

    private static Object normal(Object value) {
        if (value instanceof Integer || value instanceof Short) {
            return ((Number) value).longValue();
        }
        if (value instanceof Float number) {
            return number.doubleValue();
        }
        return value instanceof byte[] bytes ? Bytes.wrap(bytes.clone()) : value;
    }

    /** The first kind with values like this one. */
    private static Optional<Kind> kind(Object value) {
        return Types.all().stream()
                .filter(kind -> kind.valueClass().isInstance(value))
                .findFirst();
    }
}
