package io.biplane.sql.types.time;

import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * A span of time in three parts that do not become each other: how long a month or a day is depends
 * on where it is added. Compared as if a month had 30 days and a day 24 hours. Source: PostgreSQL
 * 15 manual §8.5.4 and {@code interval_cmp}.
 */
public final class Interval implements Comparable<Interval> {
    static final long DAY_MICROS = 24 * Clock.HOUR_MICROS;
    static final int MONTH_DAYS = 30;

    private final int months;
    private final int days;
    private final long micros;

    public Interval(int months, int days, long micros) {
        this.months = months;
        this.days = days;
        this.micros = micros;
    }

    public int months() {
        return months;
    }

    public int days() {
        return days;
    }

    public long micros() {
        return micros;
    }

    /** Whole days of 24 hours, rounded down. */
    long wholeDays() {
        return (long) months * MONTH_DAYS + days + Math.floorDiv(micros, DAY_MICROS);
    }

    /** What is left beside {@link #wholeDays}, from 0 to below a day. */
    long restMicros() {
        return Math.floorMod(micros, DAY_MICROS);
    }

    Interval plus(Interval other) {
        return new Interval(
                Math.addExact(months, other.months),
                Math.addExact(days, other.days),
                Math.addExact(micros, other.micros));
    }

    Interval negated() {
        return new Interval(
                Math.negateExact(months), Math.negateExact(days), Math.negateExact(micros));
    }

    /** Fractions of a month become days, fractions of a day time. */
    Interval times(BigDecimal factor) {
        return of(
                factor.multiply(BigDecimal.valueOf(months)),
                factor.multiply(BigDecimal.valueOf(days)),
                factor.multiply(BigDecimal.valueOf(micros)));
    }

    /** Of parts that need not be whole: what is left of one goes to the next smaller one. */
    static Interval of(BigDecimal months, BigDecimal days, BigDecimal micros) {
        int wholeMonths = months.setScale(0, RoundingMode.DOWN).intValueExact();
        BigDecimal ofMonth = months.subtract(BigDecimal.valueOf(wholeMonths))
                .multiply(BigDecimal.valueOf(MONTH_DAYS));
        BigDecimal day = BigDecimal.valueOf(DAY_MICROS);
        // Rounded first: a third of 300 days is no hair short of 100.
        BigDecimal[] daysAndRest = days.add(ofMonth)
                .multiply(day)
                .setScale(0, RoundingMode.HALF_EVEN)
                .divideAndRemainder(day);
        long rounded =
                micros.add(daysAndRest[1]).setScale(0, RoundingMode.HALF_EVEN).longValueExact();
        return new Interval(wholeMonths, daysAndRest[0].intValueExact(), rounded);
    }

    @Override
    public int compareTo(Interval other) {
        int byDay = Long.compare(wholeDays(), other.wholeDays());
        return byDay != 0 ? byDay : Long.compare(restMicros(), other.restMicros());
    }

    /** SQL's equality: a month equals 30 days. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Interval interval && compareTo(interval) == 0;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(wholeDays() * 31 + restMicros());
    }

    @Override
    public String toString() {
        return IntervalText.format(this);
    }
}
