package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.sweep.Moment;
import io.biplane.testbed.result.FaultWindow;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * How probable a run's failure was, moment by moment, with its 95 % interval, over what was done to
 * the cluster.
 */
public final class BlamePicture {
    private static final double PLOT = 200;
    private static final double TITLE = 20;
    private static final double LINE = 18;
    private static final String COLOUR = "#d9308c";

    private final Svg svg = new Svg();
    private final List<Moment> moments;
    private final TimeAxis axis;

    private BlamePicture(List<Moment> moments) {
        this.moments = moments;
        this.axis = new TimeAxis(moments.get(moments.size() - 1).atNanos());
    }

    /**
     * Draws it.
     *
     * @param verdict when it was decided
     * @param failure what failed
     * @param moments in order of time; the last is that of the failure
     * @param faults what was done to the cluster until then
     */
    public static String draw(
            String verdict, String failure, List<Moment> moments, List<FaultWindow> faults) {
        BlamePicture picture = new BlamePicture(moments);
        double top = picture.title(verdict, failure);
        top += picture.axis.bandLabels(picture.svg, faults, top) + 6;
        picture.axis.bands(picture.svg, faults, top, top + PLOT);
        picture.scale(top);
        picture.band(top);
        picture.curve(top);
        picture.axis.draw(picture.svg, top + PLOT);
        return picture.svg.finish(
                TimeAxis.WIDTH,
                top + PLOT + 28,
                "Share of reruns that fail, by their starting time");
    }

    /** @return where it ends */
    private double title(String verdict, String failure) {
        double width = TimeAxis.WIDTH - 16;
        svg.label(8, TITLE, Svg.cut(verdict, width, Lettering.BOLD), Lettering.BOLD);
        svg.label(8, TITLE + LINE, Svg.cut(failure, width, Lettering.PLAIN), Lettering.PLAIN);
        svg.label(
                8,
                TITLE + 2 * LINE,
                "share of reruns that fail in the same way if all random choices after that"
                        + " time are new; the band is the 95 % interval",
                Lettering.SMALL);
        return TITLE + 2 * LINE + 10;
    }

    private void scale(double top) {
        for (int percent = 0; percent <= 100; percent += 25) {
            double y = y(percent / 100.0, top);
            svg.line(TimeAxis.LEFT, y, TimeAxis.WIDTH - TimeAxis.RIGHT, y, "stroke=\"#d9e2ec\"");
            svg.label(TimeAxis.LEFT - 6, y + 4, percent + " %", Lettering.SMALL.ending());
        }
    }

    private void band(double top) {
        StringBuilder points = new StringBuilder();
        for (Moment moment : moments) {
            point(points, moment, point -> point.failed().high(), top);
        }
        for (int i = moments.size() - 1; i >= 0; i--) {
            point(points, moments.get(i), point -> point.failed().low(), top);
        }
        svg.path(points + "Z", "fill=\"" + COLOUR + "\" fill-opacity=\"0.16\"", "");
    }

    private void curve(double top) {
        StringBuilder points = new StringBuilder();
        moments.forEach(moment -> point(points, moment, Moment::probability, top));
        svg.path(
                points.toString(),
                "fill=\"none\" stroke=\"" + COLOUR + "\" stroke-width=\"1.5\"",
                "");
        for (Moment moment : moments) {
            svg.path(
                    Svg.diamond(axis.x(moment.atNanos()), y(moment.probability(), top)),
                    "fill=\"" + COLOUR + "\"",
                    TimeAxis.seconds(moment.atNanos()) + ": " + moment.failed().count() + " of "
                            + moment.failed().total() + " fail, "
                            + moment.failed().interval());
        }
    }

    private void point(
            StringBuilder points, Moment moment, ToDoubleFunction<Moment> share, double top) {
        points.append(points.length() == 0 ? 'M' : 'L')
                .append(Svg.number(axis.x(moment.atNanos())))
                .append(' ')
                .append(Svg.number(y(share.applyAsDouble(moment), top)));
    }

    private static double y(double share, double top) {
        return top + PLOT - share * PLOT;
    }
}
