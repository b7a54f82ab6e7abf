package io.biplane.report.page;

import io.biplane.report.outline.Durations;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Series;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The worst that clients saw, for the report's first screen: the longest outage with its parts, or
 * else the slowest operation that a step caused.
 */
@NullMarked
final class Impact {
    /** With more variants than this, only the worst is described. */
    private static final int VARIANTS_MAX = 2;

    private static final List<String> COLOURS = List.of("#d9730d", "#0967d2", "#2f9e44", "#8719e0");

    private final RunResult result;
    private final Html html;

    private Impact(RunResult result, Html html) {
        this.result = result;
        this.html = html;
    }

    static void write(RunResult result, Html html) {
        Impact impact = new Impact(result, html);
        html.raw("<div class=\"answer\">");
        for (VariantResult variant : impact.described()) {
            longestOutage(variant)
                    .ifPresentOrElse(
                            outage -> impact.outage(variant, outage),
                            () -> spike(variant).ifPresent(one -> impact.spike(variant, one)));
        }
        impact.virtualization();
        html.raw("</div>\n");
    }

    private List<VariantResult> described() {
        return result.variants().size() <= VARIANTS_MAX
                ? result.variants()
                : result.variants().stream()
                        .max(Comparator.comparingLong(Impact::harmNanos))
                        .stream()
                        .toList();
    }

    private static long harmNanos(VariantResult variant) {
        return longestOutage(variant)
                .map(Impact::nanos)
                .or(() -> spike(variant).map(one -> one.path().operation().responseNanos()))
                .orElse(0L);
    }

    private static long nanos(Outage outage) {
        return outage.untilNanos() - outage.fromNanos();
    }

    private static Optional<Outage> longestOutage(VariantResult variant) {
        return variant.details().explanations().outages().stream()
                .max(Comparator.comparingLong(Impact::nanos));
    }

    private static Optional<Explained> spike(VariantResult variant) {
        return variant.details().explanations().slowest().stream()
                .filter(one ->
                        one.chain().stream().anyMatch(cause -> cause.kind() == Cause.Kind.STEP))
                .max(Comparator.comparingLong(one -> one.path().operation().responseNanos()));
    }

    private void outage(VariantResult variant, Outage outage) {
        int count = variant.details().explanations().outages().size();
        paragraph(
                variant,
                count == 1 ? "Outage" : "Longest of " + count + " outages",
                outage.load() + " had no answer" + outage.place() + " for "
                        + Durations.rounded(nanos(outage)) + " from "
                        + Durations.seconds(outage.fromNanos()),
                outage.chain());
        List<OutageParts.Part> parts = OutageParts.of(variant, outage);
        if (parts.isEmpty()) {
            return;
        }
        html.raw("<div class=\"parts\">");
        for (int i = 0; i < parts.size(); i++) {
            html.raw(String.format(
                    Locale.ROOT,
                    "<span style=\"flex:%.1f;background:%s\"></span>",
                    1000.0 * parts.get(i).nanos() / nanos(outage),
                    COLOURS.get(i)));
        }
        html.raw("</div><ul class=\"legend\">");
        for (int i = 0; i < parts.size(); i++) {
            html.raw("<li><span style=\"background:" + COLOURS.get(i) + "\"></span>");
            html.element("b", "", Durations.rounded(parts.get(i).nanos()));
            html.words(" " + parts.get(i).name()).raw("</li>");
        }
        html.raw("</ul>\n");
    }

    private void spike(VariantResult variant, Explained one) {
        RawSample operation = one.path().operation();
        paragraph(
                variant,
                "Spike",
                operation.load() + " " + operation.operation() + " took "
                        + Durations.rounded(operation.responseNanos()) + " at "
                        + Durations.seconds(operation.dueAtNanos()),
                one.chain());
    }

    private void paragraph(VariantResult variant, String title, String text, List<Cause> chain) {
        String label = variant.variant().label();
        html.raw("<p>").element("b", "", title + (label.isEmpty() ? "" : " with " + label) + ":");
        html.words(" " + text + (chain.isEmpty() ? "" : ". Why: " + Cause.words(chain)) + ".");
        html.raw("</p>\n");
    }

    /** The order of a drain is that of docs/virtual-clusters.md, under Draining. */
    private void virtualization() {
        boolean isCause = result.header().scenarios().stream()
                .filter(scenario -> scenario.clusters().stream().allMatch(ClusterSpec::virtualized))
                .flatMap(scenario -> result.variants().stream()
                        .filter(variant -> variant.variant().equals(scenario.variant())))
                .anyMatch(variant -> longestOutage(variant).isEmpty()
                        && spike(variant)
                                .filter(one -> one.chain().getFirst().kind() == Cause.Kind.FLOW)
                                .isPresent()
                        && drain(variant)
                                .filter(drain -> reruns(variant, drain) > 0)
                                .isPresent());
        if (!isCause) {
            return;
        }
        html.raw("<p><b>Virtualization:</b> a node drains the SQL servers of its virtual clusters");
        html.raw(" first, then the system's, and moves its leases last. Until then, distributed");
        html.words(" queries still send parts to it, and have to run again. The drain had ");
        html.words(described().stream()
                .flatMap(variant -> drain(variant).map(drain -> counted(variant, drain)).stream())
                .collect(Collectors.joining(", and ")));
        html.raw(".</p>\n");
    }

    private static Optional<FaultWindow> drain(VariantResult variant) {
        return variant.course().faults().stream()
                .filter(step -> step.action().verb().equals("drain"))
                .max(Comparator.comparingLong(step -> reruns(variant, step)));
    }

    private static String counted(VariantResult variant, FaultWindow drain) {
        long reruns = reruns(variant, drain);
        String label = variant.variant().label();
        return reruns
                + (reruns == 1 ? " rerun in " : " reruns in ")
                + Durations.rounded(
                        drain.endNanos(variant.trace().endedAtNanos()) - drain.fromNanos())
                + (label.isEmpty() ? "" : " with " + label);
    }

    private static long reruns(VariantResult variant, FaultWindow drain) {
        long untilNanos = drain.endNanos(variant.trace().endedAtNanos());
        return variant.course().series().stream()
                .filter(series -> series.name().equals("flow_reruns"))
                .flatMap(series -> series.points().stream()
                        .filter(point -> point.atNanos() > drain.fromNanos()
                                && point.atNanos() - series.bucketNanos() < untilNanos))
                .mapToLong(Series.Point::count)
                .sum();
    }
}
