package io.biplane.sql.ddl;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The primary key that a statement gives to an existing table. Pure. Source: CockroachDB "ALTER
 * TABLE", ALTER PRIMARY KEY.
 *
 * @param columns those of {@code key}, after its shard if it has one
 * @param keepsOldUnique true for ALTER PRIMARY KEY, and false for ADD PRIMARY KEY
 */
@NullMarked
record KeyChange(
        ConstraintDefinition.PrimaryKey key,
        List<IndexDescriptor.Column> columns,
        boolean keepsOldUnique) {
    /**
     * {@code draft} with the new key as an index of whole rows, which takes the next index id.
     * Entries lead to their rows by the primary key, so every index is built again.
     *
     * @param copied the indexes that the table had before the statement
     */
    TableDescriptor addTo(TableDescriptor draft, List<IndexDescriptor> copied) {
        String name = key.name()
                .map(Name::text)
                .orElse(keepsOldUnique ? draft.primaryKeyName() : draft.name() + "_pkey");
        if (!name.equals(draft.primaryKeyName())) {
            IndexDefinitions.checkNameFree(draft, name, key.position());
            ConstraintDefinitions.checkNameFree(draft, new Name(name, key.position()));
        }
        TableDescriptor rekeyed = draft.toBuilder()
                .key(columns, key.index().options().bucketCount())
                .build();
        // It precedes the copies, so that a duplicate key is reported under its name.
        TableDescriptor table =
                draft.with(rekeyed.primaryIndex().withId(draft.nextIndexId()).withName(name));
        for (IndexDescriptor index : copied) {
            table = table.with(index.withId(table.nextIndexId()));
        }
        List<Integer> old = draft.declaredKey().stream().sorted().toList();
        boolean needsIndex = keepsOldUnique
                && draft.hasPrimaryKey()
                && !rekeyed.isKeyedBy(old)
                && draft.indexes().stream().noneMatch(index -> index.isUniqueOver(old));
        return needsIndex ? withOldKeyUnique(table) : table;
    }

    private static TableDescriptor withOldKeyUnique(TableDescriptor table) {
        int bucketCount = table.keyLayout().bucketCount();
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
                IndexOptions.sharded(bucketCount)));
    }
}
