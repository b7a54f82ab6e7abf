package io.biplane.jdbc.substitute;

import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The result of a task, which waits in virtual time even if its caller is not rewritten. */
public class SimFutureTask<V> extends FutureTask<V> {
    private volatile Runnable markRetrieved = () -> {};

    public SimFutureTask(Callable<V> task) {
        super(task);
    }

    public SimFutureTask(Runnable task, V result) {
        super(task, result);
    }

    /** A failed assertion fails the test even if nobody asks for the result. */
    @Override
    protected void setException(Throwable thrown) {
        Turns turns = Turns.current();
        if (turns != null && thrown instanceof AssertionError failed && !isCancelled()) {
            markRetrieved = turns.keepUnretrieved(failed);
        }
        super.setException(thrown);
    }

    @Override
    public V get() throws InterruptedException, ExecutionException {
        Waits.until("a future", this::isDone);
        markRetrieved.run();
        return super.get();
    }

    @Override
    public V get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        if (!Waits.until("a future", this::isDone, unit.toNanos(timeout))) {
            throw new TimeoutException();
        }
        markRetrieved.run();
        return super.get(timeout, unit);
    }
}
