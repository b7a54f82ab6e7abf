package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Series;

import java.util.Map;
import java.util.TreeMap;

/**
 * What the timeline did, one lane a step, and below it the counts that explain a spike, one strip a
 * cause.
 */
public final class SeriesPicture {
    private static final double LANE = 18;
    private static final double STRIP = 34;
    /** Width of a column of counts. */
    private static final long COLUMN_NANOS = 500_000_000L;

    private final Svg svg = new Svg();
    private final VariantResult variant;
    private final TimeAxis axis;

    private SeriesPicture(VariantResult variant, TimeAxis axis) {
        this.variant = variant;
        this.axis = axis;
    }

    /** Draws one variant. Causes that never happened are named in one line. */
    public static String draw(VariantResult variant, TimeAxis axis) {
        return new SeriesPicture(variant, axis).draw();
    }

    private String draw() {
        double y = 6;
        for (FaultWindow fault : variant.course().faults()) {
            fault(fault, y);
            y += LANE;
        }
        y += 6;
        StringBuilder never = new StringBuilder();
        for (Series series : variant.course().series()) {
            if (series.total() == 0) {
                never.append(never.length() == 0 ? "" : ", ").append(series.label());
                continue;
            }
            axis.grid(svg, y, y + STRIP);
            axis.bands(svg, variant.course().faults(), y, y + STRIP);
            strip(series, y);
            y += STRIP;
        }
        axis.draw(svg, y);
        y += 22;
        if (never.length() > 0) {
            Lettering pale = Lettering.PALE;
            String words = Svg.cut("Never: " + never, TimeAxis.WIDTH - 16, pale);
            svg.label(8, y + 12, words, pale);
            y += 20;
        }
        return svg.finish(TimeAxis.WIDTH, y, "Steps and the causes of latency over virtual time");
    }

    private void fault(FaultWindow fault, double y) {
        double from = axis.x(fault.fromNanos());
        double until = axis.x(fault.endNanos(axis.endNanos()));
        Lettering plain = Lettering.PLAIN;
        svg.label(8, y + 13, Svg.cut(fault.step(), TimeAxis.LEFT - 16, plain), plain);
        String tooltip = TimeAxis.tooltip(fault, axis.endNanos());
        if (fault.lasting()) {
            svg.rect(from, y + 3, until - from, LANE - 6, "fill=\"#7b8794\" rx=\"2\"", tooltip);
        } else {
            String triangle = "M" + Svg.number(from) + " " + Svg.number(y + 3) + "l6 12l-12 0z";
            svg.path(triangle, "fill=\"#52606d\"", tooltip);
        }
        String words = fault.label() + durationOf(fault);
        double width = plain.width(words);
        if (until + 10 + width < TimeAxis.WIDTH) {
            svg.label(until + 10, y + 13, words, plain);
        } else if (from - 10 - width > TimeAxis.LEFT) {
            svg.label(from - 10, y + 13, words, plain.ending());
        } else {
            String cut = Svg.cut(words, until - from - 12, plain);
            svg.label(from + 6, y + 13, cut, plain.in("#ffffff"));
        }
    }

    private static String durationOf(FaultWindow fault) {
        if (!fault.lasting() || fault.untilNanos().isEmpty()) {
            return "";
        }
        return ", " + TimeAxis.seconds(fault.untilNanos().getAsLong() - fault.fromNanos())
                + (fault.healedNanos().isPresent() ? " until its nodes serve again" : "");
    }

    private void strip(Series series, double y) {
        Map<Long, Long> columns = new TreeMap<>();
        for (Series.Point point : series.points()) {
            columns.merge((point.atNanos() - 1) / COLUMN_NANOS, point.count(), Long::sum);
        }
        long highest =
                columns.values().stream().mapToLong(Long::longValue).max().orElse(1);
        double bottom = y + STRIP - 3;
        Lettering small = Lettering.SMALL;
        svg.label(TimeAxis.LEFT - 6, y + 12, String.valueOf(highest), small.ending());
        double width = TimeAxis.LEFT - 24 - small.width(String.valueOf(highest));
        Lettering name = Lettering.BOLD.widthInAnyFont(series.label()) <= width
                ? Lettering.BOLD
                : small.inBold();
        svg.label(8, y + 14, Svg.cut(series.label(), width, name), name);
        svg.label(8, y + 28, series.total() + " in all", small.in("#5a7184"));
        svg.line(
                TimeAxis.LEFT,
                bottom,
                TimeAxis.WIDTH - TimeAxis.RIGHT,
                bottom,
                "stroke=\"#bcccdc\"");
        columns.forEach((column, count) -> {
            double from = axis.x(column * COLUMN_NANOS);
            double height = (STRIP - 7) * count / highest;
            svg.rect(
                    from,
                    bottom - height,
                    Math.max(1, axis.x((column + 1) * COLUMN_NANOS) - from - 0.5),
                    height,
                    "fill=\"#8719e0\" fill-opacity=\"0.75\"",
                    count + " in the half second from " + TimeAxis.seconds(column * COLUMN_NANOS));
        });
    }
}
