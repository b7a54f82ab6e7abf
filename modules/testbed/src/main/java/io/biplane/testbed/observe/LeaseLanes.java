package io.biplane.testbed.observe;

import io.biplane.base.id.RangeId;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.result.Lane;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Who may serve each range over time. A lease is told of when somebody takes it; that it is over
 * shows by asking its holder, who knows that a liveness record, support or the lease itself has run
 * out.
 */
final class LeaseLanes {
    private final LaneRecorder lanes = new LaneRecorder(Lane.Kind.LEASE);
    /** The last lease of each range that was told of, until it was handed on. */
    private final Map<String, Holding> holdings = new TreeMap<>();

    /**
     * When a lease last changed hands or was seen lapsed, or a fault began or ended; at least 0.
     */
    private long stirredAtNanos;

    private record Holding(RangeId range, String holder, String kind) {}

    void acquired(KvServerChange.LeaseAcquired acquired, String host, long atNanos) {
        stir(atNanos);
        String kind = acquired.leaseKind().name().toLowerCase(Locale.ROOT);
        String range = SimClusters.beside(host, acquired.range());
        if (lanes.isNewest(range, acquired.sequence())) {
            lanes.begin(range, host, kind, atNanos);
            holdings.put(range, new Holding(acquired.range(), host, kind));
        }
    }

    /** The lease of a host is over: handed on, or about to be taken by the one who tells it. */
    void over(RangeId range, String host, long atNanos) {
        stir(atNanos);
        String name = SimClusters.beside(host, range);
        lanes.end(name, host, atNanos);
        Holding holding = holdings.get(name);
        if (holding != null && holding.holder().equals(host)) {
            holdings.remove(name);
        }
    }

    /** A host's process is gone, and with it the right to serve under its leases. */
    void downs(String host, long atNanos) {
        lanes.endAll(host, atNanos);
        holdings.values().removeIf(holding -> holding.holder().equals(host));
    }

    /** Something has happened after which leases may lapse. */
    void stir(long atNanos) {
        stirredAtNanos = Math.max(stirredAtNanos, atNanos);
    }

    long stirredAtNanos() {
        return stirredAtNanos;
    }

    void look(long atNanos, BiPredicate<RangeId, String> serves) {
        holdings.forEach((range, holding) -> {
            String host = holding.holder();
            if (serves.test(holding.range(), host)) {
                lanes.begin(range, host, holding.kind(), atNanos);
            } else {
                lanes.end(range, host, atNanos);
                stir(atNanos);
            }
        });
    }

    List<Lane> lanes(LaneRecorder.Names names, long endNanos) {
        return lanes.lanes(names, endNanos);
    }
}
