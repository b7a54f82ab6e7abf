package io.biplane.report.page;

import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.Series;

import java.util.LinkedHashMap;
import java.util.Map;

/** The page's words, explained once; and what identifies the run. */
final class Reading {
    private Reading() {}

    static void write(RunResult result, Html html) {
        html.heading("reading", "Terms");
        html.folded("How to read this page", () -> terms(result, html));
        html.raw("<p class=\"meta\">seed ");
        html.words(String.valueOf(result.header().first().seed())).raw(" · build ");
        html.words(result.header().buildId());
        for (VariantResult variant : result.variants()) {
            html.raw(" · digest ").words(variant.trace().digest());
        }
        html.raw("</p>\n");
    }

    private static void terms(RunResult result, Html html) {
        html.raw("<dl>\n");
        word(
                html,
                "Time",
                "Virtual seconds since the loads began. The same build, scenario and seed"
                        + " produce this page again, byte for byte.");
        word(
                html,
                "Latency",
                "Measured from the time an operation was due, and charted at that time. It"
                        + " includes waiting for a connection and for earlier operations, so an outage"
                        + " shows as high latency while it lasts. Scales are logarithmic.");
        word(
                html,
                "ok, unknown, failed",
                "A failed operation certainly had no effect. An unknown one may have had an"
                        + " effect, but its client got no confirmation. Both count as errors.");
        word(html, "span", "A query of a kv load that scans its whole table.");
        word(
                html,
                "Grey bands",
                "A band covers a step of the timeline, and a dashed line marks its start.");
        word(
                html,
                "Range, leaseholder, Raft leader",
                "A range is a piece of the data with replicas on several nodes. Its"
                        + " leaseholder is the one replica that may serve it, and its Raft leader"
                        + " orders its writes. main.kv/3 is the third range of table kv in virtual"
                        + " cluster main, and main.system holds that cluster's catalog. tenant.5 is"
                        + " reserved for a future virtual cluster.");
        word(
                html,
                "Virtual cluster",
                "A data plane with its own SQL server on each node, on top of the shared control plane.");
        word(
                html,
                "✓ ✗ ?",
                "Passed, failed, undecided. An expectation is undecided if nothing was"
                        + " measured or the measurements do not settle it.");
        Map<String, String> causes = new LinkedHashMap<>();
        for (VariantResult variant : result.variants()) {
            for (Series series : variant.course().series()) {
                causes.put(series.title(), series.explanation());
            }
        }
        causes.forEach((title, explanation) -> word(html, title, explanation));
        html.raw("</dl>\n");
    }

    private static void word(Html html, String word, String explanation) {
        html.element("dt", "", word).element("dd", "", explanation).raw("\n");
    }
}
