package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

/**
 * How a column's value follows from the other columns of its row. Rows hold the value in every
 * form, so that reads, indexes and backups treat the column as any other.
 *
 * @param sql canonical text of an immutable expression over columns that are not computed
 */
@NullMarked
public record Computed(Form form, String sql) {
    /** Stored by position. */
    public enum Form {
        STORED,
        VIRTUAL,
        /** The key column of an expression index. Statements cannot name it. */
        INDEX_EXPRESSION,
        /** Takes the place of the column that it converts, once ALTER COLUMN TYPE is published. */
        CONVERSION
    }
}
