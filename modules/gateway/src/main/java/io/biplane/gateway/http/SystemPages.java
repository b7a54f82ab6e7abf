package io.biplane.gateway.http;

import io.biplane.base.id.TenantId;
import io.biplane.gateway.http.ClusterStatus.VirtualCluster;
import io.biplane.gateway.watch.FaultLog;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** The content of the pages of the system virtual cluster. */
@NullMarked
final class SystemPages {
    private SystemPages() {}

    record Node(
            String name,
            String region,
            String place,
            String state,
            String version,
            int sessions,
            int leases,
            int leaders,
            int replicas) {}

    record Nodes(List<Node> nodes, List<String> rangeStates) {}

    /**
     * @param virtualCluster whose data it holds
     * @param role the name of a range of the control plane; otherwise empty
     * @param state {@code healthy}, {@code under-replicated} or {@code unavailable}
     * @param nonVoters those of the replicas that do not vote
     */
    record Range(
            String id,
            String start,
            Optional<String> virtualCluster,
            String role,
            String state,
            Optional<String> leaseholder,
            Optional<String> leader,
            List<String> replicas,
            List<String> nonVoters) {}

    record Ranges(List<Node> nodes, List<Range> ranges) {}

    /**
     * @param links by sender, then by receiver
     * @param faults those of this cluster's links that last; only for operators
     */
    record Network(List<Node> nodes, List<List<Link>> links, List<ChartPages.Fault> faults) {}

    /**
     * @param roundTrip the link's mean in milliseconds, without faults
     * @param loss share of the packets that are lost now
     * @param slowed whether a fault delays packets
     * @param faults the steps among {@link Network#faults} that act between its two nodes
     */
    record Link(double roundTrip, double loss, boolean slowed, List<String> faults) {}

    /** @param letThrough KV requests that passed tenant authorization */
    record VirtualClusterRow(
            long id,
            String name,
            boolean system,
            boolean defaultTarget,
            String dataState,
            String serviceMode,
            String version,
            List<String> servers,
            int sessions,
            long letThrough,
            long turnedAway) {}

    /**
     * @param obstacle why it cannot advance, whatever its status says
     * @param lags in seconds, one a second as in {@link ChartPages.Charts}
     */
    record Stream(
            String name,
            String status,
            Optional<String> obstacle,
            Optional<Double> lag,
            List<Optional<Double>> lags) {}

    record Replication(List<Stream> streams, List<String> rangeStates, ChartPages.Charts charts) {}

    static Nodes nodes(PageQuery query) {
        return new Nodes(nodes(query, query.status()), rangeStates(query));
    }

    private static List<String> rangeStates(PageQuery query) {
        return ranges(query, query.status()).stream().map(Range::state).toList();
    }

    /** In the order of their first nodes. */
    static List<String> regions(PageQuery query, ClusterStatus status) {
        return status.nodes().stream()
                .map(node -> query.cluster(status).node(node.name()).config().region())
                .distinct()
                .toList();
    }

    /** The nodes of a region are adjacent. */
    static List<Node> nodes(PageQuery query, ClusterStatus status) {
        List<String> regions = regions(query, status);
        return status.nodes().stream()
                .map(node -> new Node(
                        node.name(),
                        query.cluster(status).node(node.name()).config().region(),
                        query.cluster(status).node(node.name()).config().zone(),
                        node.state(),
                        node.binary().toString(),
                        node.sessions(),
                        node.ranges().leases(),
                        node.ranges().leaders(),
                        node.ranges().replicas()))
                .sorted(Comparator.comparingInt(node -> regions.indexOf(node.region())))
                .toList();
    }

    static Ranges ranges(PageQuery query) {
        return new Ranges(nodes(query, query.status()), ranges(query, query.status()));
    }

    static List<Range> ranges(PageQuery query, ClusterStatus status) {
        SimCluster cluster = query.cluster(status);
        return cluster.ranges().stream()
                .map(range -> new Range(
                        range.id().toString(),
                        KeyPrinter.print(range.span().start()),
                        owner(range, status),
                        role(range, cluster),
                        query.watch().ranges().of(cluster, range).word(),
                        cluster.leaseholder(range.id()).map(cluster::nameOf),
                        cluster.leader(range.id()).map(cluster::nameOf),
                        range.replicas().stream()
                                .map(replica -> cluster.nameOf(replica.node()))
                                .toList(),
                        range.replicas().stream()
                                .filter(ReplicaDescriptor::isNonVoter)
                                .map(replica -> cluster.nameOf(replica.node()))
                                .toList()))
                .toList();
    }

    private static String role(RangeDescriptor range, SimCluster cluster) {
        if (range.id().equals(cluster.metaRange().id())) {
            return "system.meta";
        }
        if (range.id().equals(cluster.livenessRange().id())) {
            return "system.liveness";
        }
        return range.id().equals(cluster.systemTablesRange().id()) ? "system.tables" : "";
    }

    /** Ranges below the system's tables, and those of unused ids, have none. */
    private static Optional<String> owner(RangeDescriptor range, ClusterStatus status) {
        if (Keyspace.SYSTEM_TABLES.contains(range.span().start())) {
            return Optional.of(ClusterStatus.SYSTEM);
        }
        long id = TenantKeys.owner(range.span().start()).value();
        return status.virtualClusters().stream()
                .filter(cluster -> !cluster.isSystem() && cluster.id() == id)
                .map(VirtualCluster::name)
                .findFirst();
    }

    static Network network(PageQuery query) {
        return network(query, query.status());
    }

    static Network network(PageQuery query, ClusterStatus status) {
        List<Node> nodes = nodes(query, status);
        List<FaultWindow> faults = query.watch().faults().windows().stream()
                .filter(window -> FaultLog.isActive(window)
                        && (isDelay(window)
                                || window.action().subject() == FaultWindow.Subject.LINK)
                        && window.machines().stream().anyMatch(query.cluster(status)::has))
                .toList();
        return new Network(
                nodes,
                nodes.stream()
                        .map(from -> nodes.stream()
                                .map(to -> link(query, from.name(), to.name(), faults))
                                .toList())
                        .toList(),
                healable(query, faults).stream().map(ChartPages::fault).toList());
    }

    private static boolean isDelay(FaultWindow window) {
        return window.action().subject() == FaultWindow.Subject.LATENCY;
    }

    private static List<FaultWindow> healable(PageQuery query, List<FaultWindow> faults) {
        return faults.stream()
                .filter(window ->
                        query.view().visitor().isOperator() && window.action().heals())
                .toList();
    }

    private static Link link(PageQuery query, String from, String to, List<FaultWindow> faults) {
        if (from.equals(to)) {
            return new Link(0, 0, false, List.of());
        }
        List<FaultWindow> own =
                faults.stream().filter(window -> window.isBetween(from, to)).toList();
        var network = query.watch().run().simulation().network();
        return new Link(
                Json.millis(network.link(from, to).latency().meanNanos()
                        + network.link(to, from).latency().meanNanos()),
                network.loss(network.endpoint(from), network.endpoint(to)),
                own.stream().anyMatch(SystemPages::isDelay),
                healable(query, own).stream().map(FaultWindow::group).toList());
    }

    static List<VirtualClusterRow> virtualClusters(PageQuery query) {
        return query.status().virtualClusters().stream()
                .map(cluster -> row(query, query.status(), cluster))
                .toList();
    }

    static VirtualClusterRow row(PageQuery query, ClusterStatus status, VirtualCluster own) {
        SimCluster cluster = query.cluster(status);
        return new VirtualClusterRow(
                own.id(),
                status.fullName(own.name()),
                own.isSystem(),
                own.name().equals(status.defaultTarget()),
                query.watch()
                        .streams()
                        .into(cluster, own.row().id())
                        .filter(any -> own.row().replication().hasIngestionJob())
                        .map(stream -> stream.status()
                                + query.watch()
                                        .failovers()
                                        .obstacle(status.fullName(own.name()))
                                        .map(_ -> ", stalled")
                                        .orElse(""))
                        .orElse(own.row().dataState().word()),
                own.row().serviceMode().toString(),
                cluster.versionOrder().active(own.name()).map(Object::toString).orElse(""),
                List.copyOf(own.sessions().keySet()),
                own.sessions().values().stream().mapToInt(Integer::intValue).sum(),
                own.crossings().letThrough(),
                own.crossings().turnedAway());
    }

    static Replication replication(PageQuery query) {
        return new Replication(
                streams(query, query.status()),
                rangeStates(query),
                new ChartPages.Charts(
                        query.fromSecond(),
                        query.toSecond(),
                        query.windowSeconds(),
                        List.of(),
                        ChartPages.faults(query)));
    }

    /** The streams into a cluster, also those that have ended. */
    static List<Stream> streams(PageQuery query, ClusterStatus status) {
        return status.virtualClusters().stream()
                .flatMap(cluster -> query
                        .watch()
                        .streams()
                        .into(query.cluster(status), new TenantId(cluster.id()))
                        .map(stream -> new Stream(
                                status.fullName(cluster.name()),
                                cluster.row().replication().hasIngestionJob()
                                        ? stream.status()
                                        : "ended",
                                query.watch().failovers().obstacle(status.fullName(cluster.name())),
                                seconds(stream.lagNanos(query.watch().nowNanos())),
                                LongStream.range(query.fromSecond(), query.toSecond())
                                        .mapToObj(second -> seconds(
                                                stream.lagNanos((second + 1) * 1_000_000_000L)))
                                        .toList()))
                        .stream())
                .toList();
    }

    private static Optional<Double> seconds(OptionalLong nanos) {
        return nanos.stream().mapToObj(Json::seconds).findFirst();
    }
}
