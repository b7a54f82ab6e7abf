package io.biplane.base.async;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Control flow over promises. A failure ends a loop and becomes its result. Loops need constant
 * stack and memory, however many turns they take.
 */
@CheckReturnValue
public final class Async {
    /** What one turn of a {@link #loop} decides. */
    public sealed interface Turn<S, R> {}

    private record Again<S, R>(S state) implements Turn<S, R> {}

    private record End<S, R>(R result) implements Turn<S, R> {}

    private Async() {}

    public static <S, R> Turn<S, R> again(S state) {
        return new Again<>(state);
    }

    public static <S, R> Turn<S, R> end(R result) {
        return new End<>(result);
    }

    /** Takes turns, each with the state that the last one left, until one has the result. */
    public static <S, R> Promise<R> loop(S first, Function<S, Promise<Turn<S, R>>> turn) {
        Promise<R> result = Promise.pending();
        continueLoop(first, turn, result);
        return result;
    }

    private static <S, R> void continueLoop(
            S state, Function<S, Promise<Turn<S, R>>> turn, Promise<R> result) {
        Promise.of(() -> turn.apply(state)).onComplete(outcome -> {
            switch (outcome) {
                case Promise.Success<Turn<S, R>>(Again<S, R>(S next)) ->
                    continueLoop(next, turn, result);
                case Promise.Success<Turn<S, R>>(End<S, R>(R value)) -> result.complete(value);
                case Promise.Failure<Turn<S, R>>(Problem error) -> result.fail(error);
            }
        });
    }

    /** Runs {@code page} from the first position, and from each position that it returns. */
    public static <P> Promise<Unit> pages(P first, Function<P, Promise<Optional<P>>> page) {
        return Async.<P, Unit>loop(
                first,
                position -> page.apply(position)
                        .map(next -> next.isPresent() ? again(next.get()) : end(Unit.UNIT)));
    }

    /** Runs {@code body} for as long as {@code condition} holds before it. */
    public static Promise<Unit> during(BooleanSupplier condition, Supplier<Promise<?>> body) {
        Function<Unit, Promise<Turn<Unit, Unit>>> turn =
                unit -> body.get().map(_ -> condition.getAsBoolean() ? again(unit) : end(unit));
        return Promise.of(() -> condition.getAsBoolean() ? loop(Unit.UNIT, turn) : Promise.done());
    }

    /** Runs {@code action} on the items in turn. They must not change meanwhile. */
    public static <T> Promise<Unit> each(Iterable<T> items, Function<T, Promise<?>> action) {
        Iterator<T> rest = items.iterator();
        return during(rest::hasNext, () -> action.apply(rest.next()));
    }

    /** The results of {@code function} on the items in turn. */
    public static <T, R> Promise<List<R>> collect(
            Iterable<T> items, Function<T, Promise<R>> function) {
        List<R> results = new ArrayList<>();
        return each(items, item -> function.apply(item).then(results::add)).map(_ -> results);
    }

    /** Passes a value through {@code function} with each item in turn. */
    public static <T, R> Promise<R> fold(
            Iterable<T> items, R first, BiFunction<R, T, Promise<R>> function) {
        Iterator<T> rest = items.iterator();
        return Async.<R, R>loop(
                first,
                value -> rest.hasNext()
                        ? function.apply(value, rest.next()).map(Async::again)
                        : Promise.ready(end(value)));
    }

    /**
     * Makes attempts, numbered from 1, without a pause between them. The last one's failure is the
     * result.
     */
    public static <T, E extends Problem> Promise<T> retry(
            int attemptsMax,
            Class<E> kind,
            Predicate<E> isTransient,
            IntFunction<Promise<T>> attempt) {
        return retry(attemptsMax, kind, isTransient, Backoff.NONE, _ -> Promise.done(), attempt);
    }

    /** The same, with pauses. */
    public static <T, E extends Problem> Promise<T> retry(
            int attemptsMax,
            Class<E> kind,
            Predicate<E> isTransient,
            Backoff backoff,
            Sleeper sleeper,
            IntFunction<Promise<T>> attempt) {
        return Async.<Integer, T>loop(
                1,
                number -> Promise.of(() -> attempt.apply(number))
                        .<Turn<Integer, T>>map(Async::end)
                        .recover(
                                kind,
                                error -> number < attemptsMax && isTransient.test(error)
                                        ? sleeper.sleep(backoff.after(number))
                                                .map(_ -> again(number + 1))
                                        : Promise.failed(error)));
    }

    /**
     * Sleeps for {@code period} and runs {@code round}, again and again, while {@code isWanted}
     * holds on waking. A failed round or an interrupted sleep ends the timer with that failure.
     */
    public static Promise<Unit> every(
            Duration period,
            Sleeper sleeper,
            BooleanSupplier isWanted,
            Supplier<Promise<?>> round) {
        return Async.<Unit, Unit>loop(
                Unit.UNIT,
                unit -> sleeper.sleep(period)
                        .flatMap(_ -> isWanted.getAsBoolean()
                                ? round.get().map(_ -> again(unit))
                                : Promise.ready(end(unit))));
    }

    /**
     * The outcome of {@code promise}, or the failure {@code late} after {@code limit}. The work
     * goes on, and its late outcome is dropped. A sleep that is interrupted first ends the wait
     * with its failure.
     */
    public static <T> Promise<T> within(
            Duration limit, Sleeper sleeper, Promise<T> promise, Supplier<Problem> late) {
        Promise<T> first = Promise.pending();
        promise.onComplete(first::settleIfPending);
        if (!promise.isComplete()) {
            sleeper.sleep(limit)
                    .<T>flatMap(_ -> Promise.failed(late.get()))
                    // An earlier reader of the promise may have interrupted the sleep.
                    .onComplete(timer -> first.settleIfPending(
                            promise.isComplete() ? promise.outcome() : timer));
        }
        return first;
    }
}
