package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.Waits;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** {@code invokeAll} and {@code invokeAny} in a run; the JDK's versions use the real clock. */
final class Batches {
    private Batches() {}

    static <T> List<Future<T>> all(
            ExecutorService pool, Collection<? extends Callable<T>> tasks, long timeoutNanos)
            throws InterruptedException {
        List<Future<T>> futures = new ArrayList<>();
        try {
            tasks.forEach(task -> futures.add(pool.submit(task)));
            Waits.until("all tasks", () -> futures.stream().allMatch(Future::isDone), timeoutNanos);
            return futures;
        } finally {
            futures.forEach(future -> future.cancel(true));
        }
    }

    static <T> T any(ExecutorService pool, Collection<? extends Callable<T>> tasks)
            throws InterruptedException, ExecutionException {
        try {
            return any(pool, tasks, Waits.FOREVER);
        } catch (TimeoutException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static <T> T any(
            ExecutorService pool, Collection<? extends Callable<T>> tasks, long timeoutNanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (tasks.isEmpty()) {
            throw new IllegalArgumentException("no tasks");
        }
        long deadline = Waits.deadline(timeoutNanos);
        CompletionService<T> completed = new SimCompletionService<>(pool);
        List<Future<T>> futures = new ArrayList<>();
        try {
            tasks.forEach(task -> futures.add(completed.submit(task)));
            for (int left = futures.size(); ; left--) {
                Future<T> next = completed.poll(Waits.remaining(deadline), TimeUnit.NANOSECONDS);
                if (next == null) {
                    throw new TimeoutException();
                }
                try {
                    return next.get();
                } catch (ExecutionException failed) {
                    if (left == 1) {
                        throw failed;
                    }
                }
            }
        } finally {
            futures.forEach(future -> future.cancel(true));
        }
    }
}
