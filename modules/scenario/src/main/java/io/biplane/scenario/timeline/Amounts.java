package io.biplane.scenario.timeline;

import io.biplane.base.random.Latency;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;

/** Values of a verb's keys as text, the way the language writes them. Pure. */
public final class Amounts {
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    private Amounts() {}

    /** The shortest exact text in one unit: {@code 1.5s}, {@code 250us}, {@code 8h}. */
    public static String duration(long nanos) {
        if (nanos < 0) {
            return "-" + duration(-nanos);
        }
        if (nanos == 0 || nanos >= 1_000_000_000L) {
            return nanos > 0 && nanos % HOUR_NANOS == 0
                    ? nanos / HOUR_NANOS + "h"
                    : shifted(nanos, 9) + "s";
        }
        return nanos >= 1_000_000L
                ? shifted(nanos, 6) + "ms"
                : nanos >= 1_000L ? shifted(nanos, 3) + "us" : nanos + "ns";
    }

    private static String shifted(long nanos, int places) {
        return plain(BigDecimal.valueOf(nanos, places));
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    /** With its sign, also when it is positive. */
    static String signed(long nanos) {
        return (nanos < 0 ? "" : "+") + duration(nanos);
    }

    /** {@code 80ms}, {@code 1ms..3ms}, {@code exponential(10ms)}. */
    static String latency(Latency latency) {
        if (latency instanceof Latency.Normal normal) {
            return "normal(" + duration(normal.meanNanos()) + " +- "
                    + duration(normal.deviationNanos()) + ")";
        }
        if (latency instanceof Latency.Exponential) {
            return "exponential(" + duration(latency.meanNanos()) + ")";
        }
        if (latency instanceof Latency.Bimodal two) {
            return duration(two.usualNanos()) + " or " + duration(two.otherNanos()) + " in "
                    + share(two.otherFraction());
        }
        if (latency instanceof Latency.Uniform even) {
            return duration(even.minNanos())
                    + (even.minNanos() == even.maxNanos() ? "" : ".." + duration(even.maxNanos()));
        }
        return duration(((Latency.Fixed) latency).nanos());
    }

    /** Without a needless {@code .0}. */
    public static String number(double value) {
        return plain(BigDecimal.valueOf(value));
    }

    /** Bytes a second in the largest unit that leaves no fraction: {@code 64KiB/s}. */
    static String bandwidth(long bytesPerSecond) {
        int units = Math.min(Long.numberOfTrailingZeros(bytesPerSecond) / 10, 3);
        return (bytesPerSecond >> 10 * units)
                + List.of("B", "KiB", "MiB", "GiB").get(units) + "/s";
    }

    /** A fraction of 1 in percent. */
    static String share(double fraction) {
        return plain(BigDecimal.valueOf(fraction).round(MathContext.DECIMAL32).movePointRight(2))
                + "%";
    }
}
