package io.biplane.sql.catalog;

import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.IndexOptions.Partitioning;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.IntStream;

/**
 * How a primary key orders rows.
 *
 * @param descending positions in the key of the columns that are DESC
 * @param bucketCount 0, or the shards of a hash-sharded key, whose shard precedes the declared
 *     columns
 */
@NullMarked
public record KeyLayout(List<Integer> descending, int bucketCount, Partitioning partitioning) {
    public static final KeyLayout ASCENDING = new KeyLayout(List.of(), 0, Partitioning.NONE);

    public KeyLayout {
        descending = List.copyOf(descending);
    }

    public static KeyLayout of(List<IndexDescriptor.Column> key, IndexOptions options) {
        return new KeyLayout(
                IntStream.range(0, key.size())
                        .filter(position -> key.get(position).isDescending())
                        .boxed()
                        .toList(),
                options.bucketCount(),
                options.partitioning());
    }

    public IndexOptions options() {
        return IndexOptions.sharded(bucketCount).with(partitioning);
    }
}
