package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A scheduled pool in virtual time. The JDK's queue of delayed tasks cannot be replaced, so tasks
 * from application threads go to a second pool with the same settings. The JDK's pool is shut down
 * when the second has terminated, so that {@link #terminated} is called after the last task.
 */
public class SimScheduledPool extends ScheduledThreadPoolExecutor {
    private final AtomicLong sequence = new AtomicLong();
    private final Workers workers = new Workers(super.getCorePoolSize());

    public SimScheduledPool(int core) {
        super(core);
    }

    public SimScheduledPool(int core, ThreadFactory factory) {
        super(core, factory);
    }

    public SimScheduledPool(int core, RejectedExecutionHandler handler) {
        super(core, handler);
    }

    public SimScheduledPool(int core, ThreadFactory factory, RejectedExecutionHandler handler) {
        super(core, factory, handler);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return Turns.current() == null
                ? super.schedule(task, delay, unit)
                : add(decorateTask(
                        task, new Task<>(Executors.callable(task), unit.toNanos(delay), 0, false)));
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
        return Turns.current() == null
                ? super.schedule(task, delay, unit)
                : add(decorateTask(task, new Task<>(task, unit.toNanos(delay), 0, false)));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(
            Runnable task, long delay, long period, TimeUnit unit) {
        return Turns.current() == null || period <= 0
                ? super.scheduleAtFixedRate(task, delay, period, unit)
                : repeat(task, unit.toNanos(delay), unit.toNanos(period), true);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
            Runnable task, long delay, long period, TimeUnit unit) {
        return Turns.current() == null || period <= 0
                ? super.scheduleWithFixedDelay(task, delay, period, unit)
                : repeat(task, unit.toNanos(delay), unit.toNanos(period), false);
    }

    private ScheduledFuture<?> repeat(
            Runnable task, long delayNanos, long periodNanos, boolean isFixedRate) {
        Task<Object> periodic =
                new Task<>(Executors.callable(task), delayNanos, periodNanos, isFixedRate);
        periodic.queued = decorateTask(task, periodic);
        return add(periodic.queued);
    }

    private <V> ScheduledFuture<V> add(RunnableScheduledFuture<V> task) {
        if (isShutdown()) {
            getRejectedExecutionHandler().rejectedExecution(task, this);
        } else {
            workers.followSettings();
            workers.getQueue().add(task);
            workers.prestartCoreThread();
        }
        return task;
    }

    @Override
    public void shutdown() {
        for (Runnable queued : List.copyOf(workers.getQueue())) {
            RunnableScheduledFuture<?> task = (RunnableScheduledFuture<?>) queued;
            boolean isKept = task.isPeriodic()
                    ? getContinueExistingPeriodicTasksAfterShutdownPolicy()
                    : getExecuteExistingDelayedTasksAfterShutdownPolicy()
                            || task.getDelay(TimeUnit.NANOSECONDS) <= 0;
            if (!isKept || task.isCancelled()) {
                workers.remove(task);
                task.cancel(false);
            }
        }
        workers.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
        boolean isUsedOutsideRuns = super.getPoolSize() > 0 || !super.getQueue().isEmpty();
        List<Runnable> waiting =
                new ArrayList<>(isUsedOutsideRuns ? super.shutdownNow() : List.of());
        waiting.addAll(workers.shutdownNow());
        return waiting;
    }

    @Override
    public boolean isShutdown() {
        return workers.isShutdown() || super.isShutdown();
    }

    @Override
    public boolean isTerminating() {
        return isShutdown() && !isTerminated();
    }

    @Override
    public boolean isTerminated() {
        return super.isTerminated() && workers.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return workers.awaitTermination(timeout, unit) && super.awaitTermination(timeout, unit);
    }

    @Override
    public BlockingQueue<Runnable> getQueue() {
        return Turns.current() == null ? super.getQueue() : workers.getQueue();
    }

    @Override
    public boolean remove(Runnable task) {
        return workers.remove(task) || super.remove(task);
    }

    @Override
    public void setCorePoolSize(int core) {
        super.setCorePoolSize(core);
        workers.followSettings();
    }

    @Override
    public void purge() {
        super.purge();
        workers.purge();
    }

    @Override
    public int getPoolSize() {
        return super.getPoolSize() + workers.getPoolSize();
    }

    @Override
    public int getLargestPoolSize() {
        return super.getLargestPoolSize() + workers.getLargestPoolSize();
    }

    @Override
    public long getTaskCount() {
        return super.getTaskCount() + workers.getTaskCount();
    }

    @Override
    public boolean prestartCoreThread() {
        return Turns.current() == null ? super.prestartCoreThread() : workers.prestartCoreThread();
    }

    @Override
    public int prestartAllCoreThreads() {
        return Turns.current() == null
                ? super.prestartAllCoreThreads()
                : workers.prestartAllCoreThreads();
    }

    @Override
    public int getActiveCount() {
        return super.getActiveCount() + workers.getActiveCount();
    }

    @Override
    public long getCompletedTaskCount() {
        return super.getCompletedTaskCount() + workers.getCompletedTaskCount();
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

    private final class Workers extends SimThreadPool {
        @SuppressWarnings({"unchecked", "rawtypes"}) // All elements are delayed and runnable.
        Workers(int core) {
            super(
                    Math.max(1, core),
                    Integer.MAX_VALUE,
                    1,
                    TimeUnit.MINUTES,
                    (BlockingQueue) new DelayQueue<>(),
                    (ThreadFactory)
                            task -> SimScheduledPool.this.getThreadFactory().newThread(task));
        }

        /** A pool of size 0 has one thread while it has tasks. */
        void followSettings() {
            SimScheduledPool outer = SimScheduledPool.this;
            if (getCorePoolSize() != Math.max(1, outer.getCorePoolSize())) {
                setCorePoolSize(Math.max(1, outer.getCorePoolSize()));
            }
            setKeepAliveTime(
                    Math.max(1, outer.getKeepAliveTime(TimeUnit.MILLISECONDS)),
                    TimeUnit.MILLISECONDS);
            allowCoreThreadTimeOut(outer.getCorePoolSize() == 0 || outer.allowsCoreThreadTimeOut());
        }

        @Override
        protected void terminated() {
            SimScheduledPool.super.shutdown();
        }

        @Override
        protected void beforeExecute(Thread thread, Runnable task) {
            SimScheduledPool.this.beforeExecute(thread, task);
        }

        @Override
        protected void afterExecute(Runnable task, Throwable thrown) {
            SimScheduledPool.this.afterExecute(task, thrown);
        }
    }

    private final class Task<V> extends SimFutureTask<V> implements RunnableScheduledFuture<V> {
        private final long number = sequence.getAndIncrement();
        private final long periodNanos;
        private final boolean isFixedRate;
        private long dueNanos;

        /** What stands for this task in the queue; a subclass of the pool may decorate it. */
        private RunnableScheduledFuture<V> queued = this;

        Task(Callable<V> task, long delayNanos, long periodNanos, boolean isFixedRate) {
            super(task);
            this.dueNanos = Waits.deadline(delayNanos);
            this.periodNanos = periodNanos;
            this.isFixedRate = isFixedRate;
        }

        @Override
        public void run() {
            if (!isPeriodic()) {
                super.run();
            } else if (runAndReset()) {
                dueNanos = isFixedRate ? dueNanos + periodNanos : Waits.deadline(periodNanos);
                if (isShutdown() && !getContinueExistingPeriodicTasksAfterShutdownPolicy()) {
                    cancel(false);
                } else {
                    workers.getQueue().add(queued);
                    workers.prestartCoreThread();
                }
            }
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            boolean isCancelled = super.cancel(mayInterrupt);
            if (isCancelled && getRemoveOnCancelPolicy()) {
                workers.remove(queued);
            }
            return isCancelled;
        }

        @Override
        public boolean isPeriodic() {
            return periodNanos > 0;
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(Waits.remaining(dueNanos), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            if (other instanceof Task<?> task) {
                return dueNanos == task.dueNanos
                        ? Long.compare(number, task.number)
                        : Long.compare(dueNanos, task.dueNanos);
            }
            return Long.compare(
                    getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
