package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.OperationTotal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The variants of a run in one picture: what the slowest of a hundred operations took, one line a
 * variant, one panel an operation.
 */
public final class ComparePicture extends OperationPanels {
    /** Of the lines, in order; as many as a file may have variants. */
    static final List<String> COLOURS = List.of(
            "#0967d2", "#d9730d", "#2f9e44", "#8719e0", "#52606d", "#cf1124", "#0e8f9e", "#8d6708");
    /** Widths and dashes, so that they are told apart without colour too. */
    private static final List<String> DASHES = List.of(
            "stroke-width=\"2.4\"",
            "stroke-width=\"2\" stroke-dasharray=\"7 3\"",
            "stroke-width=\"2\" stroke-dasharray=\"2 3\"",
            "stroke-width=\"2\" stroke-dasharray=\"9 3 2 3\"",
            "stroke-width=\"2\" stroke-dasharray=\"14 4\"",
            "stroke-width=\"1.2\"",
            "stroke-width=\"3\" stroke-dasharray=\"4 4\"",
            "stroke-width=\"2\" stroke-dasharray=\"9 3 2 3 2 3\"");

    private static final double SLOWEST_OF_A_HUNDRED = 99;

    private final List<VariantResult> compared;
    private final LogScale scale;

    private ComparePicture(List<VariantResult> compared, TimeAxis axis) {
        super(compared.get(0), axis);
        this.compared = compared;
        this.scale = LogScale.ofLatencies(compared, PANEL);
    }

    /** Draws all variants; the bands are those of the first. */
    public static String draw(List<VariantResult> compared) {
        return draw(compared, TimeAxis.of(compared));
    }

    /** The same on a given axis. */
    public static String draw(List<VariantResult> compared, TimeAxis axis) {
        return new ComparePicture(compared, axis)
                .drawPanels("99th percentile of latency, side by side");
    }

    /** How the line of that number is drawn, counted from 0. */
    static String line(int number) {
        int style = number % COLOURS.size();
        return "stroke=\"" + COLOURS.get(style) + "\" " + DASHES.get(style);
    }

    /** Those of any variant. */
    @Override
    List<OperationTotal> operations() {
        Map<List<String>, OperationTotal> all = new LinkedHashMap<>();
        compared.stream()
                .flatMap(one -> one.traffic().operations().stream())
                .forEach(total -> all.putIfAbsent(List.of(total.load(), total.operation()), total));
        return List.copyOf(all.values());
    }

    @Override
    String unit() {
        return "p99";
    }

    @Override
    void panel(OperationTotal operation, double top) {
        warmUp(top);
        scale.draw(svg, axis.left(), axis.right(), top);
        for (int i = 0; i < compared.size(); i++) {
            String points = FeltSeconds.curve(
                    FeltSeconds.of(compared.get(i), operation.load(), operation.operation()),
                    SLOWEST_OF_A_HUNDRED,
                    axis,
                    scale,
                    top);
            if (!points.isEmpty()) {
                svg.path(points, "fill=\"none\" " + line(i), "");
            }
        }
    }

    @Override
    int legendRows() {
        return legendPlaces().get(compared.size() - 1).row() + 1;
    }

    private record Place(double x, int row) {}

    private List<Place> legendPlaces() {
        List<Place> places = new ArrayList<>();
        Place next = new Place(legendLeft(), 0);
        for (VariantResult one : compared) {
            double width = 36 + Lettering.PLAIN.widthInAnyFont(one.variant().label()) + 18;
            if (next.x() > legendLeft() && next.x() + width > axis.width()) {
                next = new Place(legendLeft(), next.row() + 1);
            }
            places.add(next);
            next = new Place(next.x() + width, next.row());
        }
        return places;
    }

    @Override
    void legend(double left, double top) {
        List<Place> places = legendPlaces();
        double y = top;
        for (int i = 0; i < compared.size(); i++) {
            double x = places.get(i).x();
            y = top + places.get(i).row() * LEGEND_ROW;
            svg.line(x, y - 4, x + 30, y - 4, line(i));
            String label = compared.get(i).variant().label();
            svg.label(
                    x + 36,
                    y,
                    Svg.cut(label, axis.width() - x - 36, Lettering.PLAIN),
                    Lettering.PLAIN);
        }
        String whose = "steps as in " + compared.get(0).variant().label();
        if (!axis.isNarrow()) {
            svg.labelWhereFree(axis.right(), y, whose, Lettering.PALE.ending());
        }
    }
}
