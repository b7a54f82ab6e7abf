package io.biplane.search.diff;

import io.biplane.report.past.TextDifference;
import io.biplane.search.diff.Parting.Branch;
import io.biplane.search.diff.Parting.Event;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Tells people where two runs part. */
public final class PartingText {
    /** Lines of scenarios that differ. Our choice: what is more says "another scenario". */
    private static final int LINES_MAX = 12;

    private PartingText() {}

    public static List<String> of(Parting parting) {
        List<String> lines = new ArrayList<>();
        lines.add(String.format(
                Locale.ROOT,
                "the runs diverge at %s, after %d equal events",
                time(parting.atNanos()),
                parting.sameCount()));
        if (!parting.before().isEmpty()) {
            lines.add("");
            lines.add("the last equal events");
            parting.before().forEach(event -> lines.add("  " + event.line()));
        }
        branch(parting.first(), parting.second(), lines);
        branch(parting.second(), parting.first(), lines);
        return lines;
    }

    private static String time(long nanos) {
        return String.format(Locale.ROOT, "%.9fs", nanos / 1e9)
                + (nanos < 0 ? " (while the cluster is set up)" : "");
    }

    private static void branch(Branch branch, Branch other, List<String> lines) {
        lines.add("");
        if (branch.events().isEmpty()) {
            lines.add(branch.name() + " has ended"
                    + (branch.ending().isEmpty() ? "" : ": " + branch.ending()));
            return;
        }
        lines.add(branch.name() + " goes on with");
        List<Event> events = branch.events();
        lines.add("> " + events.get(0).line());
        events.stream().skip(1).forEach(event -> lines.add("  " + event.line()));
        if (!branch.causes().isEmpty()) {
            lines.add("  what led to the first, latest first");
            branch.causes().forEach(event -> lines.add("  " + event.line()));
        }
        lines.add("  " + elsewhere(branch, other));
    }

    private static String elsewhere(Branch branch, Branch other) {
        long at = branch.events().get(0).atNanos();
        return branch.elsewhere()
                .map(event -> event.atNanos() == at
                        ? "the other run has it at the same instant, as event " + event.number()
                        : String.format(
                                Locale.ROOT,
                                "the other run has it %.6fms %s, as event %d",
                                Math.abs(event.atNanos() - at) / 1e6,
                                event.atNanos() > at ? "later" : "earlier",
                                event.number()))
                .orElse(
                        other.events().isEmpty()
                                ? "the other run has none such, as it has ended"
                                : "the other run has none such soon");
    }

    /** What the scenarios have not in common; none when they are the same. */
    public static List<String> ofScenarios(List<TextDifference.Line> differing) {
        List<String> lines = new ArrayList<>();
        if (differing.isEmpty()) {
            return lines;
        }
        lines.add("");
        lines.add("the scenarios differ");
        differing.stream()
                .limit(LINES_MAX)
                .forEach(line -> lines.add((line.isFirst() ? "  - " : "  + ") + line.text()));
        if (differing.size() > LINES_MAX) {
            lines.add("  and " + (differing.size() - LINES_MAX) + " lines more");
        }
        return lines;
    }
}
