package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;

import java.util.List;
import java.util.Optional;

/**
 * How long several phases took, over many samples: a line a phase, from the shortest on the left to
 * the longest on the right, with what was published of it as a bar beside the scale.
 */
public final class DistributionPicture {
    private static final double PLOT = 280;
    private static final double TOP = 28;
    private static final double LABEL_ROW = 13;
    private static final double BAR_STEP = 14;
    private static final double PLOT_WIDTH = TimeAxis.WIDTH - TimeAxis.LEFT - TimeAxis.RIGHT;

    private final Svg svg = new Svg();
    private final List<Curve> curves;
    private final LogScale scale;

    /**
     * One phase.
     *
     * @param name for people
     * @param nanos of each sample, ascending
     * @param published empty when nothing is
     */
    public record Curve(String name, List<Long> nanos, Optional<Band> published) {
        public Curve {
            nanos = List.copyOf(nanos);
        }
    }

    /** Times between two published ends; from 0 on where only the upper one is published. */
    public record Band(double fromSeconds, double toSeconds) {
        private boolean isLimit() {
            return fromSeconds == 0;
        }
    }

    private DistributionPicture(List<Curve> curves) {
        this.curves = curves;
        long[] sorted = curves.stream()
                .flatMap(curve -> curve.nanos().stream())
                .mapToLong(nanos -> nanos)
                .sorted()
                .toArray();
        double longestBand = curves.stream()
                .flatMap(curve -> curve.published().stream())
                .mapToDouble(Band::toSeconds)
                .max()
                .orElse(0);
        this.scale = new LogScale(
                sorted.length == 0 ? EMPTY_MS : Math.max(LOWEST_MS, sorted[0] / 1e6),
                Math.max(
                        longestBand * 1e3,
                        sorted.length == 0 ? 0 : sorted[sorted.length - 1] / 1e6),
                PLOT);
    }

    /** What is quicker is drawn at the foot. Our choice: nobody feels it. */
    private static final double LOWEST_MS = 1;

    /** Where the scale begins when there is nothing to draw but what is published. */
    private static final double EMPTY_MS = 1000;

    /** Draws all phases on one scale; one without samples is only named. */
    public static String draw(String title, List<Curve> curves) {
        DistributionPicture picture = new DistributionPicture(curves);
        picture.scale.draw(picture.svg, TimeAxis.LEFT, TimeAxis.WIDTH - TimeAxis.RIGHT, TOP);
        int published = picture.published();
        picture.shares();
        picture.curves();
        return picture.svg.finish(TimeAxis.WIDTH, TOP + PLOT + 28 + published * LABEL_ROW, title);
    }

    /**
     * What is published: a bar beside the scale, a thin line at its upper end, and words below.
     * Bands behind the lines would hide each other.
     *
     * @return of how many phases something is
     */
    private int published() {
        int count = 0;
        for (int i = 0; i < curves.size(); i++) {
            Curve curve = curves.get(i);
            if (curve.published().isEmpty()) {
                continue;
            }
            Band band = curve.published().get();
            String colour = ComparePicture.COLOURS.get(i % ComparePicture.COLOURS.size());
            String words = curve.name() + ", published: "
                    + (band.isLimit() ? "at most " : Svg.number(band.fromSeconds()) + " s to ")
                    + Svg.number(band.toSeconds()) + " s";
            double top = scale.y(band.toSeconds() * 1e3, TOP);
            double foot = band.isLimit() ? TOP + PLOT : scale.y(band.fromSeconds() * 1e3, TOP);
            svg.rect(
                    BAR_STEP * (count + 2),
                    top,
                    BAR_STEP / 2,
                    foot - top,
                    "fill=\"" + colour + "\"",
                    words);
            svg.line(
                    TimeAxis.LEFT,
                    top,
                    TimeAxis.LEFT + PLOT_WIDTH,
                    top,
                    "stroke=\"" + colour + "\" stroke-opacity=\"0.4\"",
                    words);
            count++;
            svg.label(
                    TimeAxis.LEFT,
                    TOP + PLOT + 22 + count * LABEL_ROW,
                    words,
                    Lettering.SMALL.in(colour));
        }
        return count;
    }

    private void shares() {
        double bottom = TOP + PLOT;
        svg.line(
                TimeAxis.LEFT,
                bottom,
                TimeAxis.WIDTH - TimeAxis.RIGHT,
                bottom,
                "stroke=\"#829ab1\"");
        for (int percent = 0; percent <= 100; percent += 10) {
            double x = TimeAxis.LEFT + PLOT_WIDTH * percent / 100;
            svg.line(x, bottom, x, bottom + 4, "stroke=\"#829ab1\"");
            svg.label(x, bottom + 16, percent + " %", Lettering.SMALL.centred());
        }
    }

    private void curves() {
        double x = TimeAxis.LEFT;
        for (int i = 0; i < curves.size(); i++) {
            Curve curve = curves.get(i);
            String line = ComparePicture.line(i);
            if (!curve.nanos().isEmpty()) {
                svg.path(steps(curve.nanos()), "fill=\"none\" " + line, curve.name());
            }
            String words = curve.nanos().isEmpty() ? curve.name() + ": none" : curve.name();
            svg.line(x, 12, x + 30, 12, line);
            svg.label(x + 36, 16, words, Lettering.PLAIN);
            x += 66 + Lettering.PLAIN.width(words);
        }
    }

    /** Each sample has its share of the width. */
    private String steps(List<Long> nanos) {
        StringBuilder points = new StringBuilder();
        double width = PLOT_WIDTH / nanos.size();
        for (int i = 0; i < nanos.size(); i++) {
            String y = Svg.number(scale.y(nanos.get(i) / 1e6, TOP));
            points.append(i == 0 ? "M" + Svg.number(TimeAxis.LEFT) + " " + y : "V" + y);
            points.append('H').append(Svg.number(TimeAxis.LEFT + (i + 1) * width));
        }
        return points.toString();
    }
}
