package io.biplane.search.swarm;

import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;

import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * How many runs of a swarm may be broken in the same way before it ends. Runs are counted in the
 * order in which they are given out, whichever is over first, and are told when they have been
 * counted: so the swarm ends with the same run on any number of machines. Thread-safe.
 */
public final class ClassBudget {
    /** No limit; runs are told as they come. */
    public static final int NONE = Integer.MAX_VALUE;

    private final int runsMax;

    /** Each run's place in that order. */
    private final ToIntFunction<SwarmRun> placeOf;

    private final Map<FailureClass, Integer> counts = new TreeMap<>();

    /** Runs that are over while an earlier one is not, by place. */
    private final NavigableMap<Integer, SwarmRun> early = new TreeMap<>();

    /** What tells of a run, by its place. */
    private final NavigableMap<Integer, Runnable> untold = new TreeMap<>();

    private int counted;

    /** The class that has used it up; read between the events of every run. */
    private volatile Optional<FailureClass> spentBy = Optional.empty();

    /** @param first numbers of the runs that are given out before the others */
    public ClassBudget(int runsMax, ToIntFunction<SwarmRun> numberOf, Set<Integer> first) {
        this.runsMax = runsMax;
        NavigableSet<Integer> ahead = new TreeSet<>(first);
        this.placeOf = run -> {
            int number = numberOf.applyAsInt(run);
            return ahead.contains(number)
                    ? ahead.headSet(number).size()
                    : number + ahead.tailSet(number).size();
        };
    }

    /** A run is over. */
    public synchronized void ended(SwarmRun run) {
        early.put(placeOf.applyAsInt(run), run);
        while (spentBy.isEmpty() && early.containsKey(counted)) {
            count(counted);
        }
    }

    private void count(int place) {
        SwarmRun next = early.remove(place);
        counted = place + 1;
        spentBy = next.failure()
                .filter(failure -> next.verdict() == SwarmRun.Verdict.BROKEN)
                .filter(failure -> counts.merge(failure, 1, Integer::sum) >= runsMax);
    }

    /**
     * Has runs that have {@link #ended} told once they are counted, and none behind the one that
     * uses the budget up. Whoever gives it a run may have to tell some that have waited for that
     * one.
     */
    public Consumer<SwarmRun> inTurn(Consumer<SwarmRun> tell) {
        if (runsMax == NONE) {
            return tell;
        }
        return run -> {
            synchronized (this) {
                untold.put(placeOf.applyAsInt(run), () -> tell.accept(run));
            }
            tellCounted();
        };
    }

    /** The same of runs that are not safe yet: {@code save} has them before they wait. */
    public Consumer<SwarmRun> inTurn(Consumer<SwarmRun> save, Consumer<SwarmRun> tell) {
        return runsMax == NONE ? tell : save.andThen(inTurn(tell));
    }

    /** All is over: runs that wait for one which something else has cut off count after all. */
    public void tellRest() {
        synchronized (this) {
            while (spentBy.isEmpty() && !early.isEmpty()) {
                count(early.firstKey());
            }
        }
        tellCounted();
    }

    private void tellCounted() {
        for (Optional<Runnable> telling = next(); telling.isPresent(); telling = next()) {
            telling.get().run();
        }
    }

    private synchronized Optional<Runnable> next() {
        return Optional.ofNullable(untold.headMap(counted, false).pollFirstEntry())
                .map(Map.Entry::getValue);
    }

    public Optional<FailureClass> spentBy() {
        return spentBy;
    }
}
