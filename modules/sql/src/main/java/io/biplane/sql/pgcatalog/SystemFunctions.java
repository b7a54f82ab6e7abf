package io.biplane.sql.pgcatalog;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.catalog.Comments;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.ObjectKind;
import io.biplane.sql.scalar.PostgresKeywords;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.ClientEncoding;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What functions of the session and its catalog do, by name. Arguments are as their signature says;
 * NULL stands for what is not there. Source: PostgreSQL 15 manual §9.26.
 */
final class SystemFunctions {
    /** One function; overloads tell their arguments apart themselves. */
    private interface Body {
        Object call(SystemCatalog catalog, Object[] arguments);
    }

    private static final TreeMap<String, Body> BODIES = new TreeMap<>();

    static {
        session();
        definitions();
        visibility();
        sizes();
        privileges();
        names();
    }

    private SystemFunctions() {}

    static Object call(SystemCatalog catalog, String name, Object[] arguments) {
        Body body = BODIES.get(name);
        if (body == null) {
            throw new InvariantViolation("no body of " + name);
        }
        return body.call(catalog, arguments);
    }

    /** A function of {@code information_schema} that takes a type's id and modifier. */
    private static void ofModifier(String name, BiFunction<TypeFacts, Integer, Object> fact) {
        BODIES.put(
                "information_schema._pg_" + name,
                (c, a) -> Types.withOid(((Long) a[0]).intValue())
                        .map(kind -> fact.apply(TypeFacts.of(kind), ((Long) a[1]).intValue()))
                        .orElse(Null.NULL));
    }

    private static void session() {
        BODIES.put("current_catalog", (c, a) -> c.facts().variable("database"));
        BODIES.put("current_role", (c, a) -> c.facts().user());
        BODIES.put("current_database", (c, a) -> c.facts().variable("database"));
        BODIES.put(
                "current_schema", (c, a) -> orNull(c.searchPath(false).stream().findFirst()));
        BODIES.put(
                "current_schemas",
                (c, a) -> new SqlArray(List.copyOf(c.searchPath((Boolean) a[0]))));
        BODIES.put("current_setting", (c, a) -> setting(c, a));
        BODIES.put("current_user", (c, a) -> c.facts().user());
        BODIES.put("session_user", (c, a) -> c.facts().variable("session_user"));
        // CockroachDB has no advisory locks, and these do nothing there either. Source: its docs,
        // "PostgreSQL Compatibility".
        for (String name :
                List.of("try_advisory_lock", "advisory_unlock", "advisory_unlock_shared")) {
            BODIES.put("pg_" + name, (c, a) -> true);
        }
        // Adapters report their version to the vendor's telemetry, which is not modelled.
        BODIES.put("crdb_internal.increment_feature_counter", (c, a) -> true);
        // There is no type void.
        BODIES.put("pg_advisory_unlock_all", (c, a) -> "");
        BODIES.put(
                "statement_timestamp",
                (c, a) -> c.facts().statementStartMicros() - TimestampText.EPOCH_MICROS);
        BODIES.put("pg_backend_pid", (c, a) -> c.facts().backendId());
        BODIES.put("pg_client_encoding", (c, a) -> c.facts().variable("client_encoding"));
        BODIES.put("pg_is_in_recovery", (c, a) -> false);
        BODIES.put("pg_is_other_temp_schema", (c, a) -> false);
        BODIES.put("pg_my_temp_schema", (c, a) -> 0L);
        BODIES.put("set_config", SystemFunctions::setConfig);
        BODIES.put("version", (c, a) -> c.facts().version());
        BODIES.put(
                "pg_char_to_encoding",
                (c, a) -> ClientEncoding.named((String) a[0])
                        .map(ClientEncoding::id)
                        .orElse(-1L));
        BODIES.put("pg_encoding_to_char", (c, a) -> encodingName((Long) a[0]));
    }

    private static String encodingName(long id) {
        return Arrays.stream(ClientEncoding.values())
                .filter(encoding -> encoding.id() == id)
                .map(ClientEncoding::name)
                .findFirst()
                .orElse("");
    }

    /** With a second argument that is true, an unknown variable is no error. */
    private static Object setting(SystemCatalog catalog, Object[] arguments) {
        String name = ((String) arguments[0]).toLowerCase(Locale.ROOT);
        boolean isOptional = arguments.length == 2 && (Boolean) arguments[1];
        boolean isKnown = catalog.facts().variables().stream()
                .anyMatch(variable -> variable.name().equals(name));
        return isOptional && !isKnown ? Null.NULL : catalog.facts().variable(name);
    }

    /** A NULL resets the variable. */
    private static Object setConfig(SystemCatalog catalog, Object[] arguments) {
        if (arguments[0] == Null.NULL) {
            throw SqlError.of(SqlState.NULL_VALUE_NOT_ALLOWED, "SET requires parameter name")
                    .toException();
        }
        String name = ((String) arguments[0]).toLowerCase(Locale.ROOT);
        String value = arguments[1] == Null.NULL ? "" : (String) arguments[1];
        catalog.facts().setVariable(name, value, arguments[2] == Boolean.TRUE);
        return catalog.facts().variable(name);
    }

    private static void definitions() {
        BODIES.put(
                "format_type",
                (c, a) -> a[0] == Null.NULL
                        ? a[0]
                        : (Long) a[0] >= Kind.FIRST_USER_OID
                                ? c.kind((Long) a[0]).map(Kind::standardName).orElse("???")
                                : Definitions.type(
                                        (Long) a[0], a[1] == Null.NULL ? -1 : (Long) a[1]));
        ofModifier("char_max_length", TypeFacts::characters);
        ofModifier("datetime_precision", TypeFacts::timePrecision);
        ofModifier("numeric_precision", TypeFacts::precision);
        ofModifier("numeric_scale", TypeFacts::scale);
        BODIES.put("pg_get_constraintdef", (c, a) -> orNull(constraint(c, (Long) a[0])));
        BODIES.put("pg_get_expr", (c, a) -> a[0]);
        BODIES.put("pg_get_indexdef", SystemFunctions::indexDefinition);
        BODIES.put(
                "pg_get_userbyid",
                (c, a) -> c.role((Long) a[0])
                        .map(SqlRole::name)
                        .orElse("unknown (OID=" + a[0] + ")"));
        BODIES.put("pg_get_function_arguments", (c, a) -> procedure(a, Procedure::argumentText));
        BODIES.put(
                "pg_get_function_identity_arguments",
                (c, a) -> procedure(a, Procedure::argumentText));
        BODIES.put(
                "oidvectortypes",
                (c, a) -> ((SqlArray) a[0])
                        .elements().stream()
                                .filter(type -> type != Null.NULL)
                                .map(type -> Definitions.type((Long) type, -1))
                                .collect(Collectors.joining(", ")));
        BODIES.put("pg_get_function_result", (c, a) -> procedure(a, Procedure::resultText));
        BODIES.put("pg_get_functiondef", (c, a) -> procedure(a, Procedure::definition));
        BODIES.put(
                "pg_get_serial_sequence",
                (c, a) -> orNull(ObjectRows.serialSequence(c, (String) a[0], (String) a[1])));
        BODIES.put(
                "pg_get_viewdef",
                (c, a) -> orNull(c.relations().withOid((Long) a[0]).flatMap(ObjectRows::viewText)));
        BODIES.put(
                "col_description",
                (c, a) -> orNull(c.relations()
                        .withOid((Long) a[0])
                        .filter(relation -> !relation.isIndex())
                        .flatMap(relation -> relation.table()
                                .info()
                                .comments()
                                .on(
                                        (Long) a[1] == 0
                                                ? Comments.SELF
                                                : Comments.column(((Long) a[1]).intValue())))));
        BODIES.put("pg_relation_is_publishable", (c, a) -> {
            Optional<Relation> relation = c.relations().withOid((Long) a[0]);
            return orNull(relation.map(found -> !found.isSystem() && !found.isIndex()));
        });
        for (String nothing : List.of(
                "pg_get_function_sqlbody",
                "pg_get_ruledef",
                "pg_get_statisticsobjdef_columns",
                "pg_get_triggerdef")) {
            BODIES.put(nothing, (c, a) -> Null.NULL);
        }
        BODIES.put("obj_description", (c, a) -> description(c, "pg_description", a));
        BODIES.put("shobj_description", (c, a) -> description(c, "pg_shdescription", a));
    }

    private static Object orNull(Optional<?> value) {
        return value.isPresent() ? value.get() : Null.NULL;
    }

    private static Object procedure(Object[] arguments, Function<Procedure, String> part) {
        return orNull(Procedure.withOid((Long) arguments[0]).map(part));
    }

    private static Optional<String> constraint(SystemCatalog catalog, long oid) {
        return Optional.ofNullable(catalog.constraints().get(oid))
                .map(ListedConstraint::definition);
    }

    /** The statement; with a number above 0, that column alone. */
    private static Object indexDefinition(SystemCatalog catalog, Object[] arguments) {
        Optional<Relation> index =
                catalog.relations().withOid((Long) arguments[0]).filter(Relation::isIndex);
        if (index.isEmpty()) {
            return Null.NULL;
        }
        long number = arguments.length == 1 ? 0 : (Long) arguments[1];
        if (number == 0) {
            return Definitions.index(index.get(), arguments.length == 3 && (Boolean) arguments[2]);
        }
        List<Integer> ordinals = index.get().index().orElseThrow().ordinals();
        return number < 0 || number > ordinals.size()
                ? ""
                : Definitions.columnName(index.get().table(), ordinals.get((int) number - 1));
    }

    /** The text of an object whose catalog is named, or is whichever has one. */
    private static Object description(SystemCatalog catalog, String table, Object[] arguments) {
        List<Object[]> rows = catalog.rows(
                CatalogTables.find(CatalogTables.CATALOG_SCHEMA, table).orElseThrow());
        Optional<Long> wanted = arguments.length == 1
                ? Optional.empty()
                : CatalogTables.find(CatalogTables.CATALOG_SCHEMA, (String) arguments[1])
                        .map(found -> -found.id());
        for (Object[] row : rows) {
            // Object and catalog come first, the text right before the hidden column.
            boolean isOfColumn = row[2] instanceof Long column && column != 0;
            if (!isOfColumn
                    && row[0].equals(arguments[0])
                    && (wanted.isEmpty() || row[1].equals(wanted.get()))) {
                return row[row.length - 2];
            }
        }
        return Null.NULL;
    }

    private static void visibility() {
        BODIES.put(
                "pg_table_is_visible",
                (c, a) -> orNull(c.relations().withOid((Long) a[0]).map(c::isVisible)));
        BODIES.put(
                "pg_type_is_visible",
                (c, a) -> orNull(c.kind((Long) a[0])
                        .map(type -> EnumType.within(type)
                                .map(kind -> c.enumNamed(EnumType.quoted(kind.name()))
                                        .equals(Optional.of(kind)))
                                .orElse(true))));
        BODIES.put(
                "pg_function_is_visible",
                (c, a) -> orNull(Procedure.withOid((Long) a[0]).map(found -> true)));
        // All there are of these are PostgreSQL's own, which are found by name.
        for (String kind : List.of(
                "collation",
                "conversion",
                "opclass",
                "operator",
                "opfamily",
                "statistics_obj",
                "ts_config",
                "ts_dict",
                "ts_parser",
                "ts_template")) {
            BODIES.put("pg_" + kind + "_is_visible", (c, a) -> true);
        }
    }

    /** A virtual cluster does not know how many bytes its tables take: only their ranges do. */
    private static void sizes() {
        for (String of : List.of(
                "database", "indexes", "relation", "table", "tablespace", "total_relation")) {
            BODIES.put("pg_" + of + "_size", (c, a) -> Null.NULL);
        }
        BODIES.put("pg_size_pretty", (c, a) -> Sizes.pretty(((Number) a[0]).longValue()));
        BODIES.put("pg_tablespace_location", (c, a) -> "");
    }

    private static void privileges() {
        // Everyone may use the objects of these kinds.
        for (String object : List.of("function", "language", "tablespace", "type")) {
            BODIES.put("has_" + object + "_privilege", (c, a) -> true);
        }
        BODIES.put("has_database_privilege", PrivilegeFunctions::onDatabase);
        BODIES.put("has_schema_privilege", PrivilegeFunctions::onSchema);
        BODIES.put(
                "has_table_privilege",
                (c, a) -> PrivilegeFunctions.onTable(c, a, 1, ObjectKind.TABLE));
        BODIES.put(
                "has_any_column_privilege",
                (c, a) -> PrivilegeFunctions.onTable(c, a, 1, ObjectKind.TABLE));
        BODIES.put(
                "has_column_privilege",
                (c, a) -> PrivilegeFunctions.onTable(c, a, 2, ObjectKind.TABLE));
        BODIES.put(
                "has_sequence_privilege",
                (c, a) -> PrivilegeFunctions.onTable(c, a, 1, ObjectKind.SEQUENCE));
        BODIES.put("pg_has_role", SystemFunctions::hasRole);
    }

    private static Object hasRole(SystemCatalog catalog, Object[] arguments) {
        String user =
                arguments.length == 3 ? (String) arguments[0] : catalog.facts().user();
        Object wanted = arguments[arguments.length - 2];
        Optional<SqlRole> role = wanted instanceof String name
                ? Optional.of(catalog.role(name)
                        .orElseThrow(() ->
                                SystemCatalog.unknown(SqlState.UNDEFINED_OBJECT, "role", name)))
                : catalog.role((Long) wanted);
        return orNull(role.map(found -> found.name().equals(user)
                || catalog.role(user)
                        .filter(own -> own.isAdmin() || own.roles().contains(found.name()))
                        .isPresent()));
    }

    private static void names() {
        BODIES.put("quote_ident", (c, a) -> PostgresKeywords.quoted((String) a[0]));
        for (String type : List.of("regclass", "regnamespace", "regproc", "regrole")) {
            BODIES.put("to_" + type, (c, a) -> orNull(c.find(type, (String) a[0])));
        }
        BODIES.put("to_regtype", (c, a) -> {
            String name = (String) a[0];
            return orNull(Types.named(name.toLowerCase(Locale.ROOT))
                    .map(kind -> (long) kind.oid())
                    .or(() -> Types.all().stream()
                            .filter(kind -> kind.standardName().equals(name))
                            .map(kind -> (long) kind.oid())
                            .findFirst())
                    .or(() -> c.find("regtype", name)));
        });
    }

    /** Bytes for people. Source: PostgreSQL 15 {@code dbsize.c}. */
    private static final class Sizes {
        private static final List<String> UNITS = List.of("bytes", "kB", "MB", "GB", "TB", "PB");
        /** What is below it stays in a unit: ten thousand and some are easier read than 10.5. */
        private static final long LIMIT = 10 * 1024;

        /** Half units are rounded up, once, in the unit that is shown. */
        static String pretty(long bytes) {
            long halves = bytes * 2;
            int unit = 0;
            while (unit < UNITS.size() - 1 && Math.abs(rounded(halves)) >= LIMIT) {
                halves /= 1024;
                unit++;
            }
            return rounded(halves) + " " + UNITS.get(unit);
        }

        private static long rounded(long halves) {
            return (halves + Long.signum(halves)) / 2;
        }
    }
}
