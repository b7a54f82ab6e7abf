package io.biplane.sql.bind;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.pgcatalog.CatalogTables;

import java.util.List;
import java.util.Optional;

/**
 * Table names: {@code t}, {@code public.t}, {@code db.t}, {@code db.public.t}. A single qualifier
 * is a schema if one has that name, and otherwise a database. The parameter {@code current} is the
 * name of the session's database, which need not exist. Source: CockroachDB "Name Resolution".
 */
public final class TableNames {
    private static final String SCHEMA = "public";

    /** What names begin with that the system's schema is searched for first. */
    private static final String SYSTEM_PREFIX = "pg_";

    /** A schema of a database. */
    public record Schema(String database, String name) {
        public boolean isSystem() {
            return !name.equals(SCHEMA);
        }
    }

    private TableNames() {}

    /** The table {@code name} means; 42P01, 3D000 or 3F000 if there is none. */
    public static TableDescriptor resolve(CatalogSnapshot catalog, String current, TableName name) {
        Schema schema = schemaOf(name, current);
        boolean isBuiltIn =
                schema.isSystem() || schema.database().equals(DatabaseDescriptor.SYSTEM.name());
        Optional<TableDescriptor> system = isBuiltIn
                ? CatalogTables.find(
                        schema.isSystem() ? schema.name() : CatalogTables.SYSTEM_DATABASE,
                        name.table())
                : Optional.empty();
        // Session variables can be shown without a database.
        if (system.isPresent() && system.get().equals(CatalogTables.settings())) {
            return system.get();
        }
        long databaseId = catalog.database(schema.database())
                .orElseThrow(() -> inUnknownDatabase(name, schema.database()))
                .id();
        return (isBuiltIn
                        ? system.map(table -> table.in(databaseId))
                        : catalog.table(databaseId, name.table()))
                .orElseThrow(() -> undefined(name));
    }

    /** The schema in which {@code name} is looked up. */
    static Schema schemaOf(TableName name, String current) {
        boolean isCatalogTable = name.parts().size() == 1
                && name.table().startsWith(SYSTEM_PREFIX)
                && CatalogTables.find(CatalogTables.CATALOG_SCHEMA, name.table())
                        .isPresent();
        return isCatalogTable
                ? new Schema(current, CatalogTables.CATALOG_SCHEMA)
                : schema(qualifiers(name), current, name.position());
    }

    /** The schema after SHOW TABLES FROM, in a database that exists; 3D000, 3F000. */
    public static Schema schema(CatalogSnapshot catalog, String current, Optional<TableName> from) {
        List<String> parts = from.map(TableName::parts).orElse(List.of());
        int position = from.map(TableName::position).orElse(0);
        Schema schema = schema(parts, current, position);
        if (catalog.database(schema.database()).isEmpty()) {
            throw isDatabaseAlone(parts)
                    ? new SqlException(
                            SqlState.INVALID_SCHEMA_NAME,
                            "target database or schema \"" + schema.database()
                                    + "\" does not exist",
                            position)
                    : undefinedDatabase(schema.database(), position);
        }
        return schema;
    }

    private static Schema schema(List<String> qualifiers, String current, int position) {
        if (qualifiers.size() > 2) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "improper qualified name (too many dotted names)",
                    position);
        }
        if (qualifiers.isEmpty()) {
            return new Schema(current, SCHEMA);
        }
        String last = qualifiers.get(qualifiers.size() - 1);
        if (isDatabaseAlone(qualifiers)) {
            return new Schema(last, SCHEMA);
        }
        if (!isSchema(last)) {
            throw new SqlException(
                    SqlState.INVALID_SCHEMA_NAME, "unknown schema \"" + last + "\"", position);
        }
        return new Schema(qualifiers.size() == 2 ? qualifiers.get(0) : current, last);
    }

    private static List<String> qualifiers(TableName name) {
        return name.parts().subList(0, name.parts().size() - 1);
    }

    /** If no such database exists, the user may have meant a schema. */
    private static boolean isDatabaseAlone(List<String> qualifiers) {
        return qualifiers.size() == 1 && !isSchema(qualifiers.get(0));
    }

    private static boolean isSchema(String name) {
        return name.equals(SCHEMA) || CatalogTables.isSchema(name);
    }

    /** The database called {@code name}; 3D000 if there is none. */
    public static DatabaseDescriptor database(CatalogSnapshot catalog, Name name) {
        return catalog.database(name.text())
                .orElseThrow(() -> undefinedDatabase(name.text(), name.position()));
    }

    /** {@code table}, for a statement that changes it; 42501 for a system table. */
    public static TableDescriptor changed(TableDescriptor table, TableName name) {
        if (table.isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied: \"" + table.name() + "\" is a system catalog",
                    name.position());
        }
        return table;
    }

    /** The full name of a stored table; 3F000 or 42501 if its schema is not public. */
    public static QualifiedName qualify(TableName name, String current) {
        Schema schema = schema(qualifiers(name), current, name.position());
        if (schema.isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied for schema " + schema.name(),
                    name.position());
        }
        return new QualifiedName(schema.database(), name.table());
    }

    /**
     * The same for a table to be created; also 42501 in database {@code system}.
     *
     * @param searchPath the schemas of {@code search_path} that exist
     */
    public static QualifiedName ofNewTable(
            TableName name, String current, List<String> searchPath) {
        if (name.parts().size() == 1 && !searchPath.contains(SCHEMA)) {
            throw SqlError.of(
                            SqlState.INVALID_SCHEMA_NAME,
                            "no schema has been selected to create in")
                    .at(name.position())
                    .hint("Add public to search_path, or qualify the name as public." + name.table()
                            + ".")
                    .toException();
        }
        QualifiedName qualified = qualify(name, current);
        if (qualified.database().equals(DatabaseDescriptor.SYSTEM.name())) {
            throw SqlError.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "permission denied: database \"system\" takes no user tables")
                    .at(name.position())
                    .hint("Create the table in another database, for example after USE defaultdb.")
                    .toException();
        }
        return qualified;
    }

    public static SqlException undefined(TableName name) {
        return new SqlException(
                SqlState.UNDEFINED_TABLE,
                "relation \"" + String.join(".", name.parts()) + "\" does not exist",
                name.position());
    }

    /** The error for a table whose database does not exist. */
    public static SqlException inUnknownDatabase(TableName name, String database) {
        return isDatabaseAlone(qualifiers(name))
                ? undefined(name)
                        .error()
                        .detail("There is no database or schema \"" + database + "\".")
                        .toException()
                : undefinedDatabase(database, name.position());
    }

    /** The same for a table to be created. */
    public static SqlException noTarget(TableName name, QualifiedName qualified) {
        return isDatabaseAlone(qualifiers(name))
                ? new SqlException(
                        SqlState.INVALID_SCHEMA_NAME,
                        "cannot create \"" + String.join(".", name.parts())
                                + "\" because the target database or schema does not exist",
                        name.position())
                : undefinedDatabase(qualified.database(), name.position());
    }

    private static SqlException undefinedDatabase(String name, int position) {
        return SqlError.of(
                        SqlState.INVALID_CATALOG_NAME, "database \"" + name + "\" does not exist")
                .at(position)
                .hint("SHOW DATABASES lists the databases.")
                .toException();
    }
}
