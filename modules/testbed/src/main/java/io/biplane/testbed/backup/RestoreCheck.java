package io.biplane.testbed.backup;

import io.biplane.base.key.Timestamp;
import io.biplane.kernel.sim.Simulation;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that each restore of a virtual cluster equals its source at the backup's time. The
 * restored tables are read at the time at which they became visible, so later writes do not matter,
 * and data that arrives after its descriptor is a difference.
 *
 * <p>A restore must equal the last backup that had succeeded in its collection when it began, or
 * one that overlapped it.
 */
public final class RestoreCheck {
    /** Until the first repeated sample; the interval then doubles. Our choice: below any TTL. */
    private static final long SAMPLE_NANOS = 500_000_000L;

    private final SimClusters clusters;
    private final Simulation simulation;

    /** In the order in which they began. */
    private final List<Operation> backups = new ArrayList<>();

    private final List<Operation> restores = new ArrayList<>();

    /** Rows and index entries that the last {@link #finding} found equal. */
    private long comparedCount;

    /** A backup or restore. */
    public final class Operation {
        private final String name;
        private final String collection;

        /**
         * Not shared: a delete between two operations can be collected before any sample sees it.
         */
        private final StoredHistory history;

        private final long beganAtNanos = simulation.nowNanos();

        /** A backup's time. For a restore, the last change of its catalog before it. */
        private Timestamp time = Timestamp.ZERO;

        /** {@code Long.MAX_VALUE} while it runs. */
        private long endedAtNanos = Long.MAX_VALUE;

        private boolean hasSucceeded;

        /** The last change of the catalog that was stored when it ended. */
        private Timestamp catalogAtEnd = Timestamp.ZERO;

        private Operation(String name, String virtualCluster, String uri) {
            this.name = name;
            this.collection =
                    place(virtualCluster, uri) + " " + uri.replaceFirst("/*(\\?.*)?$", "");
            this.history =
                    new StoredHistory(clusters.of(virtualCluster), clusters.within(virtualCluster));
            sampleWhileRunning(SAMPLE_NANOS);
        }

        private boolean isRunning() {
            return endedAtNanos == Long.MAX_VALUE;
        }

        private void sampleWhileRunning(long intervalNanos) {
            if (isRunning()) {
                history.sample();
                simulation.after(intervalNanos, () -> sampleWhileRunning(2 * intervalNanos));
            }
        }

        public void end(boolean isSuccess) {
            history.sample();
            endedAtNanos = simulation.nowNanos();
            hasSucceeded = isSuccess;
            catalogAtEnd = history.lastCatalogChange();
        }
    }

    public RestoreCheck(SimClusters clusters, Simulation simulation) {
        this.clusters = clusters;
        this.simulation = simulation;
    }

    /** Who shares the storage of a URI: all clusters, one cluster or one virtual cluster. */
    private String place(String virtualCluster, String uri) {
        if (uri.startsWith("s3:")) {
            return "";
        }
        return uri.startsWith("nodelocal:") ? clusters.of(virtualCluster).name() : virtualCluster;
    }

    /** Notes that a backup as of {@code time} begins. */
    public Operation backup(String name, String virtualCluster, String uri, Timestamp time) {
        Operation backup = new Operation(name, virtualCluster, uri);
        backup.time = time;
        backups.add(backup);
        return backup;
    }

    /** Notes that a restore of the latest backup begins. */
    public Operation restore(String name, String virtualCluster, String uri) {
        Operation restore = new Operation(name, virtualCluster, uri);
        restore.time = restore.history.lastCatalogChange();
        restores.add(restore);
        return restore;
    }

    /**
     * Compares the restores that have succeeded. Replicas should have caught up.
     *
     * @param sinceZero the run's time of an instant of the simulation
     */
    public Finding finding(LongFunction<OptionalLong> sinceZero) {
        comparedCount = 0;
        List<Finding> findings = restores.stream()
                .filter(restore -> restore.hasSucceeded)
                .map(restore -> compare(restore, sinceZero))
                .toList();
        if (findings.isEmpty()) {
            return Finding.unknown("no restore step has succeeded");
        }
        String details = findings.stream().map(Finding::detail).collect(Collectors.joining("; "));
        return Finding.worst(findings)
                .orElseGet(() -> comparedCount == 0
                        ? Finding.unknown("no row was compared: " + details)
                        : Finding.held(details));
    }

    private Finding compare(Operation restore, LongFunction<OptionalLong> sinceZero) {
        List<Operation> candidates = candidates(restore);
        if (candidates.isEmpty()) {
            return Finding.unknown(
                    restore.name + " restored a collection that no backup step wrote");
        }
        restore.history.sample();
        SortedMap<String, StoredHistory.Content> restored =
                restore.history.catalogChanges().tailSet(restore.time, false).stream()
                        .map(restore.history::indexesAt)
                        .filter(indexes -> !indexes.isEmpty())
                        .findFirst()
                        .orElseGet(TreeMap::new);
        for (Operation backup : candidates) {
            backup.history.sample();
            SortedMap<String, StoredHistory.Content> source = backup.history.indexesAt(backup.time);
            // A backup without tables publishes none, so the first tables are a later statement's.
            if (source.equals(
                    source.isEmpty()
                            ? restore.history.indexesAt(restore.catalogAtEnd)
                            : restored)) {
                long count = source.values().stream()
                        .mapToLong(StoredHistory.Content::entryCount)
                        .sum();
                comparedCount += count;
                return new Finding(
                        Outcome.HELD,
                        restore.name + " equals " + backup.name + " (rows and index entries: "
                                + count + ")",
                        OptionalLong.empty());
            }
        }
        Operation backup = candidates.get(0);
        return new Finding(
                Outcome.BROKEN,
                restore.name + " differs from " + backup.name + ": "
                        + difference(backup.history.indexesAt(backup.time), restored),
                sinceZero.apply(restore.endedAtNanos));
    }

    private List<Operation> candidates(Operation restore) {
        List<Operation> candidates = new ArrayList<>();
        for (Operation backup : backups) {
            if (backup.collection.equals(restore.collection)
                    && backup.beganAtNanos < restore.endedAtNanos
                    && (backup.hasSucceeded || backup.isRunning())) {
                candidates.removeIf(older -> backup.endedAtNanos <= restore.beganAtNanos
                        && older.endedAtNanos <= backup.beganAtNanos);
                candidates.add(backup);
            }
        }
        return candidates;
    }

    private static String difference(
            SortedMap<String, StoredHistory.Content> source,
            SortedMap<String, StoredHistory.Content> restored) {
        String index = Stream.concat(source.keySet().stream(), restored.keySet().stream())
                .filter(name -> !Objects.equals(source.get(name), restored.get(name)))
                .findFirst()
                .orElseThrow();
        return index + (restored.containsKey(index) ? " has " + restored.get(index) : " is missing")
                + ", and the source had "
                + Objects.toString(source.get(index), "no such table or index");
    }
}
