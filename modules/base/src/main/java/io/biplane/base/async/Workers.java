package io.biplane.base.async;

import org.jspecify.annotations.NullMarked;

import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/** Runs an asynchronous action on each item of a list, a few at a time and in list order. */
@NullMarked
public final class Workers<T> {
    /** Our choice: enough to overlap the latency of the storage with that of the ranges. */
    private static final int CONCURRENCY = 4;

    private final Iterator<T> items;
    private final Function<T, Promise<?>> action;
    private final Promise<Unit> done = Promise.pending();
    private int workerCount;

    private Workers(Iterator<T> items, Function<T, Promise<?>> action) {
        this.items = items;
        this.action = action;
    }

    /** Completes when all are done. Fails with the first failure, and starts no more after it. */
    public static <T> Promise<Unit> forEach(List<T> items, Function<T, Promise<?>> action) {
        return forEach(items, CONCURRENCY, action);
    }

    /** The same with {@code concurrency} actions at a time, at least 1. */
    public static <T> Promise<Unit> forEach(
            List<T> items, int concurrency, Function<T, Promise<?>> action) {
        Workers<T> workers = new Workers<>(items.iterator(), action);
        workers.workerCount = concurrency;
        for (int i = 0; i < concurrency; i++) {
            workers.next();
        }
        return workers.done;
    }

    private void next() {
        if (done.isComplete()) {
            return;
        }
        if (!items.hasNext()) {
            if (--workerCount == 0) {
                done.complete(Unit.UNIT);
            }
            return;
        }
        Promise.ready(items.next())
                .flatMap(item -> action.apply(item).unit())
                .onComplete(outcome -> {
                    if (outcome instanceof Promise.Failure<?> failure && !done.isComplete()) {
                        done.fail(failure.error());
                    }
                    next();
                });
    }
}
