package io.biplane.search.threads;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;

/**
 * Threads for the variants of one run. How many there are changes how long the run takes and
 * nothing else, so the default may follow the machine.
 */
public final class VariantThreads implements AutoCloseable {
    private final Executor executor;
    private final Runnable end;

    private VariantThreads(Executor executor, Runnable end) {
        this.executor = executor;
        this.end = end;
    }

    /** As many as asked for; with one, everything runs on the calling thread. */
    public static VariantThreads of(int jobs) {
        if (jobs <= 1) {
            return new VariantThreads(Runnable::run, () -> {});
        }
        ExecutorService threads = Executors.newFixedThreadPool(jobs, task -> {
            Thread thread = new Thread(task, "biplane-variant");
            thread.setDaemon(true);
            return thread;
        });
        return new VariantThreads(threads, threads::shutdown);
    }

    /** Runs tasks on them. */
    public Executor executor() {
        return executor;
    }

    /** What a task came to, once it has ended. An error in it is thrown here as it is. */
    public static <T> T result(FutureTask<T> task) {
        try {
            return task.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException("a run ended without a result", failed.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while runs were under way", stopped);
        }
    }

    @Override
    public void close() {
        end.run();
    }
}
