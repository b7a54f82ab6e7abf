package io.biplane.junit.instance;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;

import java.lang.invoke.MethodType;
import java.util.Map;
import java.util.function.Function;

/**
 * One namespace of what extensions store during a seed.
 *
 * @param values of all namespaces of the seed
 * @param inherited reads what the test's class has stored
 */
@NullMarked
record SeedStore(
        Map<Key, @Nullable Object> values,
        Namespace namespace,
        Function<Object, @Nullable Object> inherited)
        implements Store {
    record Key(Namespace namespace, Object key) {}

    @Override
    public @Nullable Object get(Object key) {
        Key own = new Key(namespace, key);
        return values.containsKey(own) ? values.get(own) : inherited.apply(key);
    }

    @Override
    public <V> @Nullable V get(Object key, Class<V> type) {
        return cast(get(key), type);
    }

    @Override
    public <K, V> Object computeIfAbsent(K key, Function<? super K, ? extends V> create) {
        return requireNonNull(getOrComputeIfAbsent(key, create));
    }

    @Override
    public <K, V> V computeIfAbsent(K key, Function<? super K, ? extends V> create, Class<V> type) {
        return requireNonNull(getOrComputeIfAbsent(key, create, type));
    }

    @Override
    @SuppressWarnings("deprecation") // JUnit 5 has no other name for it.
    public <K, V extends @Nullable Object> @Nullable Object getOrComputeIfAbsent(
            K key, Function<? super K, ? extends V> create) {
        if (get(key) == null) {
            put(key, create.apply(key));
        }
        return get(key);
    }

    @Override
    @SuppressWarnings("deprecation")
    public <K, V extends @Nullable Object> @Nullable V getOrComputeIfAbsent(
            K key, Function<? super K, ? extends V> create, Class<V> type) {
        return cast(getOrComputeIfAbsent(key, create), type);
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        values.put(new Key(namespace, key), value);
    }

    @Override
    public @Nullable Object remove(Object key) {
        return values.remove(new Key(namespace, key));
    }

    @Override
    public <V> @Nullable V remove(Object key, Class<V> type) {
        return cast(remove(key), type);
    }

    /** Unlike {@link Class#cast}, it accepts a primitive type. */
    @SuppressWarnings("unchecked")
    private static <V extends @Nullable Object> @Nullable V cast(
            @Nullable Object value, Class<V> type) {
        return (V) MethodType.methodType(type).wrap().returnType().cast(value);
    }
}
