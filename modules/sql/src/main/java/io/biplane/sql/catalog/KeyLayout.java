package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.IntStream;

/**
 * How a primary key orders rows.
 *
 * @param descending positions in the key of the columns that are DESC
 * @param bucketCount 0, or the shards of a hash-sharded key, whose first column is the shard
 */
@NullMarked
public record KeyLayout(List<Integer> descending, int bucketCount) {
    public static final KeyLayout ASCENDING = new KeyLayout(List.of(), 0);

    public KeyLayout {
        descending = List.copyOf(descending);
    }

    public static KeyLayout of(List<IndexDescriptor.Column> key, int bucketCount) {
        return new KeyLayout(
                IntStream.range(0, key.size())
                        .filter(position -> key.get(position).isDescending())
                        .boxed()
                        .toList(),
                bucketCount);
    }
}
