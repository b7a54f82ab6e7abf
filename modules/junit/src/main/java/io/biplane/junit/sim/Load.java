package io.biplane.junit.sim;

import java.time.Duration;

/**
 * What clients of a load got, the scenario's first unless {@link Cluster#load} names another, of
 * all operations that were due in a stretch of time. One that still waits counts in all times with
 * what it has taken so far; one that is refused is an error, and counts in no time but
 * {@link #unavailable}. Of a closed load, whose clients have nothing due while they wait, what was
 * under way when the stretch began counts from there on: in times, and among errors if it waits on
 * for more than a second.
 */
public interface Load {
    /** Operations that were acknowledged. */
    long acknowledged();

    /**
     * Operations that failed, or got no answer within the load's timeout. One that still waits is
     * none yet: an outage shows in {@link #unavailable} first.
     */
    long errors();

    /** 99th percentile of the time from when an operation was due to its answer. */
    Duration p99();

    /**
     * The longest wait for an answer. Clients give up after their load's {@code timeout}, so a
     * bound above that always holds; likewise for {@link #p99}.
     */
    Duration slowest();

    /**
     * The longest time in which operations waited or failed, and none ended well. Of an outage that
     * outlasts the load it is the part that clients have met.
     */
    Duration unavailable();

    /** The same of what was due from an instant on, such as an earlier {@link SimClock#now}. */
    Load since(Duration from);
}
