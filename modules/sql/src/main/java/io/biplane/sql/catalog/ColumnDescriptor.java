package io.biplane.sql.catalog;

import io.biplane.sql.types.SqlType;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * One column.
 *
 * @param id unique in its table, from 1, never reused
 * @param isHidden left out of {@code *} and of INSERT without a column list
 * @param defaultSql canonical text of the DEFAULT expression
 * @param state statements can name only public columns
 * @param onUpdateSql canonical text of the ON UPDATE expression
 * @param family the column family that the definition named; it has no effect on storage
 * @param valueId stored with each value: its id, unless a change of its type has rewritten them
 */
public record ColumnDescriptor(
        int id,
        String name,
        SqlType type,
        boolean isNullable,
        boolean isHidden,
        Optional<String> defaultSql,
        ElementState state,
        Optional<String> onUpdateSql,
        Optional<Computed> computed,
        Optional<String> family,
        int valueId) {
    /** A public column. */
    public ColumnDescriptor(
            int id,
            String name,
            SqlType type,
            boolean isNullable,
            boolean isHidden,
            Optional<String> defaultSql) {
        this(
                id,
                name,
                type,
                isNullable,
                isHidden,
                defaultSql,
                ElementState.PUBLIC,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                id);
    }

    public boolean isPublic() {
        return state == ElementState.PUBLIC;
    }

    public ColumnDescriptor withDefault(String sql) {
        return withDefault(Optional.of(sql));
    }

    public ColumnDescriptor withDefault(Optional<String> sql) {
        return new ColumnDescriptor(
                id,
                name,
                type,
                isNullable,
                isHidden,
                sql,
                state,
                onUpdateSql,
                computed,
                family,
                valueId);
    }

    public ColumnDescriptor withName(String newName) {
        return new ColumnDescriptor(
                id,
                newName,
                type,
                isNullable,
                isHidden,
                defaultSql,
                state,
                onUpdateSql,
                computed,
                family,
                valueId);
    }

    public ColumnDescriptor withType(SqlType newType) {
        return new ColumnDescriptor(
                id,
                name,
                newType,
                isNullable,
                isHidden,
                defaultSql,
                state,
                onUpdateSql,
                computed,
                family,
                valueId);
    }

    public ColumnDescriptor withNullable(boolean isNow) {
        return new ColumnDescriptor(
                id,
                name,
                type,
                isNow,
                isHidden,
                defaultSql,
                state,
                onUpdateSql,
                computed,
                family,
                valueId);
    }

    public ColumnDescriptor withState(ElementState newState) {
        return new ColumnDescriptor(
                id,
                name,
                type,
                isNullable,
                isHidden,
                defaultSql,
                newState,
                onUpdateSql,
                computed,
                family,
                valueId);
    }

    public ColumnDescriptor withId(int newId) {
        return new ColumnDescriptor(
                newId,
                name,
                type,
                isNullable,
                isHidden,
                defaultSql,
                state,
                onUpdateSql,
                computed,
                family,
                newId);
    }

    public ColumnDescriptor withHidden(boolean isNow) {
        return new ColumnDescriptor(
                id,
                name,
                type,
                isNullable,
                isNow,
                defaultSql,
                state,
                onUpdateSql,
                computed,
                family,
                valueId);
    }

    public ColumnDescriptor withOnUpdate(Optional<String> sql) {
        return new ColumnDescriptor(
                id,
                name,
                type,
                isNullable,
                isHidden,
                defaultSql,
                state,
                sql,
                computed,
                family,
                valueId);
    }

    public ColumnDescriptor withComputed(Optional<Computed> how) {
        return new ColumnDescriptor(
                id,
                name,
                type,
                isNullable,
                isHidden,
                defaultSql,
                state,
                onUpdateSql,
                how,
                family,
                valueId);
    }

    public ColumnDescriptor withFamily(Optional<String> newFamily) {
        return new ColumnDescriptor(
                id,
                name,
                type,
                isNullable,
                isHidden,
                defaultSql,
                state,
                onUpdateSql,
                computed,
                newFamily,
                valueId);
    }

    public boolean isComputed() {
        return computed.isPresent();
    }

    /** Whether it exists only as the key of an expression index. */
    public boolean isIndexExpression() {
        return computed.isPresent() && computed.get().form() == Computed.Form.INDEX_EXPRESSION;
    }

    /** Whether statements can name it. */
    public boolean isNamed() {
        return isPublic() && !isIndexExpression();
    }

    public boolean isVirtual() {
        return computed.isPresent() && computed.get().form() != Computed.Form.STORED;
    }

    /**
     * What stands for it in messages and definitions: its name, or its expression if it has none.
     */
    public String label(UnaryOperator<String> quoted) {
        return isIndexExpression() ? computed.orElseThrow().sql() : quoted.apply(name);
    }

    public ColumnDescriptor withValueId(int newValueId) {
        return new ColumnDescriptor(
                id,
                name,
                type,
                isNullable,
                isHidden,
                defaultSql,
                state,
                onUpdateSql,
                computed,
                family,
                newValueId);
    }

    /** Whether it takes the values of a column whose type is being changed. */
    public boolean isConversion() {
        return computed.isPresent() && computed.get().form() == Computed.Form.CONVERSION;
    }
}
