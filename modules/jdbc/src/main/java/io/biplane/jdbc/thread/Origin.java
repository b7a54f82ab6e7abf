package io.biplane.jdbc.thread;

import org.jspecify.annotations.Nullable;

import java.lang.StackWalker.StackFrame;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Collectors;

/**
 * The code that made a thread. It is known for threads that no rewritten code has started too,
 * since the constructor of any thread asks for the values that it inherits.
 */
public final class Origin {
    private static final int FRAMES_MAX = 6;

    private static final StackWalker WALKER =
            StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private static final Origin UNKNOWN = new Origin(List.of(), null);

    private static final ThreadLocal<Origin> OF_THREAD = new InheritableThreadLocal<>() {
        @Override
        protected Origin initialValue() {
            return UNKNOWN;
        }

        @Override
        protected Origin childValue(Origin parent) {
            return here(parent);
        }
    };

    /** The innermost first, without those of the JDK and the hooks. */
    private final List<StackFrame> frames;

    private final WeakReference<@Nullable Turns> run;

    private Origin(List<StackFrame> frames, @Nullable Turns run) {
        this.frames = frames;
        this.run = new WeakReference<>(run);
    }

    /** Records the origins of the calling thread's descendants. */
    public static void track() {
        OF_THREAD.set(OF_THREAD.get());
    }

    /** That of the calling thread. */
    static Origin current() {
        return OF_THREAD.get();
    }

    /** That of a thread which the caller makes. A pool's worker passes its own to its successor. */
    static Origin here(Origin parent) {
        List<StackFrame> frames =
                WALKER.walk(all -> all.filter(Origin::isShown).limit(FRAMES_MAX).toList());
        Turns turns = Turns.current();
        return new Origin(
                frames.isEmpty() ? parent.frames : frames, turns == null ? parent.run() : turns);
    }

    private static boolean isShown(StackFrame frame) {
        String name = frame.getClassName();
        return !name.startsWith("java.")
                && !name.startsWith("jdk.")
                && !name.startsWith("sun.")
                && !name.startsWith("io.biplane.jdbc.");
    }

    /** Says who started the calling thread, for a message. */
    public static String ofCurrentThread() {
        List<StackFrame> frames = current().frames;
        if (frames.isEmpty()) {
            return Thread.currentThread() instanceof ForkJoinWorkerThread
                    ? "The thread was started by a ForkJoinPool, such as that of parallel streams."
                    : "The thread was started by the JDK, or without inheriting thread locals.";
        }
        return frames.stream()
                .map(frame -> "\n    at " + Stacks.text(frame.toStackTraceElement()))
                .collect(Collectors.joining("", "The thread was started", ""));
    }

    /** The class whose code made the thread, or null if that is not known. */
    @Nullable
    Class<?> maker() {
        return frames.isEmpty() ? null : frames.getFirst().getDeclaringClass();
    }

    /** The run in which the thread or an ancestor was made, or null. */
    @Nullable
    Turns run() {
        return run.get();
    }
}
