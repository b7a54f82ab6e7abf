package io.biplane.testbed.backup;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.format.Counts;
import io.biplane.recovery.format.DataFile;
import io.biplane.recovery.format.Manifest;
import io.biplane.recovery.source.ReplicatedSpans;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Rows or padding with declared lengths, which are put straight into stores and backups.
 *
 * @param rows of one virtual cluster, keys ascending
 */
@NullMarked
public record PreloadedRows(SimCluster cluster, TenantId tenant, List<Version> rows) {
    /** As a backup writes large rows. */
    private static final int ROWS_PER_FILE = 8;

    private Stream<TableDescriptor> tables() {
        return cluster.storedTables().catalogOf(tenant).tables().stream();
    }

    private Span span(TableDescriptor table) {
        return KeyEncoding.tableSpan(TenantKeys.prefix(tenant), table.id());
    }

    /** The live rows among some versions, keys ascending. */
    static List<Version> newest(Stream<Version> versions) {
        TreeMap<Key, Version> newest = new TreeMap<>();
        versions.forEach(version -> newest.merge(
                version.key(), version, BinaryOperator.maxBy(Comparator.comparing(Version::at))));
        return newest.values().stream().filter(version -> !version.tombstone()).toList();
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
        if (rows.isEmpty()) {
            return;
        }
        for (RangeDescriptor range : cluster.ranges(
                new Span(rows.getFirst().key(), rows.getLast().key().next()))) {
            cluster.invariants().contents().preload(range, within(rows, range.span()));
        }
    }

    /** The first key of the rows in each range that has some. */
    public static List<Key> firstKeys(SimCluster cluster, List<Version> rows) {
        return cluster.ranges().stream()
                .flatMap(range -> within(rows, range.span()).stream().limit(1))
                .map(Version::key)
                .toList();
    }

    private static List<Version> within(List<Version> rows, Span span) {
        return rows.stream().filter(row -> span.contains(row.key())).toList();
    }

    /**
     * Adds the rows to a full backup in the object store, which was taken without them.
     *
     * @param manifestPath the key of its manifest there
     */
    public Manifest addToBackup(String manifestPath) {
        NavigableMap<String, Bytes> objects = cluster.objectStore().objects();
        Manifest empty = Manifest.decode(
                manifestPath, Objects.requireNonNull(objects.get(manifestPath)).array());
        Layer layer = new Layer(manifestPath.substring(0, manifestPath.lastIndexOf('/')), empty);
        List<DataFile> files = new ArrayList<>(empty.files());
        tables().filter(table -> !within(rows, span(table)).isEmpty()).forEach(table -> {
            files.removeIf(file -> file.tableId() == table.id());
            addFiles(table, layer, files);
        });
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

    /** The real rows between padding are small, and do not count. */
    private static int endOfFile(List<Version> versions, int from) {
        int to = from;
        for (int large = 0; to < versions.size() && large < ROWS_PER_FILE; to++) {
            large += DeclaredLength.isPreloaded(versions.get(to).value()) ? 1 : 0;
        }
        return to;
    }

    private void addFiles(TableDescriptor table, Layer layer, List<DataFile> files) {
        Span whole = span(table);
        List<Version> all =
                newest(Stream.concat(cluster.storedTables().versions(whole), rows.stream()));
        for (RangeDescriptor range : cluster.ranges(whole)) {
            Span span = range.span().intersection(whole);
            List<Version> own = within(all, span);
            for (int from = 0, to; from < own.size(); from = to) {
                to = endOfFile(own, from);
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
                cluster.objectStore().objects().put(layer.path(file), Bytes.wrap(content));
                files.add(file);
            }
        }
    }
}
