package io.biplane.report.page;

import io.biplane.report.outline.Durations;
import io.biplane.report.picture.TimeAxis;
import io.biplane.report.sequence.TrackOverview;
import io.biplane.report.sequence.TrackPicture;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.files.WholeFile;

import java.io.IOException;
import java.nio.file.Path;

/**
 * {@code timeline.html}: all clients' operations, first on one screen and then one by one; a
 * self-contained page without script.
 */
public final class TimelinePage implements ReportWriter {
    private static final String RULES = ".key svg{display:inline}.key span{white-space:nowrap}"
            + ".tracks{overflow:auto;max-height:85vh}.tracks svg{max-width:none}";

    @Override
    public String format() {
        return "timeline";
    }

    @Override
    public void write(RunResult result, Path folder) throws IOException {
        for (VariantResult variant : result.variants()) {
            String suffix = PictureFiles.suffix(result, variant);
            WholeFile.write(folder.resolve("timeline" + suffix + ".html"), page(result, variant));
        }
    }

    private static String page(RunResult result, VariantResult variant) {
        String label = variant.variant().label();
        String title =
                result.header().first().heading().title() + (label.isEmpty() ? "" : " · " + label);
        Html html = new Html().raw(PageStyle.begin(Svg.escape(title), Svg.escape(title), RULES));
        TrackOverview overview = new TrackOverview(variant);
        html.element(
                "p",
                "",
                overview.outage().map(TimelinePage::words).orElse("The run had no outage.")
                        + " Each row is a client, and each bar an operation.");
        html.fittedChart(new TimeAxis(variant.trace().endedAtNanos()), overview::draw);
        html.raw("<p class=\"key\">" + key("#6db6fe", "ok")
                + key("#ffaa26", "▲ unknown: may have happened")
                + key("#feb5da", "◆ failed: certainly did not happen")
                + key("#e5e8eb", "a step of the timeline") + "</p>\n");
        overview.outage()
                .filter(outage -> !outage.chain().isEmpty())
                .ifPresent(outage ->
                        html.element("p", "", "Why: " + Cause.words(outage.chain()) + "."));
        html.raw("<details><summary>Single operations with their values</summary>\n");
        html.element(
                "p",
                "",
                "Each column is a client, and time runs downwards. A box lasts from the request to"
                        + " the answer; point at it for details. Only the moments around steps and"
                        + " around failed or slow operations are drawn. history.jsonl has every"
                        + " operation.");
        html.raw("<div class=\"tracks\">").raw(TrackPicture.draw(variant));
        return html.raw("</div></details>\n</main></body></html>\n").toString();
    }

    private static String words(Outage outage) {
        return "The longest outage: " + outage.load() + " had no answer for "
                + Durations.rounded(outage.untilNanos() - outage.fromNanos()) + ", from "
                + Durations.seconds(outage.fromNanos()) + " to "
                + Durations.seconds(outage.untilNanos()) + ".";
    }

    private static String key(String colour, String words) {
        return "<span><svg width=\"14\" height=\"14\"><rect width=\"14\" height=\"14\" fill=\""
                + colour + "\"/></svg> " + words + "</span> &nbsp; ";
    }
}
