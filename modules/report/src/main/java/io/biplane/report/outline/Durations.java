package io.biplane.report.outline;

import io.biplane.report.svg.SvgNumber;

import java.util.Locale;

/** Formats lengths of time for sentences, rounded to what a reader compares. */
public final class Durations {
    private Durations() {}

    /** Such as {@code 2.2 s}, {@code 49 ms} or {@code 0.4 ms}. */
    public static String rounded(long nanos) {
        if (nanos >= 999_500_000L) {
            return seconds(nanos);
        }
        return String.format(Locale.ROOT, nanos < 950_000L ? "%.1f ms" : "%.0f ms", nanos / 1e6);
    }

    /** Such as {@code 20.0 s}. */
    public static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }

    /** An instant, such as {@code 20.125 s}. */
    public static String exact(long nanos) {
        return SvgNumber.seconds(nanos, 3) + " s";
    }

    /** A length of time with the unit that suits it. */
    public static String length(long nanos) {
        return nanos >= 1_000_000_000L
                ? String.format(Locale.ROOT, "%.2f s", nanos / 1e9)
                : String.format(
                        Locale.ROOT, nanos < 10_000_000L ? "%.1f ms" : "%.0f ms", nanos / 1e6);
    }
}
