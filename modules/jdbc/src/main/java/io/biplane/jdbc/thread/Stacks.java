package io.biplane.jdbc.thread;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Thread dumps for failure messages. */
final class Stacks {
    private static final int FRAMES_MAX = 30;

    /** Packages whose frames show only how a thread was called or parked. */
    private static final List<String> PLUMBING = List.of(
            "io.biplane.jdbc.thread.",
            "jdk.internal.",
            "java.lang.reflect.",
            "java.lang.invoke.",
            "org.junit.");

    private Stacks() {}

    static String of(List<AppThread> threads) {
        return threads.stream().map(Stacks::of).collect(Collectors.joining());
    }

    static String text(StackTraceElement frame) {
        return frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                + frame.getLineNumber() + ")";
    }

    private static String of(AppThread one) {
        Thread thread = one.thread();
        Wait wait = one.wait;
        AppProcess process = one.process();
        List<StackTraceElement> frames = Arrays.asList(thread.getStackTrace());
        int first = 0;
        // Above the wait lies the code that parks the thread or runs the simulation.
        for (int i = 0; wait != null && i < frames.size(); i++) {
            first = frames.get(i).getClassName().equals(Waits.class.getName()) ? i : first;
        }
        return "\n\"" + thread.getName() + "\"" + (thread.isDaemon() ? " (daemon)" : "")
                + (process == null ? "" : " of " + process + ",")
                + (wait == null ? " has the turn" : " waits for " + wait.what())
                + frames.stream()
                        .skip(first)
                        .takeWhile(frame -> !frame.getClassName().startsWith("org.junit.platform."))
                        .filter(frame ->
                                PLUMBING.stream().noneMatch(frame.getClassName()::startsWith))
                        .limit(FRAMES_MAX)
                        .map(frame -> "\n    at " + text(frame))
                        .collect(Collectors.joining())
                + "\n";
    }
}
