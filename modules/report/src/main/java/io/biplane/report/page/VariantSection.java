package io.biplane.report.page;

import io.biplane.report.picture.CloseUpPicture;
import io.biplane.report.picture.LanePicture;
import io.biplane.report.picture.LatencyPicture;
import io.biplane.report.picture.PathPicture;
import io.biplane.report.picture.RatePicture;
import io.biplane.report.picture.RawLatencyPicture;
import io.biplane.report.picture.SeriesPicture;
import io.biplane.report.picture.TenantSharePicture;
import io.biplane.report.picture.TimeAxis;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.result.Lane;

import java.util.List;
import java.util.stream.Collectors;

/** The pictures of one variant, over one axis of time. */
final class VariantSection {
    private final RunResult result;
    private final VariantResult variant;
    private final TimeAxis axis;
    private final Html html;

    private VariantSection(RunResult result, VariantResult variant, Html html) {
        this.result = result;
        this.variant = variant;
        this.axis = new TimeAxis(variant.trace().endedAtNanos());
        this.html = html;
    }

    static void write(RunResult result, VariantResult variant, Html html) {
        new VariantSection(result, variant, html).write();
    }

    /** Where the page's links find it. */
    static String id(VariantResult variant) {
        return variant.variant().label().isEmpty()
                ? "pictures"
                : "pictures-" + variant.variant().label();
    }

    private void write() {
        List<VariantResult> all = result.variants();
        String label = variant.variant().label();
        html.heading(id(variant), label.isEmpty() ? "Pictures" : label);
        if (all.size() > 1) {
            html.raw("<h3>Latency</h3>\n")
                    .fittedChart(axis, fitted -> LatencyPicture.draw(variant, all, fitted));
        }
        html.folded("Latency of each operation", RawLatencyPicture.draw(variant, all, axis));
        html.folded("Throughput", RatePicture.draw(variant, all, axis));
        html.raw("<h3>Steps and causes of latency</h3>\n");
        html.chart(SeriesPicture.draw(variant, axis));
        buggified();
        slowest();
        lanes(Lane.Kind.NODE, "Nodes");
        lanes(Lane.Kind.LIVENESS, "Node liveness");
        lanes(Lane.Kind.LEASE, "Leaseholders");
        lanes(Lane.Kind.LEADER, "Raft leaders");
        lanes(Lane.Kind.DESCRIPTOR_LEASE, "Descriptor leases that schema changes wait for");
        UseTable.write(variant, html);
        tenantShares();
        lanes(Lane.Kind.DISK, "Disks");
        lanes(Lane.Kind.PROCESSOR, "Processors");
        lanes(Lane.Kind.CONNECTIONS, "Client sessions per node");
        lanes(Lane.Kind.BACKEND, "Nodes that the load balancer has marked down");
        List<String> closeUps = CloseUpPicture.drawAll(variant);
        if (!closeUps.isEmpty()) {
            html.raw("<h3>Close up</h3>\n");
            closeUps.forEach(html::chart);
        }
    }

    private void tenantShares() {
        TenantSharePicture shares = new TenantSharePicture(variant, axis);
        if (shares.isEmpty()) {
            return;
        }
        html.raw("<h3>CPU share per virtual cluster</h3>\n");
        html.chart(shares.drawCpu());
        html.raw("<h3>Queueing time per virtual cluster</h3>\n");
        html.chart(shares.drawQueueing());
        html.raw("<p>The mean wait of a SQL task or KV batch for a core, admission control or the"
                + " rate limiter.</p>\n");
    }

    /** Titles and causes are text of the page, which wraps at any width. */
    private void slowest() {
        List<Explained> slowest = PathPicture.slowest(variant);
        if (!slowest.isEmpty()) {
            html.raw("<h3>Slowest operations</h3>\n");
        }
        for (Explained one : slowest) {
            html.element("b", "", PathPicture.title(one))
                    .fittedChart(axis, fitted -> PathPicture.draw(one, fitted.width()));
            String why = one.chain().isEmpty() ? "" : " Why: " + Cause.words(one.chain()) + ".";
            html.element(
                            "p",
                            " class=\"why\"",
                            "Longest part: " + PathPicture.mostly(one.path()) + "." + why)
                    .raw("\n");
        }
    }

    /** They are no steps, and explain what no step does. */
    private void buggified() {
        String points = variant.course().buggified().entrySet().stream()
                .map(point -> point.getKey() + " " + point.getValue())
                .collect(Collectors.joining(", "));
        if (!points.isEmpty()) {
            html.element("p", "", "How often each buggify point fired: " + points + ".")
                    .raw("\n");
        }
    }

    private void lanes(Lane.Kind kind, String title) {
        List<Lane> all = variant.course().lanes().stream()
                .filter(lane -> lane.kind() == kind)
                .toList();
        List<Lane> eventful = all.stream()
                .filter(lane -> LanePicture.isEventful(lane, axis.endNanos()))
                .toList();
        if (all.isEmpty()) {
            return;
        }
        List<Lane> still = all.stream().filter(lane -> !eventful.contains(lane)).toList();
        html.element("h3", "", title).raw("\n");
        if (!eventful.isEmpty()) {
            html.chart(LanePicture.draw(title, eventful, variant, axis));
        }
        if (!still.isEmpty()) {
            html.folded(
                    still.size() + (eventful.isEmpty() ? "" : " more") + ", nothing changed",
                    LanePicture.draw(title, still, variant, axis));
        }
    }
}
