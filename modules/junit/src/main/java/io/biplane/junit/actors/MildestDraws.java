package io.biplane.junit.actors;

import io.biplane.base.random.Decision;
import io.biplane.base.random.Decisions;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Makes the draws of a failed run as mild as the failure allows, so that it is told with few
 * customers, few delays and messages in their order. Zero is the mildest of all draws.
 *
 * <p>Source: D. R. MacIver, A. F. Donaldson, "Test-Case Reduction via Test-Case Generation", ECOOP
 * 2020: not what a test made of its draws is made smaller, but the draws.
 */
public final class MildestDraws {
    /**
     * What one run came to.
     *
     * @param kind of its failure; empty when it held
     * @param steps tasks and events it took
     * @param draws all of them, in their order
     */
    public record Outcome(String kind, long steps, List<Decision> draws) {}

    /**
     * Tasks and events that may be spent: some seconds of a processor. Not a time, so that the
     * result is the same everywhere.
     */
    private static final long STEPS_MAX = 1_000_000;

    /** A run costs that much before its first step: actor systems start. */
    private static final long STEPS_OF_A_START = 2_000;

    private final Function<Decisions, Outcome> run;
    /** The stream that the test itself draws from. */
    private final String own;
    /** The mildest run so far. */
    private Outcome best;

    private long stepsLeft = STEPS_MAX;

    private MildestDraws(Function<Decisions, Outcome> run, Outcome failed, String own) {
        this.run = run;
        this.best = failed;
        this.own = own;
    }

    /**
     * Finds them.
     *
     * @param failed with all its draws
     * @param run with others
     * @param own the stream that the test itself draws from: there each draw is tried by itself, of
     *     other streams all draws together
     */
    public static List<Decision> of(Outcome failed, Function<Decisions, Outcome> run, String own) {
        MildestDraws search = new MildestDraws(run, failed, own);
        int before;
        do {
            before = search.best.draws().size();
            search.otherStreams();
            search.ownDraws();
        } while (search.best.draws().size() < before && search.stepsLeft > 0);
        return search.best.draws();
    }

    /** Any long is an id as a rule: zeros would collide, and make a bug that no run has. */
    private static boolean mayBeMilder(Decision draw) {
        return draw.bound() != 0 && draw.value() != 0;
    }

    /** All at once, else one after the other. */
    private void otherStreams() {
        List<String> streams = best.draws().stream()
                .filter(MildestDraws::mayBeMilder)
                .map(Decision::stream)
                .filter(stream -> !stream.equals(own))
                .distinct()
                .toList();
        if (!streams.isEmpty() && !isFailingWithZeros(streams::contains)) {
            streams.forEach(stream -> isFailingWithZeros(stream::equals));
        }
    }

    private boolean isFailingWithZeros(Predicate<String> streams) {
        return isFailing(best.draws().stream()
                .map(draw -> streams.test(draw.stream()) && mayBeMilder(draw)
                        ? with(draw, draw.index(), 0)
                        : draw)
                .toList());
    }

    /** Each becomes zero, or the least value with which the run fails, found by halves. */
    private void ownDraws() {
        for (int i = 0; i < best.draws().size(); i++) {
            Decision draw = best.draws().get(i);
            if (mayBeMilder(draw) && draw.stream().equals(own) && !isFailing(i, 0)) {
                halve(i);
            }
        }
    }

    private void halve(int index) {
        long failing = best.draws().get(index).value();
        long holding = 0;
        // An eighth of what was drawn is near enough, and three runs away.
        long enough = Math.max(1, failing / 8);
        while (failing - holding > enough && stepsLeft > 0) {
            long middle = holding + (failing - holding) / 2;
            if (isFailing(index, middle)) {
                failing = middle;
            } else {
                holding = middle;
            }
        }
    }

    /**
     * Whether the run fails with another value of one draw. Where that leaves fewer draws to come,
     * as fewer customers choose fewer seats, those behind it are tried without as many, too:
     * otherwise each would get the value of another.
     */
    private boolean isFailing(int index, long value) {
        List<Decision> milder = new ArrayList<>(best.draws());
        Decision draw = milder.get(index);
        milder.set(index, with(draw, draw.index(), value));
        Outcome outcome = outcome(milder);
        if (isKept(outcome)) {
            return true;
        }
        long fewer = count(best) - count(outcome);
        return fewer > 0 && isFailing(without(milder, draw.index() + 1, fewer));
    }

    private long count(Outcome outcome) {
        return outcome.draws().stream()
                .filter(draw -> draw.stream().equals(own))
                .count();
    }

    /** Without so many of the test's draws from an index on. */
    private List<Decision> without(List<Decision> draws, long from, long count) {
        List<Decision> left = new ArrayList<>();
        for (Decision draw : draws) {
            if (!draw.stream().equals(own) || draw.index() < from) {
                left.add(draw);
            } else if (draw.index() >= from + count) {
                left.add(with(draw, draw.index() - count, draw.value()));
            }
        }
        return left;
    }

    private static Decision with(Decision draw, long index, long value) {
        return new Decision(draw.stream(), index, draw.bound(), value);
    }

    private boolean isFailing(List<Decision> draws) {
        return isKept(outcome(draws));
    }

    /** Of a run with these draws; one that holds when no more may be spent. */
    private Outcome outcome(List<Decision> draws) {
        if (stepsLeft <= 0) {
            return new Outcome("", 0, best.draws());
        }
        Outcome outcome = run.apply(Decisions.replaying(stream -> true, draws));
        stepsLeft -= outcome.steps() + STEPS_OF_A_START;
        return outcome;
    }

    /** Whether a run fails as the first did; then it is the mildest so far. */
    private boolean isKept(Outcome outcome) {
        boolean isSame = outcome.kind().equals(best.kind());
        if (isSame) {
            best = outcome;
        }
        return isSame;
    }
}
