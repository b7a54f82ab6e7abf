package io.biplane.testbed.verdict;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.invariant.ReplicaContents;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sqlserver.change.WritesCommitted;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.storage.engine.Version;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.result.Outcome;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Checks a load for lost writes without knowing what its statements mean. It notes the keys that
 * the load's sessions commit. At the end, each must be stored with that version or a newer one.
 * Keys of an index that was dropped, and of a virtual cluster that was rewound, are not checked.
 */
@NullMarked
public final class StoredCommits {
    private final SimClusters clusters;

    /** By load, cluster and key, the latest commit. */
    private final Map<String, Map<String, TreeMap<Key, Write>>> writes = new TreeMap<>();

    /** @param seenAtNanos simulation time */
    private record Write(Timestamp at, boolean isDelete, long seenAtNanos) {}

    private enum Fate {
        STORED,
        LOST,
        UNREADABLE
    }

    public StoredCommits(SimClusters clusters) {
        this.clusters = clusters;
    }

    /** Notes the commits of the load's sessions that open from now on. */
    public void watch(String load) {
        if (writes.isEmpty()) {
            clusters.all().getFirst().simulation().trace().onMeasurement((host, measurement) -> {
                if (measurement instanceof WritesCommitted commit) {
                    clusters.all().stream()
                            .filter(cluster -> cluster.has(host))
                            .forEach(cluster -> note(cluster, commit));
                }
            });
        }
        writes.put(load, new TreeMap<>());
    }

    private void note(SimCluster cluster, WritesCommitted commit) {
        String load = commit.client().substring(0, Math.max(0, commit.client().lastIndexOf('-')));
        if (writes.containsKey(load)) {
            commit.keys()
                    .forEach((key, isDelete) -> note(load, cluster, key, commit.at(), isDelete));
        }
    }

    private void note(String load, SimCluster cluster, Key key, Timestamp at, boolean isDelete) {
        of(load, cluster)
                .merge(
                        key,
                        new Write(at, isDelete, cluster.simulation().nowNanos()),
                        BinaryOperator.maxBy(Comparator.comparing(Write::at)));
    }

    private TreeMap<Key, Write> of(String load, SimCluster cluster) {
        return writes.getOrDefault(load, new TreeMap<>())
                .computeIfAbsent(cluster.name(), _ -> new TreeMap<>());
    }

    /** For a canary: notes a write to a key that no store has, in each index that exists. */
    public void plant(String load, SimCluster cluster) {
        cluster.storedTables()
                .tenants()
                .flatMap(tenant -> indexes(cluster, tenant.id()))
                .forEach(index -> note(load, cluster, index.prefix(), Timestamp.MAX, false));
    }

    /** Reads the stores of running nodes, which changes nothing in the run. */
    public Finding check(String load) {
        int stored = 0;
        int unreadable = 0;
        for (SimCluster cluster : clusters.all()) {
            for (TenantRecord tenant : cluster.storedTables().tenants().toList()) {
                for (StoredIndex index : indexes(cluster, tenant.id()).toList()) {
                    Span span = index.span();
                    for (Map.Entry<Key, Write> write :
                            of(load, cluster).subMap(span.start(), span.end()).entrySet()) {
                        if (isRewound(tenant, write.getValue())) {
                            continue;
                        }
                        switch (fate(cluster, write.getKey(), write.getValue())) {
                            case STORED -> stored++;
                            case UNREADABLE -> unreadable++;
                            case LOST -> {
                                return lost(index, write.getKey());
                            }
                        }
                    }
                }
            }
        }
        if (unreadable > 0) {
            return Finding.unknown("no running replica shows the final state of " + unreadable
                    + " of the " + (stored + unreadable) + " keys that the load has written");
        }
        return stored == 0
                ? Finding.unknown("the load has committed no write to a table that still exists")
                : new Finding(
                        Outcome.HELD,
                        "the last commits to " + stored + " keys are stored",
                        OptionalLong.empty());
    }

    private static Finding lost(StoredIndex index, Key key) {
        return new Finding(
                Outcome.BROKEN,
                "a committed write to " + index + " is lost: " + KeyPrinter.print(key),
                OptionalLong.empty());
    }

    private static Stream<StoredIndex> indexes(SimCluster cluster, TenantId tenant) {
        return cluster.storedTables().catalogOf(tenant).tables().stream()
                .filter(table -> table.info().type() == ObjectType.TABLE)
                .map(table -> new StoredTable(TenantKeys.prefix(tenant), table))
                .flatMap(table ->
                        Stream.concat(Stream.of(table.primary()), table.secondary().stream()));
    }

    /** A failback discards what a former primary has committed after the failover time. */
    private static boolean isRewound(TenantRecord tenant, Write write) {
        return tenant.dataState() != DataState.READY
                || tenant.replication()
                        .prior()
                        .filter(prior -> prior.activatedAt().isAfter(write.at()))
                        .isPresent();
    }

    private static Fate fate(SimCluster cluster, Key key, Write write) {
        Span span = Span.of(key);
        RangeDescriptor range = cluster.ranges(span).getFirst();
        ReplicaContents contents = cluster.invariants().contents();
        Optional<List<Version>> versions = contents.versions(range, span);
        if (versions.isEmpty()) {
            return Fate.UNREADABLE;
        }
        // A delete is collected with all versions below it.
        boolean mayBeCollected = cluster.simulation().nowNanos() - write.seenAtNanos()
                >= cluster.spanConfigs().of(range).gcTtlNanos();
        boolean isStored = versions.get().isEmpty()
                ? write.isDelete() || mayBeCollected
                : versions.get().stream().anyMatch(version -> !write.at().isAfter(version.at()));
        if (isStored) {
            return Fate.STORED;
        }
        return contents.showsAllAcknowledged(range, span) ? Fate.LOST : Fate.UNREADABLE;
    }
}
