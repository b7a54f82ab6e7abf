package io.biplane.sql.pgcatalog;

import io.biplane.sql.catalog.Comments;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.types.style.ClientEncoding;

import java.util.TreeMap;

/** Rows about the virtual cluster as a whole: databases, schemas, variables, descriptions. */
final class ServerRows {
    /** UTF8 among PostgreSQL's encodings. Source: {@code pg_wchar.h}. */
    static final int UTF8 = (int) ClientEncoding.UTF8.id();

    private ServerRows() {}

    static void schemas(SystemCatalog catalog, RowWriter out) {
        out.columns("oid", "nspname", "nspowner");
        for (String schema : catalog.schemas()) {
            out.row(
                    Relations.schemaOid(schema),
                    schema,
                    SqlRole.oidOf(PrivilegeFunctions.ofSchema(catalog, schema).owner()));
        }
    }

    static void sharedDescriptions(SystemCatalog catalog, RowWriter out) {
        out.columns("objoid", "classoid", "description");
        long databases =
                -CatalogTables.find("pg_catalog", "pg_database").orElseThrow().id();
        TreeMap<Long, String> texts = new TreeMap<>();
        texts.put(DatabaseDescriptor.SYSTEM.id(), "the virtual cluster's own tables");
        texts.put(DatabaseDescriptor.DEFAULT.id(), "default database");
        texts.put(DatabaseDescriptor.POSTGRES.id(), "default administrative connection database");
        texts.keySet().removeIf(id -> catalog.snapshot().database(id).isEmpty());
        for (DatabaseDescriptor database : catalog.snapshot().databases()) {
            database.comments().on(Comments.SELF).ifPresent(text -> texts.put(database.id(), text));
        }
        texts.forEach((id, text) -> out.row(id, databases, text));
    }

    static void databases(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "oid",
                "datname",
                "datdba",
                "encoding",
                "datlocprovider",
                "datallowconn",
                "datconnlimit",
                "dattablespace",
                "datcollate",
                "datctype");
        for (DatabaseDescriptor database : catalog.snapshot().databases()) {
            out.row(
                    database.id(),
                    database.name(),
                    SqlRole.oidOf(database.access().database().owner()),
                    UTF8,
                    "c",
                    true,
                    -1,
                    ObjectIds.DEFAULT_TABLESPACE,
                    "C",
                    "C");
        }
    }

    static void tablespaces(RowWriter out) {
        out.columns("oid", "spcname", "spcowner")
                .row(ObjectIds.DEFAULT_TABLESPACE, "pg_default", ObjectIds.ROOT);
    }

    /** CockroachDB's names, by which its adapters recognize an ordinary index. */
    static void accessMethods(RowWriter out) {
        out.columns("oid", "amname", "amtype")
                .row(ObjectIds.HEAP, "heap", "t")
                .row(ObjectIds.PREFIX, "prefix", "i")
                .row(ObjectIds.INVERTED, "inverted", "i");
    }

    /** Those that COLLATE takes. Source: {@code pg_collation.dat}. */
    static void collations(RowWriter out) {
        out.columns(
                        "oid",
                        "collname",
                        "collnamespace",
                        "collowner",
                        "collprovider",
                        "collisdeterministic",
                        "collencoding",
                        "collcollate",
                        "collctype")
                .row(100, "default", 11, 10, "d", true, -1, "C", "C")
                .row(950, "C", 11, 10, "c", true, -1, "C", "C")
                .row(951, "POSIX", 11, 10, "c", true, -1, "POSIX", "POSIX")
                .row(12_340, "ucs_basic", 11, 10, "c", true, UTF8, "C", "C");
    }

    /** What is served, and whose release it speaks as. */
    static void build(SystemCatalog catalog, RowWriter out) {
        out.columns("field", "value")
                .row("Name", "Biplane")
                .row("Version", catalog.facts().release());
    }

    static void settings(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "name",
                "setting",
                "category",
                "short_desc",
                "context",
                "vartype",
                "source",
                "boot_val",
                "reset_val",
                "pending_restart");
        for (SessionFacts.Variable variable : catalog.facts().variables()) {
            out.row(
                    variable.name(),
                    variable.value(),
                    "Session",
                    "",
                    variable.isReadOnly() ? "internal" : "user",
                    variable.type(),
                    variable.value().equals(variable.initial()) ? "default" : "session",
                    variable.initial(),
                    variable.initial(),
                    false);
        }
    }
}
