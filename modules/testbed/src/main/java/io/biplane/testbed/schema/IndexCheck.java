package io.biplane.testbed.schema;

import io.biplane.base.key.Key;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.types.Null;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.StoredTables;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Compares each public index with the entries that its table's rows should have, and looks for NULL
 * in NOT NULL columns. Writes must have ended, and replicas caught up.
 */
public final class IndexCheck {
    private final StoredTables stores;
    private long indexCount;
    private long entryCount;

    private IndexCheck(StoredTables stores) {
        this.stores = stores;
    }

    /** @param nowNanos the run's time, for a violation */
    public static Finding of(SimCluster cluster, OptionalLong nowNanos) {
        IndexCheck check = new IndexCheck(cluster.storedTables());
        for (TenantRecord tenant : check.stores.tenants().toList()) {
            for (TableDescriptor table : check.stores.catalogOf(tenant.id()).tables()) {
                Optional<String> violation =
                        check.violation(new StoredTable(TenantKeys.prefix(tenant.id()), table));
                if (violation.isPresent()) {
                    return new Finding(
                            Outcome.BROKEN, tenant.name() + "." + violation.get(), nowNanos);
                }
            }
        }
        return Finding.held(
                "secondary indexes: " + check.indexCount + ", entries: " + check.entryCount);
    }

    private Optional<String> violation(StoredTable stored) {
        TableDescriptor table = stored.descriptor();
        List<Object[]> rows = new ArrayList<>();
        stores.values(stored.primary().span())
                .forEach((key, value) -> rows.add(stored.row(key, value)));
        for (int i = 0; i < table.columns().size(); i++) {
            int ordinal = i;
            ColumnDescriptor column = table.column(i);
            if (!column.isNullable() && rows.stream().anyMatch(row -> row[ordinal] == Null.NULL)) {
                return Optional.of(
                        table.name() + " has NULL in the NOT NULL column " + column.name());
            }
        }
        for (int i = 0; i < table.indexes().size(); i++) {
            if (table.indexes().get(i).isReadable()) {
                Optional<String> difference =
                        difference(table.indexes().get(i), stored.secondary().get(i), rows);
                if (difference.isPresent()) {
                    return difference;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<String> difference(
            IndexDescriptor described, StoredIndex index, List<Object[]> rows) {
        Optional<Evaluator> predicate = described
                .predicateSql()
                .map(sql -> Evaluator.of(Binder.indexPredicate(index.table(), sql)));
        SortedMap<Key, byte[]> entries = new TreeMap<>(stores.values(index.span()));
        indexCount++;
        entryCount += entries.size();
        for (Object[] row : rows) {
            boolean hasEntry =
                    predicate.map(test -> test.isTrue(row, EvalContext.NONE)).orElse(true);
            if (hasEntry && !Arrays.equals(entries.remove(index.key(row)), index.value(row))) {
                return Optional.of(index + " lacks the entry of row " + Arrays.toString(row));
            }
        }
        return entries.entrySet().stream()
                .findFirst()
                .map((Map.Entry<Key, byte[]> entry) -> index + " has an entry without a row: "
                        + Arrays.toString(index.row(entry.getKey(), entry.getValue())));
    }
}
