package io.biplane.report.page;

import io.biplane.report.outline.ClientFigures;
import io.biplane.report.outline.Durations;
import io.biplane.report.picture.TimeAxis;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Silences.Silence;

import java.util.Optional;

/** The run in a few figures: a row for each load of each variant. */
final class Glance {
    private final Html html;

    private Glance(Html html) {
        this.html = html;
    }

    static void write(RunResult result, Html html) {
        boolean isCompared = result.variants().size() > 1;
        html.raw("<div class=\"wide\"><table cellpadding=\"4\"><tr>");
        html.raw(isCompared ? "<th></th>" : "");
        html.raw("<th>load</th><th class=\"n\">ok</th><th class=\"n\">errors</th>");
        html.raw("<th class=\"n\">longest gap in answers</th>");
        html.raw("<th class=\"n\">max latency</th></tr>\n");
        for (VariantResult variant : result.variants()) {
            variant.traffic().operations().stream()
                    .map(total -> total.load())
                    .distinct()
                    .forEach(load -> new Glance(html).row(variant, load, isCompared));
        }
        html.raw("</table></div>\n");
        long warmUpNanos = result.variants().stream()
                .mapToLong(ClientFigures::warmUpNanos)
                .max()
                .orElse(0);
        if (warmUpNanos > 0) {
            html.element(
                    "p",
                    " class=\"meta\"",
                    "The times leave out the warm-up (the first " + Durations.rounded(warmUpNanos)
                            + ").");
        }
    }

    private void row(VariantResult variant, String load, boolean isCompared) {
        ClientFigures figures = ClientFigures.of(variant, load);
        long ok = figures.ok();
        long errors = figures.errors();
        html.raw("<tr>");
        if (isCompared) {
            html.element("td", "", variant.variant().label());
        }
        html.element("td", "", load);
        html.element("td", " class=\"n\"", String.valueOf(ok));
        html.element("td", errors > 0 ? " class=\"n errors\"" : " class=\"n\"", errors + "");
        Optional<Silence> longest = figures.longestSilence();
        moment(
                longest.map(Silence::nanos).orElse(0L),
                longest.map(Silence::fromNanos).orElse(0L));
        Optional<RawSample> slowest = figures.slowest();
        moment(
                slowest.map(RawSample::responseNanos).orElse(0L),
                slowest.map(RawSample::dueAtNanos).orElse(0L));
        html.raw("</tr>\n");
    }

    private void moment(long nanos, long atNanos) {
        html.raw("<td class=\"n\">").words(nanos == 0 ? "–" : Story.length(nanos));
        if (nanos > 0) {
            html.element("span", " class=\"for-wide\"", " at " + TimeAxis.seconds(atNanos));
        }
        html.raw("</td>");
    }
}
