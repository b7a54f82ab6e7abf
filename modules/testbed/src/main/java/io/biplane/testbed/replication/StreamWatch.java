package io.biplane.testbed.replication;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.ingestion.IngestionPlan;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteBatch;
import io.biplane.storage.engine.WriteOperation;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.StoredTables;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Follows the ingestion jobs of a scenario's streams by their committed rows. */
public final class StreamWatch {
    private static final Span JOBS = JobTable.span(TenantId.SYSTEM);

    private final SimClusters clusters;
    private final Simulation simulation;
    private final JobTable jobs = new JobTable(TenantId.SYSTEM);

    /** By cluster; only of those that a stream touches. */
    private final Map<String, CommittedVersions> committed = new TreeMap<>();

    /** By cluster; only of those that clients may leave. */
    private final Map<String, ClusterFailures> failures = new TreeMap<>();

    private final Map<String, Watched> streams = new LinkedHashMap<>();
    private final List<Runnable> listeners = new ArrayList<>();

    /** @param legs oldest first */
    private record Watched(String from, String to, List<Leg> legs) {}

    public StreamWatch(SimClusters clusters, Simulation simulation) {
        this.clusters = clusters;
        this.simulation = simulation;
    }

    /** Watches a stream that does not exist yet. Both of its clusters must be up. */
    public void watch(String stream, String from, String to) {
        if (streams.isEmpty()) {
            simulation.trace().onMeasurement((_, measurement) -> {
                if (measurement instanceof ReplicationMeasurement.Flushed flushed) {
                    onFlushed(flushed);
                }
            });
        }
        streams.put(stream, new Watched(from, to, new ArrayList<>()));
        for (SimCluster cluster : List.of(clusters.of(from), clusters.of(to))) {
            watchFailures(cluster);
            committed.computeIfAbsent(cluster.name(), name -> {
                cluster.invariants().onCommit(batch -> onCommit(cluster, batch));
                return new CommittedVersions(cluster.storedTables().versions(Keyspace.ALL));
            });
        }
    }

    /** Records from now on when a cluster fails, for the RPO. */
    public void watchFailures(SimCluster cluster) {
        failures.computeIfAbsent(cluster.name(), _ -> new ClusterFailures(cluster));
    }

    /**
     * For how long the cluster of a virtual cluster had been down at an instant; 0 if it was up.
     */
    public long downNanos(String virtualCluster, long atNanos) {
        ClusterFailures known = failures.get(clusters.of(virtualCluster).name());
        return known == null ? 0 : known.downNanos(atNanos);
    }

    /** Notes versions that were put into a cluster's stores as if it had always had them. */
    public void preloaded(SimCluster cluster, List<Version> versions) {
        Optional.ofNullable(committed.get(cluster.name()))
                .ifPresent(known -> versions.forEach(
                        version -> known.apply(new WriteOperation.Put(version), 0)));
    }

    /** Calls a listener, as a control event, whenever a stream enters a status. */
    public void onStatus(Runnable listener) {
        listeners.add(listener);
    }

    /** The jobs of a stream so far, oldest first. */
    public List<Leg> legs(String stream) {
        return streams.containsKey(stream) ? List.copyOf(streams.get(stream).legs()) : List.of();
    }

    /** The newest job of a stream. */
    public Optional<Leg> leg(String stream) {
        return legs(stream).stream().reduce((older, newer) -> newer);
    }

    /** Whether a virtual cluster exists, and running nodes have all ranges of its tables. */
    boolean hasData(String virtualCluster) {
        StoredTables stores = clusters.of(virtualCluster).storedTables();
        return stores.tenantOf(clusters.within(virtualCluster))
                .filter(tenant -> stores.isReadable(TenantKeys.tables(tenant)))
                .isPresent();
    }

    /** What a cluster has committed. */
    CommittedVersions committed(String virtualCluster) {
        return Objects.requireNonNull(committed.get(SimClusters.nameIn(virtualCluster)));
    }

    private void onFlushed(ReplicationMeasurement.Flushed flushed) {
        streams.keySet().stream()
                .flatMap(stream -> leg(stream).stream())
                .filter(leg -> leg.plan().streamId() == flushed.stream())
                .forEach(leg -> leg.onFlushed(flushed.logicalBytes(), simulation.nowNanos()));
    }

    private void onCommit(SimCluster cluster, WriteBatch batch) {
        CommittedVersions versions = Objects.requireNonNull(committed.get(cluster.name()));
        batch.operations().forEach(operation -> versions.apply(operation, simulation.nowNanos()));
        for (WriteOperation operation : batch.operations()) {
            if (operation instanceof WriteOperation.Put put && !put.version().tombstone()) {
                onRow(cluster, versions, put.version());
            }
        }
    }

    private void onRow(SimCluster cluster, CommittedVersions versions, Version row) {
        if (SystemTables.tenants().contains(row.key())) {
            TenantRecord tenant = tenant(row);
            if (tenant.dataState() == DataState.READY) {
                streams.keySet().stream()
                        .flatMap(stream -> leg(stream).stream())
                        .filter(leg -> leg.to().equals(cluster.fullName(tenant.name())))
                        .forEach(leg -> leg.onReady(simulation.nowNanos()));
            }
        } else if (JOBS.contains(row.key())) {
            JobRecord job = jobs.read(row.key(), row.value());
            if (job.spec().type().equals(Ingestions.JOB_TYPE)) {
                versions.newest(SystemTables.tenant(IngestionPlan.of(job).destination()))
                        .filter(version -> !version.tombstone())
                        .map(version -> cluster.fullName(tenant(version).name()))
                        .ifPresent(
                                to -> streams.values().forEach(stream -> onJob(stream, to, job)));
            }
        }
    }

    private static TenantRecord tenant(Version row) {
        return TenantRecord.decode(SystemTables.tenantOf(row.key()), row.value());
    }

    private void onJob(Watched stream, String to, JobRecord job) {
        boolean isForward = to.equals(stream.to());
        boolean isBack =
                to.equals(stream.from()) && stream.legs().stream().anyMatch(Leg::isComplete);
        if (!isForward && !isBack) {
            return;
        }
        if (stream.legs().stream().noneMatch(leg -> leg.job() == job.id())) {
            stream.legs().stream()
                    .filter(earlier -> earlier.to().equals(to))
                    .forEach(earlier -> earlier.onReplaced(simulation.nowNanos()));
            stream.legs()
                    .add(new Leg(
                            job,
                            isForward ? stream.from() : stream.to(),
                            to,
                            simulation.nowNanos()));
        }
        for (Leg leg : stream.legs()) {
            int statusCount = leg.statuses().size();
            if (leg.job() == job.id()) {
                leg.onJob(job, simulation.nowNanos());
            }
            if (leg.statuses().size() > statusCount) {
                listeners.forEach(listener -> simulation.after(0, listener));
            }
        }
    }
}
