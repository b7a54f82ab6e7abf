package io.biplane.jdbc.thread;

import java.util.function.BooleanSupplier;

/**
 * Waits in virtual time. A condition has no side effects, since any thread may evaluate it. A wait
 * whose condition is already true does not end the thread's turn.
 *
 * <p>Outside a run all methods return true at once, so that the caller goes on to the JDK's own
 * blocking method. In a run that has ended they throw {@link RunEnded} instead of waiting.
 */
public final class Waits {
    /** A timeout that never expires. */
    public static final long FOREVER = Long.MAX_VALUE;

    private Waits() {}

    /** Waits without a timeout. */
    public static void until(String what, BooleanSupplier condition) throws InterruptedException {
        until(what, condition, FOREVER);
    }

    /**
     * Waits until the condition is true, the timeout expires or the thread is interrupted.
     *
     * @param what for messages, such as {@code a latch}
     * @return whether the condition is true
     */
    public static boolean until(String what, BooleanSupplier condition, long timeoutNanos)
            throws InterruptedException {
        if (await(what, condition, timeoutNanos, Wait.Kind.INTERRUPTIBLE)) {
            return true;
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return false;
    }

    /** Like {@link #until}, but an interrupt only stays set. */
    public static boolean uninterruptibly(
            String what, BooleanSupplier condition, long timeoutNanos) {
        return await(what, condition, timeoutNanos, Wait.Kind.UNINTERRUPTIBLE);
    }

    /** Like {@link #uninterruptibly}, for a condition that ends with {@link Turns#signal}. */
    public static boolean forNetwork(String what, BooleanSupplier condition, long timeoutNanos) {
        return await(what, condition, timeoutNanos, Wait.Kind.NETWORK);
    }

    /** Sleeps; outside a run it returns at once. */
    public static void sleep(long nanos) throws InterruptedException {
        until("the end of a sleep", () -> false, Math.max(1, nanos));
    }

    /** The instant of {@link Clocks#nanoTime} at which a timeout expires; it does not overflow. */
    public static long deadline(long timeoutNanos) {
        return deadline(Clocks.nanoTime(), timeoutNanos);
    }

    /** The timeout that is left until a {@link #deadline}. */
    public static long remaining(long deadlineNanos) {
        return deadlineNanos == FOREVER ? FOREVER : deadlineNanos - Clocks.nanoTime();
    }

    static long deadline(long nowNanos, long timeoutNanos) {
        long deadline = nowNanos + Math.max(0, timeoutNanos);
        return deadline < nowNanos ? FOREVER : deadline;
    }

    private static boolean await(
            String what, BooleanSupplier condition, long timeoutNanos, Wait.Kind kind) {
        AppThread me = AppThread.current();
        if (me == null || condition.getAsBoolean()) {
            return true;
        }
        if (timeoutNanos <= 0
                || kind == Wait.Kind.INTERRUPTIBLE && Thread.currentThread().isInterrupted()) {
            return false;
        }
        me.await(new Wait(what, condition, deadline(me.turns().nowNanos(), timeoutNanos), kind));
        return condition.getAsBoolean();
    }
}
