package io.biplane.sql.pgcatalog;

import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.privilege.GrantChange;
import io.biplane.sql.privilege.ObjectKind;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.PrivilegeSet;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The {@code has_*_privilege} functions. Their arguments are an optional user, the object by name
 * or id, and a list of privileges of which one has to be held. An unknown id gives NULL, and an
 * unknown name fails. Source: PostgreSQL 15 manual §9.26.
 */
@NullMarked
final class PrivilegeFunctions {
    private static final String WITH_OPTION = " WITH GRANT OPTION";

    /** That of a system schema or table. */
    private static final Acl READABLE = Acl.OF_ROOT.with(Collections.singletonMap(
            GrantChange.PUBLIC, PrivilegeSet.of(List.of("SELECT", "USAGE"), false)));

    private PrivilegeFunctions() {}

    static Object onDatabase(SystemCatalog catalog, Object[] arguments) {
        Object named = arguments[arguments.length - 2];
        Optional<DatabaseDescriptor> database = named instanceof String name
                ? Optional.of(catalog.snapshot()
                        .database(name)
                        .orElseThrow(() -> SystemCatalog.unknown(
                                SqlState.INVALID_CATALOG_NAME, "database", name)))
                : catalog.snapshot().database((Long) named);
        return holds(
                catalog,
                arguments,
                1,
                ObjectKind.DATABASE,
                database.map(found -> found.access().database()));
    }

    static Object onSchema(SystemCatalog catalog, Object[] arguments) {
        Object named = arguments[arguments.length - 2];
        long oid = named instanceof String name
                ? catalog.schemaOid(name)
                        .orElseThrow(() ->
                                SystemCatalog.unknown(SqlState.INVALID_SCHEMA_NAME, "schema", name))
                : (Long) named;
        return holds(
                catalog,
                arguments,
                1,
                ObjectKind.SCHEMA,
                catalog.schema(oid).map(name -> ofSchema(catalog, name)));
    }

    static Acl ofSchema(SystemCatalog catalog, String schema) {
        return schema.equals(Securable.SCHEMA)
                ? catalog.database().access().schema()
                : catalog.snapshot()
                        .schema(catalog.database().id(), schema)
                        .map(TableDescriptor::acl)
                        .orElse(READABLE);
    }

    /** @param width arguments that name the object. A column has the privileges of its table. */
    static Object onTable(SystemCatalog catalog, Object[] arguments, int width, ObjectKind kind) {
        Object named = arguments[arguments.length - 1 - width];
        Optional<Relation> relation = named instanceof String name
                ? Optional.of(catalog.relationNamed(name)
                        .orElseThrow(() ->
                                SystemCatalog.unknown(SqlState.UNDEFINED_TABLE, "relation", name)))
                : catalog.relations().withOid((Long) named);
        return holds(
                catalog,
                arguments,
                width,
                kind,
                relation.map(
                        found -> found.isSystem() ? READABLE : found.table().acl()));
    }

    private static Object holds(
            SystemCatalog catalog,
            Object[] arguments,
            int width,
            ObjectKind kind,
            Optional<Acl> acl) {
        Principal user = user(
                catalog,
                arguments.length > width + 1
                        ? (String) arguments[0]
                        : catalog.facts().user());
        if (acl.isEmpty()) {
            return Null.NULL;
        }
        PrivilegeSet held = acl.get().heldBy(user);
        boolean isHeld = false;
        for (String item : ((String) arguments[arguments.length - 1]).split(",", -1)) {
            String words = item.strip().toUpperCase(Locale.ROOT);
            String privilege = privilege(kind, words.replace(WITH_OPTION, ""));
            isHeld |= words.endsWith(WITH_OPTION) ? held.mayGrant(privilege) : held.has(privilege);
        }
        return isHeld;
    }

    private static Principal user(SystemCatalog catalog, String name) {
        return name.equals(GrantChange.PUBLIC)
                ? Principal.PUBLIC
                : catalog.role(name)
                        .map(role -> new Principal(name, role.isAdmin(), role.roles(), 0))
                        .orElseThrow(() ->
                                SystemCatalog.unknown(SqlState.UNDEFINED_OBJECT, "role", name));
    }

    /** PostgreSQL's privileges that do not exist here count as the nearest that does. */
    private static String privilege(ObjectKind kind, String word) {
        String privilege = switch (kind + " " + word) {
            case "TABLE REFERENCES" -> "SELECT";
            case "TABLE TRUNCATE" -> "DELETE";
            case "TABLE TRIGGER", "DATABASE TEMP", "DATABASE TEMPORARY" -> "CREATE";
            default -> word;
        };
        if (!kind.privileges().contains(privilege)) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "unrecognized privilege type: \"" + word + "\"");
        }
        return privilege;
    }
}
