package io.biplane.jdbc.thread;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.Date;
import java.util.Locale;
import java.util.TimeZone;
import java.util.function.Supplier;

/**
 * The JVM's default time zone while applications run: UTC on application threads, and unchanged on
 * others. Rewriting calls would not do, since the JDK reads the default itself, as in
 * {@code Timestamp.valueOf}.
 */
public final class RunZone extends TimeZone {
    private static final long serialVersionUID = 1;

    private static final TimeZone UTC = TimeZone.getTimeZone("UTC");

    private static int runCount;
    private static @Nullable TimeZone replaced;

    private final TimeZone real;
    private final ZoneId realId;
    private volatile boolean isInstalled;

    private RunZone(TimeZone real) {
        this.real = real;
        this.realId = real.toZoneId();
    }

    /** Runs an application. Afterwards the default is as before, even if the application set it. */
    public static <T> T during(Supplier<T> run) {
        begin();
        try {
            return run.get();
        } finally {
            end();
        }
    }

    private static synchronized void begin() {
        if (runCount++ == 0) {
            replaced = TimeZone.getDefault();
            RunZone zone = new RunZone(replaced);
            TimeZone.setDefault(zone);
            zone.isInstalled = true;
        }
    }

    private static synchronized void end() {
        if (--runCount == 0) {
            TimeZone.setDefault(replaced);
        }
    }

    private TimeZone ofThread() {
        return AppThread.current() == null ? real : UTC;
    }

    /** {@code setDefault} keeps a clone, and {@code getDefault} returns one. */
    @Override
    public Object clone() {
        return isInstalled ? ofThread().clone() : this;
    }

    @Override
    public String getID() {
        return ofThread().getID();
    }

    /** A zone with the default's id asks the default for this, so it cannot be forwarded. */
    @Override
    public ZoneId toZoneId() {
        return AppThread.current() == null ? realId : ZoneId.of(UTC.getID());
    }

    @Override
    public String getDisplayName(boolean daylight, int style, Locale locale) {
        return ofThread().getDisplayName(daylight, style, locale);
    }

    @Override
    public int getOffset(long date) {
        return ofThread().getOffset(date);
    }

    @Override
    public int getOffset(int era, int year, int month, int day, int dayOfWeek, int millis) {
        return ofThread().getOffset(era, year, month, day, dayOfWeek, millis);
    }

    @Override
    public int getRawOffset() {
        return ofThread().getRawOffset();
    }

    @Override
    public void setRawOffset(int offsetMillis) {
        throw new UnsupportedOperationException("callers get only clones");
    }

    @Override
    public int getDSTSavings() {
        return ofThread().getDSTSavings();
    }

    @Override
    public boolean useDaylightTime() {
        return ofThread().useDaylightTime();
    }

    @Override
    public boolean inDaylightTime(Date date) {
        return ofThread().inDaylightTime(date);
    }
}
