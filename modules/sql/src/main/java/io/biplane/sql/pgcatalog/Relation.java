package io.biplane.sql.pgcatalog;

import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What has a row in {@code pg_class}: a table, one of its indexes, or a system table.
 *
 * @param table itself, or the one that the index belongs to
 * @param index present for an index
 */
record Relation(
        long oid, String name, String schema, TableDescriptor table, Optional<Index> index) {
    /**
     * An index, the primary one like any other.
     *
     * @param stored positions in the table of columns that it holds beside its key
     * @param predicate which rows have entries, absent for all
     * @param isValid whether queries use it
     * @param expressions those among its key columns
     */
    record Index(
            boolean isPrimary,
            boolean isUnique,
            List<IndexDescriptor.Column> key,
            List<Integer> stored,
            Optional<String> predicate,
            boolean isValid,
            boolean isInverted,
            List<String> expressions) {
        /** Positions in the table of all columns, those of the key first. */
        List<Integer> ordinals() {
            List<Integer> all = new ArrayList<>();
            key.forEach(column -> all.add(column.ordinal()));
            all.addAll(stored);
            return all;
        }
    }

    boolean isSystem() {
        return table.isSystem();
    }

    boolean isIndex() {
        return index.isPresent();
    }

    long schemaOid() {
        return Relations.schemaOid(schema);
    }

    long tableOid() {
        return isSystem() ? oid : ObjectIds.table(table.id());
    }
}
