package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.sweep.MeasureDistribution;
import io.biplane.runner.sweep.ValueSweep;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * One metric against the values of a sweep: a line through the medians, and a bar from the minimum
 * to the maximum over the seeds. Numbers are drawn to scale, and values that miss the chart's
 * threshold are shaded.
 */
@NullMarked
public final class ValuePicture {
    private static final double WIDTH = 440;
    private static final double LEFT = 70;
    private static final double RIGHT = 12;
    private static final double PLOT = 190;
    private static final double ROW = 16;
    private static final int TICKS_MAX = 5;
    private static final double LOGARITHMIC_RATIO_MIN = 100;
    private static final String GRID = "stroke=\"#d9e2ec\"";

    private final Svg svg = new Svg();
    private final ValueSweep sweep;
    private final ValueSweep.Series series;
    private final double top;
    private final double slot;

    /** Of each value on the axis, from 0 to 1. */
    private final List<Double> places;

    private final boolean isLogarithmic;
    private final double tick;
    private final int tickCount;

    private ValuePicture(ValueSweep sweep, ValueSweep.Series series) {
        this.sweep = sweep;
        this.series = series;
        this.top =
                2 * ROW + (series.lines().containsKey("") ? 0 : series.lines().size() * ROW);
        this.slot = (WIDTH - LEFT - RIGHT) / sweep.points().size();
        DoubleSummaryStatistics range =
                sweep.amounts().stream().mapToDouble(one -> one).summaryStatistics();
        this.isLogarithmic = range.getCount() > 2
                && range.getMin() > 0
                && range.getMax() >= LOGARITHMIC_RATIO_MIN * range.getMin();
        DoubleUnaryOperator scale =
                isLogarithmic ? StrictMath::log : DoubleUnaryOperator.identity();
        this.places = places(sweep, scale);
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

    private static List<Double> places(ValueSweep sweep, DoubleUnaryOperator scale) {
        List<Double> raw = sweep.amounts().isEmpty()
                ? IntStream.range(0, sweep.points().size())
                        .asDoubleStream()
                        .boxed()
                        .toList()
                : sweep.amounts().stream().map(scale::applyAsDouble).toList();
        double least = Collections.min(raw);
        double span = Collections.max(raw) - least;
        return raw.stream().map(one -> span == 0 ? 0 : (one - least) / span).toList();
    }

    private double x(int point) {
        return LEFT + slot / 2 + places.get(point) * (WIDTH - LEFT - RIGHT - slot);
    }

    /** The values' indexes from left to right. */
    private List<Integer> order() {
        return IntStream.range(0, places.size())
                .boxed()
                .sorted(Comparator.comparing(places::get))
                .toList();
    }

    private double y(double value) {
        return top + PLOT - PLOT * value / (tick * tickCount);
    }

    private void axes() {
        svg.label(4, ROW, Svg.cut(series.name(), WIDTH - 8, Lettering.BOLD), Lettering.BOLD);
        List<Integer> order = order();
        for (int rank = 0; rank < order.size(); rank++) {
            int i = order.get(rank);
            ValueSweep.Point point = sweep.points().get(i);
            if (series.isExpected() && point.misses(series.name())) {
                double from = rank == 0 ? LEFT : (x(order.get(rank - 1)) + x(i)) / 2;
                double until = rank + 1 == order.size()
                        ? WIDTH - RIGHT
                        : (x(i) + x(order.get(rank + 1))) / 2;
                svg.rect(
                        from,
                        top,
                        until - from,
                        PLOT,
                        "fill=\"#ffe3ec\"",
                        point.value() + " misses this threshold");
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
                Svg.cut(
                        sweep.path() + (isLogarithmic ? " (logarithmic)" : ""),
                        WIDTH - LEFT - RIGHT,
                        Lettering.SMALL),
                Lettering.SMALL.centred());
    }

    private void line(int number, String label, List<Optional<MeasureDistribution>> values) {
        String stroke = ComparePicture.line(number);
        String colour = ComparePicture.COLOURS.get(number % ComparePicture.COLOURS.size());
        // Variants stand side by side, so that their bars do not hide each other.
        double shift = (number - (series.lines().size() - 1) / 2.0) * Math.min(5, slot / 10);
        StringBuilder medians = new StringBuilder();
        boolean isJoined = false;
        for (int i : order()) {
            if (values.get(i).isPresent()) {
                MeasureDistribution over = values.get(i).get();
                double x = x(i) + shift;
                double median = y(over.median());
                String tooltip = sweep.points().get(i).value() + ": " + series.text(values.get(i));
                medians.append(isJoined ? 'L' : 'M');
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
            isJoined = values.get(i).isPresent();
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
