package io.biplane.sql.ddl;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.pgcatalog.CatalogTables;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** Resolves the name of an object whose type the statement gives. */
@NullMarked
public final class NamedObjects {
    private NamedObjects() {}

    /** Empty only with IF EXISTS. Fails with 42809 for another type, and 42501 for the system's. */
    public static Optional<TableDescriptor> find(
            CatalogSnapshot catalog,
            SearchPath path,
            ObjectType type,
            TableName name,
            boolean isIfExists) {
        if (type == ObjectType.SCHEMA) {
            return schema(catalog, path, name, isIfExists);
        }
        Optional<TableDescriptor> found = isIfExists
                ? TableNames.findIfKnown(catalog, path, name)
                : TableNames.find(catalog, path, name);
        if (found.isEmpty() && !isIfExists) {
            throw type == ObjectType.TYPE
                    ? new SqlException(
                            SqlState.UNDEFINED_OBJECT,
                            "type \"" + String.join(".", name.parts()) + "\" does not exist",
                            name.position())
                    : TableNames.missing(catalog, path, name);
        }
        return found.map(object -> TableNames.ofType(TableNames.stored(object, name), type, name));
    }

    private static Optional<TableDescriptor> schema(
            CatalogSnapshot catalog, SearchPath path, TableName name, boolean isIfExists) {
        if (TableNames.isBuiltIn(name.table())) {
            throw SqlError.of(
                            SqlState.INVALID_SCHEMA_NAME,
                            "cannot drop schema \"" + name.table() + "\"")
                    .at(name.position())
                    .hint("Drop the objects in it, or drop the database and create it again.")
                    .toException();
        }
        Optional<TableDescriptor> found = catalog.table(TableNames.ofSchema(name, path.database()));
        if (found.isEmpty() && !isIfExists) {
            throw TableNames.undefinedSchema(name);
        }
        return found;
    }

    /** The schema {@code s} or {@code db.s}; 3D000, 3F000, or 42501 for one of the system's. */
    public static Securable schema(CatalogSnapshot catalog, String current, TableName name) {
        QualifiedName full = TableNames.ofSchema(name, current);
        if (CatalogTables.isSchema(name.table())) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied for schema " + name.table(),
                    name.position());
        }
        DatabaseDescriptor database =
                TableNames.database(catalog, new Name(full.database(), name.position()));
        return name.table().equals(Securable.SCHEMA)
                ? Securable.schemaOf(database)
                : Securable.of(
                        database,
                        catalog.table(full).orElseThrow(() -> TableNames.undefinedSchema(name)));
    }

    /** The column with which a qualified name ends; 42703. */
    static ColumnDescriptor column(TableDescriptor table, TableName name) {
        return table.column(table.ordinal(name.table())
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"" + name.table() + "\" of relation \"" + table.name()
                                + "\" does not exist",
                        name.position())));
    }

    /** The relation in the name of a column; 42601 if there is none. */
    public static TableDescriptor tableOf(
            CatalogSnapshot catalog, SearchPath path, TableName column) {
        if (column.parts().size() == 1) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "column name must be qualified, as in t." + column.table(),
                    column.position());
        }
        return TableNames.stored(TableNames.resolve(catalog, path, column.qualifier()), column);
    }
}
