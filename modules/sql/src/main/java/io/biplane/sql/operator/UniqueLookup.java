package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.exec.ScanPage;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The search for the one entry that has a unique value. Source: CockroachDB "Cost-Based Optimizer",
 * locality optimized search.
 *
 * @param value identifies it, whichever partition has it
 * @param near the keys that are read first: those in the gateway's region, or the only one
 * @param far the keys that are read, all at once, if none of those has an entry
 */
@NullMarked
public record UniqueLookup(Key value, List<Key> near, List<Key> far) {
    public static UniqueLookup at(Key key) {
        return new UniqueLookup(key, List.of(key), List.of());
    }

    /** For the entry that has the values of {@code key} in any partition. */
    public static UniqueLookup anywhere(StoredIndex index, Key key, Optional<String> gateway) {
        return among(
                index,
                index.partitions().stream().map(one -> index.keyIn(one, key)).toList(),
                gateway);
    }

    /** @param keys of one value in several partitions */
    static UniqueLookup among(StoredIndex index, List<Key> keys, Optional<String> gateway) {
        Map<Boolean, List<Key>> byNear = keys.stream()
                .collect(Collectors.partitioningBy(key -> index.partitionOf(key).isIn(gateway)));
        return new UniqueLookup(
                valueOf(index, keys.getFirst()),
                byNear.getOrDefault(true, List.of()),
                byNear.getOrDefault(false, List.of()));
    }

    /** What identifies the values of {@code key} in all partitions: their key in the first. */
    public static Key valueOf(StoredIndex index, Key key) {
        return index.keyIn(index.partitions().getFirst(), key);
    }

    public Stream<Key> keys() {
        return Stream.concat(near.stream(), far.stream());
    }

    /** The entries that exist, by their value, in the order that they were read. */
    public static Promise<Map<Key, ScanPage.Pair>> find(
            List<UniqueLookup> lookups, Function<List<Key>, Promise<List<Optional<byte[]>>>> get) {
        Map<Key, ScanPage.Pair> found = new LinkedHashMap<>();
        return read(lookups, UniqueLookup::near, get, found)
                .andThen(() -> read(lookups, UniqueLookup::far, get, found))
                .map(_ -> found);
    }

    private static Promise<?> read(
            List<UniqueLookup> lookups,
            Function<UniqueLookup, List<Key>> places,
            Function<List<Key>, Promise<List<Optional<byte[]>>>> get,
            Map<Key, ScanPage.Pair> found) {
        List<Key> keys = new ArrayList<>();
        List<Key> values = new ArrayList<>();
        for (UniqueLookup lookup : lookups) {
            if (!found.containsKey(lookup.value())) {
                for (Key key : places.apply(lookup)) {
                    keys.add(key);
                    values.add(lookup.value());
                }
            }
        }
        return keys.isEmpty()
                ? Promise.done()
                : get.apply(keys).then(stored -> {
                    for (int i = 0; i < keys.size(); i++) {
                        if (stored.get(i).isPresent()) {
                            found.put(
                                    values.get(i),
                                    new ScanPage.Pair(keys.get(i), stored.get(i).get()));
                        }
                    }
                });
    }
}
