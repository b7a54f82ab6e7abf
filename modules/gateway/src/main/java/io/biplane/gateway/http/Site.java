package io.biplane.gateway.http;

import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.metrics.MetricRegistry;
import io.biplane.testbed.metrics.NodeMetrics;

import org.jspecify.annotations.NullMarked;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One cluster as requests see it: its logins, and its status at the last look. */
@NullMarked
final class Site {
    private final Logins logins;
    private final String cookie;
    private final SilentNodes silent = new SilentNodes();
    private Runnable refresh = () -> {};
    private volatile ClusterStatus status = ClusterStatus.NONE;
    private volatile Map<String, NodeMetrics> metrics = new TreeMap<>();

    /** @param cookie name of the login cookie */
    Site(Logins logins, String cookie) {
        this.logins = logins;
        this.cookie = cookie;
    }

    /** The simulation's thread. Looks show this cluster once the result has been run. */
    Runnable watch(SimCluster cluster, String defaultTarget) {
        StatusWatch watch = StatusWatch.of(cluster, defaultTarget);
        MetricRegistry registry = MetricRegistry.watch(cluster);
        return () -> refresh = () -> {
            metrics = registry.read();
            status = watch.status();
            silent.look(cluster);
        };
    }

    /** The simulation's thread. */
    void look() {
        refresh.run();
    }

    Logins logins() {
        return logins;
    }

    SilentNodes silent() {
        return silent;
    }

    String cookie() {
        return cookie;
    }

    ClusterStatus status() {
        return status;
    }

    /** Empty for somebody who has to log in. */
    Optional<Visitor> visitor(Request request) {
        return logins.visitor(request.cookie(cookie), status);
    }

    /** Empty while the node does not run, or has no id. */
    Optional<NodeMetrics> metrics(String node) {
        return Optional.ofNullable(metrics.get(node));
    }
}
