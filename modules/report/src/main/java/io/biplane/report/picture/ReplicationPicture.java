package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.metrics.Metric;
import io.biplane.testbed.metrics.Scrape;

import org.jspecify.annotations.NullMarked;

import java.util.TreeMap;
import java.util.stream.Collectors;

/** The number of under-replicated ranges over time, from the nodes' metrics. */
@NullMarked
public final class ReplicationPicture {
    private static final double PANEL = 140;

    private ReplicationPicture() {}

    public static String draw(VariantResult variant, TimeAxis axis) {
        TreeMap<Long, Long> counts = new TreeMap<>();
        for (Scrape scrape : variant.details().scrapes()) {
            scrape.metrics().samples().stream()
                    .filter(sample -> sample.metric() == Metric.RANGES_UNDERREPLICATED)
                    .forEach(sample -> counts.merge(scrape.atNanos(), sample.value(), Long::sum));
        }
        long highest = RatePicture.roundUp(counts.values().stream().reduce(1L, Math::max));
        Svg svg = new Svg();
        double top = 6 + axis.bandLabels(svg, variant.course().faults(), 2);
        axis.grid(svg, top, top + PANEL);
        axis.bands(svg, variant.course().faults(), top, top + PANEL);
        svg.label(8, top + 24, "under-replicated", Lettering.BOLD);
        svg.label(8, top + 38, "ranges", Lettering.BOLD);
        for (double share : new double[] {0, 0.5, 1}) {
            double y = top + PANEL - share * PANEL;
            svg.line(axis.left(), y, axis.right(), y, "stroke=\"#d9e2ec\"");
            svg.label(
                    axis.left() - 6, y + 4, Svg.number(share * highest), Lettering.SMALL.ending());
        }
        String points = counts.entrySet().stream()
                .map(count -> Svg.number(axis.x(count.getKey())) + " "
                        + Svg.number(top + PANEL - PANEL * count.getValue() / highest))
                .collect(Collectors.joining("L"));
        if (!points.isEmpty()) {
            svg.path(
                    "M" + points,
                    "fill=\"none\" stroke=\"#0552b5\" stroke-width=\"1.5\"",
                    "ranges_underreplicated");
        }
        axis.draw(svg, top + PANEL + 2);
        return svg.finish(
                axis.width(), top + PANEL + 26, "Under-replicated ranges over virtual time");
    }
}
