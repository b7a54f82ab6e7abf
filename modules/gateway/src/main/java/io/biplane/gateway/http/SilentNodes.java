package io.biplane.gateway.http;

import io.biplane.gateway.watch.Links;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The nodes of a cluster that are paused, or cut off from real clients. Their HTTP ports accept a
 * connection, and answer when the fault is over.
 */
@NullMarked
final class SilentNodes {
    /** Our choice: longer than monitors wait. A request holds its threads until then. */
    private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(60);

    private List<String> names = List.of();

    /** The simulation's thread. */
    synchronized void look(SimCluster cluster) {
        names = cluster.nodes().stream()
                .filter(node -> node.host().cpu().isPaused()
                        || !Links.connect(cluster.simulation().network(), Border.HOST, node.name()))
                .map(SimNode::name)
                .toList();
        notifyAll();
    }

    /** Waits while the node is silent; false if it stays so. The thread of a request. */
    synchronized boolean awaitAnswering(String node) throws InterruptedException {
        long endNanos = System.nanoTime() + HOLD_NANOS;
        while (names.contains(node)) {
            long leftNanos = endNanos - System.nanoTime();
            if (leftNanos <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
        }
        return true;
    }
}
