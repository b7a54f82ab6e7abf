package io.biplane.gateway.http;

import io.biplane.base.id.TenantId;
import io.biplane.gateway.http.ClusterStatus.VirtualCluster;
import io.biplane.gateway.watch.Ability;
import io.biplane.gateway.watch.Balancer;
import io.biplane.gateway.watch.Failovers;
import io.biplane.gateway.watch.FaultLog;
import io.biplane.gateway.watch.Probes;
import io.biplane.gateway.watch.Traffic;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The content of the overview and of the metrics page. */
@NullMarked
final class ChartPages {
    private ChartPages() {}

    record Overview(
            List<Cluster> clusters,
            Charts charts,
            List<SystemPages.Stream> streams,
            List<StreamPages.Pair> pairs) {}

    record Metrics(Plane plane, Charts charts) {}

    /**
     * @param name empty if it is the only one
     * @param balancer why its load balancer takes no connections
     */
    record Cluster(
            String name,
            boolean virtualized,
            Optional<String> balancer,
            List<SystemPages.Node> nodes,
            List<Plane> planes,
            SystemPages.Network network) {}

    /**
     * A virtual cluster and what works in it.
     *
     * @param leaseholders of its ranges; only for operators
     */
    record Plane(
            SystemPages.VirtualClusterRow info, List<Probe> probes, List<String> leaseholders) {}

    /** @param works empty if it has not been probed */
    record Probe(String label, Optional<Boolean> works, Optional<String> failure) {}

    /** One value a second, from {@code from} until before {@code to}. */
    record Charts(long from, long to, int window, List<Series> series, List<Fault> faults) {}

    /**
     * @param p99 in milliseconds; empty for a second without operations
     * @param regions empty if no cluster spans several
     * @param error what a load's client has just been told; only for operators
     */
    record Series(
            String name,
            List<Integer> ok,
            List<Integer> errors,
            List<Optional<Double>> p99,
            List<RegionSeries> regions,
            Optional<String> error) {}

    /** The same of a virtual cluster's clients in one region. */
    record RegionSeries(
            String name, List<Integer> ok, List<Integer> errors, List<Optional<Double>> p99) {}

    /**
     * @param until empty while it lasts
     * @param failover whether it is a failover or a failback
     */
    record Fault(
            String step,
            String label,
            double from,
            Optional<Double> until,
            boolean heals,
            boolean failover) {}

    static Overview overview(PageQuery query) {
        return new Overview(
                query.statuses().stream().map(status -> cluster(query, status)).toList(),
                charts(query, query.statuses().stream().flatMap(ChartPages::fullNames)),
                query.statuses().stream()
                        .flatMap(status -> SystemPages.streams(query, status).stream())
                        .toList(),
                StreamPages.pairs(query));
    }

    /** The system's page has the charts of all virtual clusters of its cluster. */
    static Metrics metrics(PageQuery query) {
        View view = query.view();
        VirtualCluster own = view.virtualCluster().orElseThrow();
        return new Metrics(
                plane(query, query.status(), own),
                charts(
                        query,
                        view.isSystem()
                                ? fullNames(query.status())
                                : Stream.of(query.status().fullName(own.name()))));
    }

    private static Stream<String> fullNames(ClusterStatus status) {
        return status.names().stream().map(status::fullName);
    }

    private static Cluster cluster(PageQuery query, ClusterStatus status) {
        return new Cluster(
                status.name(),
                status.isVirtualized(),
                Balancer.obstacle(query.cluster(status)),
                SystemPages.nodes(query, status),
                status.virtualClusters().stream()
                        .map(one -> plane(query, status, one))
                        .toList(),
                SystemPages.network(query, status));
    }

    private static Plane plane(PageQuery query, ClusterStatus status, VirtualCluster plane) {
        String name = status.fullName(plane.name());
        List<Ability> abilities =
                Probes.abilitiesOf(query.cluster(status), new TenantId(plane.id()));
        return new Plane(
                SystemPages.row(query, status, plane),
                abilities.stream()
                        .map(ability -> probe(query, name, plane, ability))
                        .toList(),
                query.view().visitor().isOperator()
                        ? SystemPages.ranges(query, status).stream()
                                .filter(range ->
                                        range.virtualCluster().equals(Optional.of(plane.name())))
                                .flatMap(range -> range.leaseholder().stream())
                                .distinct()
                                .toList()
                        : List.of());
    }

    private static Probe probe(
            PageQuery query, String name, VirtualCluster plane, Ability ability) {
        if (!plane.isServed()) {
            return new Probe(
                    ability.label(), Optional.of(false), Optional.of("no SQL server is running"));
        }
        Optional<Probes.State> state = query.watch().probes().state(name, ability);
        return new Probe(
                ability.label(),
                state.map(Probes.State::works),
                state.flatMap(Probes.State::failure));
    }

    private static Charts charts(PageQuery query, Stream<String> names) {
        List<String> regions = query.statuses().stream()
                .map(status -> SystemPages.regions(query, status))
                .filter(own -> own.size() > 1)
                .flatMap(List::stream)
                .distinct()
                .toList();
        return new Charts(
                query.fromSecond(),
                query.toSecond(),
                query.windowSeconds(),
                names.map(name -> series(query, name, regions)).toList(),
                faults(query));
    }

    private static Series series(PageQuery query, String name, List<String> regions) {
        Traffic traffic = query.watch().traffic();
        List<Traffic.Point> points = traffic.points(name, query.fromSecond(), query.toSecond());
        return new Series(
                name,
                points.stream().map(Traffic.Point::ok).toList(),
                points.stream().map(Traffic.Point::errors).toList(),
                p99(points),
                regions.stream()
                        .map(region -> regionSeries(
                                region,
                                traffic.points(name, region, query.fromSecond(), query.toSecond())))
                        .toList(),
                traffic.recentError(name).filter(_ -> query.view().visitor().isOperator()));
    }

    private static RegionSeries regionSeries(String region, List<Traffic.Point> points) {
        return new RegionSeries(
                region,
                points.stream().map(Traffic.Point::ok).toList(),
                points.stream().map(Traffic.Point::errors).toList(),
                p99(points));
    }

    private static List<Optional<Double>> p99(List<Traffic.Point> points) {
        return points.stream()
                .map(point ->
                        Optional.of(Json.millis(point.p99Nanos())).filter(any -> !point.isEmpty()))
                .toList();
    }

    /** Faults name nodes and statements, so only operators see them. */
    static List<Fault> faults(PageQuery query) {
        List<Fault> steps = query.watch().faults().windows().stream()
                .filter(window -> !window.action().verb().equals("heal"))
                .map(ChartPages::fault)
                .toList();
        return Stream.concat(steps.stream(), typedFailovers(query, steps))
                .filter(_ -> query.view().visitor().isOperator())
                .sorted(Comparator.comparingDouble(Fault::from))
                .filter(fault -> fault.until().orElse(Double.MAX_VALUE) >= query.fromSecond())
                .toList();
    }

    /** The failovers that were requested in SQL, and so lie in no step. */
    private static Stream<Fault> typedFailovers(PageQuery query, List<Fault> steps) {
        return query.watch().streams().failoversAtNanos().stream()
                .map(Json::seconds)
                .filter(at -> steps.stream()
                        .noneMatch(step -> step.failover()
                                && step.from() <= at
                                && at <= step.until().orElse(at)))
                .map(at -> new Fault("failover", "failover", at, Optional.of(at), false, true));
    }

    static Fault fault(FaultWindow window) {
        return new Fault(
                window.group(),
                window.label(),
                Json.seconds(window.fromNanos()),
                FaultLog.isActive(window)
                        ? Optional.empty()
                        : Optional.of(Json.seconds(window.endNanos(Long.MAX_VALUE))),
                window.action().heals(),
                Failovers.isSwitch(window));
    }
}
