package io.biplane.testbed.changefeed;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.changefeed.FeedMessage;
import io.biplane.recovery.changefeed.FeedOracle;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteBatch;
import io.biplane.storage.engine.WriteOperation;
import io.biplane.testbed.cluster.SimCluster;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The committed versions of a feed's tables and their descriptors. None is ever removed. */
final class FeedHistory {
    private final SimCluster cluster;
    private final FeedOracle oracle;
    private final List<Span> spans;
    private final Key tenantRow;
    private final TreeMap<Key, NavigableMap<Timestamp, Optional<byte[]>>> versions =
            new TreeMap<>();

    /** Set when a failback begins, which puts another cluster's versions below the feed's mark. */
    private boolean isOver;

    /** Whether a scenario's {@code data} has gone into the stores after the feed began. */
    private boolean isPreloadedLate;

    FeedHistory(SimCluster cluster, FeedOracle oracle) {
        this.cluster = cluster;
        this.oracle = oracle;
        this.spans = oracle.spans();
        this.tenantRow = SystemTables.tenant(oracle.tenant());
        cluster.invariants().onCommit(this::onCommit);
        sample();
    }

    private void onCommit(WriteBatch batch) {
        for (WriteOperation operation : batch.operations()) {
            if (isOver || !(operation instanceof WriteOperation.Put(Version version))) {
                continue;
            }
            if (version.key().equals(tenantRow)) {
                isOver = version.tombstone()
                        || TenantRecord.decode(oracle.tenant(), version.value()).dataState()
                                != DataState.READY;
            } else if (spans.stream().anyMatch(span -> span.contains(version.key()))) {
                of(version).put(version.at(), value(version));
            }
        }
    }

    /**
     * Adds the versions that were committed before the feed. One sample may lack some, if the
     * replica that has applied them is down.
     */
    void sample() {
        if (isOver) {
            return;
        }
        boolean isFirst = versions.isEmpty();
        spans.stream()
                .flatMap(cluster.storedTables()::versions)
                .filter(version -> !Padding.isKey(version.key()))
                .forEach(version -> {
                    boolean isNew = of(version).putIfAbsent(version.at(), value(version)) == null;
                    isPreloadedLate |=
                            isNew && !isFirst && DeclaredLength.isPreloaded(version.value());
                });
    }

    /** Empty if the history has changed under the feed. */
    Optional<List<FeedMessage>> owed() {
        sample();
        return isPreloadedLate ? Optional.empty() : Optional.of(oracle.messages(versions));
    }

    private NavigableMap<Timestamp, Optional<byte[]>> of(Version version) {
        return versions.computeIfAbsent(version.key(), _ -> new TreeMap<>());
    }

    private static Optional<byte[]> value(Version version) {
        return version.tombstone() ? Optional.empty() : Optional.of(version.value());
    }
}
