package io.biplane.testbed.backup;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Int8Keys;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.DataFile;
import io.biplane.recovery.format.Manifest;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.Bytes;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A table of large rows with declared lengths. Its rows are put straight into stores and backups,
 * older than any transaction, so they cost no events.
 */
@NullMarked
public final class PreloadedTable {
    /** Before any reading of any clock. */
    private static final Timestamp WRITTEN_AT = Timestamp.of(1);

    /** As a backup writes large rows. */
    private static final int ROWS_PER_FILE = 8;

    private final SimCluster cluster;
    private final TenantId tenant;
    private final TableDescriptor table;

    /** Keys ascending. */
    private final List<Version> rows;

    /**
     * Creates the table without its rows; drives the simulation.
     *
     * @param address of the virtual cluster, which has no table in another database yet
     */
    public PreloadedTable(
            SimCluster cluster, String address, String name, int rowCount, int rowBytes) {
        new Statements(cluster)
                .must(
                        address,
                        "CREATE TABLE " + Unparser.name(name)
                                + " (k INT8 NOT NULL PRIMARY KEY, v STRING NOT NULL)");
        this.cluster = cluster;
        this.tenant = cluster.storedTables().tenantOf(address).orElseThrow();
        this.table = cluster.storedTables().catalogOf(tenant).tables().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        StoredTable stored = new StoredTable(TenantKeys.prefix(tenant), table);
        String filler = DeclaredLength.preloadedFiller(rowBytes);
        this.rows = IntStream.range(0, rowCount)
                // Midway between the split points that a rounding could move it across.
                .mapToObj(number ->
                        new Object[] {Int8Keys.spaced(2 * number + 1, 2 * rowCount), filler})
                .map(row -> Version.of(stored.key(row), WRITTEN_AT, stored.value(row)))
                .toList();
    }

    public List<Version> rows() {
        return rows;
    }

    /** The rows with the keys that a standby has for them. */
    public List<Version> rowsIn(TenantId standby) {
        return rows.stream()
                .map(row -> Version.of(
                        ReplicatedSpans.rewrite(row.key(), tenant, standby), row.at(), row.value()))
                .toList();
    }

    /** Whether the ranges of a cluster can take rows now. */
    public static boolean isSettled(SimCluster cluster) {
        return cluster.ranges().stream().allMatch(cluster.invariants().contents()::isSettled);
    }

    /** Puts rows into all replicas of a {@linkplain #isSettled settled} cluster. */
    public static void store(SimCluster cluster, List<Version> rows) {
        for (RangeDescriptor range : cluster.ranges(
                new Span(rows.getFirst().key(), rows.getLast().key().next()))) {
            cluster.invariants().contents().preload(range, within(rows, range.span()));
        }
    }

    private static List<Version> within(List<Version> rows, Span span) {
        return rows.stream().filter(row -> span.contains(row.key())).toList();
    }

    /**
     * Adds the rows to a full backup of the empty table in the object store.
     *
     * @param manifestPath the key of its manifest there
     */
    public Manifest addToBackup(String manifestPath) {
        NavigableMap<String, Bytes> objects = cluster.objectStore().objects();
        Manifest empty = Manifest.decode(
                manifestPath, Objects.requireNonNull(objects.get(manifestPath)).array());
        Layer layer = new Layer(manifestPath.substring(0, manifestPath.lastIndexOf('/')), empty);
        Span whole = empty.coverage().span(table.id());
        List<DataFile> files = new ArrayList<>(empty.files());

        for (RangeDescriptor range : cluster.ranges(whole)) {
            Span span = range.span().intersection(whole);
            List<Version> own = within(rows, span);
            for (int from = 0; from < own.size(); from += ROWS_PER_FILE) {
                int to = Math.min(own.size(), from + ROWS_PER_FILE);
                List<KeyVersion> versions = own.subList(from, to).stream()
                        .map(row -> new KeyVersion(row.key(), row.at(), Optional.of(row.value())))
                        .toList();
                Key start = from == 0 ? span.start() : own.get(from).key();
                Key end = to == own.size() ? span.end() : own.get(to).key();
                byte[] content = DataFile.encode(versions);
                DataFile file = new DataFile(
                        DataFile.digest(content),
                        table.id(),
                        new Span(start, end),
                        Counts.of(versions, whole.start(), table.primaryIndexId()));
                objects.put(layer.path(file), Bytes.wrap(content));
                files.add(file);
            }
        }
        Manifest full = new Manifest(
                empty.jobId(),
                empty.coverage(),
                empty.previous(),
                empty.start(),
                empty.end(),
                empty.revisionsFrom(),
                files,
                empty.metadata());
        objects.put(manifestPath, Bytes.wrap(full.encode()));
        return full;
    }
}
