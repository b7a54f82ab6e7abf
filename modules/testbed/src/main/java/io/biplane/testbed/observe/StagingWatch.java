package io.biplane.testbed.observe;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Reports the staging of transactions at its instant. A commit is over long before the next poll.
 */
@NullMarked
public final class StagingWatch {
    private record Staging(long atNanos, String host, KvServerChange.TxnStaged change) {}

    private final Simulation simulation;
    private final SimClusters clusters;
    private final List<BooleanSupplier> listeners = new ArrayList<>();
    private Optional<Staging> latest = Optional.empty();

    public StagingWatch(Simulation simulation, SimClusters clusters) {
        this.simulation = simulation;
        this.clusters = clusters;
        simulation.trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof KvServerChange.TxnStaged staged) {
                onStaged(new Staging(simulation.nowNanos(), changed.host(), staged));
            }
        });
    }

    private void onStaged(Staging staging) {
        latest = Optional.of(staging);
        if (!listeners.isEmpty()) {
            // A listener may kill the process whose actor is reporting the change.
            simulation.after(0, this::notifyListeners);
        }
    }

    private void notifyListeners() {
        List<BooleanSupplier> due = List.copyOf(listeners);
        listeners.clear();
        for (BooleanSupplier listener : due) {
            if (listener.getAsBoolean()) {
                listeners.add(listener);
            }
        }
    }

    /** Calls the listener at each staging, until it returns false. */
    public void onStaging(BooleanSupplier listener) {
        listeners.add(listener);
    }

    /** The running gateway of the transaction that was staged at this instant. */
    public Optional<String> gateway() {
        return now().flatMap(staging -> clusters.of(staging.host())
                        .nodeOf(new NodeId(staging.change().txn().coordinator())))
                .filter(SimNode::isRunning)
                .map(SimNode::name);
    }

    /** The range of that transaction's record: {@code r7}, or {@code east.r7}. */
    public Optional<String> range() {
        return now().map(staging ->
                SimClusters.beside(staging.host(), staging.change().range()));
    }

    private Optional<Staging> now() {
        return latest.filter(staging -> staging.atNanos() == simulation.nowNanos());
    }
}
