package io.biplane.testbed.detail;

import java.util.ArrayList;
import java.util.Comparator;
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
        return ranges.isEmpty() ? "" : " on " + inShort(ranges);
    }

    /** The first few names of ranges, and the number of the others. */
    public static String listed(List<String> names) {
        return names.size() <= NAMES_MAX
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMES_MAX - 1)) + " and "
                        + (names.size() - NAMES_MAX + 1) + " more ranges";
    }

    /** Such as {@code main.app/4 to /6 and system.meta}: sorted, with neighbours as one item. */
    public static String inShort(List<String> names) {
        List<List<String>> runs = new ArrayList<>();
        for (String name : names.stream()
                .sorted(Comparator.comparing(Outage::table).thenComparingInt(Outage::number))
                .toList()) {
            if (runs.isEmpty()
                    || !name.equals(table(runs.getLast().getLast()) + "/"
                            + (number(runs.getLast().getLast()) + 1))) {
                runs.add(new ArrayList<>());
            }
            runs.getLast().add(name);
        }
        int shown = runs.size() <= NAMES_MAX ? runs.size() : NAMES_MAX - 1;
        List<String> items = new ArrayList<>();
        runs.subList(0, shown)
                .forEach(run -> items.addAll(
                        run.size() < 3
                                ? run
                                : List.of(run.getFirst() + " to /" + number(run.getLast()))));
        if (shown < runs.size()) {
            items.add(runs.stream().skip(shown).mapToInt(List::size).sum() + " more ranges");
        }
        String last = items.removeLast();
        return items.isEmpty() ? last : String.join(", ", items) + " and " + last;
    }

    private static String table(String range) {
        return range.replaceFirst("/\\d{1,9}$", "");
    }

    /** 0 if its name has none. */
    private static int number(String range) {
        return range.equals(table(range))
                ? 0
                : Integer.parseInt(range.substring(table(range).length() + 1));
    }

    /** Its length. */
    public long nanos() {
        return untilNanos - fromNanos;
    }
}
