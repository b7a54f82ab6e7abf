package io.biplane.sql.scalar;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.RecordValue;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.util.Arrays;
import java.util.List;

/** The functions that rows as values are bound to. SQL cannot call them by name. */
@NullMarked
public final class RowFunctions {
    private static final Kind RECORD = Types.named("record").orElseThrow();

    /** IS NULL of a row: all its fields are NULL. */
    public static final Function IS_NULL = Function.lenient(
            "all_null",
            List.of(),
            SqlType.BOOL,
            values -> !(values[0] instanceof RecordValue row)
                    || row.fields().stream().allMatch(field -> field == Null.NULL));

    /** IS NOT NULL of a row: none of its fields is NULL. */
    public static final Function IS_NOT_NULL = Function.lenient(
            "none_null",
            List.of(),
            SqlType.BOOL,
            values -> values[0] instanceof RecordValue row && !row.fields().contains(Null.NULL));

    /** The field with a name from {@link Kind#fields}. */
    public static final Function FIELD = Function.strict(
            "record_field",
            List.of(),
            SqlType.INT8,
            values -> field((RecordValue) values[0], (String) values[1]));

    private RowFunctions() {}

    public static boolean isRow(Kind kind) {
        return kind.equals(RECORD);
    }

    /** The constructor of rows whose fields are of {@code kinds}. */
    public static Function row(List<Kind> kinds) {
        return Function.lenient(
                "row",
                kinds,
                SqlType.of(RECORD),
                values -> new RecordValue(kinds, Arrays.asList(values), false));
    }

    private static Object field(RecordValue row, String name) {
        if (!row.isNumbered()) {
            throw new SqlException(
                    SqlState.UNDEFINED_COLUMN,
                    "could not identify column \"" + name + "\" in record data type");
        }
        return row.fields().get(RECORD.fields().indexOf(name));
    }
}
