package io.biplane.sqlserver.timer;

import org.jspecify.annotations.NullMarked;

import java.time.Duration;

/**
 * Thins out a poll of system rows while nothing depends on it. Writers notify the nodes, so after a
 * quiet minute the poll only guards against a lost notification. CockroachDB follows these rows by
 * rangefeeds, and sends no reads at all.
 */
@NullMarked
public final class PollPace {
    /** Between two calls of {@link #tick}. Our choice. */
    public static final Duration TICK = Duration.ofSeconds(1);

    /** Our choice: longer than the life of a SQL instance's row, and than a job's back-off. */
    private static final int QUIET_TICKS = 60;

    /** Our choice: well below the 13 s between two renewals of a SQL instance's row. */
    private static final int TICKS_PER_IDLE_POLL = 5;

    /** A poll that looks this far ahead finds whatever falls due before the next one has ended. */
    public static final Duration LOOKAHEAD = TICK.multipliedBy(TICKS_PER_IDLE_POLL + 1);

    /** Since the start or the last {@link #wake}. */
    private long ticks;

    /** Returns whether a poll is due at this tick. */
    public boolean tick() {
        ticks++;
        return ticks <= QUIET_TICKS || ticks % TICKS_PER_IDLE_POLL == 0;
    }

    /** Makes a poll due at each tick of the next minute. */
    public void wake() {
        ticks = 0;
    }
}
