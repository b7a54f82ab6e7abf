package io.biplane.checker.linear;

import io.biplane.checker.history.Operation;
import io.biplane.checker.model.Model;
import io.biplane.checker.model.ModelMismatchException;
import io.biplane.checker.model.RegisterModel;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Decides one part by the cheapest means that can: zones for registers with unique values, signs
 * that something is wrong or, for some objects, that nothing is, a search.
 *
 * <p>A search that does not end soon is tried in ways that meet far fewer configurations.
 * Operations of unknown outcome take effect soon or never, or few of any age do: what fits there
 * fits in earnest. They may take effect any number of times: what fails there fails in earnest.
 * Only then it goes on to its limits.
 *
 * @param <S> the model's states
 */
final class Judge<S> {
    /** The share of the limits that the first tries get at most. */
    private static final int FIRST_TRY = 10;
    /**
     * Steps of the first try, and more for each event and each question of unknown outcome that may
     * be looked at there. Our choice: what a valid history takes that needs no luck, some times
     * over.
     */
    private static final long FIRST_STEPS = 2_000_000;

    private static final long FIRST_STEPS_PER_EVENT = 200;
    private static final long FIRST_STEPS_PER_QUESTION = 4;

    /** Times the first try that two of the ways get before they get their share. Our choice. */
    private static final int BRIEF_TRIES = 2;

    private final Model<S> model;
    /** Whether anything but the search is used. */
    private final boolean usesShortcuts;

    Judge(Model<S> model, boolean usesShortcuts) {
        this.model = model;
        this.usesShortcuts = usesShortcuts;
    }

    /** What came out. */
    enum Answer {
        FITS,
        FAILS,
        UNKNOWN
    }

    /**
     * An answer with what is known of it.
     *
     * @param byZones whether it was found without a search
     * @param stuckAt if it fails: no prefix that ends before this event does
     * @param failsBy if it fails: the prefix that ends with this event probably does, too; never if
     *     nothing is known
     * @param guess if it fails: operations that probably matter, the surest first
     * @param progress if it is unknown: how far the search got and what ended it
     */
    record Result(
            Answer answer,
            long steps,
            boolean byZones,
            long stuckAt,
            long failsBy,
            List<Operation> guess,
            String progress) {
        static Result fits(long steps, boolean byZones) {
            return new Result(Answer.FITS, steps, byZones, 0, Operation.Span.NEVER, List.of(), "");
        }

        static Result fails(long steps, boolean byZones, long stuckAt, List<Operation> guess) {
            return new Result(
                    Answer.FAILS, steps, byZones, stuckAt, Operation.Span.NEVER, guess, "");
        }

        /** By a sign: its operations are in conflict once all of them have returned. */
        static Result fails(QuickRefutations.Sign sign) {
            long end = sign.operations().stream()
                    .filter(Operation::isOk)
                    .mapToLong(operation -> operation.span().returnIndex())
                    .max()
                    .orElse(Operation.Span.NEVER);
            return new Result(Answer.FAILS, 0, false, 0, end, sign.operations(), "");
        }

        /** The same, found with so many steps in all. */
        Result after(long allSteps) {
            return new Result(answer, allSteps, byZones, stuckAt, failsBy, guess, progress);
        }

        static Result unknown(long steps, String progress) {
            return new Result(
                    Answer.UNKNOWN, steps, false, 0, Operation.Span.NEVER, List.of(), progress);
        }
    }

    /** Decides. */
    Result judge(List<Operation> operations, Limits limits) throws ModelMismatchException {
        if (usesShortcuts && model instanceof RegisterModel register) {
            Optional<Zones> zones = Zones.of(register, operations);
            if (zones.isPresent()) {
                return zones.get()
                        .conflict()
                        .map(conflict -> Result.fails(0, true, 0, conflict.operations()))
                        .orElse(Result.fits(0, true));
            }
        }
        Part<S> part = new Part<>(model, operations); // first: it refuses what is not of the model
        Optional<QuickRefutations.Sign> sign =
                usesShortcuts ? QuickRefutations.of(model, operations) : Optional.empty();
        if (sign.isEmpty() && usesShortcuts) {
            sign = QuickRefutations.byCount(model, operations);
        }
        if (sign.isPresent()) {
            return Result.fails(sign.get());
        }
        if (usesShortcuts && QuickRefutations.decide(model, operations)) {
            return Result.fits(0, false);
        }
        return search(part, limits);
    }

    private Result search(Part<S> part, Limits limits) {
        long share = Math.max(1, limits.stepsMax() / FIRST_TRY);
        long perEvent = FIRST_STEPS_PER_EVENT + FIRST_STEPS_PER_QUESTION * part.members.size();
        long enough = FIRST_STEPS + perEvent * part.events.length;
        Limits first = new Limits(Math.min(share, enough), limits.memoryBytesMax());
        SearchResult<S> result = new Search<>(part, false).run(first);
        long steps = result.steps();
        if (result instanceof SearchResult.GaveUp<S> && part.unknowns.length > 0) {
            for (Supplier<Result> way : approximations(part, BRIEF_TRIES * enough, share, limits)) {
                Result decided = way.get();
                steps += decided.steps();
                if (decided.answer() != Answer.UNKNOWN) {
                    return decided.after(steps);
                }
            }
        }
        if (result instanceof SearchResult.GaveUp<S> && steps < limits.stepsMax()) {
            result = new Search<>(part, false)
                    .run(new Limits(limits.stepsMax() - steps, limits.memoryBytesMax()));
            steps += result.steps();
        }
        if (result instanceof SearchResult.Found<S>) {
            return Result.fits(steps, false);
        }
        if (result instanceof SearchResult.Stuck<S> stuck) {
            return Result.fails(steps, false, part.historyIndex(stuck.event()), guess(part, stuck));
        }
        SearchResult.GaveUp<S> gaveUp = (SearchResult.GaveUp<S>) result;
        String progress = "fits up to event " + gaveUp.event() + " of " + part.events.length
                + ", then " + gaveUp.limit(limits) + " was reached";
        return Result.unknown(steps, progress);
    }

    /** In their order. Some briefly first: one may use up its share where another ends at once. */
    private static <S> List<Supplier<Result>> approximations(
            Part<S> part, long briefSteps, long shareSteps, Limits limits) {
        Limits brief = new Limits(Math.min(briefSteps, shareSteps), limits.memoryBytesMax());
        Limits share = new Limits(shareSteps, limits.memoryBytesMax());
        List<Supplier<Result>> ways = new ArrayList<>(List.of(
                () -> relaxed(part, brief),
                () -> soonOrNever(part, brief),
                () -> bestFirst(part, share)));
        if (briefSteps < shareSteps) {
            ways.addAll(List.of(() -> soonOrNever(part, share), () -> relaxed(part, share)));
        }
        return ways;
    }

    /** Fails or is unknown. */
    private static <S> Result relaxed(Part<S> part, Limits limits) {
        SearchResult<S> relaxed = new Search<>(part, true).run(limits);
        // What reached an event by using unknown operations again did not fit up to there.
        return relaxed instanceof SearchResult.Stuck<S> stuck
                ? Result.fails(relaxed.steps(), false, 0, guess(part, stuck))
                : Result.unknown(relaxed.steps(), "");
    }

    /** Fits or is unknown: by ever more of the last unknown operations, while that is decided. */
    static <S> Result soonOrNever(Part<S> part, Limits limits) {
        long steps = 0;
        for (int recent = 1;
                recent < part.unknowns.length && steps < limits.stepsMax();
                recent *= 2) {
            SearchResult<S> result = Search.ofRecent(part, recent)
                    .run(new Limits(limits.stepsMax() - steps, limits.memoryBytesMax()));
            steps += result.steps();
            if (result instanceof SearchResult.Found<S>) {
                return Result.fits(steps, false);
            }
            if (result instanceof SearchResult.GaveUp<S>) {
                break;
            }
        }
        return Result.unknown(steps, "");
    }

    /** Fits or is unknown. */
    static <S> Result bestFirst(Part<S> part, Limits limits) {
        SearchResult<S> result = new BestFirstSearch<>(part).run(limits);
        return result instanceof SearchResult.Found<S>
                ? Result.fits(result.steps(), false)
                : Result.unknown(result.steps(), "");
    }

    /** What fits nowhere, and what brought the states it finds. */
    private static <S> List<Operation> guess(Part<S> part, SearchResult.Stuck<S> stuck) {
        Set<Operation> guess = new LinkedHashSet<>();
        guess.add(part.operations.get(~part.events[stuck.event()]));
        for (SearchResult.DeadEnd<S> deadEnd : stuck.deadEnds()) {
            if (!deadEnd.effects().isEmpty()) {
                SearchResult.Effect<S> last =
                        deadEnd.effects().get(deadEnd.effects().size() - 1);
                guess.add(part.operations.get(last.operation()));
            }
        }
        return new ArrayList<>(guess);
    }
}
