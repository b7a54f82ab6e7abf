package io.biplane.base.collect;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.function.Function;

/** A hash map that cannot be iterated, for hot paths that only look keys up. */
public final class Lookup<K, V> {
    private final HashMap<K, V> entries = new HashMap<>();

    public @Nullable V get(K key) {
        return entries.get(key);
    }

    public V computeIfAbsent(K key, Function<K, V> first) {
        return entries.computeIfAbsent(key, first);
    }

    public void put(K key, V value) {
        entries.put(key, value);
    }

    /** Returns the value that the key had. */
    public @Nullable V remove(K key) {
        return entries.remove(key);
    }
}
