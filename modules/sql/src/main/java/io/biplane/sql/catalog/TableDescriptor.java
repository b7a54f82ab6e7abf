package io.biplane.sql.catalog;

import io.biplane.sql.privilege.Acl;
import io.biplane.sql.types.KeyEncoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * One table.
 *
 * @param id unique in the virtual cluster, never reused
 * @param version counts schema changes, from 1
 * @param databaseId of its database; for a system table, of the database that its rows describe
 * @param keyOrdinals positions in {@code columns} of the primary key's columns, in key order, at
 *     least one
 * @param indexes beside the primary one
 * @param nextIndexId above the ids of all indexes there are and were
 * @param acl its owner and grants. An encoded plan leaves them out.
 */
public record TableDescriptor(
        long id,
        long version,
        long databaseId,
        String name,
        List<ColumnDescriptor> columns,
        List<Integer> keyOrdinals,
        List<IndexDescriptor> indexes,
        long nextIndexId,
        Acl acl) {
    /** The {@link #databaseId} of a system table whose rows do not depend on a database. */
    public static final long NO_DATABASE = 0;

    public TableDescriptor {
        columns = List.copyOf(columns);
        keyOrdinals = List.copyOf(keyOrdinals);
        indexes = List.copyOf(indexes);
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
                indexes,
                nextIndexId,
                Acl.OF_ROOT);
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

    /** The given version of it, with another owner and grants. */
    public TableDescriptor with(Acl newAcl, long newVersion) {
        return new TableDescriptor(
                id,
                newVersion,
                databaseId,
                name,
                columns,
                keyOrdinals,
                indexes,
                nextIndexId,
                newAcl);
    }

    /** The same table in another database. */
    public TableDescriptor in(long newDatabaseId) {
        return new TableDescriptor(
                id, version, newDatabaseId, name, columns, keyOrdinals, indexes, nextIndexId, acl);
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
        return new TableDescriptor(
                id,
                version + 1,
                databaseId,
                name,
                columns,
                keyOrdinals,
                more,
                nextIndexId + 1,
                acl);
    }

    /** The next version, with {@code index} in place of the one that has its id. */
    public TableDescriptor replacing(IndexDescriptor index) {
        List<IndexDescriptor> changed = new ArrayList<>(indexes);
        changed.replaceAll(old -> old.id() == index.id() ? index : old);
        return new TableDescriptor(
                id, version + 1, databaseId, name, columns, keyOrdinals, changed, nextIndexId, acl);
    }

    /** The next version, without the index called {@code indexName}. */
    public TableDescriptor without(String indexName) {
        List<IndexDescriptor> fewer = new ArrayList<>(indexes);
        fewer.removeIf(index -> index.name().equals(indexName));
        return new TableDescriptor(
                id, version + 1, databaseId, name, columns, keyOrdinals, fewer, nextIndexId, acl);
    }

    public Optional<IndexDescriptor> index(String indexName) {
        return indexes.stream().filter(index -> index.name().equals(indexName)).findFirst();
    }

    /** The position of the column called {@code columnName}. */
    public OptionalInt ordinal(String columnName) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(columnName)) {
                return OptionalInt.of(i);
            }
        }
        return OptionalInt.empty();
    }

    public ColumnDescriptor column(int ordinal) {
        return columns.get(ordinal);
    }

    public boolean isKeyColumn(int ordinal) {
        return keyOrdinals.contains(ordinal);
    }

    /** Whether the primary key consists of just these positions, which are ascending. */
    public boolean isKeyedBy(List<Integer> ordinals) {
        return keyOrdinals.stream().sorted().toList().equals(ordinals);
    }

    /** Positions of the columns that {@code *} stands for. */
    public List<Integer> visibleOrdinals() {
        List<Integer> ordinals = new ArrayList<>(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            if (!columns.get(i).isHidden()) {
                ordinals.add(i);
            }
        }
        return ordinals;
    }

    /** CockroachDB's name for it. */
    public String primaryKeyName() {
        return name + "_pkey";
    }
}
