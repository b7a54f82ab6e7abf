package io.biplane.junit.logs;

import io.biplane.testbed.files.NodeLogs;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Keeps simulations quiet while they run, and leaves the logging of a build's other tests alone. It
 * names no class of Logback, which a build may have replaced; that one logs as it is configured.
 */
public final class QuietLogs {
    static final List<String> SIMULATED = List.of("akka", "io.biplane", "net.openhft");

    private QuietLogs() {}

    /** Has a run done, on whichever thread: one that hangs there holds no level. */
    public static <T> T during(Supplier<T> run) {
        return NodeLogs.isLogback() ? WarningsOnly.during(run) : run.get();
    }

    /** Returns an action that makes its thread log as the calling thread's run of clusters does. */
    public static Runnable follower() {
        Optional<NodeLogs> files = NodeLogs.ofThread();
        boolean isLogback = NodeLogs.isLogback();
        return () -> {
            files.ifPresent(NodeLogs::followThread);
            if (isLogback) {
                NodesOffConsole.followThread();
            }
        };
    }

    /** Sets up the calling thread's run again, after an application has reset Logback. */
    public static void restore() {
        if (NodeLogs.isLogback()) {
            WarningsOnly.lower();
            NodesOffConsole.install();
            NodeLogs.ofThread().ifPresent(NodeLogs::listen);
        }
    }

    /** Does a run of clusters on this thread. */
    public static <T> T ofClusters(Supplier<T> run) {
        return NodeLogs.isLogback() ? NodesOffConsole.during(run) : run.get();
    }
}
