package io.biplane.junit.sim;

import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.Waits;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Code that runs on a new thread of an instance's process, and its outcome. */
@NullMarked
final class InstanceTask<R extends @Nullable Object> {
    private final AppProcess process;
    private final String purpose;
    private final FutureTask<R> task;

    /** @param purpose for the thread's name and for messages, such as {@code factory} */
    InstanceTask(AppProcess process, String purpose, Callable<R> code) {
        this.process = process;
        this.purpose = purpose;
        this.task = new FutureTask<>(code);
        process.spawn(process.instance() + "-" + purpose, task);
    }

    AppProcess process() {
        return process;
    }

    boolean isPending() {
        return !task.isDone() && process.isAlive();
    }

    boolean hasSucceeded() {
        return task.state() == Future.State.SUCCESS;
    }

    /** Waits until the code has ended or the process has died. */
    void await(long timeoutNanos) {
        Waits.uninterruptibly(
                "the " + purpose + " of instance '" + process.instance() + "'",
                () -> !isPending(),
                timeoutNanos);
    }

    /** Empty unless the code has thrown. */
    Optional<Throwable> thrown() {
        return task.state() == Future.State.FAILED
                ? Optional.of(task.exceptionNow())
                : Optional.empty();
    }

    /** Only if it {@link #hasSucceeded}. */
    R result() {
        return task.resultNow();
    }
}
