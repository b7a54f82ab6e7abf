package io.biplane.junit.sim;

import java.time.Duration;

/**
 * What clients of a load got, the scenario's only one or one that {@link Cluster#load} names, of
 * all operations that were due in a stretch of time. One that still waits counts in all times with
 * what it has taken so far; one that is refused is an error, and counts in no time but
 * {@link #unavailable}. Of a closed load, whose clients have nothing due while they wait, what was
 * under way when the stretch began counts from there on: in times, and among errors if it waits on
 * for more than a second.
 */
public interface Load {
    /**
     * A wait whose end no client has seen: longer than any bound. What clients have met of it would
     * let each bound above that hold of a dead cluster. As many nanoseconds as a {@code long} has.
     */
    Duration ENDLESS = Duration.ofNanos(Long.MAX_VALUE);

    /** Operations that were acknowledged. */
    long acknowledged();

    /**
     * Operations that failed, or got no answer within the load's timeout. One that still waits is
     * none yet: an outage shows in {@link #unavailable} first. A stretch that begins together with
     * a fault also has those that the fault met under way, unless they had waited for a second.
     */
    long errors();

    /**
     * 99th percentile of the time from when an operation was due to its answer; {@link #ENDLESS} if
     * it falls among those that were given up at their load's {@code timeout}.
     */
    Duration p99();

    /**
     * The longest wait for an answer; {@link #ENDLESS} if a client has given up at its load's
     * {@code timeout}.
     */
    Duration slowest();

    /**
     * The longest time in which operations waited or failed, and none ended well on the same range.
     * {@link #ENDLESS} once the load has ended amid an outage, and its clients have given up.
     */
    Duration unavailable();

    /** The same of what was due from an instant on, such as an earlier {@link SimClock#now}. */
    Load since(Duration from);
}
