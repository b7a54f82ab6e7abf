package io.biplane.search.threads;

import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Writes a run's reports at the same time: each has files of its own and reads a result that does
 * not change.
 */
public final class WritingThreads {
    private WritingThreads() {}

    /** Returns when all are written; of several failures the first writer's is thrown. */
    public static void write(List<ReportWriter> writers, RunResult result, Path folder)
            throws IOException {
        int jobs = Math.min(Runtime.getRuntime().availableProcessors(), writers.size());
        List<FutureTask<Void>> tasks = new ArrayList<>();
        try (VariantThreads threads = VariantThreads.of(jobs)) {
            for (ReportWriter writer : writers) {
                FutureTask<Void> task = new FutureTask<>(() -> {
                    writer.write(result, folder);
                    return null;
                });
                tasks.add(task);
                threads.executor().execute(task);
            }
            awaitAll(tasks.iterator());
        }
    }

    /** Also behind a failure: what fits on the disk is written whole. */
    private static void awaitAll(Iterator<FutureTask<Void>> tasks) throws IOException {
        try {
            while (tasks.hasNext()) {
                await(tasks.next());
            }
        } catch (IOException first) {
            try {
                awaitAll(tasks);
            } catch (IOException later) {
                first.addSuppressed(later);
            }
            throw first;
        }
    }

    private static void await(FutureTask<Void> task) throws IOException {
        try {
            task.get();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException unwritable) {
                throw unwritable;
            }
            if (failed.getCause() instanceof Error error) {
                throw error;
            }
            throw (RuntimeException) failed.getCause();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while reports were written", stopped);
        }
    }
}
