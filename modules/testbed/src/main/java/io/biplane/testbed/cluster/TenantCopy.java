package io.biplane.testbed.cluster;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.bootstrap.BootstrapPlan;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.Null;
import io.biplane.sqlserver.job.SchemaChangeJobs;
import io.biplane.sqlserver.record.DroppedObject;
import io.biplane.sqlserver.record.EventTable;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.record.ScheduleTable;
import io.biplane.sqlserver.record.SystemTables;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The catalog, users, settings, rows and range boundaries of a cluster's first virtual cluster.
 * Another cluster of the same configuration can {@linkplain SimCluster#startFrom start from it}. It
 * has no earlier versions, jobs, events or statistics, and is immutable.
 */
@NullMarked
public final class TenantCopy {
    private static final TenantId TENANT = new TenantId(BootstrapLayout.FIRST_APPLICATION_TENANT);
    private static final Key PREFIX = TenantKeys.prefix(TENANT);

    private final SortedMap<Key, byte[]> rows;
    private final List<Key> rangeStarts;
    private final List<TableDescriptor> tables;
    private final List<QualifiedName> names;

    private TenantCopy(SimCluster cluster) {
        Span span = TenantKeys.span(TENANT);
        StoredTables stores = cluster.storedTables();
        rows = stores.values(span);
        List<Span> ofThisRun = new ArrayList<>(JobTable.spans(TENANT));
        ofThisRun.add(SystemTables.sqlInstances(TENANT));
        ofThisRun.add(SystemTables.statements(TENANT));
        ofThisRun.add(new EventTable(TENANT).span());
        ofThisRun.forEach(table -> within(table).clear());
        rangeStarts =
                cluster.ranges(span).stream().map(range -> range.span().start()).toList();
        tables = List.copyOf(stores.catalogOf(TENANT).tables());
        names = namesIn(cluster);
    }

    /** The tables, views, sequences and types that a copy of this cluster would have. */
    public static List<QualifiedName> namesIn(SimCluster cluster) {
        CatalogSnapshot catalog = cluster.storedTables().catalogOf(TENANT);
        return catalog.tables().stream().map(catalog::qualifiedName).toList();
    }

    /** See {@link #namesIn}. */
    public List<QualifiedName> names() {
        return names;
    }

    /**
     * Reads the stores, where all commits must have been applied.
     *
     * @return empty if there is a zone, a schedule, or a job other than a finished schema change or
     *     the clearing of dropped data
     */
    public static Optional<TenantCopy> of(SimCluster cluster) {
        StoredTables stores = cluster.storedTables();
        boolean isAtRest = !stores.hasZones()
                && stores.values(ScheduleTable.span(TENANT)).isEmpty()
                && stores.jobsOf(TENANT)
                        .allMatch(job -> job.spec().type().equals(DroppedObject.JOB_TYPE)
                                || job.spec().type().equals(SchemaChangeJobs.JOB_TYPE)
                                        && job.status().isFinished());
        return isAtRest ? Optional.of(new TenantCopy(cluster)) : Optional.empty();
    }

    /** The rows of some tables and sequences as text, in order and without hidden row ids. */
    public List<List<String>> rowsOf(Predicate<String> isWanted) {
        return tables.stream()
                .filter(table -> isWanted.test(table.name()))
                .flatMap(this::rowsOf)
                .toList();
    }

    private Stream<List<String>> rowsOf(TableDescriptor table) {
        if (table.info().type() != ObjectType.TABLE) {
            return within(KeyEncoding.tableSpan(PREFIX, table.id())).values().stream()
                    .map(value -> List.of(table.name(), Arrays.toString(value)));
        }
        StoredTable stored = new StoredTable(PREFIX, table);
        return within(stored.primary().span()).entrySet().stream()
                .map(entry -> stored.row(entry.getKey(), entry.getValue()))
                .map(row -> IntStream.range(0, table.columns().size())
                        .filter(i -> !table.isRowId(i)
                                && table.column(i).isNamed()
                                && !table.column(i).isVirtual()
                                && row[i] != Null.NULL)
                        .mapToObj(i -> i + "=" + table.column(i).type().kind().format(row[i]))
                        .toList());
    }

    private SortedMap<Key, byte[]> within(Span span) {
        return rows.subMap(span.start(), span.end());
    }

    BootstrapPlan plan(ClusterConfig config) {
        BootstrapPlan.Builder builder = BootstrapLayout.builder(config);
        rangeStarts.forEach(start -> builder.range(start, config.storage().replicationFactor()));
        rows.forEach(builder::row);
        return builder.build();
    }
}
