package io.biplane.sql.catalog;

import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.types.KeyEncoding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * One table.
 *
 * @param id unique in the virtual cluster, never reused
 * @param version counts schema changes, from 1
 * @param databaseId of its database; for a system table, of the database that its rows describe
 * @param keyOrdinals positions in {@code columns} of the primary key's columns, in key order, at
 *     least one
 * @param keyLayout their directions, and whether they begin with a region or a shard
 * @param indexes beside the primary one
 * @param nextIndexId above the ids of all indexes there are and were
 * @param acl its owner and grants. An encoded plan leaves them out.
 * @param nextColumnId above the ids of all columns there are and were; raised to that if it is not
 * @param primaryIndexId of the index that holds whole rows
 * @param primaryKeyName of that index and its constraint
 * @param parameters storage parameters such as {@code schema_locked} and those of row-level TTL,
 *     each with its value as SQL, as SHOW CREATE prints it
 * @param change the schema change that it is in the middle of
 */
public record TableDescriptor(
        long id,
        long version,
        long databaseId,
        String name,
        List<ColumnDescriptor> columns,
        List<Integer> keyOrdinals,
        KeyLayout keyLayout,
        List<IndexDescriptor> indexes,
        long nextIndexId,
        Acl acl,
        int nextColumnId,
        long primaryIndexId,
        String primaryKeyName,
        Constraints constraints,
        ObjectInfo info,
        SortedMap<String, String> parameters,
        Optional<PendingChange> change,
        TableLocality locality) {
    /** The {@link #databaseId} of a system table whose rows do not depend on a database. */
    public static final long NO_DATABASE = 0;

    public TableDescriptor {
        columns = List.copyOf(columns);
        keyOrdinals = List.copyOf(keyOrdinals);
        indexes = List.copyOf(indexes);
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        nextColumnId = Math.max(nextColumnId, lastColumnId(columns) + 1);
    }

    /** A table that root owns, without grants. */
    public TableDescriptor(
            long id,
            long version,
            long databaseId,
            String name,
            List<ColumnDescriptor> columns,
            List<Integer> keyOrdinals,
            List<IndexDescriptor> indexes,
            long nextIndexId) {
        this(
                id,
                version,
                databaseId,
                name,
                columns,
                keyOrdinals,
                KeyLayout.ASCENDING,
                indexes,
                nextIndexId,
                Acl.OF_ROOT,
                0,
                KeyEncoding.PRIMARY_INDEX_ID,
                name + "_pkey",
                Constraints.NONE,
                ObjectInfo.NONE,
                new TreeMap<>(),
                Optional.empty(),
                TableLocality.DEFAULT);
    }

    /** A table of {@code defaultdb} without secondary indexes. */
    public TableDescriptor(
            long id,
            long version,
            String name,
            List<ColumnDescriptor> columns,
            List<Integer> keyOrdinals) {
        this(
                id,
                version,
                DatabaseDescriptor.DEFAULT.id(),
                name,
                columns,
                keyOrdinals,
                List.of(),
                KeyEncoding.PRIMARY_INDEX_ID + 1);
    }

    static int lastColumnId(List<ColumnDescriptor> columns) {
        return columns.stream().mapToInt(ColumnDescriptor::id).max().orElse(0);
    }

    /** The given version of it, with another owner and grants. */
    public TableDescriptor with(Acl newAcl, long newVersion) {
        return toBuilder().acl(newAcl).version(newVersion).build();
    }

    /** The same table in another database. */
    public TableDescriptor in(long newDatabaseId) {
        return toBuilder().databaseId(newDatabaseId).build();
    }

    /**
     * Whether it is one of PostgreSQL's system tables, whose rows are made when they are read.
     * Stored tables have ids above 0.
     */
    public boolean isSystem() {
        return id < 0;
    }

    /** The next version, with {@code index}, which has the id {@link #nextIndexId}. */
    public TableDescriptor with(IndexDescriptor index) {
        List<IndexDescriptor> more = new ArrayList<>(indexes);
        more.add(index);
        return next().indexes(more).nextIndexId(nextIndexId + 1).build();
    }

    /** The next version, with {@code index} in place of the one that has its id. */
    public TableDescriptor replacing(IndexDescriptor index) {
        List<IndexDescriptor> changed = new ArrayList<>(indexes);
        changed.replaceAll(old -> old.id() == index.id() ? index : old);
        return next().indexes(changed).build();
    }

    /** The next version, without the index called {@code indexName}. */
    public TableDescriptor without(String indexName) {
        List<IndexDescriptor> fewer = new ArrayList<>(indexes);
        fewer.removeIf(index -> index.name().equals(indexName));
        return next().indexes(fewer).build();
    }

    /** The public index called {@code indexName}. */
    public Optional<IndexDescriptor> index(String indexName) {
        return indexes.stream()
                .filter(index -> index.isReadable() && index.name().equals(indexName))
                .findFirst();
    }

    /**
     * While the primary key is being changed: the index of whole rows that the entries of
     * {@code index} lead to, if that is not the primary one.
     */
    public Optional<IndexDescriptor> otherKeyOf(IndexDescriptor index) {
        return change.flatMap(PendingChange::otherKey)
                .filter(key -> key.secondaryIds().contains(index.id()))
                .flatMap(key -> indexes.stream()
                        .filter(other -> other.id() == key.indexId())
                        .findFirst());
    }

    /**
     * Whether a column's values are being rewritten in another type. No lease covers such a
     * version, and reads guard it too: once it is replaced, nobody maintains the old values.
     */
    public boolean isConverting() {
        return change.isPresent() && columns.stream().anyMatch(ColumnDescriptor::isConversion);
    }

    /** Whether a write must have a value for the column, also if queries cannot rely on that. */
    public boolean rejectsNull(int ordinal) {
        ColumnDescriptor column = columns.get(ordinal);
        return !column.isNullable()
                || (change.isPresent() && change.get().rejectsNull(column.id()));
    }

    /** The position of the public column called {@code columnName}. */
    public OptionalInt ordinal(String columnName) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).isNamed() && columns.get(i).name().equals(columnName)) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    /** The position of the column with {@code columnId}, in any state. */
    public OptionalInt ordinalOfId(int columnId) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).id() == columnId) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    public ColumnDescriptor column(int ordinal) {
        return columns.get(ordinal);
    }

    /** The primary key's columns with their directions. */
    public List<IndexDescriptor.Column> keyColumns() {
        return IntStream.range(0, keyOrdinals.size())
                .mapToObj(position -> new IndexDescriptor.Column(
                        keyOrdinals.get(position), keyLayout.descending().contains(position)))
                .toList();
    }

    /** The primary key without its implicit region and its shard. */
    public List<Integer> declaredKey() {
        return keyOrdinals.subList(keyLayout.options().implicitCount(), keyOrdinals.size());
    }

    /** The position of the column that partitions a table that is regional by row. */
    public OptionalInt regionOrdinal() {
        return keyLayout.partitioning() == IndexOptions.Partitioning.NONE
                ? OptionalInt.empty()
                : OptionalInt.of(keyOrdinals.getFirst());
    }

    /** False if its key is a hidden row id. */
    public boolean hasPrimaryKey() {
        return keyLayout.bucketCount() > 0
                || declaredKey().size() > 1
                || !isRowId(keyOrdinals.getLast());
    }

    /** Whether the column is the one that an object without a primary key gets. */
    public boolean isRowId(int ordinal) {
        ColumnDescriptor column = columns.get(ordinal);
        return column.isHidden()
                && (isSystem()
                        || info.type() != ObjectType.TABLE
                        || column.defaultSql().equals(Optional.of("unique_rowid()")));
    }

    /** The primary index as a unique index that stores all columns, which has the same encoding. */
    public IndexDescriptor primaryIndex() {
        return new IndexDescriptor(
                primaryIndexId,
                primaryKeyName,
                keyColumns(),
                IntStream.range(0, columns.size())
                        .filter(ordinal -> !isKeyColumn(ordinal))
                        .boxed()
                        .toList(),
                true,
                Optional.empty(),
                ElementState.PUBLIC,
                keyLayout.options());
    }

    /**
     * The same version with {@code column} in place of the one that has its id, or else at the end.
     */
    public TableDescriptor withColumn(ColumnDescriptor column) {
        List<ColumnDescriptor> all = new ArrayList<>(columns);
        ordinalOfId(column.id())
                .ifPresentOrElse(ordinal -> all.set(ordinal, column), () -> all.add(column));
        return toBuilder().columns(all).build();
    }

    public boolean isKeyColumn(int ordinal) {
        return keyOrdinals.contains(ordinal);
    }

    /** Whether the primary key consists of just these positions, which are ascending. */
    public boolean isKeyedBy(List<Integer> ordinals) {
        return declaredKey().stream().sorted().toList().equals(ordinals);
    }

    /** How many column families hold its values. */
    public long familyCount() {
        return columns.stream()
                .filter(column -> !column.isVirtual())
                .map(ColumnDescriptor::family)
                .distinct()
                .count();
    }

    /** Positions of the columns that {@code *} stands for. */
    public List<Integer> visibleOrdinals() {
        List<Integer> ordinals = new ArrayList<>(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).isPublic() && !columns.get(i).isHidden()) {
                ordinals.add(i);
            }
        }
        return ordinals;
    }

    /** A copy to change. It keeps the version unless told otherwise. */
    public Builder toBuilder() {
        return new Builder(this);
    }

    /** A copy to change, as the next version. */
    public Builder next() {
        return toBuilder().version(version + 1);
    }

    /** Changes some components of a descriptor. */
    public static final class Builder {
        private long id;
        private long version;
        private long databaseId;
        private String name;
        private List<ColumnDescriptor> columns;
        private List<Integer> keyOrdinals;
        private KeyLayout keyLayout;
        private List<IndexDescriptor> indexes;
        private long nextIndexId;
        private Acl acl;
        private int nextColumnId;
        private long primaryIndexId;
        private String primaryKeyName;
        private Constraints constraints;
        private ObjectInfo info;
        private SortedMap<String, String> parameters;
        private Optional<PendingChange> change;
        private TableLocality locality;

        private Builder(TableDescriptor table) {
            id = table.id;
            version = table.version;
            databaseId = table.databaseId;
            name = table.name;
            columns = table.columns;
            keyOrdinals = table.keyOrdinals;
            keyLayout = table.keyLayout;
            indexes = table.indexes;
            nextIndexId = table.nextIndexId;
            acl = table.acl;
            nextColumnId = table.nextColumnId;
            primaryIndexId = table.primaryIndexId;
            primaryKeyName = table.primaryKeyName;
            constraints = table.constraints;
            info = table.info;
            parameters = table.parameters;
            change = table.change;
            locality = table.locality;
        }

        public Builder id(long value) {
            id = value;
            return this;
        }

        public Builder version(long value) {
            version = value;
            return this;
        }

        public Builder databaseId(long value) {
            databaseId = value;
            return this;
        }

        public Builder name(String value) {
            name = value;
            return this;
        }

        public Builder columns(List<ColumnDescriptor> value) {
            columns = value;
            return this;
        }

        public Builder keyOrdinals(List<Integer> value) {
            keyOrdinals = value;
            return this;
        }

        /** The primary key's columns and directions, with its shards and partitions. */
        public Builder key(List<IndexDescriptor.Column> key, IndexOptions options) {
            keyOrdinals = key.stream().map(IndexDescriptor.Column::ordinal).toList();
            keyLayout = KeyLayout.of(key, options);
            return this;
        }

        public Builder indexes(List<IndexDescriptor> value) {
            indexes = value;
            return this;
        }

        public Builder nextIndexId(long value) {
            nextIndexId = value;
            return this;
        }

        public Builder acl(Acl value) {
            acl = value;
            return this;
        }

        public Builder nextColumnId(int value) {
            nextColumnId = value;
            return this;
        }

        public Builder primaryIndexId(long value) {
            primaryIndexId = value;
            return this;
        }

        public Builder primaryKeyName(String value) {
            primaryKeyName = value;
            return this;
        }

        public Builder constraints(Constraints value) {
            constraints = value;
            return this;
        }

        public Builder info(ObjectInfo value) {
            info = value;
            return this;
        }

        public Builder parameters(SortedMap<String, String> value) {
            parameters = value;
            return this;
        }

        public Builder change(Optional<PendingChange> value) {
            change = value;
            return this;
        }

        public Builder locality(TableLocality value) {
            locality = value;
            return this;
        }

        public TableDescriptor build() {
            return new TableDescriptor(
                    id,
                    version,
                    databaseId,
                    name,
                    columns,
                    keyOrdinals,
                    keyLayout,
                    indexes,
                    nextIndexId,
                    acl,
                    nextColumnId,
                    primaryIndexId,
                    primaryKeyName,
                    constraints,
                    info,
                    parameters,
                    change,
                    locality);
        }
    }
}
