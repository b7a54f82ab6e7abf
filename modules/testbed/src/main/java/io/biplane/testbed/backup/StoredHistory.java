package io.biplane.testbed.backup;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DescriptorCodec;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.bulk.Fingerprint;
import io.biplane.testbed.cluster.SimCluster;

import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Every version of a virtual cluster's catalog and tables that was seen in its stores. Stored
 * versions are committed, so samples only add to each other: what garbage collection removes, or a
 * lagging replica lacks, comes from another sample.
 */
final class StoredHistory {
    private final SimCluster cluster;
    private final String virtualCluster;
    private final TreeMap<Key, TreeMap<Timestamp, Optional<byte[]>>> versions = new TreeMap<>();

    /** Empty until a sample has found the virtual cluster. */
    private Optional<TenantId> tenant = Optional.empty();

    /** The live entries of one index. */
    record Content(long entryCount, long fingerprint) {
        @Override
        public String toString() {
            return entryCount + " entries (fingerprint " + Long.toUnsignedString(fingerprint) + ")";
        }
    }

    StoredHistory(SimCluster cluster, String virtualCluster) {
        this.cluster = cluster;
        this.virtualCluster = virtualCluster;
    }

    /** Adds what the running nodes store now. */
    void sample() {
        tenant = tenant.or(() -> cluster.storedTables().tenantOf(virtualCluster));
        tenant.ifPresent(id -> {
            sample(descriptors(id));
            sample(TenantKeys.tables(id));
        });
    }

    private void sample(Span span) {
        cluster.storedTables()
                .versions(span)
                .forEach(version -> versions.computeIfAbsent(version.key(), key -> new TreeMap<>())
                        .put(
                                version.at(),
                                version.tombstone()
                                        ? Optional.empty()
                                        : Optional.of(version.value())));
    }

    private static Span descriptors(TenantId id) {
        return CatalogKeys.descriptors(TenantKeys.prefix(id));
    }

    /** The times at which the catalog changed. */
    NavigableSet<Timestamp> catalogChanges() {
        TreeSet<Timestamp> times = new TreeSet<>();
        tenant.map(StoredHistory::descriptors)
                .ifPresent(span -> versions.subMap(span.start(), span.end())
                        .values()
                        .forEach(ofKey -> times.addAll(ofKey.keySet())));
        return times;
    }

    /** Zero if the catalog has never changed. */
    Timestamp lastCatalogChange() {
        return catalogChanges().stream().reduce(Timestamp.ZERO, Timestamp::max);
    }

    /**
     * Each readable index at a time, by a name such as {@code defaultdb.kv} or
     * {@code defaultdb.kv@by_value}.
     */
    SortedMap<String, Content> indexesAt(Timestamp at) {
        TreeMap<String, Content> indexes = new TreeMap<>();
        if (tenant.isEmpty()) {
            return indexes;
        }
        Key prefix = TenantKeys.prefix(tenant.get());
        CatalogSnapshot catalog = DescriptorCodec.catalog(rows(descriptors(tenant.get()), at)
                .map(row -> row.value().orElseThrow())
                .toList());
        for (TableDescriptor table : catalog.tables()) {
            String name = catalog.qualifiedName(table).database() + "." + table.name();
            indexes.put(name, content(prefix, table, table.primaryIndexId(), at));
            table.indexes().stream()
                    .filter(IndexDescriptor::isReadable)
                    .forEach(index -> indexes.put(
                            name + "@" + index.name(), content(prefix, table, index.id(), at)));
        }
        return indexes;
    }

    private Content content(Key prefix, TableDescriptor table, long index, Timestamp at) {
        Key start = KeyEncoding.indexPrefix(prefix, table.id(), index);
        List<KeyVersion> rows = rows(new Span(start, start.prefixEnd()), at).toList();
        Fingerprint fingerprint = new Fingerprint(Fingerprint.Mode.CONTENT);
        rows.forEach(fingerprint::add);
        return new Content(rows.size(), fingerprint.value());
    }

    private Stream<KeyVersion> rows(Span span, Timestamp at) {
        return versions.subMap(span.start(), span.end()).entrySet().stream()
                .flatMap(ofKey -> Stream.ofNullable(ofKey.getValue().floorEntry(at))
                        .map(newest ->
                                new KeyVersion(ofKey.getKey(), newest.getKey(), newest.getValue())))
                .filter(version -> version.value().isPresent());
    }
}
