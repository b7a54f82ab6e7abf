package io.biplane.jdbc.hook;

import io.biplane.jdbc.substitute.FairWaits.Waiting;
import io.biplane.jdbc.substitute.SimCommonPool;
import io.biplane.jdbc.substitute.SimScheduledPool;
import io.biplane.jdbc.substitute.SimSynchronousQueue;
import io.biplane.jdbc.substitute.SimThreadPool;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The factories of {@link Executors}, and futures. */
public final class ExecutorHooks {
    private static final String FUTURE = "a future";

    private ExecutorHooks() {}

    @Replaces(staticOf = Executors.class)
    public static ExecutorService newFixedThreadPool(int threads) {
        return newFixedThreadPool(threads, Executors.defaultThreadFactory());
    }

    @Replaces(staticOf = Executors.class)
    public static ExecutorService newFixedThreadPool(int threads, ThreadFactory factory) {
        return new SimThreadPool(
                threads, threads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), factory);
    }

    @Replaces(staticOf = Executors.class)
    public static ExecutorService newSingleThreadExecutor() {
        return newSingleThreadExecutor(Executors.defaultThreadFactory());
    }

    @Replaces(staticOf = Executors.class)
    public static ExecutorService newSingleThreadExecutor(ThreadFactory factory) {
        return Executors.unconfigurableExecutorService(newFixedThreadPool(1, factory));
    }

    @Replaces(staticOf = Executors.class)
    public static ExecutorService newCachedThreadPool() {
        return newCachedThreadPool(Executors.defaultThreadFactory());
    }

    @Replaces(staticOf = Executors.class)
    public static ExecutorService newCachedThreadPool(ThreadFactory factory) {
        return SimThreadPool.cached(factory);
    }

    @Replaces(staticOf = Executors.class)
    public static ExecutorService newVirtualThreadPerTaskExecutor() {
        return newThreadPerTaskExecutor(Thread.ofVirtual().factory());
    }

    /** Without a keep-alive time, no thread is ever idle, so each task gets a new one. */
    @Replaces(staticOf = Executors.class)
    public static ExecutorService newThreadPerTaskExecutor(ThreadFactory factory) {
        return isSimulated()
                ? new SimThreadPool(
                        0,
                        Integer.MAX_VALUE,
                        0,
                        TimeUnit.SECONDS,
                        new SimSynchronousQueue<>(),
                        factory)
                : Executors.newThreadPerTaskExecutor(factory);
    }

    @Replaces(staticOf = Executors.class)
    public static ScheduledExecutorService newScheduledThreadPool(int threads) {
        return new SimScheduledPool(threads);
    }

    @Replaces(staticOf = Executors.class)
    public static ScheduledExecutorService newScheduledThreadPool(
            int threads, ThreadFactory factory) {
        return new SimScheduledPool(threads, factory);
    }

    @Replaces(staticOf = Executors.class)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor() {
        return newSingleThreadScheduledExecutor(Executors.defaultThreadFactory());
    }

    @Replaces(staticOf = Executors.class)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory factory) {
        return Executors.unconfigurableScheduledExecutorService(new SimScheduledPool(1, factory));
    }

    @Replaces
    public static <V> V get(Future<V> future) throws InterruptedException, ExecutionException {
        if (isOfJdk(future)) {
            await(future, Waits.FOREVER);
        }
        return future.get();
    }

    @Replaces
    public static <V> V get(Future<V> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (isOfJdk(future) && !await(future, unit.toNanos(timeout))) {
            throw new TimeoutException();
        }
        return future.get(timeout, unit);
    }

    @Replaces
    public static <V> V join(CompletableFuture<V> future) {
        awaitUninterruptibly(future);
        return future.join();
    }

    @Replaces
    public static <V> V join(ForkJoinTask<V> task) {
        if (SimCommonPool.hasMade(task)) {
            awaitUninterruptibly(task);
        }
        return task.join();
    }

    @Replaces
    public static <V> CompletableFuture<V> orTimeout(
            CompletableFuture<V> future, long timeout, TimeUnit unit) {
        return onTimeout(
                        future,
                        unit.toNanos(timeout),
                        () -> future.completeExceptionally(new TimeoutException()))
                ? future
                : future.orTimeout(timeout, unit);
    }

    @Replaces
    public static <V> CompletableFuture<V> completeOnTimeout(
            CompletableFuture<V> future, V value, long timeout, TimeUnit unit) {
        return onTimeout(future, unit.toNanos(timeout), () -> future.complete(value))
                ? future
                : future.completeOnTimeout(value, timeout, unit);
    }

    @Replaces(staticOf = CompletableFuture.class)
    public static Executor delayedExecutor(long delay, TimeUnit unit) {
        Executor real = CompletableFuture.delayedExecutor(delay, unit);
        return task -> {
            if (!onTimeout(
                    new CompletableFuture<>(),
                    unit.toNanos(delay),
                    () -> commonPool().execute(task))) {
                real.execute(task);
            }
        };
    }

    @Replaces(staticOf = CompletableFuture.class)
    public static Executor delayedExecutor(long delay, TimeUnit unit, Executor executor) {
        Executor real = CompletableFuture.delayedExecutor(delay, unit, executor);
        return task -> {
            if (!onTimeout(
                    new CompletableFuture<>(), unit.toNanos(delay), () -> executor.execute(task))) {
                real.execute(task);
            }
        };
    }

    /** Whether asynchronous stages need {@link #commonPool}. */
    public static boolean isSimulated() {
        return Turns.current() != null;
    }

    @Replaces(staticOf = ForkJoinPool.class)
    public static ForkJoinPool commonPool() {
        return isSimulated() ? SimCommonPool.INSTANCE : ForkJoinPool.commonPool();
    }

    @Replaces(staticOf = ForkJoinPool.class)
    public static int getCommonPoolParallelism() {
        return isSimulated() ? SimCommonPool.PARALLELISM : ForkJoinPool.getCommonPoolParallelism();
    }

    /** Other futures are left to their own code. */
    private static boolean isOfJdk(Future<?> future) {
        return future instanceof CompletableFuture
                || future instanceof FutureTask
                || isSimulated() && SimCommonPool.hasMade(future);
    }

    private static boolean await(Future<?> future, long timeoutNanos) throws InterruptedException {
        Waiting<InterruptedException> waiting = isDone -> Waits.until(FUTURE, isDone, timeoutNanos);
        return future instanceof FutureTask || !isSimulated()
                ? waiting.until(future::isDone)
                : SimCommonPool.managed(future::isDone, waiting);
    }

    private static void awaitUninterruptibly(Future<?> future) {
        if (isSimulated()) {
            SimCommonPool.managed(
                    future::isDone, isDone -> Waits.uninterruptibly(FUTURE, isDone, Waits.FOREVER));
        }
    }

    /** Runs an action after a timeout unless the future is done first; false outside a run. */
    private static boolean onTimeout(Future<?> future, long timeoutNanos, Runnable action) {
        Turns turns = Turns.current();
        if (turns != null) {
            long deadline = Waits.deadline(timeoutNanos);
            turns.spawn("delay", () -> {
                if (!Waits.uninterruptibly("a delay", future::isDone, Waits.remaining(deadline))) {
                    action.run();
                }
            });
        }
        return turns != null;
    }
}
