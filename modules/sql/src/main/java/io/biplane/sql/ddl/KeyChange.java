package io.biplane.sql.ddl;

import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The primary key that a statement gives to an existing table. Pure. Source: CockroachDB "ALTER
 * TABLE", ALTER PRIMARY KEY.
 *
 * @param name of its constraint, if the statement gives one
 * @param columns after its shard if it has one, and without an implicit region
 * @param region the column that partitions all indexes from then on
 * @param keepsOldUnique true for ALTER PRIMARY KEY, and false for ADD PRIMARY KEY
 */
@NullMarked
record KeyChange(
        Optional<Name> name,
        List<IndexDescriptor.Column> columns,
        int bucketCount,
        OptionalInt region,
        boolean keepsOldUnique,
        int position) {
    /** The key that {@code table} has, in other partitions or in none. */
    static KeyChange repartitioning(TableDescriptor table, OptionalInt region, int position) {
        return new KeyChange(
                Optional.empty(),
                unpartitioned(table),
                table.keyLayout().bucketCount(),
                region,
                true,
                position);
    }

    static List<IndexDescriptor.Column> unpartitioned(TableDescriptor table) {
        return table.primaryIndex().partitionedBy(OptionalInt.empty()).columns();
    }

    /**
     * {@code draft} with the new key as an index of whole rows, which takes the next index id.
     * Entries lead to their rows by the primary key, so every index is built again.
     *
     * @param copied the indexes that the table had before the statement
     */
    TableDescriptor addTo(TableDescriptor draft, List<IndexDescriptor> copied) {
        String keyName = name.map(Name::text)
                .orElse(keepsOldUnique ? draft.primaryKeyName() : draft.name() + "_pkey");
        if (!keyName.equals(draft.primaryKeyName())) {
            IndexDefinitions.checkNameFree(draft, keyName, position);
            ConstraintDefinitions.checkNameFree(draft, new Name(keyName, position));
        }
        TableDescriptor rekeyed = draft.toBuilder()
                .key(columns, IndexOptions.sharded(bucketCount))
                .build();
        // It precedes the copies, so that a duplicate key is reported under its name.
        TableDescriptor table = draft.with(RowRegions.partitioned(
                draft,
                rekeyed.primaryIndex().withId(draft.nextIndexId()).withName(keyName),
                region,
                position));
        for (IndexDescriptor index : copied) {
            table = table.with(RowRegions.partitioned(
                    draft, index.withId(table.nextIndexId()), region, position));
        }
        List<Integer> old = draft.declaredKey().stream().sorted().toList();
        boolean needsIndex = keepsOldUnique
                && draft.hasPrimaryKey()
                && !rekeyed.isKeyedBy(old)
                && draft.indexes().stream().noneMatch(index -> index.isUniqueOver(old));
        return needsIndex ? withOldKeyUnique(table) : table;
    }

    private static TableDescriptor withOldKeyUnique(TableDescriptor table) {

        String first = table.declaredKey().stream()
                .map(ordinal -> table.column(ordinal).name())
                .collect(Collectors.joining("_", table.name() + "_", "_key"));
        String name = IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> number == 0 ? first : first + number)
                .filter(one ->
                        table.index(one).isEmpty() && !table.constraints().has(one))
                .findFirst()
                .orElseThrow();
        return table.with(new IndexDescriptor(
                table.nextIndexId(),
                name,
                table.keyColumns(),
                List.of(),
                true,
                Optional.empty(),
                ElementState.PUBLIC,
                table.keyLayout().options()));
    }
}
