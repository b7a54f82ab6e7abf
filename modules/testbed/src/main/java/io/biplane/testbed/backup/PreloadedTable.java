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
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of large rows with declared lengths. Its rows are put straight into stores and backups,
 * so they cost no events. If the set-up uses the table, it gets short rows first, and whatever it
 * makes of them is given its full length afterwards.
 */
@NullMarked
public final class PreloadedTable {
    /** Before any reading of any clock. */
    static final Timestamp WRITTEN_AT = Timestamp.of(1);

    /** As a backup writes large rows. */
    private static final int ROWS_PER_FILE = 8;

    private final SimCluster cluster;
    private final String address;
    private final TenantId tenant;
    private final TableDescriptor created;
    private final int rowCount;
    private final int rowBytes;

    /** Whether the stores have the short rows. */
    private boolean isShort;

    /** What is to be added to the stores, keys ascending; see {@link #prepare}. */
    private List<Version> rows = List.of();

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
        this.address = address;
        this.rowCount = rowCount;
        this.rowBytes = rowBytes;
        this.tenant = cluster.storedTables().tenantOf(address).orElseThrow();
        this.created =
                tables().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    }

    private Stream<TableDescriptor> tables() {
        return cluster.storedTables().catalogOf(tenant).tables().stream();
    }

    private Span span(TableDescriptor table) {
        return KeyEncoding.tableSpan(TenantKeys.prefix(tenant), table.id());
    }

    private List<Version> generated(String filler) {
        StoredTable stored = new StoredTable(TenantKeys.prefix(tenant), created);
        return IntStream.range(0, rowCount)
                // Midway between the split points that a rounding could move it across.
                .mapToObj(number ->
                        new Object[] {Int8Keys.spaced(2 * number + 1, 2 * rowCount), filler})
                .map(row -> Version.of(stored.key(row), WRITTEN_AT, stored.value(row)))
                .toList();
    }

    /** Its length tells it from that of another preloaded table of the tenant. */
    private String shortFiller() {
        return DeclaredLength.preloadedFiller(DeclaredLength.FILLER_BYTES + (int) created.id());
    }

    /** Gives the set-up rows that cost it little time. The cluster must be settled. */
    public void storeShortRows() {
        store(cluster, generated(shortFiller()));
        isShort = true;
    }

    /** Splits the table again if the set-up has given it a new primary index. */
    public void keepRanges(int ranges) {
        tables().filter(table -> table.id() == created.id()
                        && table.primaryIndexId() != created.primaryIndexId())
                .forEach(table -> {
                    QualifiedName full =
                            cluster.storedTables().catalogOf(tenant).qualifiedName(table);
                    String name = Stream.of(full.database(), full.schema(), full.table())
                            .map(Unparser::name)
                            .collect(Collectors.joining("."));
                    String key = table.keyOrdinals().stream()
                            .map(ordinal -> Unparser.name(table.column(ordinal).name()))
                            .collect(Collectors.joining(", "));
                    Statements statements = new Statements(cluster);
                    statements.must(
                            address,
                            "ALTER TABLE " + name + " SPLIT AT SELECT " + key + " FROM (SELECT "
                                    + key + ", row_number() OVER (ORDER BY " + key
                                    + ") AS row_place FROM " + name + ") AS numbered WHERE"
                                    + " row_place > 1 AND row_place % " + rowCount / ranges
                                    + " = 1");
                    statements.must(address, "ALTER TABLE " + name + " SCATTER");
                });
    }

    /**
     * Works out the rows after the set-up. Each copy of a short row, in any index or table, gets a
     * newer version of full length.
     *
     * @throws SetUpFailed if the set-up has put the large column into a key
     */
    public void prepare() {
        String filler = DeclaredLength.preloadedFiller(rowBytes);
        if (!isShort) {
            boolean exists = tables().anyMatch(table -> table.id() == created.id());
            rows = exists ? generated(filler) : List.of();
            return;
        }
        String marker = shortFiller();
        List<Version> longer = new ArrayList<>();
        Stream<Span> indexes = tables().flatMap(table -> Stream.concat(
                                Stream.of(table.primaryIndex()), table.indexes().stream())
                        .map(index -> KeyEncoding.indexPrefix(
                                TenantKeys.prefix(tenant), table.id(), index.id())))
                .map(prefix -> new Span(prefix, prefix.prefixEnd()));
        // Not the tables' whole spans, which still hold the indexes that the set-up has dropped.
        for (Version version : newest(indexes.flatMap(cluster.storedTables()::versions))) {
            if (text(version.key().bytes()).contains(marker)) {
                throw new SetUpFailed("'setup' has put the column v of " + created.name()
                        + " into a key, but its values only declare their length. Index k instead");
            }
            String value = text(version.value());
            if (value.contains(marker)) {
                longer.add(Version.of(
                        version.key(),
                        version.at().next(),
                        value.replace(marker, filler).getBytes(StandardCharsets.ISO_8859_1)));
            }
        }
        rows = longer;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** The live rows among some versions, keys ascending. */
    private static List<Version> newest(Stream<Version> versions) {
        TreeMap<Key, Version> newest = new TreeMap<>();
        versions.forEach(version -> newest.merge(
                version.key(), version, BinaryOperator.maxBy(Comparator.comparing(Version::at))));
        return newest.values().stream().filter(version -> !version.tombstone()).toList();
    }

    /** As it was created. */
    public String name() {
        return created.name();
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
        if (rows.isEmpty()) {
            return;
        }
        for (RangeDescriptor range : cluster.ranges(
                new Span(rows.getFirst().key(), rows.getLast().key().next()))) {
            cluster.invariants().contents().preload(range, within(rows, range.span()));
        }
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

    private void addFiles(TableDescriptor table, Layer layer, List<DataFile> files) {
        Span whole = span(table);
        List<Version> all =
                newest(Stream.concat(cluster.storedTables().versions(whole), rows.stream()));
        for (RangeDescriptor range : cluster.ranges(whole)) {
            Span span = range.span().intersection(whole);
            List<Version> own = within(all, span);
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
                cluster.objectStore().objects().put(layer.path(file), Bytes.wrap(content));
                files.add(file);
            }
        }
    }
}
