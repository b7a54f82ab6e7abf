package io.biplane.jdbc.thread;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * A thread that takes part in a run's {@link Turns}. Fields that are not volatile belong to
 * whichever thread has the turn.
 */
public final class AppThread {
    /** Threads that were started without a wrapper. Each finds itself here at its first hook. */
    private static final Map<Thread, AppThread> STARTING = new ConcurrentHashMap<>();

    private static final ThreadLocal<@Nullable AppThread> CURRENT =
            ThreadLocal.withInitial(() -> STARTING.get(Thread.currentThread()));

    /** After so many readings in one turn, the thread is taken to be spinning on the clock. */
    private static final int CLOCK_READS_MAX = 100_000;

    private static final int CLOCK_READS_PER_PAUSE = 100;

    /** Consecutive yields pause for 1 µs, 2 µs and so on, up to about 1 ms. */
    private static final long FIRST_PAUSE_NANOS = 1_000;

    private static final int PAUSE_DOUBLINGS = 10;

    /** After so many {@link RunEnded}, a thread is taken to catch them in a loop. */
    private static final int UNWINDINGS_CAUGHT_MAX = 10;

    /** A thread that swallows {@link RunEnded} so often will never end. */
    private static final int UNWINDINGS_MAX = 1_000;

    private final Turns turns;
    private final Thread thread;
    private final @Nullable AppProcess process;
    private final Origin origin = Origin.here(Origin.current());

    /** The thread that parks for this one: its carrier until it has started. */
    private volatile Thread parker;

    /** Holds the interrupt while the thread is parked, since a set flag would keep it awake. */
    private volatile boolean isInterruptPending;

    /** Seeds for the class initializers that are running, the innermost first. */
    private final Deque<Random> initializers = new ArrayDeque<>();

    /** Monitors that it has entered. Exact while it waits; otherwise some may have been left. */
    final List<Object> monitors = new ArrayList<>();

    /** The monitor whose {@code wait} it is in. */
    volatile @Nullable Object awaitedMonitor;

    boolean isNotified;

    /** Null while it runs. */
    volatile @Nullable Wait wait;

    private boolean hasPermit;
    private boolean isDone;
    private int clockReads;
    private int yields;
    private int unwindings;

    AppThread(Turns turns, Thread thread, @Nullable AppProcess process) {
        this.process = process;
        this.turns = turns;
        this.thread = thread;
        this.parker = thread;
    }

    /** The calling thread, or null if it is not an application thread. */
    public static @Nullable AppThread current() {
        return CURRENT.get();
    }

    static void bind(@Nullable AppThread to) {
        CURRENT.set(to);
    }

    public Turns turns() {
        return turns;
    }

    Thread thread() {
        return thread;
    }

    /** Null unless it belongs to an instance. */
    @Nullable
    AppProcess process() {
        return process;
    }

    /** Whether its instance is dead or paused. At the run's end such a thread unwinds too. */
    boolean isSuspended() {
        return process != null && !process.isRunning() && !turns.isEnding();
    }

    boolean isDead() {
        return process != null && !process.isAlive();
    }

    boolean isInitializingClass() {
        return !initializers.isEmpty();
    }

    Origin origin() {
        return origin;
    }

    /** Whether it is taken for housekeeping. Virtual threads are daemons whatever they do. */
    boolean isBackground() {
        return thread.isDaemon() && !thread.isVirtual();
    }

    public boolean isDone() {
        return isDone;
    }

    /**
     * A waiting thread moves its interrupt from the flag to a field. In {@code Object.wait} it does
     * so while it holds the monitor; otherwise it sets the field first.
     */
    public boolean isInterrupted() {
        Object monitor = awaitedMonitor;
        if (monitor == null || !canWake()) {
            return thread.isInterrupted() || isInterruptPending;
        }
        synchronized (monitor) {
            return thread.isInterrupted() || isInterruptPending;
        }
    }

    /** The state that the application would see if the thread really waited. */
    public Thread.State state() {
        Wait current = wait;
        if (isDone) {
            return Thread.State.TERMINATED;
        }
        if (current == null || current.kind() == Wait.Kind.NETWORK || canRun()) {
            return Thread.State.RUNNABLE;
        }
        return current.deadlineNanos() == Waits.FOREVER
                ? Thread.State.WAITING
                : Thread.State.TIMED_WAITING;
    }

    /**
     * The next random number. A class is initialized in only one seed of a JVM, so its initializer
     * does not draw from the seed.
     */
    public long nextRandom() {
        Random own = initializers.peek();
        return own == null ? turns.nextRandom() : own.nextLong();
    }

    public void enterInitializer(String className) {
        initializers.push(new Random(className.hashCode()));
    }

    public void exitInitializer() {
        initializers.poll();
    }

    /** Lets other threads run. Some time passes too, or a spin loop would stop the clock. */
    public void pause() {
        int doublings = Math.min(yields, PAUSE_DOUBLINGS);
        Waits.uninterruptibly("its next turn", () -> false, FIRST_PAUSE_NANOS << doublings);
        yields = doublings + 1;
    }

    /** As {@link LockSupport#parkNanos}. */
    public void park(long timeoutNanos) {
        Waits.uninterruptibly("an unpark", () -> hasPermit || isInterrupted(), timeoutNanos);
        hasPermit = false;
    }

    public void unpark() {
        hasPermit = true;
    }

    long readClock() {
        if (!turns.isScheduling() && ++clockReads > CLOCK_READS_MAX) {
            pause();
            clockReads = CLOCK_READS_MAX - CLOCK_READS_PER_PAUSE;
        }
        return turns.nowNanos();
    }

    boolean canRun() {
        Wait current = wait;
        return current != null
                && !isSuspended()
                && (current.deadlineNanos() <= turns.nowNanos()
                        || current.condition().getAsBoolean()
                        || current.kind() == Wait.Kind.INTERRUPTIBLE && isInterrupted())
                && canWake();
    }

    /** Whether no other thread holds the monitor that this one needs to return from its wait. */
    boolean canWake() {
        Object monitor = awaitedMonitor;
        return monitor == null || !Monitors.isHeldByOther(this, monitor);
    }

    /** Gives up the turn until the wait is over. */
    void await(Wait next) {
        if (turns.isEnding()) {
            throw unwind();
        }
        if (turns.isScheduling()) {
            throw new IllegalStateException("code inside the simulation, such as a workload, must"
                    + " not wait for " + next.what());
        }
        block(next);
        if (turns.isEnding()) {
            throw unwind();
        }
    }

    /** Like {@link #await}, but also in a run that is ending. */
    void block(Wait next) {
        monitors.removeIf(monitor -> !Thread.holdsLock(monitor));
        clockReads = 0;
        yields = 0;
        holdInterrupt();
        wait = next;
        turns.passOn();
        awaitTurn();
    }

    RunEnded unwind() {
        if (++unwindings > UNWINDINGS_MAX && !turns.isTestThread(this)) {
            exit();
            while (true) {
                Thread.interrupted();
                LockSupport.park(this);
            }
        }
        return new RunEnded();
    }

    /**
     * The agent calls this at the start of a {@code catch} of {@code Throwable} or {@code Error}.
     * It ends a worker's loop that would otherwise survive the run, as Quartz's does.
     */
    public static void caught(Throwable thrown) {
        if (thrown instanceof RunEnded ended
                && current() instanceof AppThread me
                && me.unwindings > UNWINDINGS_CAUGHT_MAX) {
            throw ended;
        }
    }

    /** Parks until this thread has the turn. */
    void awaitTurn() {
        Object monitor = awaitedMonitor;
        while (!turns.mayRun(this)) {
            if (monitor == null) {
                LockSupport.park(this);
                holdInterrupt();
            } else {
                waitOn(monitor);
            }
        }
        wait = null;
        if (isInterruptPending) {
            isInterruptPending = false;
            thread.interrupt();
        }
    }

    /** Only the real {@code wait} releases the real monitor. */
    private void waitOn(Object monitor) {
        try {
            monitor.wait();
        } catch (InterruptedException interrupted) {
            isInterruptPending = true;
        }
    }

    private void holdInterrupt() {
        if (Thread.currentThread() == thread && thread.isInterrupted()) {
            isInterruptPending = true;
            Thread.interrupted();
        }
    }

    /**
     * Hands the turn to this thread.
     *
     * @param grant makes {@link Turns#mayRun} true
     */
    void wake(Runnable grant) {
        Object monitor = awaitedMonitor;
        if (monitor == null) {
            grant.run();
            LockSupport.unpark(parker);
        } else {
            synchronized (monitor) {
                grant.run();
                monitor.notifyAll();
            }
        }
    }

    /** Wakes the thread from any wait, simulated or real. */
    void release() {
        thread.interrupt();
        LockSupport.unpark(parker);
    }

    /**
     * Starts the thread at its first turn. Its {@code run} cannot be wrapped, so a carrier thread
     * waits for that turn and for the thread's end.
     */
    void startByCarrier() {
        Thread carrier = new Thread(this::carry, "biplane-carrier");
        carrier.setDaemon(true);
        parker = carrier;
        carrier.start();
    }

    private void carry() {
        bind(this);
        awaitTurn();
        parker = thread;
        STARTING.put(thread, this);
        try {
            if (!turns.isEnding()) {
                thread.start();
                thread.join();
            }
        } catch (InterruptedException | RuntimeException failed) {
            turns.uncaught(thread, failed);
        } finally {
            STARTING.remove(thread);
            exit();
        }
    }

    void exit() {
        isDone = true;
        turns.remove(this);
    }
}
