package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.AppThread;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Locks on single keys of a {@link ConcurrentHashMap}. The map's own locks are monitors inside the
 * JDK, so a thread must not end its turn while it holds one. These take their place while a
 * function computes a value. They are JVM-wide, since seeds that run in parallel share static maps.
 */
public final class KeyLocks {
    private static final Map<Key, Holder> HELD = new ConcurrentHashMap<>();

    private record Key(Map<?, ?> map, Object key, int hash) {
        Key(Map<?, ?> map, Object key) {
            this(map, key, key.hashCode());
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // Equal maps have separate locks.
        public boolean equals(Object other) {
            return other instanceof Key that && map == that.map && key.equals(that.key);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private record Holder(AppThread thread, CompletableFuture<Boolean> released) {}

    private KeyLocks() {}

    /** Whether the caller uses these locks for a map. */
    public static boolean applyTo(Map<?, ?> map) {
        if (map.getClass() != ConcurrentHashMap.class) {
            return false;
        }
        Turns turns = Turns.current();
        return turns != null && !turns.isScheduling();
    }

    /** Runs an update of one key, for which the other threads' updates of that key wait. */
    public static <V extends @Nullable Object> V locked(
            Map<?, ?> map, Object key, Supplier<V> update) {
        AppThread me = Objects.requireNonNull(AppThread.current());
        Key locked = new Key(map, key);
        Holder own = new Holder(me, new CompletableFuture<>());
        for (Holder other; (other = HELD.putIfAbsent(locked, own)) != null; ) {
            if (other.thread() == me) {
                throw new IllegalStateException("Recursive update");
            }
            await(other);
        }
        try {
            return update.get();
        } finally {
            HELD.remove(locked);
            own.released().complete(true);
        }
    }

    /** Waits while another thread computes the value of a key. */
    public static void awaitKey(Map<?, ?> map, @Nullable Object key) {
        if (key != null && !HELD.isEmpty() && applyTo(map)) {
            Key wanted = new Key(map, key);
            for (Holder other;
                    (other = HELD.get(wanted)) != null && other.thread() != AppThread.current(); ) {
                await(other);
            }
        }
    }

    /** Waits once for the values that other threads are computing. */
    @SuppressWarnings("ReferenceEquality")
    public static void awaitAll(Map<?, ?> map) {
        if (!HELD.isEmpty() && applyTo(map)) {
            await(HELD.entrySet().stream()
                    .filter(held -> held.getKey().map() == map
                            && held.getValue().thread() != AppThread.current())
                    .map(Map.Entry::getValue)
                    .toArray(Holder[]::new));
        }
    }

    /** Waiting for a thread of another run must not affect this run, and so takes real time. */
    private static void await(Holder... holders) {
        Turns turns = Turns.current();
        Waits.uninterruptibly(
                "a value that another thread computes in a ConcurrentHashMap",
                () -> Arrays.stream(holders)
                        .allMatch(one ->
                                one.thread().turns() != turns || one.released().isDone()),
                Waits.FOREVER);
        Arrays.stream(holders).forEach(one -> one.released().join());
    }
}
