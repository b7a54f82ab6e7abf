package io.biplane.sql.bind;

import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.pgcatalog.CatalogTables;

import java.util.List;
import java.util.Optional;

/** Table names: {@code t}, {@code public.t}, {@code defaultdb.t}, {@code defaultdb.public.t}. */
public final class TableNames {
    private static final String DATABASE = "defaultdb";
    private static final String SCHEMA = "public";

    /** What names begin with that the system's schema is searched for first. */
    private static final String SYSTEM_PREFIX = "pg_";

    private TableNames() {}

    /** The table {@code name} means; 42P01 if there is none. */
    public static TableDescriptor resolve(CatalogSnapshot catalog, TableName name) {
        List<String> parts = name.parts();
        if (parts.size() == 1 && !name.table().startsWith(SYSTEM_PREFIX)) {
            return catalog.table(name.table()).orElseThrow(() -> undefined(name));
        }
        Optional<TableDescriptor> system = CatalogTables.find(schema(parts), name.table());
        if (system.isPresent()) {
            return system.get();
        }
        if (isSystem(schema(parts)) && parts.size() > 1) {
            throw undefined(name);
        }
        checkQualifiers(name);
        return catalog.table(name.table()).orElseThrow(() -> undefined(name));
    }

    /** The one {@code parts} name, or the one that is searched first. */
    private static String schema(List<String> parts) {
        return parts.size() == 1 ? CatalogTables.CATALOG_SCHEMA : parts.get(parts.size() - 2);
    }

    private static boolean isSystem(String schema) {
        return schema.equals(CatalogTables.CATALOG_SCHEMA)
                || schema.equals(CatalogTables.INFORMATION_SCHEMA)
                || schema.equals(CatalogTables.COCKROACH_SCHEMA);
    }

    /** The same for a statement that changes the table; 42501 for a system table. */
    public static TableDescriptor changed(TableDescriptor table, TableName name) {
        if (table.isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied: \"" + table.name() + "\" is a system catalog",
                    name.position());
        }
        return table;
    }

    public static SqlException undefined(TableName name) {
        return new SqlException(
                SqlState.UNDEFINED_TABLE,
                "relation \"" + String.join(".", name.parts()) + "\" does not exist",
                name.position());
    }

    /**
     * Refuses a name for a new table that does not lead to schema public: 3D000, 3F000, 42501.
     *
     * @param searchPath the schemas of {@code search_path} that exist
     */
    public static void checkCreatable(TableName name, List<String> searchPath) {
        if (name.parts().size() == 1 && !searchPath.contains(SCHEMA)) {
            throw SqlError.of(
                            SqlState.INVALID_SCHEMA_NAME,
                            "no schema has been selected to create in")
                    .at(name.position())
                    .hint("Add public to search_path, or qualify the name as public." + name.table()
                            + ".")
                    .toException();
        }
        checkQualifiers(name);
    }

    /** Refuses databases and schemas there are not: 3D000, 3F000. */
    public static void checkQualifiers(TableName name) {
        List<String> parts = name.parts();
        int qualifiers = parts.size() - 1;
        if (qualifiers == 0) {
            return;
        }
        String last = parts.get(qualifiers - 1);
        if (qualifiers > 2) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "improper qualified name (too many dotted names)",
                    name.position());
        }
        if (isSystem(last)) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied for schema " + last,
                    name.position());
        }
        boolean isSchemaKnown = last.equals(SCHEMA) || qualifiers == 1 && last.equals(DATABASE);
        if (!isSchemaKnown) {
            throw new SqlException(
                    SqlState.INVALID_SCHEMA_NAME,
                    "unknown schema \"" + last + "\"",
                    name.position());
        }
        if (qualifiers == 2 && !parts.get(0).equals(DATABASE)) {
            throw new SqlException(
                    SqlState.INVALID_CATALOG_NAME,
                    "database \"" + parts.get(0) + "\" does not exist",
                    name.position());
        }
    }
}
