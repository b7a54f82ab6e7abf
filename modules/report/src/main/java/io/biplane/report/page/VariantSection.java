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
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The folded details of one variant. Its charts share one axis of time. */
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

    private void write() {
        String label = variant.variant().label();
        if (label.isEmpty()) {
            folds();
        } else {
            html.folded(label, this::folds);
        }
    }

    private void folds() {
        List<Explained> slowest = PathPicture.slowest(variant);
        if (!slowest.isEmpty()) {
            html.folded(
                    "Slowest operations, one per phase and load",
                    () -> slowest.forEach(this::path));
        }
        if (!variant.traffic().operations().isEmpty()) {
            html.folded("Latency and throughput", this::traffic);
        }
        if (!variant.course().faults().isEmpty()
                || variant.course().series().stream().anyMatch(series -> series.total() > 0)) {
            html.folded("Steps and causes of latency", this::causes);
        }
        html.folded("Nodes, ranges and resources", this::internals);
        buggified();
    }

    private void traffic() {
        List<VariantResult> all = result.variants();
        if (all.size() > 1) {
            html.raw("<h3>Latency</h3>\n")
                    .fittedChart(axis, fitted -> LatencyPicture.draw(variant, all, fitted));
        }
        html.raw("<h3>Latency of each operation</h3>\n");
        html.chart(RawLatencyPicture.draw(variant, all, axis));
        html.raw("<h3>Throughput</h3>\n").chart(RatePicture.draw(variant, all, axis));
    }

    private void causes() {
        html.chart(SeriesPicture.draw(variant, axis));
        List<String> closeUps = CloseUpPicture.drawAll(variant);
        if (!closeUps.isEmpty()) {
            html.raw("<h3>Close up</h3>\n");
            closeUps.forEach(html::chart);
        }
    }

    private void internals() {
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
    private void path(Explained one) {
        html.element("b", "", PathPicture.title(one))
                .fittedChart(axis, fitted -> PathPicture.draw(one, fitted.width()));
        String why = one.chain().isEmpty() ? "" : " Why: " + Cause.words(one.chain()) + ".";
        String text = "Longest part: " + PathPicture.mostly(one.path()) + "." + why;
        html.element("p", " class=\"why\"", text).raw("\n");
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
            html.element("p", " class=\"meta\"", "Unchanged: " + unchanged(still) + ".");
        }
    }

    /** Such as {@code n1, n2: LIVE; n4: DOWN}. A chart would have only full bars. */
    private static String unchanged(List<Lane> lanes) {
        return lanes.stream()
                .collect(Collectors.groupingBy(
                        lane -> lane.segments().getFirst().value(),
                        TreeMap::new,
                        Collectors.mapping(Lane::subject, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(same -> same.getValue() + ": " + same.getKey())
                .collect(Collectors.joining("; "));
    }
}
