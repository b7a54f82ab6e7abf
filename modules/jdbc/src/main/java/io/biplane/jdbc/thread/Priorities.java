package io.biplane.jdbc.thread;

import io.biplane.base.random.SimRandom;

import org.jspecify.annotations.NullMarked;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Orders the statements of threads by random priorities, with a few changes of priority. Source:
 * Burckhardt et al., "A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs" (PCT),
 * ASPLOS 2010.
 *
 * <p>In virtual time, threads whose statements take equally long advance in step, whichever of them
 * gets the turn first. Here a thread holds back its statement while one of higher priority is busy
 * with the database. The paper places its changes among a known number of steps. A test's length is
 * unknown, so each statement lowers its thread's priority with a probability that the seed chooses.
 */
@NullMarked
public final class Priorities {
    /** A statement that takes longer may be waiting for a held thread's lock. Our choice. */
    private static final long BUSY_NANOS = 20_000_000L;

    /** A thread is held for so long per period at most, which is below usual timeouts. */
    private static final long HELD_NANOS_MAX = 100_000_000L;

    private static final long PERIOD_NANOS = 1_000_000_000L;

    /** The mean numbers of statements between two changes of priority. */
    private static final int[] SPACINGS = {4, 8, 16, 64};

    private final SimRandom random;
    private final Runnable onHold;
    private final int spacing;
    private final Map<AppThread, Rank> ranks = new LinkedHashMap<>();

    /** The priority that was given at the last change. Initial priorities are above it. */
    private long lowest;

    private static final class Rank {
        long priority;

        /** The instant until which the thread outranks others, if it waits for the network. */
        long busyUntilNanos;

        long periodEndNanos;
        long heldNanos;
    }

    /** @param onHold called when a statement waits for another thread */
    public Priorities(SimRandom random, Runnable onHold) {
        this.onHold = onHold;
        this.random = random;
        this.spacing = SPACINGS[random.nextInt(SPACINGS.length)];
    }

    /** Waits until the calling thread may send its next statement. */
    void beforeStatement(AppThread me) {
        Turns turns = me.turns();
        Rank rank = rankOf(me);
        if (random.nextInt(spacing) == 0) {
            rank.priority = --lowest;
        }
        if (turns.nowNanos() >= rank.periodEndNanos) {
            rank.periodEndNanos = turns.nowNanos() + PERIOD_NANOS;
            rank.heldNanos = 0;
        }
        // Time passes only when all wait, so this lets the others reach their statements.
        rank.busyUntilNanos = turns.nowNanos() + BUSY_NANOS;
        Waits.forNetwork("its turn to send a statement", () -> false, 1);
        while (rank.heldNanos < HELD_NANOS_MAX && isOutranked(rank, turns.nowNanos())) {
            long since = turns.nowNanos();
            onHold.run();
            rank.busyUntilNanos = since + BUSY_NANOS;
            Waits.forNetwork(
                    "a thread of higher priority",
                    () -> !isOutranked(rank, turns.nowNanos()),
                    Math.min(BUSY_NANOS / 2, HELD_NANOS_MAX - rank.heldNanos));
            rank.heldNanos += turns.nowNanos() - since;
        }
        rank.busyUntilNanos = turns.nowNanos() + BUSY_NANOS;
    }

    private Rank rankOf(AppThread thread) {
        Rank rank = ranks.get(thread);
        if (rank == null) {
            ranks.keySet().removeIf(AppThread::isDone);
            rank = new Rank();
            rank.priority = random.nextLong(Long.MAX_VALUE);
            ranks.put(thread, rank);
        }
        return rank;
    }

    private boolean isOutranked(Rank rank, long nowNanos) {
        return ranks.entrySet().stream()
                .anyMatch(other -> other.getValue().priority > rank.priority
                        && other.getValue().busyUntilNanos > nowNanos
                        && other.getKey().wait instanceof Wait wait
                        && wait.kind() == Wait.Kind.NETWORK);
    }
}
