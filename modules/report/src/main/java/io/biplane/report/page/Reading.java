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
        html.heading("reading", "How to read this page").raw("<dl>\n");
        word(
                html,
                "Time",
                "Virtual: seconds in the simulated world, from when the loads begin. The same build, "
                        + "scenario and seed give this page again, byte for byte.");
        word(
                html,
                "Latency",
                "Counts from the moment an operation was due, so waiting for a connection or behind a "
                        + "backlog is in it, and it belongs to that moment: an outage is high while it "
                        + "lasts. Scales are logarithmic: the same distance is the same factor.");
        word(
                html,
                "ok, unknown, failed",
                "An operation that failed certainly did not happen; one that is unknown may have "
                        + "happened, its client was not told. Both are errors.");
        word(
                html,
                "Grey bands",
                "Last as long as a step of the timeline; a dashed line is where it begins.");
        word(
                html,
                "Range, leaseholder, Raft leader",
                "A range is a piece of the data with replicas on several nodes; its leaseholder is the one "
                        + "replica that may serve it; its Raft leader orders its writes. main.kv/3 is the "
                        + "third range of table kv of virtual cluster main, main.system holds its catalog; tenant.5 is "
                        + "kept for a virtual cluster that there is not yet.");
        word(
                html,
                "Virtual cluster",
                "A data plane with SQL servers of its own on each node, above the shared control plane.");
        word(
                html,
                "✓ ✗ ?",
                "Held, broken, could not be decided: nothing was measured, or what was does not settle it.");
        Map<String, String> causes = new LinkedHashMap<>();
        for (VariantResult variant : result.variants()) {
            for (Series series : variant.course().series()) {
                causes.put(series.title(), series.explanation());
            }
        }
        causes.forEach((title, explanation) -> word(html, title, explanation));
        html.raw("</dl>\n<p class=\"meta\">seed ");
        html.words(String.valueOf(result.header().first().seed())).raw(" · build ");
        html.words(result.header().buildId());
        for (VariantResult variant : result.variants()) {
            html.raw(" · digest ").words(variant.trace().digest());
        }
        html.raw("</p>\n");
    }

    private static void word(Html html, String word, String explanation) {
        html.element("dt", "", word).element("dd", "", explanation).raw("\n");
    }
}
