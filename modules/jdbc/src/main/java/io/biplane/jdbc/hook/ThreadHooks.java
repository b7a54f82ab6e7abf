package io.biplane.jdbc.hook;

import io.biplane.jdbc.substitute.SimCommonPool;
import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.AppThread;
import io.biplane.jdbc.thread.Clocks;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Starting, joining, interrupting, sleeping and parking. */
public final class ThreadHooks {
    private ThreadHooks() {}

    @Replaces
    public static void start(Thread thread) {
        Turns turns = Turns.current();
        if (turns == null) {
            thread.start();
        } else {
            turns.start(thread);
        }
    }

    @Replaces
    public static Thread start(Thread.Builder builder, Runnable task) {
        Thread thread = builder.unstarted(task);
        start(thread);
        return thread;
    }

    @Replaces(staticOf = Thread.class)
    public static Thread startVirtualThread(Runnable task) {
        return start(Thread.ofVirtual(), task);
    }

    @Replaces
    public static void join(Thread thread) throws InterruptedException {
        join(thread, 0, 0);
    }

    @Replaces
    public static void join(Thread thread, long millis) throws InterruptedException {
        join(thread, millis, 0);
    }

    @Replaces
    public static void join(Thread thread, long millis, int nanos) throws InterruptedException {
        AppThread other = find(thread);
        if (other == null || millis < 0) {
            thread.join(millis, nanos);
        } else {
            Waits.until(
                    "the end of \"" + thread.getName() + "\"",
                    other::isDone,
                    timeout(millis, nanos));
        }
    }

    @Replaces
    public static boolean join(Thread thread, Duration timeout) throws InterruptedException {
        timedJoin(TimeUnit.NANOSECONDS, thread, TimeUnit.NANOSECONDS.convert(timeout));
        return !isAlive(thread);
    }

    @Replaces
    public static void timedJoin(TimeUnit unit, Thread thread, long timeout)
            throws InterruptedException {
        if (timeout > 0) {
            join(thread, unit.toMillis(timeout), (int) (unit.toNanos(timeout) % 1_000_000));
        }
    }

    @Replaces
    public static boolean isAlive(Thread thread) {
        AppThread other = find(thread);
        return other == null ? thread.isAlive() : !other.isDone();
    }

    @Replaces
    public static Thread.State getState(Thread thread) {
        AppThread other = find(thread);
        return other == null ? thread.getState() : other.state();
    }

    /** {@code interrupt} needs no hook, since a wait checks the real flag. */
    @Replaces
    public static boolean isInterrupted(Thread thread) {
        AppThread other = find(thread);
        return other == null ? thread.isInterrupted() : other.isInterrupted();
    }

    @Replaces(staticOf = Thread.class)
    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    @Replaces(staticOf = Thread.class)
    public static void sleep(long millis, int nanos) throws InterruptedException {
        if (Turns.current() == null || millis < 0) {
            Thread.sleep(millis, nanos);
        } else if (millis == 0 && nanos == 0 && !Thread.currentThread().isInterrupted()) {
            ThreadHooks.yield();
        } else {
            Waits.sleep(timeout(millis, nanos));
        }
    }

    @Replaces(staticOf = Thread.class)
    public static void sleep(Duration duration) throws InterruptedException {
        sleep(TimeUnit.NANOSECONDS, TimeUnit.NANOSECONDS.convert(duration));
    }

    @Replaces
    public static void sleep(TimeUnit unit, long duration) throws InterruptedException {
        if (Turns.current() == null || duration <= 0) {
            unit.sleep(duration);
        } else {
            Waits.sleep(unit.toNanos(duration));
        }
    }

    @Replaces(staticOf = Thread.class)
    public static void yield() {
        pauseOr(Thread::yield);
    }

    @Replaces(staticOf = Thread.class)
    public static void onSpinWait() {
        pauseOr(Thread::onSpinWait);
    }

    @Replaces(staticOf = LockSupport.class)
    public static void park() {
        parkOr(Waits.FOREVER, LockSupport::park);
    }

    @Replaces(staticOf = LockSupport.class)
    public static void park(Object blocker) {
        parkOr(Waits.FOREVER, () -> LockSupport.park(blocker));
    }

    @Replaces(staticOf = LockSupport.class)
    public static void parkNanos(long nanos) {
        parkOr(nanos, () -> LockSupport.parkNanos(nanos));
    }

    @Replaces(staticOf = LockSupport.class)
    public static void parkNanos(Object blocker, long nanos) {
        parkOr(nanos, () -> LockSupport.parkNanos(blocker, nanos));
    }

    @Replaces(staticOf = LockSupport.class)
    public static void parkUntil(long epochMillis) {
        parkOr(nanosUntil(epochMillis), () -> LockSupport.parkUntil(epochMillis));
    }

    @Replaces(staticOf = LockSupport.class)
    public static void parkUntil(Object blocker, long epochMillis) {
        parkOr(nanosUntil(epochMillis), () -> LockSupport.parkUntil(blocker, epochMillis));
    }

    @Replaces(staticOf = LockSupport.class)
    public static void unpark(Thread thread) {
        AppThread other = find(thread);
        if (other == null) {
            LockSupport.unpark(thread);
        } else {
            other.unpark();
        }
    }

    /** The JVM would run the hook of an instance at its own exit, even after a kill. */
    @Replaces
    public static void addShutdownHook(Runtime runtime, Thread hook) {
        if (AppProcess.ofNewObjects() instanceof AppProcess process) {
            process.shutdownHooks().add(hook);
        } else {
            runtime.addShutdownHook(hook);
        }
    }

    @Replaces
    public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
        return AppProcess.current() instanceof AppProcess process
                        && process.shutdownHooks().remove(hook)
                || runtime.removeShutdownHook(hook);
    }

    @Replaces
    public static int availableProcessors(Runtime runtime) {
        return Turns.current() == null ? runtime.availableProcessors() : SimCommonPool.PROCESSORS;
    }

    /** The timeout of {@code join} and {@code wait}, for which zero means none. */
    static long timeout(long millis, int nanos) {
        long total = TimeUnit.MILLISECONDS.toNanos(millis) + nanos;
        return total <= 0 ? Waits.FOREVER : total;
    }

    private static long nanosUntil(long epochMillis) {
        return TimeUnit.MILLISECONDS.toNanos(epochMillis - Clocks.currentTimeMillis());
    }

    private static void pauseOr(Runnable real) {
        AppThread me = AppThread.current();
        if (me == null) {
            real.run();
        } else {
            me.pause();
        }
    }

    private static void parkOr(long timeoutNanos, Runnable real) {
        AppThread me = AppThread.current();
        if (me == null) {
            real.run();
        } else {
            me.park(timeoutNanos);
        }
    }

    private static @Nullable AppThread find(Thread thread) {
        Turns turns = Turns.current();
        return turns == null ? null : turns.find(thread);
    }
}
