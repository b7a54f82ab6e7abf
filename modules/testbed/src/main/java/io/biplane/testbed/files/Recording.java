package io.biplane.testbed.files;

import io.biplane.kernel.trace.StateChange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.history.HistoryEvent;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The files a variant's run writes while it goes on; none, when nobody wants them. */
public final class Recording implements AutoCloseable {
    private final Optional<RunFiles> files;
    private final Optional<NodeLogs> logs;
    private boolean isOver;

    /** Opens them in {@code folder}, which is made if missing. */
    public Recording(Optional<Path> folder) {
        this.files = folder.map(RunFiles::new);
        this.logs = folder.map(own -> new NodeLogs(own.resolve("nodes")));
    }

    /** Follows these clusters, which are not booted yet. */
    public void watch(List<SimCluster> clusters) {
        logs.ifPresent(kept -> kept.watch(clusters));
    }

    /** See {@link NodeLogs#countFrom}. */
    public void countFrom(long simulationNanos) {
        logs.ifPresent(kept -> kept.countFrom(simulationNanos));
    }

    /** Whether there are files. */
    public boolean isKept() {
        return files.isPresent();
    }

    /**
     * Takes a change of state.
     *
     * @param atNanos since the run's zero; negative while the cluster is set up
     * @param simulationNanos since the simulation began, as logs have it
     */
    public void change(long atNanos, long simulationNanos, String host, StateChange change) {
        if (isOver) {
            return;
        }
        files.ifPresent(kept -> kept.event(atNanos, host, change));
        logs.ifPresent(kept -> kept.change(simulationNanos, host, change));
    }

    /**
     * Takes what clients asked and were told; once, at the end. That the machines are killed
     * afterwards is no part of the run.
     */
    public void history(List<HistoryEvent> history) {
        isOver = true;
        files.ifPresent(kept -> kept.history(history));
    }

    /** The run's zero is now, by the simulation's clock. */
    public void zero(long simulationNanos) {
        logs.ifPresent(kept -> kept.zero(simulationNanos));
    }

    @Override
    public void close() {
        files.ifPresent(RunFiles::close);
        logs.ifPresent(NodeLogs::close);
    }
}
