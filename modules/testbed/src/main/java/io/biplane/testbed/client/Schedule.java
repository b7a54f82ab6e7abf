package io.biplane.testbed.client;

import io.biplane.kernel.trace.Hashes;

/**
 * When the operations of a load are due. Times count from the run's zero.
 *
 * @param isClosedLoop false: operations are due at a fixed rate, whatever the answers; true: each
 *     client sends the next when the last is answered
 * @param ratePerSecond over all clients; in a closed loop an upper limit, 0 for none
 * @param fromNanos first operation is due
 * @param untilNanos no operation is due from here on
 * @param rampNanos over which the rate rises evenly from nothing; in a closed loop without a rate,
 *     clients begin one after another
 * @param selection which of them are sent
 * @param isScattered whether an operation of an open loop is due anywhere in its client's period,
 *     so that some meet; else all are evenly apart
 */
public record Schedule(
        boolean isClosedLoop,
        double ratePerSecond,
        long fromNanos,
        long untilNanos,
        long rampNanos,
        Selection selection,
        boolean isScattered) {
    /** When all are sent. */
    public Schedule(
            boolean isClosedLoop,
            double ratePerSecond,
            long fromNanos,
            long untilNanos,
            long rampNanos) {
        this(isClosedLoop, ratePerSecond, fromNanos, untilNanos, rampNanos, Selection.ALL, false);
    }

    public Schedule {
        if (!isClosedLoop && ratePerSecond <= 0) {
            throw new IllegalArgumentException(
                    "an open loop needs a rate above 0, has " + ratePerSecond);
        }
    }

    /** At a fixed rate, from the run's zero until the load is stopped. */
    public static Schedule openLoop(double ratePerSecond) {
        return new Schedule(false, ratePerSecond, 0, Long.MAX_VALUE, 0);
    }

    /** One operation after another, from the run's zero until the load is stopped. */
    public static Schedule closedLoop() {
        return new Schedule(true, 0, 0, Long.MAX_VALUE, 0);
    }

    /** The same, later. */
    Schedule laterBy(long nanos) {
        long until = untilNanos == Long.MAX_VALUE ? untilNanos : untilNanos + nanos;
        return new Schedule(
                isClosedLoop,
                ratePerSecond,
                fromNanos + nanos,
                until,
                rampNanos,
                selection,
                isScattered);
    }

    /**
     * When the {@code n}-th operation of a client is due: the load's rate, dealt out in turn. While
     * the rate rises, the {@code k}-th operation of the load is due when the area under it is
     * {@code k}.
     *
     * @param client 0 and up
     * @param clients how many there are
     */
    long dueAtNanos(int client, int clients, long n) {
        if (ratePerSecond == 0) {
            return fromNanos + rampNanos * client / clients;
        }
        double intervalNanos = 1e9 / ratePerSecond;
        double atFullRate = (turn(client, clients, n) + n * clients) * intervalNanos;
        double afterFrom = atFullRate < rampNanos / 2.0
                ? StrictMath.sqrt(2 * atFullRate * rampNanos)
                : atFullRate + rampNanos / 2.0;
        return fromNanos + (long) afterFrom;
    }

    /** By a hash, and no draw: it is the same whichever other operations are sent. */
    private double turn(int client, int clients, long n) {
        return isScattered && !isClosedLoop
                ? (Hashes.fold(Hashes.fold(1, client), n) >>> 11) * 0x1p-53 * clients
                : client;
    }

    /**
     * In a closed loop, when the {@code n}-th operation of a client may be due, from 1 on. The rate
     * is a limit: what a stall has cost is not made up for, and a ramp goes by the time.
     *
     * @param lastNanos when the one before was due
     */
    long earliestNanos(int client, int clients, long n, long lastNanos) {
        if (ratePerSecond == 0) {
            return lastNanos;
        }
        long onTime = dueAtNanos(client, clients, n) - dueAtNanos(client, clients, n - 1);
        double slower = Math.max(1, (double) rampNanos / Math.max(1, lastNanos - fromNanos));
        return lastNanos
                + Math.min(onTime, (long) StrictMath.ceil(clients * 1e9 / ratePerSecond * slower));
    }
}
