package io.biplane.report.cone;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.report.svg.SvgNumber;
import io.biplane.runner.cone.SpaceTime;
import io.biplane.runner.cone.SpaceTime.Arrow;
import io.biplane.runner.cone.SpaceTime.Mark;
import io.biplane.runner.cone.SpaceTime.Silence;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The picture itself: a column for each lane, an arrow for each message, time downwards. */
final class ConePicture {
    private static final double TIMES = 84;
    private static final double LANE_MIN = 128;
    private static final double LANE_MAX = 260;
    private static final double WIDTH_MIN = 1080;
    private static final double RIGHT = 230;
    private static final double HEAD = 26;
    private static final double FOOT = 14;

    private static final String WAY = "#0967d2";
    private static final String LOSS = "#d9308c";
    private static final String STEP = "#a30664";
    private static final String LIFE = "#9fb3c8";

    private final SpaceTime picture;
    private final Svg svg = new Svg();
    private final Map<String, Double> lanes = new TreeMap<>();
    private final Heights heights;
    private final double width;

    private ConePicture(SpaceTime picture) {
        this.picture = picture;
        this.heights = new Heights(picture, HEAD);
        int gaps = Math.max(1, picture.lanes().size() - 1);
        double lane = Math.min(LANE_MAX, Math.max(LANE_MIN, (WIDTH_MIN - TIMES - RIGHT) / gaps));
        for (String name : picture.lanes()) {
            lanes.put(name, TIMES + 30 + lanes.size() * lane);
        }
        this.width = Math.max(WIDTH_MIN, TIMES + 30 + gaps * lane + RIGHT);
    }

    static String draw(SpaceTime picture) {
        return new ConePicture(picture).draw();
    }

    private String draw() {
        svg.arrowHead("way", WAY);
        double height = heights.end() + FOOT;
        lanes.forEach((name, x) -> {
            svg.line(x, HEAD - 6, x, height - 4, "stroke=\"" + LIFE + "\"");
            svg.label(x, HEAD - 12, name, Lettering.BOLD.centred());
        });
        List<Object> rows = Sequence.of(picture);
        for (Object row : rows) {
            if (row instanceof Silence silence) {
                silence(silence);
            }
        }
        picture.arrows().forEach(this::line);
        String before = "";
        for (Object row : rows) {
            if (!(row instanceof Silence)) {
                before = time(row, before);
            }
            if (row instanceof Mark mark) {
                mark(mark);
            } else if (row instanceof Arrow arrow) {
                label(arrow);
            }
        }
        return svg.finishAtOwnSize(width, height, picture.title());
    }

    private String time(Object row, String before) {
        String time = SvgNumber.seconds(Sequence.atNanos(row), 4) + " s";
        if (!time.equals(before)) {
            svg.label(TIMES - 6, heights.of(row) + 4, time, Lettering.PALE.ending());
        }
        return time;
    }

    private void silence(Silence silence) {
        double y = heights.of(silence);
        svg.rect(8, y - 10, width - 16, 20, "fill=\"#f0f4f8\" rx=\"3\"", "");
        String words = Words.of(silence);
        svg.label(
                TIMES + 8,
                y + 4,
                Svg.cut(words, width - TIMES - 30, Lettering.PALE),
                Lettering.PALE);
    }

    private void line(Arrow arrow) {
        double from = lanes.get(arrow.way().from());
        double to = lanes.get(arrow.way().to());
        double y = heights.of(arrow);
        String tooltip = arrow.way().from() + " to " + arrow.way().to() + ", "
                + (arrow.way().isLost()
                        ? arrow.way().loss()
                        : Words.length(arrow.way().arrivesAtNanos()
                                        - arrow.way().sentAtNanos()) + " on the way")
                + "\n" + arrow.text();
        svg.path(
                begin(from, y, arrow.cause().isAfterSync()),
                "fill=\"" + (arrow.way().isLost() ? LOSS : WAY) + "\"",
                "");
        if (arrow.way().isLost()) {
            double end = from + (to - from) * 0.6;
            String stroke = "stroke=\"" + LOSS + "\" stroke-width=\"1.4\"";
            svg.line(from, y, end, y + 5, stroke + " stroke-dasharray=\"5 3\"", tooltip);
            svg.path(
                    "M" + Svg.number(end - 4) + " " + Svg.number(y + 1) + "l8 8m0 -8l-8 8",
                    stroke,
                    tooltip);
        } else {
            svg.line(
                    from,
                    y,
                    to,
                    heights.arrival(arrow),
                    "stroke=\"" + WAY + "\" stroke-width=\"1.4\" marker-end=\"url(#way)\"",
                    tooltip);
        }
    }

    /** A dot; a square where something got durable before. */
    private static String begin(double x, double y, boolean isAfterSync) {
        return isAfterSync
                ? "M" + Svg.number(x - 4) + " " + Svg.number(y - 4) + "h8v8h-8z"
                : "M" + Svg.number(x - 3) + " " + Svg.number(y) + "a3 3 0 1 0 6 0a3 3 0 1 0 -6 0";
    }

    /** Beside the place it begins at, on the side it goes to. */
    private void label(Arrow arrow) {
        double from = lanes.get(arrow.way().from());
        boolean isRight = lanes.get(arrow.way().to()) > from;
        Lettering lettering = Lettering.SMALL.onLines();
        svg.label(
                from + (isRight ? 9 : -9),
                heights.of(arrow) - 5,
                Words.of(arrow),
                isRight ? lettering : lettering.ending());
    }

    private void mark(Mark mark) {
        double y = heights.of(mark);
        if (mark.lane().equals(SpaceTime.EVERYWHERE)) {
            boolean isViolation = mark.kind() == SpaceTime.Kind.VIOLATION;
            String colour = isViolation ? LOSS : STEP;
            svg.line(
                    TIMES,
                    y,
                    width - 8,
                    y,
                    "stroke=\"" + colour + "\" stroke-width=\"" + (isViolation ? "2.5" : "1.2")
                            + "\"" + (isViolation ? "" : " stroke-dasharray=\"8 4\""));
            Lettering lettering = Lettering.BOLD.in(STEP).ending().onLines();
            svg.label(width - 10, y - 4, Svg.cut(mark.label(), width - 120, lettering), lettering);
            return;
        }
        double x = lanes.get(mark.lane());
        boolean isChange = mark.kind() == SpaceTime.Kind.CHANGE;
        svg.path(
                Svg.diamond(x, y),
                "fill=\"" + (isChange ? Svg.INK : "#e8590c") + "\"",
                mark.text());
        svg.label(x + 9, y + 4, mark.label(), Lettering.SMALL.inBold().onLines());
    }
}
