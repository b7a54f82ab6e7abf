package io.biplane.testbed.replication;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;

import org.jspecify.annotations.NullMarked;

import java.util.Map;
import java.util.TreeMap;

/**
 * Records when a cluster has no majority of working nodes. That dates the failure of a primary
 * whose clients are idle.
 */
@NullMarked
final class ClusterFailures {
    /** How often a failed cluster is checked for its recovery. Our choice. */
    private static final long POLL_NANOS = 1_000_000_000L;

    private final SimCluster cluster;
    private final Simulation simulation;

    /** The instants at which it failed (true) and recovered, in simulation time. */
    private final TreeMap<Long, Boolean> changes = new TreeMap<>();

    private boolean isDown;

    ClusterFailures(SimCluster cluster) {
        this.cluster = cluster;
        this.simulation = cluster.simulation();
        simulation.trace().onStateChange(event -> {
            if (event instanceof TraceEvent.Fault && !isDown) {
                simulation.after(0, () -> {
                    if (!isDown && lacksMajority()) {
                        record(true);
                        poll();
                    }
                });
            }
        });
    }

    private void poll() {
        simulation.after(POLL_NANOS, () -> {
            if (lacksMajority()) {
                poll();
            } else {
                record(false);
            }
        });
    }

    private boolean lacksMajority() {
        return Availability.unavailable(cluster).size()
                == Availability.members(cluster).size();
    }

    private void record(boolean hasFailed) {
        isDown = hasFailed;
        changes.put(simulation.nowNanos(), hasFailed);
    }

    /** For how long it had been down at an instant; 0 if it was up. */
    long downNanos(long atNanos) {
        Map.Entry<Long, Boolean> last = changes.floorEntry(atNanos);
        return last != null && last.getValue() ? atNanos - last.getKey() : 0;
    }
}
