package io.biplane.report.picture;

import io.biplane.report.outline.ClientFigures;
import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Silences.Silence;
import io.biplane.testbed.result.LatencySummary;
import io.biplane.testbed.result.OperationTotal;

import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * Latency quantiles of what was due in each second, one panel an operation, logarithmic, with the
 * timeline's steps as bands. Below each panel: errors as pink diamonds, stretches without any
 * answer as labelled boxes.
 */
public final class LatencyPicture extends OperationPanels {
    private static final double[] PERCENTS = {50, 95, 99, 100};
    private static final String[] NAMES = {"p50", "p95", "p99", "max"};
    /** Told apart by width and dashes as well as by colour. */
    private static final String[] CURVES = {
        "stroke=\"#0c2340\" stroke-width=\"1.5\"",
        "stroke=\"#47a3f3\" stroke-width=\"1.2\"",
        "stroke=\"#0967d2\" stroke-width=\"2.4\"",
        "stroke=\"#d9730d\" stroke-width=\"1.2\" stroke-dasharray=\"2 2\""
    };

    private final LogScale scale;
    private final boolean hasTrouble;

    /** Whether a panel has the operations of one region's clients, and not those of one kind. */
    private final boolean isByRegion;

    private LatencyPicture(
            VariantResult variant,
            List<VariantResult> compared,
            TimeAxis axis,
            boolean isByRegion) {
        super(variant, axis);
        this.isByRegion = isByRegion;
        this.scale = LogScale.ofLatencies(compared, PANEL);
        this.hasTrouble = operations().stream()
                .anyMatch(operation -> operation.errors() > 0
                        || !ClientOutages.of(variant, samplesOf(operation)).isEmpty());
    }

    /**
     * Draws one variant.
     *
     * @param compared all variants, which share one scale
     */
    public static String draw(VariantResult variant, List<VariantResult> compared, TimeAxis axis) {
        return new LatencyPicture(variant, compared, axis, false)
                .drawPanels("Latency quantiles over virtual time");
    }

    /** The same with a panel per load and region of its clients. */
    public static String drawRegions(
            VariantResult variant, List<VariantResult> compared, TimeAxis axis) {
        return new LatencyPicture(variant, compared, axis, true)
                .drawPanels("Latency per client region over virtual time");
    }

    /** A region's panel has the region's name in place of an operation's, and its load's errors. */
    @Override
    List<OperationTotal> operations() {
        if (!isByRegion) {
            return super.operations();
        }
        return variant.traffic().phases().stream()
                .limit(1)
                .flatMap(phase -> phase.regions().stream())
                .filter(one -> one.total().operation().isEmpty())
                .map(one -> new OperationTotal(
                        one.total().virtualCluster(),
                        one.total().load(),
                        one.region(),
                        0,
                        ClientFigures.of(variant, one.total().load()).errors(),
                        0,
                        0,
                        LatencySummary.NONE,
                        LatencySummary.NONE))
                .toList();
    }

    private Predicate<RawSample> samplesOf(OperationTotal panel) {
        return sample -> sample.load().equals(panel.load())
                && panel.operation().equals(isByRegion ? sample.region() : sample.operation());
    }

    @Override
    boolean hasStrip() {
        return hasTrouble;
    }

    @Override
    void panel(OperationTotal operation, double top) {
        warmUp(top);
        scale.draw(svg, axis.left(), axis.right(), top);
        List<FeltSeconds.Second> seconds = FeltSeconds.of(variant, samplesOf(operation));
        for (int i = PERCENTS.length - 1; i >= 0; i--) {
            String points = FeltSeconds.curve(seconds, PERCENTS[i], axis, scale, top);
            if (!points.isEmpty()) {
                svg.path(points, "fill=\"none\" " + CURVES[i], "");
            }
        }
        double strip = top + PANEL + 4;
        // Labels go where there is room, so the longest comes first.
        ClientOutages.of(variant, samplesOf(operation)).stream()
                .sorted(Comparator.comparingLong(Silence::nanos).reversed())
                .forEach(silence -> silence(silence, strip));
        for (FeltSeconds.Second second : seconds) {
            if (second.errors() > 0) {
                svg.path(
                        Svg.diamond(axis.x(second.middleNanos()), strip + 6.5),
                        "fill=\"" + Dots.FAIL + "\"",
                        second.errors() + " errors of what was due in the second from "
                                + TimeAxis.seconds(second.fromNanos()));
            }
        }
    }

    @Override
    void legend(double xOfFirst, double y) {
        double x = xOfFirst;
        for (int i = 0; i < NAMES.length; i++) {
            svg.line(x, y - 4, x + 18, y - 4, CURVES[i]);
            svg.label(x + 22, y, NAMES[i], Lettering.PLAIN);
            x += 60;
        }
        if (hasTrouble) {
            svg.path(Svg.diamond(x + 6, y - 4), "fill=\"" + Dots.FAIL + "\"", "");
            svg.label(x + 16, y, "errors", Lettering.PLAIN);
        }
        if (!axis.isNarrow()) {
            svg.label(
                    axis.right(),
                    y,
                    "latency of the operations due in each second",
                    Lettering.PALE.ending());
        }
    }

    private void silence(Silence silence, double y) {
        double from = axis.x(silence.fromNanos());
        double width = axis.x(silence.untilNanos()) - from;
        svg.rect(
                from,
                y,
                width,
                13,
                "fill=\"#fff5f9\" stroke=\"" + Dots.FAIL + "\" stroke-width=\"0.8\"",
                ClientOutages.words(silence) + ", from " + TimeAxis.seconds(silence.fromNanos()));
        Lettering lettering = Lettering.SMALL.in("#a30664").onLines();
        String words = ClientOutages.words(silence);
        // In a row of its own: error marks stand in the box and on both sides of it.
        if (from + lettering.widthInAnyFont(words) <= axis.right()) {
            svg.labelWhereFree(from, y + 24, words, lettering);
        } else {
            svg.labelWhereFree(axis.right(), y + 24, words, lettering.ending());
        }
    }
}
