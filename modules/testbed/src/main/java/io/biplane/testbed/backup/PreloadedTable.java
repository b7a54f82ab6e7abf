package io.biplane.testbed.backup;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Int8Keys;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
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
        PreloadedRows.store(cluster, generated(shortFiller()));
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
        for (Version version :
                PreloadedRows.newest(indexes.flatMap(cluster.storedTables()::versions))) {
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

    /** As it was created. */
    public String name() {
        return created.name();
    }

    public PreloadedRows rows() {
        return new PreloadedRows(cluster, tenant, rows);
    }
}
