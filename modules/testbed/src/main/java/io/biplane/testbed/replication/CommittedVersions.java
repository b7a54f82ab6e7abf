package io.biplane.testbed.replication;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.Keyspace;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteOperation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Every version that a cluster's ranges have committed to tables, with the time during which they
 * held it.
 */
final class CommittedVersions {
    static final long NEVER = Long.MAX_VALUE;

    private static final Span TABLES = new Span(Keyspace.TABLES_START, Key.MAX);

    private final TreeMap<Key, TreeMap<Timestamp, Stay>> live = new TreeMap<>();
    private final List<Stay> removed = new ArrayList<>();

    /**
     * A version's time in the cluster.
     *
     * @param untilNanos {@link #NEVER} if it is still there
     * @param isCollected whether garbage collection removed it
     */
    record Stay(Version version, long fromNanos, long untilNanos, boolean isCollected) {
        boolean covers(long atNanos) {
            return fromNanos <= atNanos && atNanos < untilNanos;
        }
    }

    /** @param stored what the cluster holds already */
    CommittedVersions(Stream<Version> stored) {
        stored.forEach(version -> put(version, 0));
    }

    void apply(WriteOperation operation, long nowNanos) {
        if (operation instanceof WriteOperation.Put put) {
            put(put.version(), nowNanos);
        } else if (operation instanceof WriteOperation.Remove remove) {
            Optional.ofNullable(live.get(remove.key()))
                    .ifPresent(ofKey -> remove(
                            ofKey.subMap(remove.at(), true, remove.at(), true), nowNanos, false));
        } else if (operation instanceof WriteOperation.Clear clear) {
            keysOf(clear.span()).forEach(ofKey -> remove(ofKey, nowNanos, false));
        } else if (operation instanceof WriteOperation.CollectGarbage garbage) {
            keysOf(garbage.span()).forEach(ofKey -> collect(ofKey, garbage.threshold(), nowNanos));
        }
    }

    private void put(Version version, long nowNanos) {
        if (TABLES.contains(version.key())) {
            live.computeIfAbsent(version.key(), key -> new TreeMap<>())
                    .merge(
                            version.at(),
                            new Stay(version, nowNanos, NEVER, false),
                            // Of two puts in one batch the later counts.
                            (first, again) -> new Stay(version, first.fromNanos(), NEVER, false));
        }
    }

    private void collect(TreeMap<Timestamp, Stay> ofKey, Timestamp threshold, long nowNanos) {
        Optional.ofNullable(ofKey.floorEntry(threshold))
                .ifPresent(newest -> remove(
                        ofKey.headMap(
                                newest.getKey(), newest.getValue().version().tombstone()),
                        nowNanos,
                        true));
    }

    private void remove(Map<Timestamp, Stay> stays, long nowNanos, boolean isCollected) {
        stays.values()
                .forEach(stay -> removed.add(
                        new Stay(stay.version(), stay.fromNanos(), nowNanos, isCollected)));
        stays.clear();
    }

    private Collection<TreeMap<Timestamp, Stay>> keysOf(Span span) {
        return live.subMap(span.start(), span.end()).values();
    }

    /**
     * All stays of a span's versions; a version that was put again after its removal has several.
     */
    Stream<Stay> in(Span span) {
        return Stream.concat(
                removed.stream().filter(stay -> span.contains(stay.version().key())),
                keysOf(span).stream().flatMap(ofKey -> ofKey.values().stream()));
    }

    /** The newest version of a key. */
    Optional<Version> newest(Key key) {
        return Optional.ofNullable(live.get(key))
                .map(TreeMap::lastEntry)
                .map(entry -> entry.getValue().version());
    }
}
