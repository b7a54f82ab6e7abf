package io.biplane.kv.clock;

import io.biplane.base.key.Timestamp;

import java.util.function.LongSupplier;

/** A node's hybrid logical clock: physical time when it moves, a counter when it does not. */
public final class HybridClock {
    private final LongSupplier wallNanos;
    private final long maxOffsetNanos;

    /** Highest reading given or received; never falls. Not persistent. */
    private Timestamp last = Timestamp.ZERO;

    private final Limits limits = new Limits();

    /** Told when something needs the node's attention; they only tell an actor, or the trace. */
    private Alarms alarms = Alarms.NONE;

    /** Between which the physical part of a reading stays. */
    private static final class Limits {
        /** The highest wall time that a reading has had. */
        private long readNanos;

        /** No reading given is above; {@link Long#MAX_VALUE} while no bound is persisted. */
        private long boundNanos = Long.MAX_VALUE;

        /** What the wall clock showed at the last reading. */
        private long shownNanos;

        long keep(long wallNanos) {
            return Math.max(readNanos, Math.min(wallNanos, boundNanos - 1));
        }
    }

    /** What a clock cannot settle by itself. */
    public interface Alarms {
        /** Nobody listens. */
        Alarms NONE = new Alarms() {
            @Override
            public void refused() {}

            @Override
            public void beyondBound(long wallNanos) {}

            @Override
            public void jumpedBack(long byNanos) {}
        };

        /** A timestamp of somebody else was refused: one of the two clocks is off. */
        void refused();

        /** The wall clock has passed the bound; readings stand still below it. */
        void beyondBound(long wallNanos);

        /**
         * The wall clock shows less than at the last reading, by more than a tenth of the max
         * offset. Source: CockroachDB {@code hlc.Clock.checkPhysicalClock}.
         */
        void jumpedBack(long byNanos);
    }

    /**
     * A clock over a machine's wall clock.
     *
     * @param wallNanos reads the wall clock in nanoseconds; it may jump either way
     * @param maxOffsetNanos a timestamp received is not believed when it is further ahead of the
     *     wall clock
     */
    public HybridClock(LongSupplier wallNanos, long maxOffsetNanos) {
        this.wallNanos = wallNanos;
        this.maxOffsetNanos = maxOffsetNanos;
    }

    /**
     * The time of an event that happens now; above all readings before and all timestamps received.
     */
    public Timestamp now() {
        long wall = boundedWallNanos();
        last = wall > last.wallNanos() ? Timestamp.of(wall) : last.next();
        return last;
    }

    /**
     * The time now without an event, for comparisons with deadlines. No later reading is below it,
     * so what has run out stays so when the wall clock jumps back. Source: CockroachDB
     * {@code hlc.Clock}, each of whose readings raises it.
     */
    public Timestamp peek() {
        long wall = boundedWallNanos();
        return wall > last.wallNanos() ? Timestamp.of(wall) : last;
    }

    /** What {@link #peek} would give, for somebody who only watches: nobody is alarmed. */
    public Timestamp watch() {
        long wall = limits.keep(wallNanos.getAsLong());
        return wall > last.wallNanos() ? Timestamp.of(wall) : last;
    }

    private long boundedWallNanos() {
        long wall = wallNanos.getAsLong();
        long backNanos = limits.shownNanos - wall;
        limits.shownNanos = wall;
        if (backNanos > maxOffsetNanos / 10) {
            alarms.jumpedBack(backNanos);
        }
        if (wall >= limits.boundNanos) {
            alarms.beyondBound(wall);
        }
        limits.readNanos = limits.keep(wall);
        return limits.readNanos;
    }

    /** What the machine's wall clock shows. */
    public long wallNanos() {
        return wallNanos.getAsLong();
    }

    /**
     * Takes a timestamp received from elsewhere into account: later readings are above it. One that
     * is ahead of this machine's wall clock by more than the max offset is refused, and changes
     * nothing: no clock follows another beyond the limit. So is one that reaches the bound. Source:
     * CockroachDB {@code hlc.Clock.UpdateAndCheckMaxOffset}.
     *
     * <p>A {@linkplain Timestamp#isSynthetic synthetic} one is accepted, and moves no clock.
     *
     * @return whether it was taken; {@link ClockDoor} is for those who have to say so
     */
    public boolean update(Timestamp received) {
        if (!received.isAfter(last) || received.isSynthetic()) {
            return true;
        }
        if (aheadNanos(received) > maxOffsetNanos) {
            alarms.refused();
            return false;
        }
        if (received.wallNanos() >= limits.boundNanos) {
            return false; // and no alarm: it may be the other clock that is wrong
        }
        last = received;
        return true;
    }

    /**
     * By how much a timestamp is ahead of this machine's wall clock; negative when it is behind.
     */
    public long aheadNanos(Timestamp received) {
        return received.wallNanos() - wallNanos.getAsLong();
    }

    /** From now on readings stay below a wall time; {@link Long#MAX_VALUE} ends that. */
    public void bound(long nanos) {
        limits.boundNanos = nanos;
    }

    /** Has one listener told; replaces the one before. */
    public void alarms(Alarms listener) {
        alarms = listener;
    }
}
