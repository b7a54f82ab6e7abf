package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

/**
 * The name of a stored object within its virtual cluster. Tables, views, sequences and types of one
 * schema share a namespace.
 *
 * @param schema {@link #NO_SCHEMA} for the name of a schema itself
 */
@NullMarked
public record QualifiedName(String database, String schema, String table) {
    public static final String NO_SCHEMA = "";

    /** A name in {@code public}. */
    public QualifiedName(String database, String table) {
        this(database, Securable.SCHEMA, table);
    }

    public static QualifiedName ofSchema(String database, String schema) {
        return new QualifiedName(database, NO_SCHEMA, schema);
    }

    /** Another name in the same schema. */
    public QualifiedName withTable(String name) {
        return new QualifiedName(database, schema, name);
    }

    /** Whether its schema has a descriptor of its own. */
    public boolean isInCreatedSchema() {
        return !schema.equals(Securable.SCHEMA) && !schema.equals(NO_SCHEMA);
    }
}
