package io.biplane.testbed.strike;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.StoredTables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The content of a table at the end of a run. A value is the text of a literal, or {@link #NULL}.
 *
 * @param deleted the rows that were deleted since the test began
 * @param isAsItWas whether it has the rows that it had when the test began
 * @param isBusy whether it was written shortly before the end
 */
record TableRows(
        QualifiedName name,
        List<Column> columns,
        List<List<String>> rows,
        List<List<String>> deleted,
        boolean isAsItWas,
        boolean isBusy) {
    static final String NULL = "NULL";

    /** @param isVolatile whether it holds a time or a sequence's value, which a retry shifts */
    record Column(String name, boolean isVolatile) {}

    /** The tables of all databases of all virtual clusters, by their full names. */
    static SortedMap<String, TableRows> read(
            SimClusters clusters, Timestamp began, Timestamp recent) {
        SortedMap<String, TableRows> tables = new TreeMap<>();
        for (SimCluster cluster : clusters.all()) {
            StoredTables stores = cluster.storedTables();
            stores.tenants().forEach(tenant -> {
                CatalogSnapshot catalog = stores.catalogOf(tenant.id());
                for (TableDescriptor table : catalog.tables()) {
                    if (table.info().type() == ObjectType.TABLE) {
                        QualifiedName name = catalog.qualifiedName(table);
                        StoredTable stored = new StoredTable(TenantKeys.prefix(tenant.id()), table);
                        tables.put(
                                String.join(
                                        ".",
                                        cluster.fullName(tenant.name()),
                                        name.database(),
                                        name.schema(),
                                        name.table()),
                                of(name, stored, stores, began, recent));
                    }
                }
            });
        }
        return tables;
    }

    private static TableRows of(
            QualifiedName name,
            StoredTable stored,
            StoredTables stores,
            Timestamp began,
            Timestamp recent) {
        TableDescriptor table = stored.descriptor();
        List<Integer> ordinals = IntStream.range(0, table.columns().size())
                .filter(i -> table.column(i).isNamed() && !table.column(i).isVirtual())
                .filter(i -> !table.isRowId(i))
                .boxed()
                .toList();
        SortedMap<Key, List<Version>> histories = stores.versions(
                        stored.primary().span())
                .sorted(Comparator.comparing(Version::at))
                .collect(Collectors.groupingBy(Version::key, TreeMap::new, Collectors.toList()));
        List<List<String>> rows = new ArrayList<>();
        List<List<String>> deleted = new ArrayList<>();
        boolean isAsItWas = true;
        boolean isBusy = false;
        for (List<Version> history : histories.values()) {
            Version before = null;
            Version atStart = null;
            for (Version version : history) {
                if (!version.at().isAfter(began)) {
                    atStart = version;
                } else if (version.tombstone() && before != null && !before.tombstone()) {
                    decode(stored, ordinals, before).ifPresent(deleted::add);
                }
                before = version;
            }
            Version last = history.getLast();
            if (!last.tombstone()) {
                decode(stored, ordinals, last).ifPresent(rows::add);
            }
            isAsItWas &= atStart == null || atStart.tombstone()
                    ? last.tombstone()
                    : !last.tombstone() && Arrays.equals(atStart.value(), last.value());
            isBusy |= last.at().isAfter(recent);
        }
        List<Column> columns =
                ordinals.stream().map(table::column).map(TableRows::column).toList();
        return new TableRows(name, columns, rows, deleted, isAsItWas, isBusy);
    }

    private static Column column(ColumnDescriptor column) {
        return new Column(
                column.name(),
                column.type().kind().category() == Kind.Category.DATETIME
                        || column.defaultSql().orElse("").contains("nextval("));
    }

    /** Empty for a deleted row that has a column which has since been dropped or converted. */
    private static Optional<List<String>> decode(
            StoredTable stored, List<Integer> ordinals, Version version) {
        try {
            Object[] row = stored.row(version.key(), version.value());
            return Optional.of(ordinals.stream()
                    .map(i -> literal(stored.descriptor().column(i).type().kind(), row[i]))
                    .toList());
        } catch (SqlException ofAnOlderSchema) {
            return Optional.empty();
        }
    }

    private static String literal(Kind kind, Object value) {
        if (value == Null.NULL) {
            return NULL;
        }
        return kind.category() == Kind.Category.NUMERIC
                ? kind.format(value)
                : "'" + kind.format(value) + "'";
    }
}
