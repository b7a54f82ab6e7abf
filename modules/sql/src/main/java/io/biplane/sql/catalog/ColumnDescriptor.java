package io.biplane.sql.catalog;

import io.biplane.sql.types.SqlType;

import java.util.Optional;

/**
 * One column.
 *
 * @param id unique in its table, from 1, never reused, stored with each value
 * @param isHidden left out of {@code *} and of INSERT without a column list
 * @param defaultSql canonical text of the DEFAULT expression
 * @param state statements can name only public columns
 */
public record ColumnDescriptor(
        int id,
        String name,
        SqlType type,
        boolean isNullable,
        boolean isHidden,
        Optional<String> defaultSql,
        ElementState state) {
    /** A public column. */
    public ColumnDescriptor(
            int id,
            String name,
            SqlType type,
            boolean isNullable,
            boolean isHidden,
            Optional<String> defaultSql) {
        this(id, name, type, isNullable, isHidden, defaultSql, ElementState.PUBLIC);
    }

    public boolean isPublic() {
        return state == ElementState.PUBLIC;
    }

    public ColumnDescriptor withDefault(String sql) {
        return withDefault(Optional.of(sql));
    }

    public ColumnDescriptor withDefault(Optional<String> sql) {
        return new ColumnDescriptor(id, name, type, isNullable, isHidden, sql, state);
    }

    public ColumnDescriptor withName(String newName) {
        return new ColumnDescriptor(id, newName, type, isNullable, isHidden, defaultSql, state);
    }

    public ColumnDescriptor withType(SqlType newType) {
        return new ColumnDescriptor(id, name, newType, isNullable, isHidden, defaultSql, state);
    }

    public ColumnDescriptor withNullable(boolean isNow) {
        return new ColumnDescriptor(id, name, type, isNow, isHidden, defaultSql, state);
    }

    public ColumnDescriptor withState(ElementState newState) {
        return new ColumnDescriptor(id, name, type, isNullable, isHidden, defaultSql, newState);
    }
}
