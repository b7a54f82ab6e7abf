package io.biplane.gateway.http;

import io.biplane.base.id.TenantId;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * What a page's content is made from.
 *
 * @param statuses of all clusters
 * @param windowSeconds how far its charts go back
 */
@NullMarked
record PageQuery(SessionWatch watch, List<ClusterStatus> statuses, View view, int windowSeconds) {
    ClusterStatus status() {
        return view.status();
    }

    SimCluster cluster() {
        return cluster(status());
    }

    SimCluster cluster(ClusterStatus status) {
        return watch.clusters().named(status.name());
    }

    /** Of the view's virtual cluster. */
    TenantId tenant() {
        return new TenantId(view.virtualCluster().orElseThrow().id());
    }

    /** The first second that is not over. */
    long toSecond() {
        return watch.nowNanos() / 1_000_000_000L;
    }

    long fromSecond() {
        return Math.max(0, toSecond() - windowSeconds);
    }
}
