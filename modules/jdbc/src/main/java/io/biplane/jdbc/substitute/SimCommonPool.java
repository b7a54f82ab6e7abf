package io.biplane.jdbc.substitute;

import io.biplane.jdbc.substitute.FairWaits.Waiting;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/**
 * The common pool as an executor. Each run and instance has its own workers, so it may be kept in a
 * static field. Tasks that fork are not simulated.
 */
public final class SimCommonPool extends ForkJoinPool {
    /** The processors that an application sees, so that its pools are the same on any machine. */
    public static final int PROCESSORS = 4;

    /** As in the JDK. */
    public static final int PARALLELISM = PROCESSORS - 1;

    public static final ForkJoinPool INSTANCE = new SimCommonPool();

    private SimCommonPool() {
        super(PARALLELISM);
    }

    /**
     * Does a wait for which the JDK adds a thread to the pool: that for a
     * {@code CompletableFuture}, or for a condition or queue without a timeout.
     */
    public static <E extends Exception> boolean managed(BooleanSupplier isOver, Waiting<E> waiting)
            throws E {
        if (!(Thread.currentThread() instanceof Worker worker) || isOver.getAsBoolean()) {
            return waiting.until(isOver);
        }
        worker.pool.leave();
        try {
            return waiting.until(isOver);
        } finally {
            worker.pool.active++;
        }
    }

    /** Whether {@code submit} has returned a future. */
    public static boolean hasMade(Future<?> future) {
        return future instanceof Task;
    }

    @Override
    public void execute(Runnable task) {
        Turns turns = Turns.current();
        if (turns == null) {
            commonPool().execute(task);
        } else {
            Workers workers = turns.processLocal(this, Workers.class, () -> new Workers(turns));
            workers.tasks.add(task);
            workers.grow();
        }
    }

    @Override
    public <T> ForkJoinTask<T> submit(Callable<T> callable) {
        Task<T> task = new Task<>(Objects.requireNonNull(callable));
        execute(task::quietlyInvoke);
        return task;
    }

    @Override
    public <T> ForkJoinTask<T> submit(Runnable task, T result) {
        return submit(Executors.callable(task, result));
    }

    @Override
    public ForkJoinTask<?> submit(Runnable task) {
        return submit(Executors.callable(task));
    }

    @Override
    public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks)
            throws InterruptedException {
        return Turns.current() == null
                ? commonPool().invokeAll(tasks)
                : Batches.all(this, tasks, Waits.FOREVER);
    }

    // The common pool cannot be shut down.

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public void close() {}

    /** The queue and threads of one run or instance. A thread ends when it finds no task. */
    private static final class Workers {
        private final Turns turns;
        private final Queue<Runnable> tasks = new ArrayDeque<>();

        /** Threads that are not in a {@link #managed} wait. */
        private int active;

        Workers(Turns turns) {
            this.turns = turns;
        }

        void grow() {
            if (active < PARALLELISM && !tasks.isEmpty()) {
                Thread thread = turns.newThread(body -> new Worker(this, body), this::work);
                if (thread != null) {
                    active++;
                    thread.start();
                }
            }
        }

        void leave() {
            active--;
            grow();
        }

        private void work() {
            try {
                while (active <= PARALLELISM && !turns.isEnding() && !tasks.isEmpty()) {
                    tasks.remove().run();
                    Thread.interrupted();
                }
            } finally {
                leave();
            }
        }
    }

    /** Like the JDK's workers, it inherits no thread locals. */
    private static final class Worker extends Thread {
        private final Workers pool;

        Worker(Workers pool, Runnable body) {
            super(null, body, "ForkJoinPool.commonPool-worker-" + (pool.active + 1), 0, false);
            this.pool = pool;
            setDaemon(true);
        }
    }

    private static final class Task<V> extends ForkJoinTask<V> {
        private static final long serialVersionUID = 1;

        private final transient Callable<V> callable;
        private transient @Nullable V result;

        Task(Callable<V> callable) {
            this.callable = callable;
        }

        @Override
        public @Nullable V getRawResult() {
            return result;
        }

        @Override
        protected void setRawResult(V value) {
            result = value;
        }

        @Override
        protected boolean exec() {
            try {
                result = callable.call();
                return true;
            } catch (Exception thrown) {
                completeExceptionally(thrown);
                return false;
            }
        }
    }
}
