package io.biplane.base.async;

import io.biplane.base.invariant.Invariant;
import io.biplane.base.invariant.InvariantViolation;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A value, or a {@link Problem}, that arrives later.
 *
 * <p>The callbacks that wait for a promise run first-in-first-out, on the thread that completes it,
 * which must be the thread that created it: a session's promises belong to the session's actor.
 * What one of them causes may run before the next one. A completion met while a callback runs is
 * queued behind it, so a loop over ready promises needs no stack. Only {@link #map} and
 * {@link #then} of a promise that has succeeded run at once, even inside a callback. Nothing here
 * is synchronised.
 *
 * <p>Why not {@code CompletableFuture}: it runs dependents last-in-first-out, recurses over ready
 * chains, and its asynchronous variants leave for the common pool.
 *
 * <p>{@link ProblemException} thrown by a callback fails the derived promise. Any other exception
 * is a bug and flies out of {@link #complete}.
 *
 * @param <T> type of the value
 */
@CheckReturnValue
public final class Promise<T> {
    /** What a promise ends with. */
    public sealed interface Outcome<T> {}

    public record Success<T>(T value) implements Outcome<T> {}

    public record Failure<T>(Problem error) implements Outcome<T> {}

    private static final ThreadLocal<Trampoline> TRAMPOLINE =
            ThreadLocal.withInitial(Trampoline::new);

    /** Absent until completion. */
    private @Nullable Outcome<T> outcome;
    /** Absent while nobody waits and after completion. */
    private @Nullable List<Consumer<? super Outcome<T>>> callbacks;

    private Promise() {}

    /** A promise for somebody to complete. */
    public static <T> Promise<T> pending() {
        return new Promise<>();
    }

    public static <T> Promise<T> ready(T value) {
        Promise<T> promise = new Promise<>();
        promise.outcome = new Success<>(value);
        return promise;
    }

    public static <T> Promise<T> failed(Problem error) {
        Promise<T> promise = new Promise<>();
        promise.outcome = new Failure<>(error);
        return promise;
    }

    /** Work that has already ended. */
    public static Promise<Unit> done() {
        return ready(Unit.UNIT);
    }

    /** The promise of {@code work}, which has failed if {@code work} throws its problem. */
    public static <T> Promise<T> of(Supplier<Promise<T>> work) {
        try {
            return work.get();
        } catch (ProblemException failure) {
            return failed(failure.error());
        }
    }

    /** Fulfils this promise and runs what waits for it. At most one completion is allowed. */
    public void complete(T value) {
        settle(new Success<>(value));
    }

    /** Fails this promise and runs what waits for it. At most one completion is allowed. */
    public void fail(Problem error) {
        settle(new Failure<>(error));
    }

    public boolean isComplete() {
        return outcome != null;
    }

    /** The outcome of a complete promise; asking earlier is a bug. */
    public Outcome<T> outcome() {
        if (outcome == null) {
            throw new InvariantViolation("the promise is still pending");
        }
        return outcome;
    }

    /**
     * Calls {@code callback} with the outcome, once, never before this method was called.
     *
     * <p>The callback must not throw a {@link ProblemException}: there is no derived promise to
     * fail, so it flies out of {@link #complete}, and the other callbacks that are due never run.
     * Work that can fail belongs in {@link #then} or {@link #flatMap}.
     */
    public void onComplete(Consumer<? super Outcome<T>> callback) {
        if (outcome == null) {
            if (callbacks == null) {
                callbacks = new ArrayList<>(1);
            }
            callbacks.add(callback);
            return;
        }
        Outcome<T> known = outcome;
        TRAMPOLINE.get().run(() -> callback.accept(known));
    }

    /** The value passed through {@code function}. */
    public <R> Promise<R> map(Function<? super T, ? extends R> function) {
        if (outcome instanceof Success<T> success) {
            try {
                return ready(function.apply(success.value()));
            } catch (ProblemException failure) {
                return failed(failure.error());
            }
        }
        Promise<R> derived = new Promise<>();
        onComplete(result -> derived.settleMapped(result, function));
        return derived;
    }

    /** The promise that {@code function} makes of the value. */
    public <R> Promise<R> flatMap(Function<? super T, Promise<R>> function) {
        if (outcome instanceof Success<T> success) {
            Trampoline trampoline = TRAMPOLINE.get();
            if (!trampoline.isRunning) {
                return trampoline.call(function, success.value());
            }
        }
        Promise<R> derived = new Promise<>();
        onComplete(result -> derived.follow(result, function));
        return derived;
    }

    /** Runs {@code action} when the value has arrived; the result keeps the value. */
    public Promise<T> then(Consumer<? super T> action) {
        return map(value -> {
            action.accept(value);
            return value;
        });
    }

    /** The promise that {@code next} makes once this one has succeeded. */
    public <R> Promise<R> andThen(Supplier<Promise<R>> next) {
        return flatMap(_ -> next.get());
    }

    /** This promise without its value. */
    public Promise<Unit> unit() {
        return map(_ -> Unit.UNIT);
    }

    /** Replaces a failure of one kind by the promise {@code function} makes of it. */
    public <E extends Problem> Promise<T> recover(
            Class<E> kind, Function<? super E, Promise<T>> function) {
        if (outcome instanceof Success<T>) {
            return this;
        }
        Promise<T> derived = new Promise<>();
        onComplete(result -> {
            if (result instanceof Failure<T>(Problem error) && kind.isInstance(error)) {
                derived.follow(new Success<>(kind.cast(error)), function);
            } else {
                derived.settle(result);
            }
        });
        return derived;
    }

    /** Lets the work go on with nobody to read its outcome. A failure then stops the run. */
    public void detach() {
        onComplete(result -> {
            if (result instanceof Failure<T>(Problem error)) {
                throw new InvariantViolation("nobody reads this failure: " + error);
            }
        });
    }

    /**
     * Lets the work go on, and drops its outcome on purpose.
     *
     * @param reason why a failure does no harm, for the reader of the call
     */
    public void ignoreFailure(String reason) {
        Invariant.check(!reason.isBlank(), "a failure is ignored for a reason");
    }

    /** Completes this promise, unless another party was first. */
    public void settleIfPending(Outcome<T> result) {
        if (outcome == null) {
            settle(result);
        }
    }

    private <S> void settleMapped(Outcome<S> result, Function<? super S, ? extends T> function) {
        if (result instanceof Failure<S> failure) {
            fail(failure.error());
            return;
        }
        Outcome<T> mapped;
        try {
            mapped = new Success<>(function.apply(((Success<S>) result).value()));
        } catch (ProblemException failure) {
            mapped = new Failure<>(failure.error());
        }
        settle(mapped);
    }

    private <S> void follow(Outcome<S> result, Function<? super S, Promise<T>> function) {
        if (result instanceof Failure<S> failure) {
            fail(failure.error());
            return;
        }
        Promise<T> inner;
        try {
            inner = function.apply(((Success<S>) result).value());
        } catch (ProblemException failure) {
            fail(failure.error());
            return;
        }
        if (inner.outcome != null) {
            settle(inner.outcome);
        } else {
            inner.onComplete(this::settle);
        }
    }

    private void settle(Outcome<T> result) {
        Invariant.check(outcome == null, "a promise completes once");
        outcome = result;
        List<Consumer<? super Outcome<T>>> waiting = callbacks;
        callbacks = null;
        if (waiting == null) {
            return;
        }
        Trampoline trampoline = TRAMPOLINE.get();
        for (Consumer<? super Outcome<T>> callback : waiting) {
            trampoline.run(() -> callback.accept(result));
        }
    }

    /** The callbacks that are due on one thread; empty whenever no promise is completing. */
    private static final class Trampoline {
        private final ArrayDeque<Runnable> due = new ArrayDeque<>();
        private boolean isRunning;

        void run(Runnable callback) {
            due.add(callback);
            if (isRunning) {
                return;
            }
            isRunning = true;
            try {
                runDue();
            } finally {
                due.clear();
                isRunning = false;
            }
        }

        /** Calls {@code function} as a callback that is due at once, while nothing is running. */
        <T, R> Promise<R> call(Function<? super T, Promise<R>> function, T value) {
            isRunning = true;
            try {
                Promise<R> result = called(function, value);
                runDue();
                return result;
            } finally {
                due.clear();
                isRunning = false;
            }
        }

        private static <T, R> Promise<R> called(Function<? super T, Promise<R>> function, T value) {
            try {
                return function.apply(value);
            } catch (ProblemException failure) {
                return failed(failure.error());
            }
        }

        private void runDue() {
            for (Runnable next = due.poll(); next != null; next = due.poll()) {
                next.run();
            }
        }
    }
}
