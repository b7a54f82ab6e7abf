package io.biplane.report.picture;

import io.biplane.report.outline.ClientFigures;
import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.OperationTotal;

import java.util.List;
import java.util.stream.Stream;

/**
 * Panels one below the other, one for each virtual cluster, load and operation, over one axis of
 * time.
 */
abstract class OperationPanels {
    /** Height of a panel's scale. */
    static final double PANEL = 110;
    /** Height of the strip below it, for what has no latency: errors, time without an answer. */
    private static final double STRIP = 32;

    private static final double GAP = 16;
    private static final double LEGEND = 24;

    /** Height of each further row of the legend. */
    static final double LEGEND_ROW = 18;

    final VariantResult variant;
    final TimeAxis axis;
    final Svg svg = new Svg();

    OperationPanels(VariantResult variant, TimeAxis axis) {
        this.variant = variant;
        this.axis = axis;
    }

    /** Draws what one operation came to, into the panel that begins at {@code top}. */
    abstract void panel(OperationTotal operation, double top);

    /** Draws signs and their words, from the left. */
    abstract void legend(double x, double y);

    /** Where the legend begins. */
    final double legendLeft() {
        return axis.isNarrow() ? 8 : axis.left();
    }

    int legendRows() {
        return 1;
    }

    /** What gets a panel. */
    List<OperationTotal> operations() {
        return variant.traffic().operations();
    }

    /** Whether panels have a strip below their scale. */
    boolean hasStrip() {
        return false;
    }

    /** Shades the warm-up in a panel whose curves leave it out. */
    final void warmUp(double top) {
        long nanos = ClientFigures.warmUpNanos(variant);
        if (nanos > 0) {
            svg.rect(
                    axis.left(),
                    top,
                    axis.x(nanos) - axis.left(),
                    PANEL,
                    "fill=\"#f7c948\" fill-opacity=\"0.3\"",
                    "warm-up, left out of the curves, until " + TimeAxis.seconds(nanos));
        }
    }

    /** The virtual clusters that served a load, in order of time. */
    private List<String> servers(OperationTotal operation) {
        return Stream.concat(
                        Stream.of(operation),
                        variant.traffic().phases().stream()
                                .flatMap(phase -> phase.operations().stream()))
                .filter(total -> total.load().equals(operation.load()))
                .map(OperationTotal::virtualCluster)
                .distinct()
                .limit(2)
                .toList();
    }

    /** Words below the panel's name. */
    String unit() {
        return "";
    }

    /** The whole picture. */
    final String drawPanels(String title) {
        legend(legendLeft(), 15);
        double legend = LEGEND + (legendRows() - 1) * LEGEND_ROW;
        double top = legend + axis.bandLabels(svg, variant.course().faults(), legend);
        if (operations().isEmpty()) {
            svg.label(axis.left(), top + 20, "no operation ended", Lettering.PALE);
            top += PANEL / 2;
        }
        for (OperationTotal operation : operations()) {
            double bottom = top + PANEL + (hasStrip() ? STRIP : 0);
            axis.grid(svg, top, bottom);
            axis.bands(svg, variant.course().faults(), top, bottom);
            double width = axis.left() - 56;
            double y = top + 12;
            String whole = operation.load() + " " + operation.operation();
            if (Lettering.BOLD.widthInAnyFont(whole) <= width) {
                name(y, whole, width, Lettering.BOLD);
            } else {
                name(y, operation.load(), width, Lettering.BOLD);
                y += 16;
                name(y, operation.operation(), width, Lettering.BOLD);
            }
            for (String server : servers(operation)) {
                y += 16;
                name(y, server, width, Lettering.PALE);
            }
            name(y + 16, unit(), width, Lettering.PALE);
            panel(operation, top);
            top = bottom + GAP;
        }
        axis.draw(svg, top - GAP + 2);
        return svg.finish(axis.width(), top + 14, title);
    }

    private void name(double y, String words, double width, Lettering lettering) {
        if (!words.isEmpty()) {
            svg.label(8, y, Svg.cut(words, width, lettering), lettering);
        }
    }
}
