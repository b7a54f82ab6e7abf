package io.biplane.report.page;

import io.biplane.report.picture.TimeAxis;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.history.HistoryEvent;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The operations that violate a check, in the order in which they were invoked. */
@NullMarked
final class WitnessTable {
    /** An anomaly of more operations is read in the history file. */
    private static final int ROWS_MAX = 20;

    /** A read of a whole table can return megabytes. */
    private static final int VALUE_CHARACTERS_MAX = 160;

    private final List<HistoryEvent> history;
    private final Html html;

    private WitnessTable(List<HistoryEvent> history, Html html) {
        this.history = history;
        this.html = html;
    }

    /** Writes nothing if the check names no operations. */
    static void write(VariantResult variant, CheckResult check, Html html) {
        WitnessTable table = new WitnessTable(variant.details().history(), html);
        List<Integer> invocations = check.witnesses().stream()
                .map(table::invocationOf)
                .distinct()
                .sorted()
                .toList();
        if (invocations.isEmpty()) {
            return;
        }
        html.raw("<div class=\"wide\"><table class=\"witness\" cellpadding=\"4\">");
        html.raw("<tr><th>offending operation</th><th>outcome</th><th class=\"n\">invoked</th>");
        html.raw("<th class=\"n\">completed</th><th>client</th>");
        html.raw("<th class=\"n\">line of history.jsonl</th></tr>\n");
        invocations.stream().limit(ROWS_MAX).forEach(table::row);
        html.raw("</table></div>\n");
        if (invocations.size() > ROWS_MAX) {
            html.element(
                    "p",
                    "",
                    "The violation involves " + (invocations.size() - ROWS_MAX)
                            + " more operations.");
        }
    }

    /** A checker may name either end of an operation. */
    private int invocationOf(int index) {
        long process = history.get(index).process();
        return IntStream.iterate(index, i -> i >= 0, i -> i - 1)
                .filter(i -> history.get(i).process() == process
                        && history.get(i).type() == HistoryEvent.Type.INVOKE)
                .findFirst()
                .orElse(index);
    }

    private void row(int index) {
        HistoryEvent invoked = history.get(index);
        Optional<HistoryEvent> completed = history.subList(index + 1, history.size()).stream()
                .filter(event -> event.process() == invoked.process())
                .findFirst()
                .filter(event -> event.type() != HistoryEvent.Type.INVOKE);
        HistoryEvent last = completed.orElse(invoked);
        Object value = last.type() == HistoryEvent.Type.OK ? last.value() : invoked.value();
        html.raw("<tr><td>");
        html.element("code", "", shortened(invoked.f() + " " + value)).raw("</td>");
        html.element("td", "", outcome(last));
        html.element("td", " class=\"n\"", TimeAxis.seconds(invoked.atNanos()));
        html.element(
                "td",
                " class=\"n\"",
                completed.map(event -> TimeAxis.seconds(event.atNanos())).orElse("–"));
        html.element(
                "td",
                "",
                "process " + invoked.process()
                        + (last.node().isEmpty() ? "" : " on " + last.node()));
        html.element("td", " class=\"n\"", String.valueOf(index + 1)).raw("</tr>\n");
    }

    private static String outcome(HistoryEvent last) {
        return switch (last.type()) {
            case OK -> "ok";
            case FAIL -> "failed: " + last.error();
            case INFO -> "unknown: " + last.error();
            case INVOKE -> "no answer";
        };
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= VALUE_CHARACTERS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, VALUE_CHARACTERS_MAX)) + "…";
    }
}
