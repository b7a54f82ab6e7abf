package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The JDK's thread pool with a queue that waits in virtual time and a factory that makes
 * application threads.
 */
public class SimThreadPool extends ThreadPoolExecutor {
    /** The threads belong to the instance that has created the pool, whoever submits a task. */
    private record Factory(ThreadFactory inner, @Nullable AppProcess owner)
            implements ThreadFactory {
        Factory(ThreadFactory inner) {
            this(inner, AppProcess.ofNewObjects());
        }

        Factory {
            Objects.requireNonNull(inner);
        }

        @Override
        public @Nullable Thread newThread(Runnable task) {
            Turns turns = Turns.current();
            return turns == null ? inner.newThread(task) : turns.newThread(inner, task, owner);
        }
    }

    public SimThreadPool(
            int core, int max, long keepAlive, TimeUnit unit, BlockingQueue<Runnable> queue) {
        this(core, max, keepAlive, unit, queue, Executors.defaultThreadFactory());
    }

    public SimThreadPool(
            int core,
            int max,
            long keepAlive,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            ThreadFactory factory) {
        this(core, max, keepAlive, unit, queue, factory, new AbortPolicy());
    }

    public SimThreadPool(
            int core,
            int max,
            long keepAlive,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            RejectedExecutionHandler handler) {
        this(core, max, keepAlive, unit, queue, Executors.defaultThreadFactory(), handler);
    }

    public SimThreadPool(
            int core,
            int max,
            long keepAlive,
            TimeUnit unit,
            BlockingQueue<Runnable> queue,
            ThreadFactory factory,
            RejectedExecutionHandler handler) {
        super(core, max, keepAlive, unit, new WorkQueue<>(queue), new Factory(factory), handler);
    }

    /** As {@link Executors#newCachedThreadPool}: a thread for each task that is running. */
    public static ThreadPoolExecutor cached(ThreadFactory factory) {
        return new SimThreadPool(
                0, Integer.MAX_VALUE, 60, TimeUnit.SECONDS, new SimSynchronousQueue<>(), factory);
    }

    @Override
    public BlockingQueue<Runnable> getQueue() {
        return ((WorkQueue<Runnable>) super.getQueue()).unwrap();
    }

    @Override
    public void setThreadFactory(ThreadFactory factory) {
        super.setThreadFactory(factory instanceof Factory ? factory : new Factory(factory));
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return Waits.until("an executor to terminate", super::isTerminated, unit.toNanos(timeout))
                && super.awaitTermination(timeout, unit);
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return new SimFutureTask<>(task);
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Runnable task, T result) {
        return new SimFutureTask<>(task, result);
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks)
            throws InterruptedException {
        return Turns.current() == null
                ? super.invokeAll(tasks)
                : Batches.all(this, tasks, Waits.FOREVER);
    }

    @Override
    public <T> List<Future<T>> invokeAll(
            Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException {
        return Turns.current() == null
                ? super.invokeAll(tasks, timeout, unit)
                : Batches.all(this, tasks, unit.toNanos(timeout));
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks)
            throws InterruptedException, ExecutionException {
        return Turns.current() == null ? super.invokeAny(tasks) : Batches.any(this, tasks);
    }

    @Override
    public <T> T invokeAny(Collection<? extends Callable<T>> tasks, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        return Turns.current() == null
                ? super.invokeAny(tasks, timeout, unit)
                : Batches.any(this, tasks, unit.toNanos(timeout));
    }
}
