package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.sweep.MeasureDistribution;
import io.biplane.runner.sweep.ValueSweep;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * One metric against the values of a sweep: a line through the medians, and a bar from the minimum
 * to the maximum over the seeds. Values are evenly spaced, and those that do not pass are shaded.
 */
@NullMarked
public final class ValuePicture {
    private static final double WIDTH = 540;
    private static final double LEFT = 70;
    private static final double RIGHT = 12;
    private static final double PLOT = 190;
    private static final double ROW = 16;
    private static final int TICKS_MAX = 5;
    private static final String GRID = "stroke=\"#d9e2ec\"";

    private final Svg svg = new Svg();
    private final ValueSweep sweep;
    private final ValueSweep.Series series;
    private final double top;
    private final double slot;
    private final double tick;
    private final int tickCount;

    private ValuePicture(ValueSweep sweep, ValueSweep.Series series) {
        this.sweep = sweep;
        this.series = series;
        this.top =
                2 * ROW + (series.lines().containsKey("") ? 0 : series.lines().size() * ROW);
        this.slot = (WIDTH - LEFT - RIGHT) / sweep.points().size();
        DoubleStream maxima = series.lines().values().stream()
                .flatMap(List::stream)
                .flatMap(Optional::stream)
                .mapToDouble(over -> over.max().value());
        double highest =
                DoubleStream.concat(maxima, series.limit().stream()).max().orElse(0);
        this.tick = roundStep(Math.max(highest / TICKS_MAX, series.isRatio() ? 0.1 : 1));
        this.tickCount = (int) Math.max(1, StrictMath.ceil(highest / tick));
    }

    /** The chart, usable inside a page and as a file. */
    public static String draw(ValueSweep sweep, ValueSweep.Series series) {
        ValuePicture picture = new ValuePicture(sweep, series);
        picture.axes();
        int number = 0;
        for (var line : series.lines().entrySet()) {
            picture.line(number++, line.getKey(), line.getValue());
        }
        return picture.svg.finish(
                WIDTH, picture.top + PLOT + 3 * ROW, series.name() + " against " + sweep.path());
    }

    /** The smallest of 1, 2 and 5 times a power of ten that is at least {@code least}. */
    private static double roundStep(double least) {
        double power = StrictMath.pow(10, StrictMath.floor(StrictMath.log10(least)));
        return DoubleStream.of(1, 2, 5, 10)
                .map(factor -> factor * power)
                .filter(step -> step >= least)
                .findFirst()
                .orElse(least);
    }

    private double x(int point) {
        return LEFT + (point + 0.5) * slot;
    }

    private double y(double value) {
        return top + PLOT - PLOT * value / (tick * tickCount);
    }

    private void axes() {
        svg.label(4, ROW, Svg.cut(series.name(), WIDTH - 8, Lettering.BOLD), Lettering.BOLD);
        for (int i = 0; i < sweep.points().size(); i++) {
            ValueSweep.Point point = sweep.points().get(i);
            if (!point.hasPassed()) {
                svg.rect(
                        x(i) - slot / 2,
                        top,
                        slot,
                        PLOT,
                        "fill=\"#ffe3ec\"",
                        point.value() + " does not pass");
            }
            String value = Svg.cut(point.value(), Math.max(slot, 60), Lettering.SMALL);
            svg.labelWhereFree(
                    x(i), top + PLOT + ROW, " " + value + " ", Lettering.SMALL.centred());
        }
        for (int i = 0; i <= tickCount; i++) {
            String words = series.text(i * tick);
            svg.line(LEFT, y(i * tick), WIDTH - RIGHT, y(i * tick), GRID);
            svg.label(
                    LEFT - 6 - Lettering.SMALL.width(words),
                    y(i * tick) + 4,
                    words,
                    Lettering.SMALL);
        }
        series.limit()
                .ifPresent(limit -> svg.line(
                        LEFT,
                        y(limit),
                        WIDTH - RIGHT,
                        y(limit),
                        "stroke=\"#a30664\" stroke-dasharray=\"6 4\"",
                        "threshold: " + series.text(limit)));
        svg.label(
                (LEFT + WIDTH - RIGHT) / 2,
                top + PLOT + 2.4 * ROW,
                Svg.cut(sweep.path(), WIDTH - LEFT - RIGHT, Lettering.SMALL),
                Lettering.SMALL.centred());
    }

    private void line(int number, String label, List<Optional<MeasureDistribution>> values) {
        String stroke = ComparePicture.line(number);
        String colour = ComparePicture.COLOURS.get(number % ComparePicture.COLOURS.size());
        // Variants stand side by side, so that their bars do not hide each other.
        double shift = (number - (series.lines().size() - 1) / 2.0) * Math.min(5, slot / 10);
        StringBuilder medians = new StringBuilder();
        for (int i = 0; i < values.size(); i++) {
            if (values.get(i).isPresent()) {
                MeasureDistribution over = values.get(i).get();
                double x = x(i) + shift;
                double median = y(over.percentile(50).value());
                String tooltip = sweep.points().get(i).value() + ": " + series.text(values.get(i));
                medians.append(i > 0 && values.get(i - 1).isPresent() ? 'L' : 'M');
                medians.append(Svg.number(x)).append(' ').append(Svg.number(median));
                double highest = y(over.max().value());
                svg.rect(
                        x - 2,
                        highest,
                        4,
                        y(over.min().value()) - highest,
                        "fill=\"" + colour + "\" fill-opacity=\"0.35\"",
                        tooltip);
                svg.rect(x - 3, median - 3, 6, 6, "fill=\"" + colour + "\"", tooltip);
            }
        }
        svg.path(medians.toString(), "fill=\"none\" " + stroke, label);
        if (!label.isEmpty()) {
            double y = (number + 2) * ROW;
            svg.line(LEFT, y - 4, LEFT + 30, y - 4, stroke);
            svg.label(
                    LEFT + 36,
                    y,
                    Svg.cut(label, WIDTH - LEFT - 40, Lettering.PLAIN),
                    Lettering.PLAIN);
        }
    }
}
