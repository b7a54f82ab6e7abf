package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.Lane;

import java.util.List;
import java.util.Locale;

/**
 * Who had what over time: one lane a range or node, a colour and a name for each holder, gaps
 * labelled with their length.
 */
public final class LanePicture {
    private static final double LANE = 18;
    /**
     * Eight colours that stay apart for most colour-blind readers; the holder's name is in the
     * segment as well.
     */
    private static final String[] COLOURS = {
        "#4063d8", "#e08e0b", "#2f9e44", "#c2255c", "#1098ad", "#8a5a00", "#7048e8", "#495057"
    };
    /** Shorter gaps are not drawn: the lane would be all gaps. */
    private static final long GAP_NANOS_MIN = 1_000_000L;

    private static final Lettering HOLDER = Lettering.SMALL;
    private static final Lettering GAP = Lettering.SMALL.inBold().in("#a30664").onLines();

    private final Svg svg = new Svg();
    private final TimeAxis axis;

    private LanePicture(TimeAxis axis) {
        this.axis = axis;
    }

    /** Draws lanes one below the other, with the timeline's steps behind them. */
    public static String draw(
            String title, List<Lane> lanes, VariantResult variant, TimeAxis axis) {
        return new LanePicture(axis).draw(title, lanes, variant);
    }

    /** Whether anything happened in a lane: it changed hands or had a gap. */
    public static boolean isEventful(Lane lane, long endNanos) {
        return lane.segments().size() != 1
                || lane.segments().get(0).fromNanos() > 0
                || lane.segments().get(0).untilNanos() < endNanos;
    }

    private String draw(String title, List<Lane> lanes, VariantResult variant) {
        double y = 4 + axis.bandLabels(svg, variant.course().faults(), 0);
        axis.bands(svg, variant.course().faults(), y - 4, y + lanes.size() * LANE + 2);
        for (Lane lane : lanes) {
            svg.label(
                    8,
                    y + 13,
                    Svg.cut(lane.subject(), TimeAxis.LEFT - 16, Lettering.PLAIN),
                    Lettering.PLAIN);
            draw(lane, y);
            y += LANE;
        }
        axis.draw(svg, y + 2);
        return svg.finish(TimeAxis.WIDTH, y + 24, title);
    }

    /** Bars first, then the lengths of gaps, which matter most, then names where there is room. */
    private void draw(Lane lane, double y) {
        long reached = 0;
        for (Lane.Segment segment : lane.segments()) {
            gap(lane, reached, segment.fromNanos(), y);
            double from = axis.x(segment.fromNanos());
            String colour = colour(segment.value());
            svg.rect(
                    from,
                    y + 2,
                    axis.x(segment.untilNanos()) - from,
                    LANE - 4,
                    "fill=\"" + colour + "\" fill-opacity=\"0.35\"",
                    tooltip(lane, segment));
            svg.rect(from, y + 2, 2, LANE - 4, "fill=\"" + colour + "\"", "");
            reached = segment.untilNanos();
        }
        gap(lane, reached, axis.endNanos(), y);
        reached = 0;
        for (Lane.Segment segment : lane.segments()) {
            gapLabel(lane, reached, segment.fromNanos(), y);
            reached = segment.untilNanos();
        }
        gapLabel(lane, reached, axis.endNanos(), y);
        reached = 0;
        double free = 0;
        for (Lane.Segment segment : lane.segments()) {
            if (isGap(lane, reached, segment.fromNanos())) {
                free = axis.x(reached)
                        + 6
                        + GAP.widthInAnyFont(length(segment.fromNanos() - reached));
            }
            name(segment, free, y);
            reached = segment.untilNanos();
        }
    }

    private static boolean isGap(Lane lane, long from, long until) {
        boolean hasHolders = lane.kind() == Lane.Kind.LEASE || lane.kind() == Lane.Kind.LEADER;
        return hasHolders && until - from >= GAP_NANOS_MIN;
    }

    private void gap(Lane lane, long from, long until, double y) {
        if (isGap(lane, from, until)) {
            svg.rect(
                    axis.x(from),
                    y + 2,
                    axis.x(until) - axis.x(from),
                    LANE - 4,
                    "fill=\"#ffffff\" stroke=\"#d9308c\" stroke-width=\"0.8\"",
                    "none for " + length(until - from) + ", from " + TimeAxis.seconds(from));
        }
    }

    private void gapLabel(Lane lane, long from, long until, double y) {
        if (isGap(lane, from, until)) {
            String words = length(until - from);
            double x = axis.x(from) + 4;
            boolean isInPicture = x + GAP.width(words) < TimeAxis.WIDTH;
            svg.labelWhereFree(
                    isInPicture ? x : axis.x(from) - 4,
                    y + 12.5,
                    words,
                    isInPicture ? GAP : GAP.ending());
        }
    }

    /** The holder's name, at the head of its segment or behind the label that stands there. */
    private void name(Lane.Segment segment, double free, double y) {
        double until = axis.x(segment.untilNanos()) - HOLDER.width(segment.value());
        for (double x = Math.max(free, axis.x(segment.fromNanos()) + 5); x < until; x += 12) {
            if (svg.labelWhereFree(x, y + 12.5, segment.value(), HOLDER)) {
                return;
            }
        }
    }

    private static String length(long nanos) {
        return nanos >= 1_000_000_000L
                ? String.format(Locale.ROOT, "%.2f s", nanos / 1e9)
                : nanos / 1_000_000 + " ms";
    }

    private static String tooltip(Lane lane, Lane.Segment segment) {
        return lane.subject() + ": " + segment.value()
                + (segment.detail().isEmpty() ? "" : " (" + segment.detail() + ")") + ", "
                + TimeAxis.seconds(segment.fromNanos()) + " to "
                + TimeAxis.seconds(segment.untilNanos());
    }

    private static String colour(String value) {
        String node = value.substring(value.lastIndexOf('.') + 1);
        if (node.matches("n[0-9]+")) {
            return COLOURS[(Integer.parseInt(node.substring(1)) - 1) % COLOURS.length];
        }
        return switch (value) {
            case "LIVE" -> "#2f9e44";
            case "STARTING", "DRAINING", "DRAINED", "SUSPECT", "SLOW", "BUSY", "AWAITED" ->
                "#e08e0b";
            case "UNAVAILABLE", "DEAD", "STALLED" -> "#c2255c";
            default -> "#868e96";
        };
    }
}
