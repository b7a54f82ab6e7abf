package io.biplane.testbed.metrics;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.network.PacketView;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.change.KvMeasurement;
import io.biplane.kvserver.change.AdmissionMeasurement;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.LeaseMeasurement;
import io.biplane.kvserver.change.NonVoterMeasurement;
import io.biplane.kvserver.store.RaftEnvelope;
import io.biplane.sqlserver.change.ReplicationMeasurement;
import io.biplane.sqlserver.change.ServerMeasurement;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.change.StatementEnded;
import io.biplane.sqlserver.record.JobStatus;
import io.biplane.testbed.cluster.NodeStatus;
import io.biplane.testbed.cluster.SimCluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The metrics of one cluster's nodes. A node's series exist, at zero, from the start of its
 * process, and a virtual cluster's from the start of its SQL server. On the simulation's thread.
 */
public final class MetricRegistry {
    static final String SYSTEM = "system";

    private final SimCluster cluster;

    /** By host. */
    private final TreeMap<String, NodeMeters> processes = new TreeMap<>();

    /** The id of the virtual cluster that last served under each name. */
    private final TreeMap<String, Long> ids = new TreeMap<>();

    /** The type of each paused job, by the ids of its virtual cluster and of the job. */
    private final TreeMap<Long, TreeMap<Long, String>> paused = new TreeMap<>();

    /** @param servers by virtual cluster */
    private record NodeMeters(StoreMeters store, TreeMap<String, ServerMeters> servers) {}

    private MetricRegistry(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Counts from now on; call it before the cluster boots. Without it, nothing is counted. */
    public static MetricRegistry watch(SimCluster cluster) {
        MetricRegistry registry = new MetricRegistry(cluster);
        Trace trace = cluster.simulation().trace();
        trace.onStateChange(registry::onEvent);
        trace.onMeasurement(registry::onMeasurement);
        cluster.simulation().network().onArrival(registry::onArrival);
        return registry;
    }

    private NodeMeters process(String host) {
        return processes.computeIfAbsent(
                host, any -> new NodeMeters(new StoreMeters(), new TreeMap<>()));
    }

    private Optional<ServerMeters> server(String host, String virtualCluster) {
        return Optional.ofNullable(process(host).servers().get(virtualCluster));
    }

    private void onArrival(PacketView packet) {
        if (packet.message() instanceof RaftEnvelope envelope && cluster.has(packet.to())) {
            process(packet.to()).store().onReceived(envelope);
        }
    }

    private void onEvent(TraceEvent event) {
        String host = event.host();
        if (!cluster.has(host)) {
            return;
        }
        if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
            processes.remove(host);
        } else if (event instanceof TraceEvent.StateChanged changed) {
            if (changed.change() instanceof KvServerChange change) {
                process(host).store().onChange(change);
            } else if (changed.change() instanceof SqlServerChange change) {
                onChange(host, change);
            }
        }
    }

    private void onChange(String host, SqlServerChange change) {
        if (change instanceof SqlServerChange.SessionOpened opened) {
            server(host, opened.virtualCluster()).ifPresent(server -> server.onSession(true));
        } else if (change instanceof SqlServerChange.SessionClosed closed) {
            server(host, closed.virtualCluster()).ifPresent(server -> server.onSession(false));
        } else if (change instanceof SqlServerChange.TenantStarted started) {
            ids.put(started.name(), started.tenant().value());
            process(host).servers().put(started.name(), new ServerMeters());
        } else if (change instanceof SqlServerChange.TenantStopped stopped) {
            process(host).servers().remove(stopped.name());
        } else if (change instanceof SqlServerChange.TenantCrashed crashed) {
            process(host).servers().remove(crashed.name());
        } else if (change instanceof SqlServerChange.JobStarted job) {
            server(host, job.virtualCluster()).ifPresent(server -> server.onJobStarted(job));
        } else if (change instanceof SqlServerChange.JobStatusChanged job) {
            server(host, job.virtualCluster()).ifPresent(server -> server.onJobStatus(job));
            if (job.status().equals(JobStatus.PAUSED.word())) {
                pausedIn(job.virtualCluster()).put(job.job(), job.type());
            } else {
                pausedIn(job.virtualCluster()).remove(job.job());
            }
        }
    }

    private TreeMap<Long, String> pausedIn(String virtualCluster) {
        return paused.computeIfAbsent(ids.getOrDefault(virtualCluster, 0L), any -> new TreeMap<>());
    }

    private void onMeasurement(String host, Measurement measurement) {
        if (measurement instanceof StatementEnded ended && cluster.has(host)) {
            server(host, ended.virtualCluster()).ifPresent(server -> server.onStatement(ended));
        } else if (measurement instanceof ServerMeasurement own && cluster.has(host)) {
            server(host, own.virtualCluster()).ifPresent(server -> server.onMeasurement(own));
        } else if (measurement instanceof ReplicationMeasurement stream && cluster.has(host)) {
            server(host, SYSTEM).ifPresent(server -> server.onReplication(stream));
        } else if (measurement instanceof LeaseMeasurement.Campaigned && cluster.has(host)) {
            process(host).store().onCampaign();
        } else if (measurement instanceof KvMeasurement kv && cluster.has(host)) {
            process(host).store().onKv(kv);
        } else if (measurement instanceof NonVoterMeasurement step && cluster.has(host)) {
            process(host).store().onNonVoter(step);
        } else if (measurement instanceof AdmissionMeasurement admission && cluster.has(host)) {
            process(host).store().onAdmission(admission);
        }
    }

    /** The metrics of each node that runs and has an id, by host. */
    public SortedMap<String, NodeMetrics> read() {
        List<NodeStatus> nodes = cluster.status();
        RangeCensus census = new RangeCensus(cluster, nodes);
        Set<String> counted = new TreeSet<>();
        SortedMap<String, NodeMetrics> all = new TreeMap<>();
        for (NodeStatus node : nodes) {
            Optional<NodeId> id = cluster.node(node.name()).id();
            if (node.isRunning() && id.isPresent()) {
                NodeMeters process = process(node.name());
                List<NodeMetrics.Sample> samples =
                        new ArrayList<>(process.store().read(node, census));
                process.servers()
                        .forEach((name, server) -> samples.addAll(server.read(
                                name, counted.add(name) ? pausedIn(name).values() : List.of())));
                all.put(node.name(), new NodeMetrics(id.get().value(), samples));
            }
        }
        return all;
    }
}
