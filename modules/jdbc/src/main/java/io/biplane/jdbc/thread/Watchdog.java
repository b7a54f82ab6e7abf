package io.biplane.jdbc.thread;

import org.jspecify.annotations.Nullable;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;

/**
 * Detects, from outside a run, a thread that keeps its turn for ever. It counts checks and CPU time
 * rather than real time, so that a busy or suspended machine does not trigger it.
 */
public final class Watchdog {
    /** The time between two calls of {@link #check}. */
    public static final long PERIOD_MILLIS = 100;

    /** Our choice: longer than a thread waits for a class that another seed is loading. */
    private static final int IDLE_CHECKS_MAX = 100;

    /** Our choice: far more than a framework needs to start. */
    private static final long CPU_NANOS_MAX = 120_000_000_000L;

    private final Turns turns;
    private volatile @Nullable Limit limit;
    private long progress = -1;
    private int idleChecks;
    private long firstCpuNanos;
    private long lastCpuNanos;

    public Watchdog(Turns turns) {
        this.turns = turns;
        turns.local(Watchdog.class, Watchdog.class, () -> this);
    }

    private record Limit(Duration timeout, long sinceNanos) {}

    /**
     * Limits the real time of the test method that this thread is about to call, until the result
     * is run. It does nothing outside an application's run.
     */
    public static Runnable limit(Duration timeout) {
        Turns turns = Turns.current();
        if (turns == null) {
            return () -> {};
        }
        Watchdog watchdog = turns.local(Watchdog.class, Watchdog.class, () -> {
            throw new IllegalStateException("the run has no watchdog");
        });
        watchdog.limit = new Limit(timeout, System.nanoTime());
        return () -> watchdog.limit = null;
    }

    /**
     * Checks the run, and abandons it if it is stuck.
     *
     * @return the cause, the fix and the stacks if it is stuck
     */
    public Optional<String> check() {
        Limit current = limit;
        if (current != null
                && System.nanoTime() - current.sinceNanos() > current.timeout().toNanos()
                && !isDebugged()) {
            return abandon("the test method timed out after "
                    + current.timeout().toMillis() + " ms of real time. Raise JUnit's timeout");
        }
        Thread holder = turns.holder().thread();
        long cpuNanos = cpuNanos(holder);
        if (progress != turns.progress()) {
            progress = turns.progress();
            idleChecks = 0;
            firstCpuNanos = cpuNanos;
        } else if (holder.getState() != Thread.State.RUNNABLE || cpuNanos == lastCpuNanos) {
            idleChecks++;
        } else {
            idleChecks = Math.max(0, idleChecks - 1);
        }
        lastCpuNanos = cpuNanos;
        boolean isBlocked = idleChecks >= IDLE_CHECKS_MAX;
        if (!isBlocked && cpuNanos - firstCpuNanos < CPU_NANOS_MAX || isDebugged()) {
            return Optional.empty();
        }
        String why = isBlocked
                ? "is blocked on something that is not simulated. Wait with a lock, latch, queue or"
                        + " future, in a package that the agent does not exclude"
                : "never waits, so no other thread runs and no time passes. Add Thread.sleep or"
                        + " Thread.onSpinWait to its loop";
        return abandon("thread '" + holder.getName() + "' " + why);
    }

    private Optional<String> abandon(String why) {
        String message = why + "\n" + Stacks.of(turns.threads());
        turns.abandon();
        return Optional.of(message);
    }

    /** The JVM has no CPU time for a virtual thread, so each check that finds it running counts. */
    private long cpuNanos(Thread thread) {
        if (!thread.isVirtual()) {
            return ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId());
        }
        boolean isRunning = thread.getState() == Thread.State.RUNNABLE;
        return lastCpuNanos + (isRunning ? PERIOD_MILLIS * 1_000_000 : 0);
    }

    /** A thread at a breakpoint looks blocked. */
    private static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(argument -> argument.contains("jdwp"));
    }
}
