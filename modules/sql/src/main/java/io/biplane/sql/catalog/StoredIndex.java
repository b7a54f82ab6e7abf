package io.biplane.sql.catalog;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.IndexOptions.Partitioning;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.enums.EnumValue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An index at its place in a tenant's keyspace: rows to entries and back. The primary index is one
 * like any other, whose entries hold whole rows. Immutable; part of plans.
 *
 * <p>An entry is one pair. The key holds the index's columns; the value holds others that are not
 * NULL, each as value id and value, in the order of these ids. Key columns whose keys show less
 * than their values (DECIMAL loses its scale) are in the value as well.
 *
 * <p>Every entry leads to its row: keys of an index that is not unique end with the primary key's
 * columns. Those of a unique one do so only where a value is NULL, because NULLs do not clash; its
 * values hold the primary key. Source: CockroachDB {@code pkg/sql/rowenc}.
 */
public final class StoredIndex {
    private final TableDescriptor table;
    private final String name;
    private final Key prefix;
    private final int[] keyOrdinals;
    private final IndexOptions options;
    private final List<Partition> partitions;
    private final boolean isUniqueAcrossRegions;
    private final boolean[] isDescending;
    /** The primary key's columns, appended to a unique index's key with a NULL in it. */
    private final int[] suffix;

    private final Kind[] kinds;
    private final long[] columnIds;

    /** The ordinals of all columns, by ascending value id. */
    private final int[] valueOrder;

    private final boolean[] isInValue;
    private final boolean[] isHeld;

    private StoredIndex(
            TableDescriptor table,
            String name,
            Key prefix,
            List<IndexDescriptor.Column> key,
            IndexOptions options,
            boolean isUnique,
            List<Integer> stored,
            int[] suffix) {
        this.table = table;
        this.name = name;
        this.prefix = prefix;
        this.options = options;
        int width = table.columns().size();
        this.isHeld = new boolean[width];
        this.keyOrdinals = new int[key.size()];
        this.isDescending = new boolean[key.size()];
        for (int i = 0; i < key.size(); i++) {
            keyOrdinals[i] = key.get(i).ordinal();
            isHeld[keyOrdinals[i]] = true;
            isDescending[i] = key.get(i).isDescending();
        }
        this.suffix = suffix;
        this.kinds = new Kind[width];
        this.columnIds = new long[width];
        this.isInValue = new boolean[width];
        for (int i = 0; i < width; i++) {
            kinds[i] = table.column(i).type().kind();
            columnIds[i] = table.column(i).valueId();
            isInValue[i] = isHeld[i] ? kinds[i].hasCompositeKey() : stored.contains(i);
            isHeld[i] |= isInValue[i];
        }
        this.valueOrder = IntStream.range(0, width)
                .boxed()
                .sorted(Comparator.comparingLong(ordinal -> columnIds[ordinal]))
                .mapToInt(Integer::intValue)
                .toArray();
        this.partitions = options.partitioning() == Partitioning.NONE
                ? List.of()
                : EnumType.within(kinds[keyOrdinals[0]]).orElseThrow().values().stream()
                        .map(this::partition)
                        .sorted(Comparator.comparing(Partition::prefix))
                        .toList();
        this.isUniqueAcrossRegions = isUnique
                && options.partitioning() == Partitioning.IMPLICIT
                && Arrays.stream(keyOrdinals)
                        .skip(1)
                        .noneMatch(ordinal -> ordinal == keyOrdinals[0]);
    }

    private Partition partition(EnumValue region) {
        KeyWriter writer = new KeyWriter(prefix);
        append(writer, 0, region);
        return new Partition(region, writer.toKey());
    }

    static StoredIndex primary(Key tenantPrefix, TableDescriptor table) {
        List<Integer> all = new ArrayList<>();
        for (int i = 0; i < table.columns().size(); i++) {
            all.add(i);
        }
        StoredIndex primary = new StoredIndex(
                table,
                table.primaryKeyName(),
                KeyEncoding.indexPrefix(tenantPrefix, table.id(), table.primaryIndexId()),
                table.keyColumns(),
                table.keyLayout().options(),
                true,
                all,
                new int[0]);
        // A delete-only column is read, so that its index entries can be found, and not written.
        for (int i = 0; i < table.columns().size(); i++) {
            primary.isInValue[i] &= table.column(i).state() != ElementState.DELETE_ONLY;
        }
        return primary;
    }

    static StoredIndex secondary(Key tenantPrefix, TableDescriptor table, IndexDescriptor index) {
        List<IndexDescriptor.Column> key = new ArrayList<>(index.columns());
        List<Integer> stored = new ArrayList<>(index.stored());
        List<Integer> missing = new ArrayList<>(
                table.otherKeyOf(index).map(IndexDescriptor::ordinals).orElse(table.keyOrdinals()));
        missing.removeIf(ordinal -> key.stream().anyMatch(column -> column.ordinal() == ordinal));
        if (index.isUnique()) {
            stored.addAll(missing);
        } else {
            key.addAll(ascending(missing));
        }
        int[] suffix = index.isUnique()
                ? missing.stream().mapToInt(Integer::intValue).toArray()
                : new int[0];
        return new StoredIndex(
                table,
                index.name(),
                KeyEncoding.indexPrefix(tenantPrefix, table.id(), index.id()),
                key,
                index.options(),
                index.isUnique(),
                stored,
                suffix);
    }

    private static List<IndexDescriptor.Column> ascending(List<Integer> ordinals) {
        return ordinals.stream()
                .map(ordinal -> new IndexDescriptor.Column(ordinal, false))
                .toList();
    }

    public TableDescriptor table() {
        return table;
    }

    public String name() {
        return name;
    }

    /** The prefix of all entries' keys. */
    public Key prefix() {
        return prefix;
    }

    public Span span() {
        return new Span(prefix, prefix.prefixEnd());
    }

    public int keyLength() {
        return keyOrdinals.length;
    }

    /** 0, or how many values the shard has, which follows from the key columns after it. */
    public int bucketCount() {
        return options.bucketCount();
    }

    /** The first key column that the definition names. */
    public int firstDeclared() {
        return options.implicitCount();
    }

    /** The first key column after the region. It is the shard, if there is one. */
    public int firstInPartition() {
        return partitions.isEmpty() ? 0 : 1;
    }

    /** The first key column after the region and the shard, whose values can all be tried. */
    public int firstSearched() {
        return firstInPartition() + (bucketCount() > 0 ? 1 : 0);
    }

    /** In key order; none unless the first key column is a row's region. */
    public List<Partition> partitions() {
        return partitions;
    }

    /** Whether it is unique by columns other than the region, so one value has a key per region. */
    public boolean isUniqueAcrossRegions() {
        return isUniqueAcrossRegions;
    }

    /** The partition that has {@code key}. */
    public Partition partitionOf(Key key) {
        return partitions.stream()
                .filter(one -> key.startsWith(one.prefix()))
                .findFirst()
                .orElseThrow();
    }

    /** The key that the entry at {@code key} would have in another partition. */
    public Key keyIn(Partition partition, Key key) {
        return partition
                .prefix()
                .append(Arrays.copyOfRange(
                        key.bytes(), partitionOf(key).prefix().length(), key.length()));
    }

    /** Whether a key column is NULL, so that the entry clashes with no other. */
    public boolean hasNullKey(Object[] row) {
        return Arrays.stream(keyOrdinals).anyMatch(ordinal -> row[ordinal] == Null.NULL);
    }

    /** Ordinal of key column {@code index}. */
    public int keyOrdinal(int index) {
        return keyOrdinals[index];
    }

    /** Whether key column {@code index} is ordered downwards. */
    public boolean isDescending(int index) {
        return isDescending[index];
    }

    /** Whether key column {@code index} may be NULL. */
    public boolean isNullable(int index) {
        return table.column(keyOrdinal(index)).isNullable();
    }

    /** Whether no two entries have the same key columns: false where NULLs make exceptions. */
    public boolean isDistinct() {
        for (int i = 0; i < keyOrdinals.length && suffix.length > 0; i++) {
            if (isNullable(i)) {
                return false;
            }
        }
        return true;
    }

    /** Whether entries hold column {@code ordinal}. */
    public boolean holds(int ordinal) {
        return isHeld[ordinal];
    }

    /** Appends a value of key column {@code index}, or NULL, to a key. */
    public void append(KeyWriter writer, int index, Object value) {
        Kind kind = kinds[keyOrdinals[index]];
        if (isDescending[index]) {
            KeyEncoding.appendDescending(writer, kind, value);
        } else {
            KeyEncoding.appendValue(writer, kind, value);
        }
    }

    public Key key(Object[] row) {
        KeyWriter writer = new KeyWriter(prefix);
        boolean hasNull = false;
        for (int i = 0; i < keyOrdinals.length; i++) {
            Object value = row[keyOrdinals[i]];
            hasNull |= value == Null.NULL;
            append(writer, i, value);
        }
        if (hasNull) {
            for (int ordinal : suffix) {
                KeyEncoding.appendValue(writer, kinds[ordinal], row[ordinal]);
            }
        }
        return writer.toKey();
    }

    public byte[] value(Object[] row) {
        KeyWriter writer = new KeyWriter();
        for (int i : valueOrder) {
            if (isInValue[i] && row[i] != Null.NULL) {
                writer.uvarint(columnIds[i]);
                kinds[i].writeValue(writer, row[i]);
            }
        }
        return writer.toKey().bytes();
    }

    /** What an entry holds of its row, NULL elsewhere; fails with XX001 if it is damaged. */
    public Object[] row(Key entryKey, byte[] value) {
        Object[] row = new Object[kinds.length];
        Arrays.fill(row, Null.NULL);
        KeyReader keyReader = new KeyReader(entryKey, prefix.length());
        for (int i = 0; i < keyOrdinals.length; i++) {
            Kind kind = kinds[keyOrdinals[i]];
            row[keyOrdinals[i]] = isDescending[i]
                    ? KeyEncoding.readDescending(keyReader, kind)
                    : KeyEncoding.readValue(keyReader, kind);
        }
        KeyReader reader = new KeyReader(value, 0);
        int next = 0;
        while (!reader.isAtEnd()) {
            long columnId = reader.varint();
            if (columnId >= table.nextColumnId()) {
                break; // added while this read was under way
            }
            next = position(columnId, next);
            int ordinal = valueOrder[next++];
            row[ordinal] = kinds[ordinal].readValue(reader);
        }
        return row;
    }

    /** Where {@link #valueOrder} has {@code columnId}, searched from {@code start}. */
    private int position(long columnId, int start) {
        for (int i = start; i < kinds.length; i++) {
            if (columnIds[valueOrder[i]] == columnId) {
                return i;
            }
        }
        throw new SqlException(SqlState.DATA_CORRUPTED, "value of an unknown column " + columnId);
    }

    /** Two are equal if they are at the same place and their tables have the same descriptor. */
    @Override
    public boolean equals(Object other) {
        return other instanceof StoredIndex index
                && prefix.equals(index.prefix)
                && table.equals(index.table);
    }

    @Override
    public int hashCode() {
        return prefix.hashCode();
    }

    @Override
    public String toString() {
        return table.name() + "@" + name;
    }
}
