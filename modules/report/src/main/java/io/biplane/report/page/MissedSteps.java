package io.biplane.report.page;

import io.biplane.report.picture.TimeAxis;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.VariantResult;

import java.util.List;

/** Steps of the timeline that did not happen as written, a row each; nothing when all did. */
final class MissedSteps {
    private MissedSteps() {}

    static void write(RunResult result, Html html) {
        for (VariantResult variant : result.variants()) {
            List<StepOutcome> missed = variant.findings().steps().stream()
                    .filter(step -> !step.isAsWritten())
                    .toList();
            if (!missed.isEmpty()) {
                String label = variant.variant().label();
                html.element(
                        "h3",
                        "",
                        "Steps that did not happen as written"
                                + (label.isEmpty() ? "" : ", " + label));
                html.raw("\n<div class=\"wide\"><table cellpadding=\"4\">");
                html.raw("<tr><th>step</th><th></th><th>why</th><th>at</th></tr>\n");
                missed.forEach(step -> row(step, html));
                html.raw("</table></div>\n");
            }
        }
    }

    private static void row(StepOutcome step, Html html) {
        html.raw("<tr>").element("td", "", step.step());
        html.element("td", "", step.ending().words());
        html.element("td", "", step.detail());
        html.element(
                "td",
                " class=\"n\"",
                step.atNanos().isPresent() ? TimeAxis.seconds(step.atNanos().getAsLong()) : "");
        html.raw("</tr>\n");
    }
}
