package io.biplane.sql.ast;

import java.util.Locale;

/** What a table descriptor describes. Stored by position: add new ones at the end. */
public enum ObjectType {
    TABLE,
    /** A table of one row, which holds its state. */
    SEQUENCE,
    /** Its columns are those of its query. It has no rows. */
    VIEW,
    /** An enum. Its only visible column is of that type. */
    TYPE,
    /** A schema other than {@code public}. */
    SCHEMA;

    /** Its name in messages. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether a query can read it. */
    public boolean isRelation() {
        return this == TABLE || this == SEQUENCE || this == VIEW;
    }
}
