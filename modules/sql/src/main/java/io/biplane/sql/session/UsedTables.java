package io.biplane.sql.session;

import io.biplane.sql.admin.TableLeases;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The tables that a transaction has used. It keeps the version that it used first, and leases it.
 * Source: CockroachDB "Online Schema Changes".
 */
@NullMarked
final class UsedTables {
    private final TableLeases leases;

    /** By database id and name. */
    private final Map<String, TableDescriptor> used = new TreeMap<>();

    /** Empty if the server has not kept the catalog by which the first was planned. */
    private Optional<CatalogSnapshot> atFirst = Optional.empty();

    /** The newest catalog that has all of them as they were used. */
    private Optional<CatalogSnapshot> matching = Optional.empty();

    UsedTables(TableLeases leases) {
        this.leases = leases;
    }

    boolean isEmpty() {
        return used.isEmpty();
    }

    void clear() {
        used.clear();
        matching = Optional.empty();
    }

    /**
     * Adds the tables of a statement. False if one is not as the transaction can read it.
     *
     * @param catalog the newest that the server has read
     * @param keepsSnapshot whether the statement reads at the instant of the first one
     */
    boolean add(List<TableDescriptor> tables, CatalogSnapshot catalog, boolean keepsSnapshot) {
        boolean isFirst = used.isEmpty();
        if (isFirst) {
            atFirst = Optional.of(catalog).filter(all -> tables.stream().allMatch(all::isCurrent));
        }
        if (conflictsWith(tables)) {
            return false;
        }
        boolean hasMore = false;
        for (TableDescriptor table : tables) {
            if (!table.isSystem() && used.putIfAbsent(name(table), table) == null) {
                if (!isFirst && keepsSnapshot && !wasReadableAtFirst(table)) {
                    return false;
                }
                leases.hold(table);
                hasMore = true;
            }
        }
        if (hasMore && used.values().stream().allMatch(catalog::isCurrent)) {
            matching = Optional.of(catalog);
        }
        return true;
    }

    /** Whether one of these is another version of a used table, or another table of its name. */
    boolean conflictsWith(List<TableDescriptor> tables) {
        for (TableDescriptor table : tables) {
            for (TableDescriptor known : used.values()) {
                if (known.id() == table.id()
                        ? known.version() != table.version()
                        : known.name().equals(table.name()) && name(known).equals(name(table))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The catalog to plan by, if tables have changed since and their old versions are leased. */
    Optional<CatalogSnapshot> leasedCatalog(CatalogSnapshot newest) {
        List<TableDescriptor> outdated =
                used.values().stream().filter(table -> !newest.isCurrent(table)).toList();
        return matching.filter(old -> !outdated.isEmpty()
                && outdated.stream()
                        .allMatch(table -> old.isCurrent(table) && leases.covers(table)));
    }

    /** Whether each of these is in use already, or has not changed. */
    boolean areUsedOrCurrent(List<TableDescriptor> tables, CatalogSnapshot newest) {
        return tables.stream()
                .allMatch(table -> newest.isCurrent(table) || used.containsKey(name(table)));
    }

    /** A row must not be older than its table. */
    boolean wereAllThereAtFirst() {
        return used.values().stream()
                .allMatch(table -> atFirst.flatMap(all -> all.table(table.id())).isPresent());
    }

    private static String name(TableDescriptor table) {
        return table.databaseId() + "." + table.info().schema() + "." + table.name();
    }

    /**
     * One that was made since is read as it was then, unless by an index. A database made since may
     * have replaced one.
     */
    private boolean wasReadableAtFirst(TableDescriptor table) {
        return atFirst.filter(all -> all.database(table.databaseId()).isPresent())
                .filter(all -> all.table(table.id())
                        .or(() ->
                                all.table(table.databaseId(), table.info().schema(), table.name()))
                        .map(then -> hasDataFor(then, table))
                        .orElseGet(() -> table.indexes().isEmpty()))
                .isPresent();
    }

    /** Whether queries by {@code now} read and assume nothing that {@code then} has lacked. */
    private static boolean hasDataFor(TableDescriptor then, TableDescriptor now) {
        return then.id() == now.id()
                && (then.version() == now.version()
                        || then.primaryIndexId() == now.primaryIndexId()
                                && then.constraints()
                                        .all()
                                        .containsAll(now.constraints().all())
                                && now.columns().stream()
                                        .filter(ColumnDescriptor::isPublic)
                                        .allMatch(then.columns()::contains)
                                && now.indexes().stream()
                                        .filter(IndexDescriptor::isReadable)
                                        .allMatch(then.indexes()::contains));
    }
}
