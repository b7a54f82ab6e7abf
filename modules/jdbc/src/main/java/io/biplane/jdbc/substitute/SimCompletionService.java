package io.biplane.jdbc.substitute;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;

/** A completion service that waits in virtual time. */
public class SimCompletionService<V> extends ExecutorCompletionService<V> {
    public SimCompletionService(Executor executor) {
        this(executor, new LinkedBlockingQueue<>());
    }

    public SimCompletionService(Executor executor, BlockingQueue<Future<V>> completed) {
        super(executor, new WorkQueue<>(completed));
    }
}
