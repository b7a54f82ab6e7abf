package io.biplane.junit.logs;

import io.biplane.testbed.files.NodeLogs;

import java.util.List;
import java.util.function.Supplier;

/**
 * Keeps simulations quiet while they run, and leaves the logging of a build's other tests alone. It
 * names no class of Logback, which a build may have replaced; that one logs as it is configured.
 */
public final class QuietLogs {
    static final List<String> SIMULATED = List.of("akka", "io.biplane", "net.openhft");

    private QuietLogs() {}

    /** Does a run of a test's own actors on this thread. */
    public static <T> T ofActors(Supplier<T> run) {
        return NodeLogs.isLogback() ? WarningsOnly.during(run) : run.get();
    }

    /** Does a run of clusters on this thread. */
    public static <T> T ofClusters(Supplier<T> run) {
        return NodeLogs.isLogback()
                ? WarningsOnly.during(() -> NodesOffConsole.during(run))
                : run.get();
    }
}
