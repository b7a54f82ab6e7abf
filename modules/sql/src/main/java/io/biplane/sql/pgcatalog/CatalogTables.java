package io.biplane.sql.pgcatalog;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Which system tables there are, and their columns. Read from {@code tables.txt} when a statement
 * first names one.
 */
public final class CatalogTables {
    public static final String CATALOG_SCHEMA = "pg_catalog";
    public static final String INFORMATION_SCHEMA = "information_schema";

    /** What CockroachDB shows of itself; few tools ask for more than its version. */
    public static final String COCKROACH_SCHEMA = "crdb_internal";

    /** In place of a schema, for the tables of the database {@code system}. */
    public static final String SYSTEM_DATABASE = "system";

    private static final TreeMap<String, SystemTable> BY_NAME = new TreeMap<>();
    private static final TreeMap<Long, SystemTable> BY_OID = new TreeMap<>();

    static {
        List<String> all = new ArrayList<>(lines("tables.txt"));
        all.addAll(lines("cockroach-tables.txt"));
        // The columns that CockroachDB adds to PostgreSQL's tables come last.
        TreeMap<String, String> added = new TreeMap<>();
        for (String line : lines("cockroach-columns.txt")) {
            added.put(line.split(" ", 2)[0], line.substring(line.indexOf(' ')));
        }
        for (String line : all) {
            SystemTable table =
                    table((line + added.getOrDefault(line.split(" ", 2)[0], "")).split(" "));
            BY_NAME.put(table.schema() + "." + table.name(), table);
            BY_OID.put(table.oid(), table);
        }
    }

    private CatalogTables() {}

    /** The lines of a resource beside this class. */
    static List<String> lines(String resource) {
        try (InputStream in = CatalogTables.class.getResourceAsStream(resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException unreadable) {
            throw new InvariantViolation(resource + " cannot be read: " + unreadable);
        }
    }

    /** Of schema and name, kind of relation, id, then name and type of each column. */
    private static SystemTable table(String[] words) {
        int dot = words[0].indexOf('.');
        long oid = Long.parseLong(words[2]);
        List<ColumnDescriptor> columns = new ArrayList<>();
        for (int i = 3; i < words.length; i++) {
            String[] column = words[i].split(":");
            boolean isNullable = column[1].endsWith("?");
            Kind kind = kind(column[1].replace("?", ""));
            columns.add(new ColumnDescriptor(
                    i - 2, column[0], SqlType.of(kind), isNullable, false, Optional.empty()));
        }
        columns.add(new ColumnDescriptor(
                columns.size() + 1,
                "tableoid",
                SqlType.of(kind("oid")),
                false,
                true,
                Optional.empty()));
        return new SystemTable(
                words[0].substring(0, dot),
                words[1].equals("v"),
                oid,
                new TableDescriptor(-oid, 1, words[0].substring(dot + 1), columns, List.of(0))
                        .in(TableDescriptor.NO_DATABASE));
    }

    private static Kind kind(String name) {
        if (name.startsWith("_")) {
            return Types.arrayOf(kind(name.substring(1))).orElseThrow();
        }
        // Without quotes, CHAR is another type.
        return Types.named(name.equals("char") ? "\"char\"" : name).orElseThrow();
    }

    /** All, ordered by schema and name. */
    static Collection<SystemTable> all() {
        return Collections.unmodifiableCollection(BY_NAME.values());
    }

    /** Whether {@code name} is a schema of system tables. */
    public static boolean isSchema(String name) {
        return name.equals(CATALOG_SCHEMA)
                || name.equals(INFORMATION_SCHEMA)
                || name.equals(COCKROACH_SCHEMA);
    }

    /** The names of the tables in {@code schema}, in order. */
    public static List<String> namesIn(String schema) {
        return all().stream()
                .filter(table -> table.schema().equals(schema))
                .map(SystemTable::name)
                .toList();
    }

    /** The table called {@code name} in {@code schema}. */
    public static Optional<TableDescriptor> find(String schema, String name) {
        return Optional.ofNullable(BY_NAME.get(schema + "." + name)).map(SystemTable::descriptor);
    }

    /** The view of the same name that shows a function's rows. */
    public static Optional<TableDescriptor> ofFunction(String name) {
        return name.equals("pg_timezone_names") ? find(CATALOG_SCHEMA, name) : Optional.empty();
    }

    /** The table that a statement refers to which asks for names or definitions of objects. */
    public static TableDescriptor relations() {
        return find(CATALOG_SCHEMA, "pg_class").orElseThrow();
    }

    /** The same for one that asks for privileges. */
    public static TableDescriptor users() {
        return find(CATALOG_SCHEMA, "pg_authid").orElseThrow();
    }

    /** The same for one that asks for variables. */
    public static TableDescriptor settings() {
        return find(CATALOG_SCHEMA, "pg_settings").orElseThrow();
    }

    /** {@code crdb_internal.jobs}, whose rows are read from the cluster before a statement runs. */
    public static TableDescriptor jobs() {
        return find(COCKROACH_SCHEMA, "jobs").orElseThrow();
    }

    /** {@code crdb_internal.schedules}, likewise. */
    public static TableDescriptor schedules() {
        return find(COCKROACH_SCHEMA, "schedules").orElseThrow();
    }

    /** {@code crdb_internal.cluster_locks}, likewise. */
    public static TableDescriptor locks() {
        return find(COCKROACH_SCHEMA, "cluster_locks").orElseThrow();
    }

    /** Rows of a table's visible columns, with its {@code tableoid} added. */
    public static List<Object[]> withTableOid(TableDescriptor table, List<Object[]> rows) {
        return rows.stream()
                .map(row -> {
                    Object[] whole = Arrays.copyOf(row, row.length + 1);
                    whole[row.length] = of(table).oid();
                    return whole;
                })
                .toList();
    }

    /** The table whose descriptor has {@code id}. */
    public static Optional<TableDescriptor> withId(long id) {
        return Optional.ofNullable(BY_OID.get(-id)).map(SystemTable::descriptor);
    }

    /** The schema by which a query names a system table. */
    public static String schemaOf(TableDescriptor table) {
        return isSchema(of(table).schema()) ? of(table).schema() : Securable.SCHEMA;
    }

    static SystemTable of(TableDescriptor table) {
        return BY_OID.get(-table.id());
    }
}
