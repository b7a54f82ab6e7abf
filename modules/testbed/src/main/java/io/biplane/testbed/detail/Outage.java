package io.biplane.testbed.detail;

import java.util.List;

/**
 * A stretch in which operations of a load were due and none ended ok, or none on some ranges.
 *
 * @param ranges their names; none if the whole load had no answer
 * @param chain why: what the clients waited for first, then why that was so; empty when the run
 *     does not say
 */
public record Outage(
        String load, long fromNanos, long untilNanos, List<String> ranges, List<Cause> chain) {
    /** Our choice: they fit a line. */
    private static final int NAMES_MAX = 6;

    public Outage {
        ranges = List.copyOf(ranges);
        chain = List.copyOf(chain);
    }

    /** Such as {@code " on main.kv/2"}; empty if the whole load had no answer. */
    public String place() {
        return ranges.isEmpty() ? "" : " on " + listed(ranges);
    }

    /** The first few names of ranges, and the number of the others. */
    public static String listed(List<String> names) {
        return names.size() <= NAMES_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_MAX - 1)) + " and "
                        + (names.size() - NAMES_MAX + 1) + " more ranges";
    }

    /** Its length. */
    public long nanos() {
        return untilNanos - fromNanos;
    }
}
