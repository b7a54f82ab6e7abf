package io.biplane.junit.threads;

import io.biplane.jdbc.thread.Origin;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Watchdog;

import org.junit.jupiter.api.extension.ExtensionConfigurationException;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The thread of one run. Other threads tell it when they have used what is its own. */
public final class SeedThread {
    /**
     * A thread that was told to end is waited for so often, and so long each time. Our choice:
     * enough on a busy machine, and a pause of the whole process uses up one wait alone.
     */
    private static final int WAITS = 20;

    private static final long WAIT_MILLIS = Watchdog.PERIOD_MILLIS;

    /** A run that has no other thread, and waits for one future so often, waits for ever. */
    private static final int JOIN_WAITS = 50;

    /**
     * Waits of a millisecond for foreign threads. Our choice: enough to load a driver's classes.
     */
    private static final int FOREIGN_WAITS = 2_000;

    private final Group group = new Group();
    private final Thread thread;
    /** What the first other thread that called was told. */
    private final AtomicReference<IllegalStateException> foreignCall = new AtomicReference<>();

    /** While application threads take turns: returns why they are stuck, if they are. */
    private volatile Optional<Supplier<Optional<String>>> watchdog = Optional.empty();

    /** A run's thread, and all that were started by a thread of the group. */
    private static final class Group extends ThreadGroup {
        /** The run that has it; empty once that has ended. */
        private volatile Optional<SeedThread> run = Optional.empty();

        Group() {
            super("biplane-seed");
        }
    }

    private SeedThread(Runnable task) {
        this.thread = new Thread(group, task, "biplane-seed");
        // What it starts is a daemon only where somebody says so.
        thread.setDaemon(false);
    }

    /**
     * Does one run on a thread of its own, and waits for it.
     *
     * @param what test and seed, for messages
     * @throws ExtensionConfigurationException when another thread has called into the run, or one
     *     that the run has started is still there
     */
    public static <T> T call(String what, Supplier<T> run) {
        FutureTask<T> task = new FutureTask<>(run::get);
        Origin.track();
        SeedThread own = new SeedThread(task);
        own.group.run = Optional.of(own);
        own.thread.start();
        try {
            T result = own.await(task, what);
            own.end(what);
            return result;
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failed.getCause();
        } catch (InterruptedException stopped) {
            own.thread.interrupt();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while " + what + " ran", stopped);
        }
    }

    /**
     * Does a part of this thread's run under a watchdog.
     *
     * @param watchdog called periodically on another thread; a message fails the test
     */
    public static <T> T watched(Supplier<Optional<String>> watchdog, Supplier<T> part) {
        SeedThread own = current().orElseThrow();
        own.watchdog = Optional.of(watchdog);
        try {
            return part.get();
        } finally {
            own.watchdog = Optional.empty();
        }
    }

    /**
     * Gives the busy foreign threads of this thread's run a moment of real time. Virtual time does
     * not wait for them, so a test may fail before the thread that is the cause uses the database.
     */
    public static void awaitForeignThreads(Turns turns) {
        SeedThread own = current().orElseThrow();
        for (int waits = 0;
                waits < FOREIGN_WAITS
                        && own.members().stream()
                                .anyMatch(one -> turns.find(one) == null && isBusy(one.getState()));
                waits++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private static boolean isBusy(Thread.State state) {
        return state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED;
    }

    private <T> T await(FutureTask<T> task, String what)
            throws InterruptedException, ExecutionException {
        Object blocker = null;
        for (int waits = 0; waits < JOIN_WAITS; ) {
            try {
                return task.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException running) {
                watchdog.flatMap(Supplier::get).ifPresent(stuck -> {
                    throw new ExtensionConfigurationException(what + ": " + stuck);
                });
                Object now = thread.getState() == Thread.State.WAITING
                        ? LockSupport.getBlocker(thread)
                        : null;
                boolean isJoining = now != null
                        && watchdog.isEmpty()
                        && now.getClass().getEnclosingClass() == CompletableFuture.class;
                waits = isJoining && now == blocker && isAlone() ? waits + 1 : 0;
                blocker = now;
            }
        }
        ExtensionConfigurationException stuck = new ExtensionConfigurationException(what
                + " waits for a future, and no virtual time passes meanwhile: call"
                + " clock.await(future::isDone).within(\"5s\") before join() or get()");
        stuck.setStackTrace(thread.getStackTrace());
        thread.interrupt();
        throw stuck;
    }

    /**
     * Whether the run has no thread that may still complete a future. One that waits without a
     * limit does not, such as the idle daemon which Chronicle Map starts with its first store.
     */
    private boolean isAlone() {
        return members().stream().allMatch(one -> one.getState() == Thread.State.WAITING);
    }

    private void end(String what) throws InterruptedException {
        thread.join();
        List<Thread> left = leftBehind();
        group.run = Optional.empty();
        IllegalStateException call = foreignCall.get();
        if (call != null) {
            throw new ExtensionConfigurationException(
                    what + " is called from another thread: " + call.getMessage(), call);
        }
        if (!left.isEmpty()) {
            throw new ExtensionConfigurationException(what + " leaves threads behind: "
                    + left.stream()
                            .map(one -> "'" + one.getName() + "'")
                            .sorted()
                            .collect(Collectors.joining(", "))
                    + "; end them in the test or in @AfterEach, or make daemons of those that"
                    + " all seeds share");
        }
    }

    private List<Thread> leftBehind() throws InterruptedException {
        List<Thread> left = nonDaemons();
        for (int waits = 0; !left.isEmpty() && waits < WAITS; ) {
            left.get(0).join(WAIT_MILLIS);
            waits += left.get(0).isAlive() ? 1 : 0;
            left = nonDaemons();
        }
        return left;
    }

    private List<Thread> nonDaemons() {
        return members().stream().filter(one -> !one.isDaemon()).toList();
    }

    private List<Thread> members() {
        Thread[] all = new Thread[group.activeCount() + 1];
        return Arrays.stream(all, 0, group.enumerate(all)).toList();
    }

    /** The run whose thread this is. */
    static Optional<SeedThread> current() {
        return ofGroup().filter(run -> run.thread == Thread.currentThread());
    }

    /** The run that has started this thread; empty for a daemon. */
    private static Optional<SeedThread> ofGroup() {
        Thread here = Thread.currentThread();
        return !here.isDaemon() && here.getThreadGroup() instanceof Group group
                ? group.run
                : Optional.empty();
    }

    /** What a thread that leads no run is told. The run that has started it fails by that. */
    public static IllegalStateException noRunHere() {
        return ofGroup()
                .filter(run -> run.thread != Thread.currentThread())
                .map(SeedThread::calledFromHere)
                .orElseGet(SeedThread::complaint);
    }

    /** What this thread is told for calling into the run, which fails by that. */
    IllegalStateException calledFromHere() {
        IllegalStateException complaint = complaint();
        foreignCall.compareAndSet(null, complaint);
        watchdog.map(_ -> Turns.ofForeignThread()).ifPresent(turns -> turns.report(complaint));
        return complaint;
    }

    private static IllegalStateException complaint() {
        return new IllegalStateException("no simulation runs on thread '"
                + Thread.currentThread().getName()
                + "': use what a @BiplaneTest is given in the"
                + " test itself, in @BeforeEach or @AfterEach, on the thread they are called on;"
                + " in a constructor it can only be kept. " + Origin.ofCurrentThread());
    }
}
