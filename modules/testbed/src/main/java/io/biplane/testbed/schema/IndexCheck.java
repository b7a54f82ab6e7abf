package io.biplane.testbed.schema;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.recovery.ingestion.Phase;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.ComputedColumns;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.Null;
import io.biplane.sqlserver.record.DataState;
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
import java.util.function.Function;

/**
 * Compares each public index with the entries that its table's rows should have, and looks for NULL
 * in NOT NULL columns and for stale computed columns. Writes must have ended, and replicas caught
 * up. A standby is read as of its replicated time.
 */
public final class IndexCheck {
    private final StoredTables stores;

    /** Reads a span of the virtual cluster that is being checked. */
    private Function<Span, SortedMap<Key, byte[]>> values;

    private long indexCount;
    private long entryCount;
    private boolean hasRows;

    private IndexCheck(StoredTables stores) {
        this.stores = stores;
        this.values = stores::values;
    }

    /**
     * @param nowNanos the run's time, for a violation
     * @return empty if the cluster has no row to check
     */
    public static Optional<Finding> of(SimCluster cluster, OptionalLong nowNanos) {
        IndexCheck check = new IndexCheck(cluster.storedTables());
        List<Finding> findings = check.stores
                .tenants()
                .flatMap(tenant -> check.problem(tenant, nowNanos).stream())
                .toList();
        return Finding.worst(findings)
                .or(() -> Optional.of(Finding.held("secondary indexes: " + check.indexCount
                                + ", entries: " + check.entryCount))
                        .filter(_ -> check.hasRows));
    }

    private Optional<Finding> problem(TenantRecord tenant, OptionalLong nowNanos) {
        if (tenant.dataState() == DataState.READY) {
            values = stores::values;
        } else {
            Optional<Timestamp> time = replicatedTime(tenant);
            if (time.isEmpty()) {
                return Optional.empty();
            }
            values = span -> stores.valuesAt(span, time.get());
        }
        Key prefix = TenantKeys.prefix(tenant.id());
        Span descriptors = CatalogKeys.descriptors(prefix);
        if (!stores.isReadable(descriptors)) {
            return unreadable("the catalog of " + tenant.name());
        }
        List<Finding> findings = new ArrayList<>();
        for (TableDescriptor table : DescriptorCodec.catalog(
                        List.copyOf(values.apply(descriptors).values()))
                .tables()) {
            (stores.isReadable(KeyEncoding.tableSpan(prefix, table.id()))
                            ? violation(new StoredTable(prefix, table))
                                    .map(text -> new Finding(
                                            Outcome.BROKEN, tenant.name() + "." + text, nowNanos))
                            : unreadable("a range of " + tenant.name() + "." + table.name()))
                    .ifPresent(findings::add);
        }
        return Finding.worst(findings);
    }

    private static Optional<Finding> unreadable(String what) {
        return Optional.of(Finding.unknown("no running node has " + what));
    }

    /**
     * The time at which a standby is consistent. There is none during its initial scan or the
     * revert of a failover, and an ended job no longer protects it from garbage collection.
     */
    private Optional<Timestamp> replicatedTime(TenantRecord standby) {
        return stores.jobsOf(TenantId.SYSTEM)
                .filter(job -> job.spec().type().equals(Ingestions.JOB_TYPE)
                        && !job.status().isFinished()
                        && IngestionPlan.of(job).destination().equals(standby.id()))
                .map(IngestionState::of)
                .filter(state -> state.phase() == Phase.REPLICATING)
                .map(IngestionState::replicatedTime)
                .findFirst();
    }

    private Optional<String> violation(StoredTable stored) {
        TableDescriptor table = stored.descriptor();
        List<Object[]> rows = new ArrayList<>();
        values.apply(stored.primary().span())
                .forEach((key, value) -> rows.add(stored.row(key, value)));
        hasRows |= !rows.isEmpty();
        for (int i = 0; i < table.columns().size(); i++) {
            int ordinal = i;
            ColumnDescriptor column = table.column(i);
            if (!column.isNullable() && rows.stream().anyMatch(row -> row[ordinal] == Null.NULL)) {
                return Optional.of(
                        table.name() + " has NULL in the NOT NULL column " + column.name());
            }
            if (column.isPublic() && column.isComputed()) {
                Evaluator value = Evaluator.of(ComputedColumns.bind(table, ordinal));
                for (Object[] row : rows) {
                    Object[] expected = row.clone();
                    expected[ordinal] = value.evaluate(row, EvalContext.NONE);
                    if (!stored.key(row).equals(stored.key(expected))
                            || !Arrays.equals(stored.value(row), stored.value(expected))) {
                        return Optional.of(
                                table.name() + " has a stale value in the computed column "
                                        + column.name() + " of row " + Arrays.toString(row));
                    }
                }
            }
        }
        for (int i = 0; i < table.indexes().size(); i++) {
            if (table.indexes().get(i).isReadable()
                    && !table.indexes().get(i).options().isInverted()) {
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
        SortedMap<Key, byte[]> entries = new TreeMap<>(values.apply(index.span()));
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
