package io.biplane.sql.pgcatalog;

import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.ObjectLinks;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.scalar.PostgresKeywords;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.CatalogNames;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * PostgreSQL's system catalogs of one database in a snapshot of a virtual cluster's catalog, as one
 * session sees them. Rows are made when a statement first reads their table, and kept as long as
 * the snapshot is the newest. State: these rows.
 */
public final class SystemCatalog implements CatalogNames {
    /** How rows are made; {@code isKept} if they change with the snapshot alone. */
    private record Source(boolean isKept, BiConsumer<SystemCatalog, RowWriter> writer) {}

    private static final DatabaseDescriptor NO_DATABASE =
            new DatabaseDescriptor(TableDescriptor.NO_DATABASE, "");

    private static final TreeMap<String, Source> SOURCES = new TreeMap<>();

    static {
        String pg = CatalogTables.CATALOG_SCHEMA + ".";
        SOURCES.put(pg + "pg_attrdef", new Source(true, RelationRows::defaults));
        SOURCES.put(pg + "pg_attribute", new Source(true, RelationRows::attributes));
        SOURCES.put(pg + "pg_class", new Source(true, RelationRows::classes));
        SOURCES.put(pg + "pg_constraint", new Source(true, ConstraintRows::constraints));
        SOURCES.put(pg + "pg_index", new Source(true, RelationRows::indexes));
        SOURCES.put(pg + "pg_indexes", new Source(true, RelationRows::indexNames));
        SOURCES.put(pg + "pg_tables", new Source(true, RelationRows::tables));
        SOURCES.put(pg + "pg_views", new Source(true, RelationRows::views));
        SOURCES.put(pg + "pg_auth_members", new Source(false, Roles::members));
        SOURCES.put(pg + "pg_authid", new Source(false, Roles::authIds));
        SOURCES.put(pg + "pg_group", new Source(false, Roles::groups));
        SOURCES.put(pg + "pg_roles", new Source(false, Roles::roles));
        SOURCES.put(pg + "pg_shadow", new Source(false, Roles::users));
        SOURCES.put(pg + "pg_user", new Source(false, Roles::users));
        SOURCES.put(
                pg + "pg_prepared_statements", new Source(false, SessionRows::preparedStatements));
        SOURCES.put(pg + "pg_cursors", new Source(false, SessionRows::cursors));
        SOURCES.put(pg + "pg_settings", new Source(false, ServerRows::settings));
        SOURCES.put(pg + "pg_timezone_names", new Source(false, SessionRows::timeZones));
        same(pg + "pg_am", ServerRows::accessMethods);
        same(pg + "pg_cast", TypeRows::casts);
        same(pg + "pg_collation", ServerRows::collations);
        SOURCES.put(pg + "pg_database", new Source(true, ServerRows::databases));
        SOURCES.put(pg + "pg_depend", new Source(true, ObjectRows::dependencies));
        SOURCES.put(pg + "pg_description", new Source(true, ObjectRows::descriptions));
        SOURCES.put(pg + "pg_enum", new Source(true, ObjectRows::enumValues));
        SOURCES.put(pg + "pg_sequence", new Source(true, ObjectRows::sequences));
        SOURCES.put(pg + "pg_sequences", new Source(true, ObjectRows::sequenceNames));
        same(pg + "pg_language", TypeRows::languages);
        SOURCES.put(pg + "pg_namespace", new Source(true, ServerRows::schemas));
        same(pg + "pg_operator", TypeRows::operators);
        same(pg + "pg_proc", TypeRows::procedures);
        SOURCES.put(pg + "pg_shdescription", new Source(true, ServerRows::sharedDescriptions));
        same(pg + "pg_tablespace", ServerRows::tablespaces);
        SOURCES.put(pg + "pg_type", new Source(true, TypeRows::types));
        SOURCES.put(
                CatalogTables.COCKROACH_SCHEMA + ".node_build_info",
                new Source(false, ServerRows::build));
        standard();
    }

    private static void standard() {
        String standard = CatalogTables.INFORMATION_SCHEMA + ".";
        SOURCES.put(
                standard + "applicable_roles", new Source(false, InformationRows::applicableRoles));
        SOURCES.put(standard + "character_sets", new Source(false, InformationRows::characterSets));
        SOURCES.put(standard + "check_constraints", new Source(false, ConstraintRows::checks));
        SOURCES.put(standard + "columns", new Source(false, InformationRows::columns));
        SOURCES.put(
                standard + "constraint_column_usage",
                new Source(false, ConstraintRows::columnUsage));
        SOURCES.put(
                standard + "constraint_table_usage", new Source(false, ConstraintRows::tableUsage));
        SOURCES.put(standard + "enabled_roles", new Source(false, InformationRows::enabledRoles));
        SOURCES.put(
                standard + "information_schema_catalog_name",
                new Source(false, InformationRows::catalogName));
        SOURCES.put(standard + "key_column_usage", new Source(false, ConstraintRows::keyColumns));
        SOURCES.put(
                standard + "referential_constraints",
                new Source(false, ConstraintRows::referential));
        SOURCES.put(standard + "role_table_grants", new Source(false, InformationRows::privileges));
        SOURCES.put(standard + "sequences", new Source(false, ObjectRows::standardSequences));
        SOURCES.put(standard + "view_table_usage", new Source(false, ObjectRows::viewTables));
        SOURCES.put(standard + "schemata", new Source(false, InformationRows::schemata));
        SOURCES.put(
                standard + "table_constraints",
                new Source(false, ConstraintRows::tableConstraints));
        SOURCES.put(standard + "table_privileges", new Source(false, InformationRows::privileges));
        SOURCES.put(standard + "statistics", new Source(false, InformationRows::indexColumns));
        SOURCES.put(standard + "tables", new Source(false, InformationRows::tables));
        SOURCES.put(standard + "views", new Source(false, InformationRows::views));
    }

    /** Of a table whose rows are the same everywhere. */
    private static void same(String table, Consumer<RowWriter> source) {
        SOURCES.put(table, new Source(true, (catalog, out) -> source.accept(out)));
    }

    private final SessionFacts facts;
    private final CatalogSnapshot snapshot;
    private final DatabaseDescriptor database;
    /** The catalogs of the snapshot's databases that were asked for, by id; they share the map. */
    private final TreeMap<Long, SystemCatalog> byDatabase;

    /** Absent until first used. */
    private Optional<Relations> relations = Optional.empty();

    private Optional<SortedMap<Long, ListedConstraint>> constraints = Optional.empty();

    private final TreeMap<Long, List<Object[]>> rows = new TreeMap<>();

    /** The catalogs of no database; see {@link #in}. */
    public SystemCatalog(SessionFacts facts, CatalogSnapshot snapshot) {
        this(facts, snapshot, NO_DATABASE, new TreeMap<>());
    }

    private SystemCatalog(
            SessionFacts facts,
            CatalogSnapshot snapshot,
            DatabaseDescriptor database,
            TreeMap<Long, SystemCatalog> byDatabase) {
        this.facts = facts;
        this.snapshot = snapshot;
        this.database = database;
        this.byDatabase = byDatabase;
    }

    /** The catalogs of the database {@code name}; without user tables if it does not exist. */
    public SystemCatalog in(String name) {
        DatabaseDescriptor found = snapshot.database(name).orElse(NO_DATABASE);
        return byDatabase.computeIfAbsent(
                found.id(), id -> new SystemCatalog(facts, snapshot, found, byDatabase));
    }

    DatabaseDescriptor database() {
        return database;
    }

    SessionFacts facts() {
        return facts;
    }

    /** Those of the database, by id. */
    SortedMap<Long, ListedConstraint> constraints() {
        if (constraints.isEmpty()) {
            TreeMap<Long, ListedConstraint> byOid = new TreeMap<>();
            for (TableDescriptor table : snapshot.tables(database.id())) {
                for (ListedConstraint one : ListedConstraint.of(snapshot, table)) {
                    // Ids that come from names can collide.
                    ListedConstraint free = one;
                    while (byOid.putIfAbsent(free.oid(), free) != null) {
                        free = free.withNextOid();
                    }
                }
            }
            constraints = Optional.of(byOid);
        }
        return constraints.get();
    }

    Relations relations() {
        if (relations.isEmpty()) {
            relations = Optional.of(new Relations(snapshot.tables(database.id())));
        }
        return relations.orElseThrow();
    }

    /** The snapshot all this is about. */
    public CatalogSnapshot snapshot() {
        return snapshot;
    }

    /** All rows of {@code table}; nobody may change them. */
    public List<Object[]> rows(TableDescriptor table) {
        SystemTable known = CatalogTables.of(table);
        Source source = SOURCES.get(known.schema() + "." + known.name());
        if (source == null) {
            return List.of();
        }
        return source.isKept()
                ? rows.computeIfAbsent(table.id(), id -> write(known, source))
                : write(known, source);
    }

    private List<Object[]> write(SystemTable table, Source source) {
        RowWriter out = new RowWriter(table);
        source.writer().accept(this, out);
        return out.rows();
    }

    /** The result of one of {@code io.biplane.sql.scalar.SessionFunctions}. */
    public Object call(String function, Object[] arguments) {
        return SystemFunctions.call(this, function, arguments);
    }

    Optional<SqlRole> role(String name) {
        return facts.roles().stream().filter(role -> role.name().equals(name)).findFirst();
    }

    Optional<SqlRole> role(long oid) {
        return facts.roles().stream().filter(role -> role.oid() == oid).findFirst();
    }

    /**
     * The schemas that names without one are looked for in.
     *
     * @param isWhole with the one that is searched first unless it is named
     */
    List<String> searchPath(boolean isWhole) {
        List<String> path = new ArrayList<>(facts.path().schemas());
        path.retainAll(schemas());
        if (isWhole && !path.contains(CatalogTables.CATALOG_SCHEMA)) {
            path.add(0, CatalogTables.CATALOG_SCHEMA);
        }
        return path;
    }

    /** The names of the database's schemas. */
    List<String> schemas() {
        return Stream.concat(
                        Stream.of(
                                CatalogTables.CATALOG_SCHEMA,
                                Relations.PUBLIC,
                                CatalogTables.INFORMATION_SCHEMA),
                        objects(ObjectType.SCHEMA).stream().map(TableDescriptor::name))
                .toList();
    }

    Optional<Long> schemaOid(String name) {
        return Optional.of(name).filter(schemas()::contains).map(Relations::schemaOid);
    }

    Optional<String> schema(long oid) {
        return schemas().stream()
                .filter(name -> Relations.schemaOid(name) == oid)
                .findFirst();
    }

    List<TableDescriptor> objects(ObjectType type) {
        return snapshot.objects(database.id(), type);
    }

    /** A built-in kind, one of the database's enums, or an array of one. */
    Optional<Kind> kind(long oid) {
        return oid < Kind.FIRST_USER_OID
                ? Types.withOid((int) oid)
                : objects(ObjectType.TYPE).stream()
                        .map(ObjectLinks::enumOf)
                        .flatMap(kind -> Stream.of(kind.kind(), Types.arrayOf(kind)))
                        .filter(kind -> kind.oid() == oid)
                        .findFirst();
    }

    /** The enum that SQL calls {@code name}. */
    Optional<EnumType> enumNamed(String name) {
        List<String> parts = SearchPath.identifiers(name);
        List<String> schemas =
                parts.size() > 1 ? List.of(parts.get(parts.size() - 2)) : searchPath(false);
        return schemas.stream()
                .flatMap(schema ->
                        snapshot.table(database.id(), schema, parts.get(parts.size() - 1)).stream())
                .findFirst()
                .filter(found -> found.info().type() == ObjectType.TYPE)
                .map(ObjectLinks::enumOf);
    }

    /** Whether a relation is found by its name alone. */
    boolean isVisible(Relation relation) {
        return relation(relation.name()).filter(relation::equals).isPresent();
    }

    private Optional<Relation> relation(String name) {
        for (String schema : searchPath(true)) {
            Optional<Relation> found = relations().named(schema, name);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** The relation that SQL calls {@code name}. */
    Optional<Relation> relationNamed(String name) {
        List<String> parts = SearchPath.identifiers(name);
        int last = parts.size() - 1;
        if (last == 0) {
            return relation(parts.get(0));
        }
        String qualifier = parts.get(last - 1);
        if (last > 1) {
            return in(parts.get(last - 2)).relations().named(qualifier, parts.get(last));
        }
        return schemas().contains(qualifier) || CatalogTables.isSchema(qualifier)
                ? relations().named(qualifier, parts.get(last))
                : in(qualifier).relations().named(Relations.PUBLIC, parts.get(last));
    }

    /** The object of a {@code reg…} type; empty if there is none. */
    Optional<Long> find(String type, String name) {
        List<String> parts = SearchPath.identifiers(name);
        String last = parts.get(parts.size() - 1);
        return switch (type) {
            case "regclass" -> relationNamed(name).map(Relation::oid);
            case "regnamespace" -> schemaOid(last);
            case "regrole" -> role(last).map(SqlRole::oid);
            case "regoperator" -> TypeRows.operator(name);
            case "regtype" ->
                enumNamed(name.replaceFirst("\\[]$", "")).map(EnumType::kind).map(kind ->
                        (long) (name.endsWith("[]") ? kind.arrayOid() : kind.oid()));
            case "regprocedure" ->
                Procedure.all().stream()
                        .filter(procedure -> procedure.signature().equals(name))
                        .map(Procedure::oid)
                        .findFirst();
            default -> procedure(last);
        };
    }

    private static Optional<Long> procedure(String name) {
        List<Procedure> found = Procedure.named(name);
        if (found.size() > 1) {
            throw new SqlException(
                    SqlState.AMBIGUOUS_FUNCTION, "more than one function named \"" + name + "\"");
        }
        return found.stream().map(Procedure::oid).findFirst();
    }

    @Override
    public long oid(String type, String name) {
        return find(type, name).orElseThrow(() -> switch (type) {
            case "regclass" -> unknown(SqlState.UNDEFINED_TABLE, "relation", name);
            case "regnamespace" -> unknown(SqlState.INVALID_SCHEMA_NAME, "schema", name);
            case "regtype" -> unknown(SqlState.UNDEFINED_OBJECT, "type", name);
            case "regrole" -> unknown(SqlState.UNDEFINED_OBJECT, "role", name);
            case "regoperator" -> unknown(SqlState.UNDEFINED_FUNCTION, "operator", name);
            default -> unknown(SqlState.UNDEFINED_FUNCTION, "function", name);
        });
    }

    static SqlException unknown(SqlState state, String what, String name) {
        return new SqlException(state, what + " \"" + name + "\" does not exist");
    }

    @Override
    public String name(String type, long oid) {
        Optional<String> name = switch (type) {
            case "regclass" -> relations().withOid(oid).map(this::text);
            case "regnamespace" -> schema(oid).map(PostgresKeywords::quoted);
            case "regrole" -> role(oid).map(SqlRole::name).map(PostgresKeywords::quoted);
            case "regoperator" -> TypeRows.operator(oid);
            case "regtype" -> kind(oid).map(Kind::standardName);
            case "regprocedure" -> Procedure.withOid(oid).map(Procedure::signature);
            default -> Procedure.withOid(oid).map(Procedure::name);
        };
        return name.orElse(Long.toString(oid));
    }

    private String text(Relation relation) {
        String name = PostgresKeywords.quoted(relation.name());
        return isVisible(relation) ? name : EnumType.quoted(relation.schema()) + "." + name;
    }
}
