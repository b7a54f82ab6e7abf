package io.biplane.report.page;

import io.biplane.report.outline.Durations;
import io.biplane.report.outline.Unmet;
import io.biplane.report.picture.TimeAxis;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.expect.Scope;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What the scenario expects and what was seen: a row an expectation, a column a variant. What is
 * broken comes first. The table is folded if everything passed.
 */
final class ExpectationTable {
    private final List<VariantResult> variants;
    /** By expectation as written; one entry a variant, null where it does not apply. */
    private final Map<String, Seen[]> rows = new LinkedHashMap<>();

    private record Seen(Outcome outcome, String words, OptionalLong atNanos, String window) {}

    private ExpectationTable(List<VariantResult> variants) {
        this.variants = variants;
    }

    static void write(RunResult result, Html html) {
        ExpectationTable table = new ExpectationTable(result.variants());
        for (int i = 0; i < result.variants().size(); i++) {
            table.read(result.variants().get(i), i);
        }
        if (table.rows.isEmpty()) {
            html.raw("<p>None was checked.</p>\n");
        } else if (table.rows.values().stream().anyMatch(ExpectationTable::isTrouble)) {
            table.write(html);
        } else {
            html.folded(Unmet.tally(result), () -> table.write(html));
        }
    }

    private void read(VariantResult variant, int column) {
        for (CheckResult check : variant.findings().checks()) {
            add(
                    check.name(),
                    column,
                    new Seen(check.outcome(), check.detail(), check.atNanos(), ""));
        }
        for (ThresholdResult threshold : variant.findings().thresholds()) {
            String text = threshold.threshold().text();
            boolean isNamed = threshold.step().isEmpty() || text.contains(threshold.step());
            add(
                    isNamed ? text : text + " (" + threshold.step() + ")",
                    column,
                    new Seen(
                            threshold.outcome(),
                            threshold.measured(),
                            threshold.atNanos(),
                            window(threshold)));
        }
    }

    /** The time that a threshold measures; empty if that is the whole run. */
    private static String window(ThresholdResult result) {
        if (result.untilNanos() <= result.fromNanos()) {
            return "";
        }
        String times = "measured from " + Durations.seconds(result.fromNanos()) + " to "
                + Durations.seconds(result.untilNanos());
        return switch (result.threshold().scope().window()) {
            case Scope.Whole _ -> "";
            case Scope.Within within ->
                times + ", which leaves out the step and the "
                        + Durations.rounded(within.limitNanos()) + " after it";
            default -> times;
        };
    }

    private void add(String expected, int column, Seen seen) {
        String key = expected;
        for (int i = 2; rows.containsKey(key) && rows.get(key)[column] != null; i++) {
            key = expected + " · " + i;
        }
        rows.computeIfAbsent(key, text -> new Seen[variants.size()])[column] = seen;
    }

    private void write(Html html) {
        html.raw("<div class=\"wide\"><table cellpadding=\"4\"><tr><th>expected</th>");
        for (VariantResult variant : variants) {
            String label = variant.variant().label();
            html.element("th", "", label.isEmpty() ? "seen" : label);
        }
        html.raw("</tr>\n");
        List<String> ordered = new ArrayList<>();
        rows.forEach((expected, seen) -> {
            if (isTrouble(seen)) {
                ordered.add(expected);
            }
        });
        rows.keySet().stream()
                .filter(expected -> !isTrouble(rows.get(expected)))
                .forEach(ordered::add);
        for (String expected : ordered) {
            html.raw("<tr>").element("td", "", expected);
            for (Seen seen : rows.get(expected)) {
                cell(seen, html);
            }
            html.raw("</tr>\n");
        }
        html.raw("</table></div>\n");
    }

    private static boolean isTrouble(Seen[] row) {
        for (Seen seen : row) {
            if (seen != null && seen.outcome() != Outcome.HELD) {
                return true;
            }
        }
        return false;
    }

    private static void cell(Seen seen, Html html) {
        if (seen == null) {
            html.raw("<td></td>");
            return;
        }
        String at = seen.outcome() == Outcome.BROKEN && seen.atNanos().isPresent()
                ? ", at " + TimeAxis.seconds(seen.atNanos().getAsLong())
                : "";
        String css = " class=\"" + seen.outcome().name().toLowerCase(Locale.ROOT) + "\"";
        html.raw("<td" + css + ">").words(sign(seen.outcome()) + " " + seen.words() + at);
        if (!seen.window().isEmpty()) {
            html.element("div", " class=\"meta\"", seen.window());
        }
        html.raw("</td>");
    }

    /** Sign of an outcome: ✓ held, ✗ broken, ? not decided. */
    static String sign(Outcome outcome) {
        return switch (outcome) {
            case HELD -> "✓";
            case BROKEN -> "✗";
            case UNKNOWN -> "?";
        };
    }
}
