package io.biplane.recovery.changefeed;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.TxnOptions;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The versions that changes replace, for {@code diff}. A rangefeed does not carry them. They are
 * either among its versions above a resolved time, or what a read at that time returns.
 */
final class EarlierVersions {
    private final KvConnection kv;
    private final TreeMap<Key, TreeMap<Timestamp, Optional<byte[]>>> versions = new TreeMap<>();

    EarlierVersions(KvConnection kv) {
        this.kv = kv;
    }

    /**
     * @param resolved below all of the batch; every version above it was or is passed here in order
     */
    Promise<Unit> add(List<KeyVersion> batch, Timestamp resolved) {
        versions.values().removeIf(own -> !own.lastKey().isAfter(resolved));
        versions.values().forEach(own -> own.headMap(own.floorKey(resolved)).clear());
        List<Key> unknown = batch.stream()
                .map(KeyVersion::key)
                .filter(key -> !versions.containsKey(key))
                .distinct()
                .sorted()
                .toList();
        Promise<List<Optional<byte[]>>> read = unknown.isEmpty()
                ? Promise.ready(List.of())
                : kv.begin(TxnOptions.asOf(resolved)).get(unknown);
        return read.then(values -> {
                    for (int i = 0; i < unknown.size(); i++) {
                        of(unknown.get(i)).put(resolved, values.get(i));
                    }
                    batch.forEach(version -> of(version.key()).put(version.at(), version.value()));
                })
                .unit();
    }

    /** The value before a version of the last batch. */
    Optional<byte[]> before(KeyVersion version) {
        return of(version.key()).lowerEntry(version.at()).getValue();
    }

    private TreeMap<Timestamp, Optional<byte[]>> of(Key key) {
        return versions.computeIfAbsent(key, _ -> new TreeMap<>());
    }
}
