package io.biplane.jdbc.thread;

import java.time.Instant;

/** The time that the calling thread sees: virtual on an application thread, otherwise real. */
public final class Clocks {
    private Clocks() {}

    public static long nanoTime() {
        AppThread me = AppThread.current();
        return me == null ? System.nanoTime() : me.readClock();
    }

    public static Instant instant() {
        AppThread me = AppThread.current();
        if (me == null) {
            return Instant.now();
        }
        long trueNanos = me.turns().time().epochNanos() + me.readClock();
        AppProcess process = me.process();
        return Instant.ofEpochSecond(
                0, process == null ? trueNanos : process.host().clock().wallNanos());
    }

    public static long currentTimeMillis() {
        return AppThread.current() == null
                ? System.currentTimeMillis()
                : instant().toEpochMilli();
    }
}
