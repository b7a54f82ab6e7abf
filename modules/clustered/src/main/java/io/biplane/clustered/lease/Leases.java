package io.biplane.clustered.lease;

import io.biplane.clustered.lease.AttemptLog.Attempt;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The runs of a swarm by number, and who has them: each is shut, open, leased to a holder, or over.
 * Who is gone gives back what it had. Whoever ends a run first has ended it, whatever became of its
 * lease meanwhile, since the same seed comes to the same result everywhere.
 *
 * <p>Thread-safe.
 */
public final class Leases {
    private static final long POLL_MILLIS = 100;

    /** Those to begin with, then by number. */
    private final TreeSet<Integer> open;

    private final TreeMap<Integer, String> leased = new TreeMap<>();
    private final TreeMap<Integer, List<String>> attempts = new TreeMap<>();
    private final BitSet ended = new BitSet();
    private final Consumer<Attempt> keep;
    private final int count;
    /** From here on nobody may have runs yet, but those to begin with. */
    private int shutFrom;

    /**
     * Runs 0 to {@code count} - 1, shut but for the first.
     *
     * @param first those to begin with, whatever their numbers
     */
    public Leases(int count, Set<Integer> first) {
        this(count, first, List.of(), attempt -> {});
    }

    /**
     * The same for a swarm that may outlast its process.
     *
     * @param earlier attempts that earlier processes have kept
     * @param keep takes each new one before its holder has the run, one at a time
     */
    public Leases(int count, Set<Integer> first, List<Attempt> earlier, Consumer<Attempt> keep) {
        this.count = count;
        this.keep = keep;
        earlier.stream().filter(one -> one.job() >= 0 && one.job() < count).forEach(this::note);
        open = new TreeSet<>(Comparator.comparing((Integer job) -> !first.contains(job))
                .thenComparing(Comparator.naturalOrder()));
        open.addAll(first);
    }

    /** Opens the runs below {@code until}, as far as they are not over. */
    public synchronized void open(int until) {
        for (; shutFrom < Math.min(until, count); shutFrom++) {
            if (!ended.get(shutFrom) && !leased.containsKey(shutFrom)) {
                open.add(shutFrom);
            }
        }
        notifyAll();
    }

    /** Leases the next open runs, at most {@code most}; fewer, or none, when there are no more. */
    public synchronized List<Integer> take(String holder, int most) {
        List<Integer> taken = new ArrayList<>();
        while (taken.size() < most && !open.isEmpty()) {
            int job = open.pollFirst();
            leased.put(job, holder);
            keep.accept(note(new Attempt(job, holder)));
            taken.add(job);
        }
        return taken;
    }

    private Attempt note(Attempt attempt) {
        attempts.computeIfAbsent(attempt.job(), first -> new ArrayList<>(1)).add(attempt.holder());
        return attempt;
    }

    /**
     * Leases the next open run; waits for one while some are shut, and while others have leases
     * that they might give back.
     *
     * @param isOver polled; ends the wait
     * @return empty when all runs are over, or all is
     */
    public synchronized OptionalInt await(String holder, BooleanSupplier isOver)
            throws InterruptedException {
        while (!isOver.getAsBoolean()) {
            List<Integer> taken = take(holder, 1);
            if (!taken.isEmpty()) {
                return OptionalInt.of(taken.get(0));
            }
            if (isComplete()) {
                return OptionalInt.empty();
            }
            wait(POLL_MILLIS);
        }
        return OptionalInt.empty();
    }

    /** Waits until every run is over, or all is. */
    public synchronized void awaitAll(BooleanSupplier isOver) throws InterruptedException {
        while (!isComplete() && !isOver.getAsBoolean()) {
            wait(POLL_MILLIS);
        }
    }

    /**
     * A run is over.
     *
     * @return whether it was not before: its result counts
     */
    public synchronized boolean end(int job) {
        open.remove(job);
        leased.remove(job);
        boolean isFirst = !ended.get(job);
        ended.set(job);
        notifyAll();
        return isFirst;
    }

    /**
     * The same by a result that somebody sends. If nobody is known to have been given the run, as
     * by an equal swarm that was not resumed, it counts as the sender's attempt.
     */
    public synchronized boolean endBy(String sender, int job) {
        if (!ended.get(job) && !attempts.containsKey(job)) {
            keep.accept(note(new Attempt(job, sender)));
        }
        return end(job);
    }

    /** A holder is gone: what it had is open again. */
    public synchronized void giveBack(String holder) {
        leased.entrySet().removeIf((Map.Entry<Integer, String> lease) -> {
            boolean isIts = lease.getValue().equals(holder);
            if (isIts) {
                open.add(lease.getKey());
            }
            return isIts;
        });
        notifyAll();
    }

    /** Runs that a holder has, ascending. */
    public synchronized List<Integer> heldBy(String holder) {
        return leased.entrySet().stream()
                .filter(lease -> lease.getValue().equals(holder))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Who was given each run that anybody was, in order; several where a holder was lost. */
    public synchronized SortedMap<Integer, List<String>> attempts() {
        TreeMap<Integer, List<String>> copy = new TreeMap<>(attempts);
        copy.replaceAll((job, holders) -> List.copyOf(holders));
        return copy;
    }

    /** Whether every run is over. */
    public synchronized boolean isComplete() {
        return ended.cardinality() == count;
    }
}
