package io.biplane.jdbc.hook;

import io.biplane.jdbc.substitute.KeyLocks;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Updates of a {@code ConcurrentHashMap}. In a run its functions are called under {@link KeyLocks},
 * so that they may wait, as the loader of a cache does for the database.
 */
public final class MapHooks {
    private MapHooks() {}

    @Replaces
    public static <K, V> @Nullable V computeIfAbsent(
            Map<K, V> map, K key, Function<? super K, ? extends @Nullable V> function) {
        if (!KeyLocks.applyTo(map)) {
            return map.computeIfAbsent(key, function);
        }
        V present = map.get(key);
        return present != null
                ? present
                : update(map, key, (_, old) -> old == null ? function.apply(key) : old);
    }

    @Replaces
    public static <K, V> @Nullable V computeIfPresent(
            Map<K, V> map,
            K key,
            BiFunction<? super K, ? super V, ? extends @Nullable V> function) {
        return KeyLocks.applyTo(map)
                ? update(map, key, (_, old) -> old == null ? null : function.apply(key, old))
                : map.computeIfPresent(key, function);
    }

    @Replaces
    public static <K, V> @Nullable V compute(
            Map<K, V> map,
            K key,
            BiFunction<? super K, ? super @Nullable V, ? extends @Nullable V> function) {
        return KeyLocks.applyTo(map)
                ? update(map, key, function::apply)
                : map.compute(key, function);
    }

    @Replaces
    public static <K, V> @Nullable V merge(
            Map<K, V> map,
            K key,
            V value,
            BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
        if (!KeyLocks.applyTo(map)) {
            return map.merge(key, value, function);
        }
        Objects.requireNonNull(value);
        return update(map, key, (_, old) -> old == null ? value : function.apply(old, value));
    }

    private static <K, V> @Nullable V update(
            Map<K, V> map, K key, BiFunction<K, @Nullable V, @Nullable V> function) {
        return KeyLocks.<@Nullable V>locked(map, key, () -> {
            V next = function.apply(key, map.get(key));
            if (next == null) {
                map.remove(key);
            } else {
                map.put(key, next);
            }
            return next;
        });
    }

    @Replaces
    public static <K, V> @Nullable V put(Map<K, V> map, K key, V value) {
        KeyLocks.awaitKey(map, key);
        return map.put(key, value);
    }

    @Replaces
    public static <K, V> @Nullable V putIfAbsent(Map<K, V> map, K key, V value) {
        KeyLocks.awaitKey(map, key);
        return map.putIfAbsent(key, value);
    }

    @Replaces
    public static <K, V> @Nullable V replace(Map<K, V> map, K key, V value) {
        KeyLocks.awaitKey(map, key);
        return map.replace(key, value);
    }

    @Replaces
    public static <K, V> boolean replace(Map<K, V> map, K key, V expected, V value) {
        KeyLocks.awaitKey(map, key);
        return map.replace(key, expected, value);
    }

    @Replaces
    public static <V> @Nullable V remove(Map<?, V> map, Object key) {
        KeyLocks.awaitKey(map, key);
        return map.remove(key);
    }

    @Replaces
    public static boolean remove(Map<?, ?> map, Object key, Object expected) {
        KeyLocks.awaitKey(map, key);
        return map.remove(key, expected);
    }

    @Replaces
    public static <K, V> void putAll(Map<K, V> map, Map<? extends K, ? extends V> entries) {
        KeyLocks.awaitAll(map);
        map.putAll(entries);
    }

    @Replaces
    public static void clear(Map<?, ?> map) {
        KeyLocks.awaitAll(map);
        map.clear();
    }
}
