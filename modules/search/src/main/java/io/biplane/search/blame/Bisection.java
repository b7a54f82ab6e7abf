package io.biplane.search.blame;

import io.biplane.runner.sweep.Moment;
import io.biplane.runner.sweep.Share;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Chooses the moments to try: the run's zero, then always the middle of the stretch over which the
 * probability of the failure changes most.
 */
final class Bisection {
    /** Closer moments are not told apart. Our choice: what a message between two machines takes. */
    private static final long CLOSEST_NANOS = 1_000_000L;

    private final TreeMap<Long, Moment> tried = new TreeMap<>();

    /**
     * Of a run that had failed by {@code endNanos}: whatever is drawn from there on, it has.
     *
     * @param futures how many are tried from a moment on
     */
    Bisection(long endNanos, int futures) {
        add(new Moment(endNanos, new Share(futures, futures)));
    }

    /** Where the probability changes. */
    record Turn(Moment before, Moment after) {
        /** Whether chance in the drawing of futures does not explain the change. */
        boolean isClear() {
            return before.failed().high() < after.failed().low();
        }

        private double change() {
            return after.probability() - before.probability();
        }

        private long nanos() {
            return after.atNanos() - before.atNanos();
        }
    }

    void add(Moment moment) {
        tried.put(moment.atNanos(), moment);
    }

    /** All moments in order of time; the last is that of the failure itself. */
    List<Moment> moments() {
        return List.copyOf(tried.values());
    }

    /**
     * Has so many moments tried, and the horizon too if the probability rises most up to it: the
     * run goes on behind it, so that not all futures from there on need fail.
     *
     * @param tryFrom {@link #add adds} what comes of a moment
     */
    void search(int count, long horizonNanos, BooleanSupplier over, LongConsumer tryFrom) {
        for (int i = 0; i < count && !over.getAsBoolean(); i++) {
            next().ifPresent(tryFrom);
        }
        if (tried.size() > 1 && turn().after().atNanos() == horizonNanos) {
            tryFrom.accept(horizonNanos);
        }
    }

    /** The next moment to try; empty when it is found as exactly as can be. */
    OptionalLong next() {
        if (tried.firstKey() > 0) {
            return OptionalLong.of(0);
        }
        return turns().stream()
                .filter(turn -> turn.nanos() >= 2 * CLOSEST_NANOS)
                .reduce(Bisection::greater)
                .map(turn -> OptionalLong.of((turn.before().atNanos() + turn.nanos() / 2)
                        / CLOSEST_NANOS
                        * CLOSEST_NANOS))
                .orElse(OptionalLong.empty());
    }

    /** The stretch over which the probability rises most; there have to be two moments. */
    Turn turn() {
        return turns().stream().reduce(Bisection::greater).orElseThrow();
    }

    private List<Turn> turns() {
        List<Moment> moments = moments();
        List<Turn> turns = new ArrayList<>();
        for (int i = 1; i < moments.size(); i++) {
            turns.add(new Turn(moments.get(i - 1), moments.get(i)));
        }
        return turns;
    }

    /** The one that changes more; of equal ones the longer, of which less is known. */
    private static Turn greater(Turn one, Turn other) {
        int compared = Double.compare(other.change(), one.change());
        return compared > 0 || compared == 0 && other.nanos() > one.nanos() ? other : one;
    }
}
