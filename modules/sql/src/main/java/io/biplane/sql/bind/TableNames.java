package io.biplane.sql.bind;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.pgcatalog.CatalogTables;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Names of objects: {@code t}, {@code s.t}, {@code db.t}, {@code db.s.t}. An unqualified name is
 * looked up in the schemas of the search path. A single qualifier is a schema if the current
 * database has one of that name, and otherwise a database. Source: CockroachDB "Name Resolution".
 */
public final class TableNames {
    private static final String PUBLIC = Securable.SCHEMA;

    /** What names begin with that the system's schema is searched for first. */
    private static final String SYSTEM_PREFIX = "pg_";

    /** A schema of a database. */
    public record Schema(String database, String name) {
        public boolean isSystem() {
            return CatalogTables.isSchema(name);
        }
    }

    private TableNames() {}

    /** The table, view or sequence that {@code name} means; 42P01, 3D000 or 3F000 if none. */
    public static TableDescriptor resolve(
            CatalogSnapshot catalog, SearchPath path, TableName name) {
        return resolve(catalog, path, name, passed -> {});
    }

    /** @param passed takes the names that would have been preferred if they existed */
    static TableDescriptor resolve(
            CatalogSnapshot catalog,
            SearchPath path,
            TableName name,
            Consumer<QualifiedName> passed) {
        TableDescriptor found =
                find(catalog, path, name, passed).orElseThrow(() -> missing(catalog, path, name));
        if (!found.info().type().isRelation()) {
            throw undefined(name);
        }
        return found;
    }

    /**
     * The object of any type that {@code name} means; 3F000 for {@code db.s.t} without its schema.
     */
    public static Optional<TableDescriptor> find(
            CatalogSnapshot catalog, SearchPath path, TableName name) {
        return find(catalog, path, name, passed -> {});
    }

    /** The same, but empty also if the schema is unknown. */
    public static Optional<TableDescriptor> findIfKnown(
            CatalogSnapshot catalog, SearchPath path, TableName name) {
        List<String> parts = name.parts();
        return parts.size() == 3 && !exists(catalog, parts.get(0), parts.get(1))
                ? Optional.empty()
                : find(catalog, path, name);
    }

    static Optional<TableDescriptor> find(
            CatalogSnapshot catalog,
            SearchPath path,
            TableName name,
            Consumer<QualifiedName> passed) {
        for (Schema schema : searched(catalog, path, name)) {
            Optional<TableDescriptor> found = in(catalog, schema, name.table());
            if (found.isPresent()) {
                return found;
            }
            passed.accept(new QualifiedName(schema.database(), schema.name(), name.table()));
        }
        return Optional.empty();
    }

    private static Optional<TableDescriptor> in(
            CatalogSnapshot catalog, Schema schema, String name) {
        if (!schema.isSystem() && !schema.database().equals(DatabaseDescriptor.SYSTEM.name())) {
            return catalog.table(new QualifiedName(schema.database(), schema.name(), name));
        }
        return CatalogTables.find(
                        schema.isSystem() ? schema.name() : CatalogTables.SYSTEM_DATABASE, name)
                // Session variables can be shown without a database.
                .flatMap(table -> table.equals(CatalogTables.settings())
                        ? Optional.of(table)
                        : catalog.database(schema.database())
                                .map(database -> table.in(database.id())));
    }

    /** The schemas in which {@code name} is looked up, in order. */
    static List<Schema> searched(CatalogSnapshot catalog, SearchPath path, TableName name) {
        if (name.parts().size() > 1) {
            return List.of(schema(catalog, path.database(), name.qualifier()));
        }
        boolean isCatalogTable = name.table().startsWith(SYSTEM_PREFIX)
                && CatalogTables.find(CatalogTables.CATALOG_SCHEMA, name.table())
                        .isPresent();
        return (isCatalogTable ? List.of(CatalogTables.CATALOG_SCHEMA) : existing(catalog, path))
                .stream().map(schema -> new Schema(path.database(), schema)).toList();
    }

    /** The schemas of the path that exist. */
    public static List<String> existing(CatalogSnapshot catalog, SearchPath path) {
        return path.schemas().stream()
                .filter(schema -> exists(catalog, path.database(), schema))
                .toList();
    }

    private static boolean exists(CatalogSnapshot catalog, String database, String schema) {
        return isBuiltIn(schema)
                || catalog.table(QualifiedName.ofSchema(database, schema)).isPresent();
    }

    /** Whether every database has the schema. */
    public static boolean isBuiltIn(String schema) {
        return schema.equals(PUBLIC) || CatalogTables.isSchema(schema);
    }

    /** The error for a name that {@link #find} does not find. */
    public static SqlException missing(CatalogSnapshot catalog, SearchPath path, TableName name) {
        String database = name.parts().size() == 1
                ? path.database()
                : schema(catalog, path.database(), name.qualifier()).database();
        if (catalog.database(database).isPresent()) {
            return undefined(name);
        }
        return isDatabaseAlone(catalog, path.database(), name.qualifier().parts())
                ? undefined(name)
                        .error()
                        .detail("There is no database or schema \"" + database + "\".")
                        .toException()
                : undefinedDatabase(database, name.position());
    }

    /** The schema after SHOW TABLES FROM, in a database that exists; 3D000, 3F000. */
    public static Schema schema(CatalogSnapshot catalog, String current, Optional<TableName> from) {
        TableName name = from.orElse(new TableName(List.of(), 0));
        Schema schema = schema(catalog, current, name);
        if (catalog.database(schema.database()).isEmpty()) {
            throw isDatabaseAlone(catalog, current, name.parts())
                    ? new SqlException(
                            SqlState.INVALID_SCHEMA_NAME,
                            "target database or schema \"" + schema.database()
                                    + "\" does not exist",
                            name.position())
                    : undefinedDatabase(schema.database(), name.position());
        }
        return schema;
    }

    /** Whether a qualifier names a database and no schema. */
    public static boolean isDatabaseAlone(
            CatalogSnapshot catalog, String current, List<String> qualifiers) {
        return qualifiers.size() == 1 && !exists(catalog, current, qualifiers.get(0));
    }

    private static Schema schema(CatalogSnapshot catalog, String current, TableName qualifier) {
        List<String> parts = qualifier.parts();
        checkLength(qualifier);
        if (parts.isEmpty()) {
            return new Schema(current, PUBLIC);
        }
        if (isDatabaseAlone(catalog, current, parts)) {
            return new Schema(qualifier.table(), PUBLIC);
        }
        Schema schema = new Schema(parts.size() == 2 ? parts.get(0) : current, qualifier.table());
        if (!exists(catalog, schema.database(), schema.name())) {
            throw undefinedSchema(qualifier);
        }
        return schema;
    }

    private static void checkLength(TableName qualifier) {
        if (qualifier.parts().size() > 2) {
            throw new SqlException(
                    SqlState.SYNTAX_ERROR,
                    "improper qualified name (too many dotted names)",
                    qualifier.position());
        }
    }

    /** The full name of the schema {@code s} or {@code db.s}, which may not exist. */
    public static QualifiedName ofSchema(TableName name, String current) {
        checkLength(name);
        return QualifiedName.ofSchema(
                name.parts().size() == 2 ? name.parts().get(0) : current, name.table());
    }

    public static SqlException undefinedSchema(TableName name) {
        return new SqlException(
                SqlState.INVALID_SCHEMA_NAME,
                "unknown schema \"" + name.table() + "\"",
                name.position());
    }

    /** The database called {@code name}; 3D000 if there is none. */
    public static DatabaseDescriptor database(CatalogSnapshot catalog, Name name) {
        return catalog.database(name.text())
                .orElseThrow(() -> undefinedDatabase(name.text(), name.position()));
    }

    /**
     * {@code table}, for a statement that changes it; 42501 or 42809 unless it is a user's table.
     */
    public static TableDescriptor changed(TableDescriptor table, TableName name) {
        return ofType(stored(table, name), ObjectType.TABLE, name);
    }

    /** {@code object}; 42501 for a system table. */
    public static TableDescriptor stored(TableDescriptor object, TableName name) {
        if (object.isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied: \"" + object.name() + "\" is a system catalog",
                    name.position());
        }
        return object;
    }

    /** {@code object}; 42809 if it is of another type. */
    public static TableDescriptor ofType(TableDescriptor object, ObjectType type, TableName name) {
        if (object.info().type() != type) {
            throw SqlError.of(
                            SqlState.WRONG_OBJECT_TYPE,
                            "\"" + object.name() + "\" is not a " + type.word())
                    .at(name.position())
                    .detail("It is a " + object.info().type().word() + ".")
                    .toException();
        }
        return object;
    }

    /**
     * The full names that a new object may get. It gets the first whose schema exists. Fails with
     * 42501 for the system's schemas and database.
     */
    public static List<QualifiedName> placesOfNew(TableName name, SearchPath path) {
        List<String> qualifiers = name.qualifier().parts();
        checkLength(name.qualifier());
        List<Schema> schemas = new ArrayList<>();
        if (qualifiers.isEmpty()) {
            path.schemas().stream()
                    .filter(schema -> !CatalogTables.isSchema(schema))
                    .forEach(schema -> schemas.add(new Schema(path.database(), schema)));
        } else {
            String last = name.qualifier().table();
            schemas.add(
                    new Schema(qualifiers.size() == 2 ? qualifiers.get(0) : path.database(), last));
            if (qualifiers.size() == 1 && !isBuiltIn(last)) {
                schemas.add(new Schema(last, PUBLIC));
            }
        }
        if (schemas.stream().anyMatch(Schema::isSystem)) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied for schema " + name.qualifier().table(),
                    name.position());
        }
        return schemas.stream()
                .map(schema -> new QualifiedName(schema.database(), schema.name(), name.table()))
                .toList();
    }

    /** The first of {@link #placesOfNew} whose schema exists. */
    public static Optional<QualifiedName> ofNew(
            CatalogSnapshot catalog, SearchPath path, TableName name) {
        return placesOfNew(name, path).stream()
                .filter(place -> catalog.database(place.database()).isPresent()
                        && exists(catalog, place.database(), place.schema()))
                .findFirst();
    }

    /** Fails with 42501 for the database {@code system}. */
    public static void checkMayCreate(QualifiedName place, int position) {
        if (place.database().equals(DatabaseDescriptor.SYSTEM.name())) {
            throw SqlError.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "permission denied: database \"system\" takes no user tables")
                    .at(position)
                    .hint("Create the table in another database, for example after USE defaultdb.")
                    .toException();
        }
    }

    /** The error for a new object none of whose places exists. */
    public static SqlException noTarget(TableName name, SearchPath path) {
        List<String> qualifiers = name.qualifier().parts();
        if (qualifiers.isEmpty() && !path.schemas().contains(PUBLIC)) {
            return SqlError.of(
                            SqlState.INVALID_SCHEMA_NAME,
                            "no schema has been selected to create in")
                    .at(name.position())
                    .hint("Add public to search_path, or qualify the name as public." + name.table()
                            + ".")
                    .toException();
        }
        if (qualifiers.isEmpty() || name.qualifier().table().equals(PUBLIC)) {
            return undefinedDatabase(
                    qualifiers.size() == 2 ? qualifiers.get(0) : path.database(), name.position());
        }
        return qualifiers.size() == 2
                ? undefinedSchema(name.qualifier())
                : new SqlException(
                        SqlState.INVALID_SCHEMA_NAME,
                        "cannot create \"" + String.join(".", name.parts())
                                + "\" because the target database or schema does not exist",
                        name.position());
    }

    public static SqlException undefined(TableName name) {
        return new SqlException(
                SqlState.UNDEFINED_TABLE,
                "relation \"" + String.join(".", name.parts()) + "\" does not exist",
                name.position());
    }

    private static SqlException undefinedDatabase(String name, int position) {
        return SqlError.of(
                        SqlState.INVALID_CATALOG_NAME, "database \"" + name + "\" does not exist")
                .at(position)
                .hint("SHOW DATABASES lists the databases.")
                .toException();
    }
}
