package io.biplane.report.page;

import io.biplane.report.picture.ClientOutages;
import io.biplane.report.picture.TimeAxis;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Silences.Silence;

import java.util.Comparator;
import java.util.List;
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
        html.raw("<th>load</th><th class=\"n\">answered</th><th class=\"n\">errors</th>");
        html.raw("<th class=\"n\">longest without an answer</th>");
        html.raw("<th class=\"n\">slowest answer</th></tr>\n");
        for (VariantResult variant : result.variants()) {
            variant.traffic().operations().stream()
                    .map(total -> total.load())
                    .distinct()
                    .forEach(load -> new Glance(html).row(variant, load, isCompared));
        }
        html.raw("</table></div>\n");
    }

    private void row(VariantResult variant, String load, boolean isCompared) {
        List<RawSample> samples = variant.details().operations().stream()
                .filter(sample -> sample.load().equals(load)
                        && sample.dueAtNanos() < variant.trace().endedAtNanos())
                .toList();
        long ok = samples.stream()
                .filter(sample -> sample.ending() == RawSample.Ending.OK)
                .count();
        long errors = samples.size() - ok;
        html.raw("<tr>");
        if (isCompared) {
            html.element("td", "", variant.variant().label());
        }
        html.element("td", "", load);
        html.element("td", " class=\"n\"", String.valueOf(ok));
        html.element("td", errors > 0 ? " class=\"n errors\"" : " class=\"n\"", errors + "");
        Optional<Silence> longest = ClientOutages.longest(variant, load);
        moment(
                longest.map(Silence::nanos).orElse(0L),
                longest.map(Silence::fromNanos).orElse(0L));
        Optional<RawSample> slowest = samples.stream()
                .filter(sample -> sample.ending() == RawSample.Ending.OK)
                .max(Comparator.comparingLong(RawSample::responseNanos));
        moment(
                slowest.map(RawSample::responseNanos).orElse(0L),
                slowest.map(RawSample::dueAtNanos).orElse(0L));
        html.raw("</tr>\n");
    }

    private void moment(long nanos, long atNanos) {
        String words = nanos == 0 ? "–" : Story.length(nanos) + " at " + TimeAxis.seconds(atNanos);
        html.element("td", " class=\"n\"", words);
    }
}
