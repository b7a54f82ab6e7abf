package io.biplane.sql.catalog;

import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.IndexOptions.Partitioning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;

/**
 * One secondary index.
 *
 * @param id unique in its table, above the primary index's, never reused
 * @param columns at least one, in key order
 * @param stored positions in the table of further columns that entries hold
 * @param isUnique whether no two rows may have the same values, unless one is NULL
 * @param predicateSql which rows have entries, over the table's columns; absent for all
 * @param state queries use only public indexes
 */
public record IndexDescriptor(
        long id,
        String name,
        List<Column> columns,
        List<Integer> stored,
        boolean isUnique,
        Optional<String> predicateSql,
        ElementState state,
        IndexOptions options) {
    /** One key column, by its position in the table. */
    public record Column(int ordinal, boolean isDescending) {}

    public IndexDescriptor {
        columns = List.copyOf(columns);
        stored = List.copyOf(stored);
    }

    /**
     * Whether it is public and unique over all rows, by just these positions, which are ascending.
     */
    public boolean isUniqueOver(List<Integer> ordinals) {
        return isUnique
                && isReadable()
                && predicateSql.isEmpty()
                && declaredOrdinals().stream().sorted().toList().equals(ordinals);
    }

    /** Whether queries may use it. */
    public boolean isReadable() {
        return state == ElementState.PUBLIC;
    }

    /** Positions in the table of its key columns, in key order. */
    public List<Integer> ordinals() {
        return columns.stream().map(Column::ordinal).toList();
    }

    /** The key columns that its definition names: all but the implicit region and the shard. */
    public List<Column> declared() {
        return columns.subList(options.implicitCount(), columns.size());
    }

    public List<Integer> declaredOrdinals() {
        return declared().stream().map(Column::ordinal).toList();
    }

    /**
     * The same with a partition per value of the column at {@code region}, or without partitions.
     */
    public IndexDescriptor partitionedBy(OptionalInt region) {
        List<Column> key = new ArrayList<>(columns);
        if (options.partitioning() == Partitioning.IMPLICIT) {
            key.removeFirst();
        }
        Partitioning how = Partitioning.NONE;
        if (region.isPresent() && key.getFirst().ordinal() == region.getAsInt()) {
            how = Partitioning.DECLARED;
        } else if (region.isPresent()) {
            how = Partitioning.IMPLICIT;
            key.addFirst(new Column(region.getAsInt(), false));
        }
        return new IndexDescriptor(
                id, name, key, stored, isUnique, predicateSql, state, options.with(how));
    }

    public IndexDescriptor withId(long newId) {
        return new IndexDescriptor(
                newId, name, columns, stored, isUnique, predicateSql, state, options);
    }

    public IndexDescriptor withPredicate(Optional<String> sql) {
        return new IndexDescriptor(id, name, columns, stored, isUnique, sql, state, options);
    }

    /** The same after the table's columns have moved. */
    public IndexDescriptor withOrdinals(IntUnaryOperator moved) {
        return new IndexDescriptor(
                id,
                name,
                columns.stream()
                        .map(column -> new Column(
                                moved.applyAsInt(column.ordinal()), column.isDescending()))
                        .toList(),
                stored.stream().map(moved::applyAsInt).toList(),
                isUnique,
                predicateSql,
                state,
                options);
    }

    public IndexDescriptor withState(ElementState newState) {
        return new IndexDescriptor(
                id, name, columns, stored, isUnique, predicateSql, newState, options);
    }

    public IndexDescriptor withName(String newName) {
        return new IndexDescriptor(
                id, newName, columns, stored, isUnique, predicateSql, state, options);
    }

    public IndexDescriptor withOptions(IndexOptions newOptions) {
        return new IndexDescriptor(
                id, name, columns, stored, isUnique, predicateSql, state, newOptions);
    }
}
