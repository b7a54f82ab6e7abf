package io.biplane.jdbc.hook;

import io.biplane.jdbc.thread.Clocks;
import io.biplane.jdbc.thread.Turns;

import java.sql.DriverManager;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Locale;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;

/** Clocks, and JVM-wide settings of time that would otherwise leak into a run. */
public final class TimeHooks {
    private TimeHooks() {}

    @Replaces(staticOf = System.class)
    public static long nanoTime() {
        return Clocks.nanoTime();
    }

    @Replaces(staticOf = System.class)
    public static long currentTimeMillis() {
        return Clocks.currentTimeMillis();
    }

    @Replaces(staticOf = Clock.class)
    public static Clock system(ZoneId zone) {
        return new ThreadClock(Clock.system(zone));
    }

    @Replaces(staticOf = Clock.class)
    public static Clock systemUTC() {
        return system(ZoneOffset.UTC);
    }

    @Replaces(staticOf = Clock.class)
    public static Clock systemDefaultZone() {
        return system(ZoneId.systemDefault());
    }

    @Replaces(staticOf = InstantSource.class)
    public static InstantSource system() {
        return systemUTC();
    }

    @Replaces(staticOf = Calendar.class)
    public static Calendar getInstance() {
        return setToNow(Calendar.getInstance());
    }

    @Replaces(staticOf = Calendar.class)
    public static Calendar getInstance(TimeZone zone) {
        return setToNow(Calendar.getInstance(zone));
    }

    @Replaces(staticOf = Calendar.class)
    public static Calendar getInstance(Locale locale) {
        return setToNow(Calendar.getInstance(locale));
    }

    @Replaces(staticOf = Calendar.class)
    public static Calendar getInstance(TimeZone zone, Locale locale) {
        return setToNow(Calendar.getInstance(zone, locale));
    }

    @Replaces(staticOf = Clock.class)
    public static Clock tickMillis(ZoneId zone) {
        return Clock.tick(system(zone), Duration.ofMillis(1));
    }

    @Replaces(staticOf = Clock.class)
    public static Clock tickSeconds(ZoneId zone) {
        return Clock.tick(system(zone), Duration.ofSeconds(1));
    }

    @Replaces(staticOf = Clock.class)
    public static Clock tickMinutes(ZoneId zone) {
        return Clock.tick(system(zone), Duration.ofMinutes(1));
    }

    /** Gives the thread's time to a new calendar, which has read the real clock. */
    public static Calendar setToNow(Calendar calendar) {
        calendar.setTimeInMillis(Clocks.currentTimeMillis());
        return calendar;
    }

    /** HikariCP sets this, and pgjdbc then connects on another thread. Each run has its own. */
    @Replaces(staticOf = DriverManager.class)
    public static void setLoginTimeout(int seconds) {
        Turns turns = Turns.current();
        if (turns == null) {
            DriverManager.setLoginTimeout(seconds);
        } else {
            loginTimeout(turns).set(seconds);
        }
    }

    @Replaces(staticOf = DriverManager.class)
    public static int getLoginTimeout() {
        Turns turns = Turns.current();
        return turns == null
                ? DriverManager.getLoginTimeout()
                : loginTimeout(turns).get();
    }

    private static AtomicInteger loginTimeout(Turns turns) {
        return turns.local(DriverManager.class, AtomicInteger.class, AtomicInteger::new);
    }

    /** Shows the time of the thread that reads it, so that it may be kept in a static field. */
    private static final class ThreadClock extends Clock {
        private final Clock real;

        ThreadClock(Clock real) {
            this.real = real;
        }

        @Override
        public Instant instant() {
            return Clocks.instant();
        }

        @Override
        public ZoneId getZone() {
            return real.getZone();
        }

        @Override
        public Clock withZone(ZoneId zone) {
            return new ThreadClock(real.withZone(zone));
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof ThreadClock clock && real.equals(clock.real);
        }

        @Override
        public int hashCode() {
            return real.hashCode();
        }

        @Override
        public String toString() {
            return real.toString();
        }
    }
}
