package io.biplane.gateway.live;

import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.files.NodeLogs;

import org.jspecify.annotations.NullMarked;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Consumer;

/** The node logs of {@code --log-dir}. A write that fails is reported, and ends the logging. */
@NullMarked
final class SessionLogs implements AutoCloseable {
    private final Path folder;
    private final NodeLogs logs;
    private final Consumer<String> trouble;
    private boolean isOver;
    private boolean isMuted;

    /** Appends to the logs of earlier sessions. */
    SessionLogs(Path folder, Consumer<String> trouble) {
        this.folder = folder;
        this.logs = new NodeLogs(folder, StandardOpenOption.APPEND);
        this.trouble = trouble;
    }

    /** @param clusters not booted yet */
    void watch(List<SimCluster> clusters) {
        logs.watch(clusters);
        clusters.get(0).simulation().trace().onStateChange(event -> {
            if (event instanceof TraceEvent.StateChanged changed) {
                write(event, changed.change());
            } else if (event instanceof TraceEvent.Fault fault) {
                write(event, new TestbedChange.FaultHappened(fault.kind(), fault.detail()));
            }
        });
    }

    private void write(TraceEvent event, StateChange change) {
        attempt(() -> logs.change(event.atNanos(), event.host(), change));
    }

    /** On the simulation's own thread, before it goes on there. */
    void begin(long zeroNanos) {
        logs.followThread();
        attempt(() -> logs.zero(zeroNanos));
    }

    /** Drops all lines until {@link #unmute}: those of a replay are in the files already. */
    void mute() {
        isMuted = true;
        logs.leaveThread();
    }

    void unmute() {
        isMuted = false;
        logs.followThread();
    }

    /** Marks the place in each node's log at which time goes back. */
    void rewound(SimClusters clusters) {
        for (SimNode node : clusters.nodes()) {
            long nowNanos = clusters.of(node.name()).simulation().nowNanos();
            attempt(() -> logs.note(nowNanos, node.name(), "session rewound to this time"));
        }
    }

    void flush() {
        attempt(logs::flush);
    }

    @Override
    public void close() {
        try {
            logs.close();
        } catch (UncheckedIOException failure) {
            report(failure);
        }
        isOver = true;
    }

    private void attempt(Runnable write) {
        try {
            if (!isOver && !isMuted) {
                write.run();
            }
        } catch (UncheckedIOException failure) {
            report(failure);
        }
    }

    private void report(UncheckedIOException failure) {
        if (!isOver) {
            isOver = true;
            trouble.accept(
                    "--log-dir: the logs in " + folder + " end here: " + failure.getMessage());
        }
    }
}
