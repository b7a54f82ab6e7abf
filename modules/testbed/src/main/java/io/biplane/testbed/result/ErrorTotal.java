package io.biplane.testbed.result;

import java.util.Locale;

/**
 * Operations of one load that did not end well, and whose clients were told the same but for
 * numbers. Those of a load add up to its errors.
 *
 * @param text what the first was told, behind its SQLSTATE if it has one; or that it had no answer
 * @param count at least 1
 * @param firstDueAtNanos when the first of them was due, since scenario zero
 * @param lastDueAtNanos when the last was
 */
public record ErrorTotal(
        String load, String text, long count, long firstDueAtNanos, long lastDueAtNanos) {
    /** In one line: {@code kv, 3 due from 1.0s to 2.5s: 40003 …}. */
    public String line() {
        String first = seconds(firstDueAtNanos);
        String last = seconds(lastDueAtNanos);
        String when = first.equals(last) ? "at " + first : "from " + first + " to " + last;
        return load + ", " + count + " due " + when + ": " + text;
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1fs", nanos / 1e9);
    }
}
