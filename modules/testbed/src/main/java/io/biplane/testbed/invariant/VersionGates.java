package io.biplane.testbed.invariant;

import io.biplane.base.id.ClusterVersion;
import io.biplane.kernel.trace.Measurement;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.RecordsWritten;
import io.biplane.kvserver.liveness.StoreLiveness;
import io.biplane.node.change.VersionStored;

import java.util.List;
import java.util.function.Predicate;

/**
 * Watches that nothing of a version is written or sent before that version is active: a form of
 * records, a kind of lease, a message. Until then an older binary may meet it. A version counts as
 * active from when the first node writes it to its disk. Since when each thing exists stands here a
 * second time, so that a mistake in the product's gates is not repeated. Source:
 * docs/reference/operations.md §4.
 */
final class VersionGates {
    private static final ClusterVersion COMPACT_RECORDS = new ClusterVersion(24, 1);
    private static final ClusterVersion LEADER_LEASES = new ClusterVersion(25, 2);

    /** The highest that any node has written. */
    private ClusterVersion active;

    private final FirstBreak broken;

    /** @param active the system's version at the start */
    VersionGates(ClusterVersion active, FirstBreak broken) {
        this.broken = broken;
        this.active = active;
    }

    /** Hears of everything it needs from now on; of nothing when all gates are open. */
    void watch(Trace trace, Predicate<String> isOurs) {
        if (active.isAtLeast(LEADER_LEASES)) {
            return;
        }
        trace.onMeasurement((host, measurement) -> {
            if (isNews(measurement) && isOurs.test(host)) {
                onMeasurement(host, measurement);
            }
        });
        trace.onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof KvServerChange.LeaseAcquired lease
                    && lease.leaseKind() == LeaseKind.LEADER
                    && isOurs.test(changed.host())) {
                require(LEADER_LEASES, changed.host() + " takes a leader lease");
            }
        });
        trace.onDelivery(List.of(StoreLiveness.Beat.class), event -> {
            if (!active.isAtLeast(LEADER_LEASES)
                    && event instanceof TraceEvent.Delivery delivery
                    && delivery.message() instanceof StoreLiveness.Beat beat
                    && isOurs.test(delivery.host())) {
                require(LEADER_LEASES, beat.from() + " asks for store liveness");
            }
        });
    }

    private boolean isNews(Measurement measurement) {
        return measurement instanceof VersionStored
                || measurement instanceof RecordsWritten && !active.isAtLeast(COMPACT_RECORDS);
    }

    private void onMeasurement(String host, Measurement measurement) {
        if (measurement instanceof VersionStored stored && stored.version().isAtLeast(active)) {
            active = stored.version();
        } else if (measurement instanceof RecordsWritten written && written.format() > 1) {
            require(COMPACT_RECORDS, host + " writes records in form " + written.format());
        }
    }

    private void require(ClusterVersion since, String what) {
        if (!active.isAtLeast(since)) {
            broken.found(what + ", which is of " + since + ", while " + active + " is active");
        }
    }
}
