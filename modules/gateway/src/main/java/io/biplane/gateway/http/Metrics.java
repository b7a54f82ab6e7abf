package io.biplane.gateway.http;

import io.biplane.testbed.cluster.NodeStatus;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A node's metrics as Prometheus reads them. Names are the modelled system's; only those are there
 * that a mechanism of the simulation stands behind. Source: its metrics reference.
 */
final class Metrics {
    private static final String LATENCY = "sql_service_latency";

    private Metrics() {}

    static String of(ClusterStatus status, ClusterStatus.Node node) {
        NodeStatus own = node.status();
        StringBuilder text = new StringBuilder();
        long live =
                status.nodes().stream().filter(other -> other.status().isLive()).count();
        gauge(text, "liveness_livenodes", "Number of live nodes in the cluster", live);
        gauge(text, "replicas", "Number of replicas", own.ranges().replicas());
        gauge(text, "replicas_leaders", "Number of raft leaders", own.ranges().leaders());
        gauge(
                text,
                "replicas_leaseholders",
                "Number of lease holders",
                own.ranges().leases());
        List<ClusterStatus.Range> ranges = status.ranges().stream()
                .filter(range -> status.counts(node.name(), range))
                .toList();
        gauge(text, "ranges", "Number of ranges", ranges.size());
        gauge(
                text,
                "ranges_unavailable",
                "Number of ranges with fewer live replicas than needed for quorum",
                count(
                        ranges,
                        range -> status.liveVoters(range) * 2 <= range.voters().size()));
        gauge(
                text,
                "ranges_underreplicated",
                "Number of ranges with fewer live replicas than the replication target",
                count(ranges, range -> status.liveVoters(range) < range.voters().size()));
        head(text, "sql_conns", "Number of open SQL connections", "gauge");
        status.virtualClusters().forEach(vc -> tenant(text, "sql_conns", vc, vc.sessions(), node));
        head(text, "sql_new_conns", "Number of SQL connections created", "counter");
        status.virtualClusters()
                .forEach(vc -> tenant(text, "sql_new_conns", vc, vc.connects(), node));
        statements(text, status, node.name());
        return text.toString();
    }

    private static void statements(StringBuilder text, ClusterStatus status, String node) {
        for (int i = 0; i < StatementMeter.COUNTERS.size(); i++) {
            StatementMeter.Counter counter = StatementMeter.COUNTERS.get(i);
            head(text, counter.name(), counter.help(), "counter");
            for (ClusterStatus.VirtualCluster cluster : status.virtualClusters()) {
                StatementMeter.Reading reading = cluster.statements().get(node);
                if (reading != null) {
                    line(text, counter.name(), cluster.name(), reading.counts().get(i));
                }
            }
        }
        head(text, LATENCY, "Latency of SQL statements in nanoseconds", "histogram");
        for (ClusterStatus.VirtualCluster cluster : status.virtualClusters()) {
            StatementMeter.Reading reading = cluster.statements().get(node);
            if (reading != null) {
                latencies(text, cluster.name(), reading);
            }
        }
    }

    private static void latencies(
            StringBuilder text, String cluster, StatementMeter.Reading reading) {
        long all = reading.counts().get(0);
        for (int i = 0; i < reading.buckets().size(); i++) {
            String end = cluster + "\",le=\"" + StatementMeter.BUCKET_NANOS.get(i);
            line(text, LATENCY + "_bucket", end, reading.buckets().get(i));
        }
        line(text, LATENCY + "_bucket", cluster + "\",le=\"+Inf", all);
        line(text, LATENCY + "_sum", cluster, reading.nanos());
        line(text, LATENCY + "_count", cluster, all);
    }

    private static void line(StringBuilder text, String name, String cluster, long value) {
        text.append(name + "{tenant=\"" + cluster + "\"} " + value + "\n");
    }

    private static long count(
            List<ClusterStatus.Range> ranges, Predicate<ClusterStatus.Range> condition) {
        return ranges.stream().filter(condition).count();
    }

    private static void tenant(
            StringBuilder text,
            String name,
            ClusterStatus.VirtualCluster cluster,
            Map<String, Integer> values,
            ClusterStatus.Node node) {
        if (cluster.sessions().containsKey(node.name())) {
            line(text, name, cluster.name(), values.getOrDefault(node.name(), 0));
        }
    }

    private static void head(StringBuilder text, String name, String help, String type) {
        text.append("# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n");
    }

    private static void gauge(StringBuilder text, String name, String help, long value) {
        head(text, name, help, "gauge");
        text.append(name + " " + value + "\n");
    }
}
