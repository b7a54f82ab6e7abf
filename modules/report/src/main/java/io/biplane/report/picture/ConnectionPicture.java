package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.testbed.detail.ConnectionLane;
import io.biplane.testbed.detail.ConnectionLane.Ending;
import io.biplane.testbed.detail.ConnectionLane.Mark;
import io.biplane.testbed.detail.ConnectionLane.Transaction;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;

/** An application's connections in a span of time: a lane each, with a bar per transaction. */
@NullMarked
public final class ConnectionPicture {
    private static final double LANE = 20;

    /** Our choice: about a screen. Without a pool, each transaction has its own connection. */
    private static final int LANES_MAX = 40;

    /** The least width of a bar. Bars and marks that are closer than this are drawn as one. */
    private static final double BAR_MIN = 2;

    private static final int TICKS_MAX = 10;
    private static final String ERROR = "fill=\"#c2255c\" stroke=\"#ffffff\"";
    private static final String FAULT = "fill=\"#243b53\" stroke=\"#ffffff\"";
    private static final String REPETITION = "fill=\"#1c7ed6\" stroke=\"#ffffff\"";
    private static final String RULE = "stroke=\"#829ab1\"";

    private final Svg svg = new Svg();
    private final TimeAxis axis;

    private ConnectionPicture(TimeAxis axis) {
        this.axis = axis;
    }

    /** Draws the connections that did something between two instants, with the steps behind. */
    public static String draw(
            List<ConnectionLane> all, List<FaultWindow> steps, long fromNanos, long untilNanos) {
        return new ConnectionPicture(new TimeAxis(untilNanos).between(fromNanos, untilNanos))
                .draw(all, steps);
    }

    private String draw(List<ConnectionLane> all, List<FaultWindow> allSteps) {
        List<FaultWindow> steps = allSteps.stream()
                .filter(step -> isShown(step.fromNanos(), step.endNanos(axis.endNanos())))
                .toList();
        List<ConnectionLane> used = all.stream()
                .filter(lane -> hasMarks(lane)
                        || lane.transactions().stream()
                                .anyMatch(one -> isShown(one.fromNanos(), one.untilNanos())))
                .toList();
        List<ConnectionLane> lanes = used.reversed().stream()
                .sorted(Comparator.comparing(lane -> !hasMarks(lane)))
                .limit(LANES_MAX)
                .sorted(Comparator.comparingLong(ConnectionLane::fromNanos))
                .toList();
        double y = 4 + axis.bandLabels(svg, steps, 0);
        axis.bands(svg, steps, y - 4, y + lanes.size() * LANE + 2);
        for (ConnectionLane lane : lanes) {
            draw(lane, y);
            y += LANE;
        }
        ticks(y + 2);
        legend(y + 38, lanes.size(), used.size());
        return svg.finish(TimeAxis.WIDTH, y + 48, "Transactions per connection");
    }

    private boolean isShown(long fromNanos, long untilNanos) {
        return fromNanos <= axis.endNanos() && untilNanos >= axis.fromNanos();
    }

    private boolean hasMarks(ConnectionLane lane) {
        return !shown(lane.faults()).isEmpty()
                || !shown(lane.repetitions()).isEmpty()
                || !shown(lane.errors()).isEmpty();
    }

    private List<Mark> shown(List<Mark> marks) {
        return marks.stream()
                .filter(mark -> isShown(mark.atNanos(), mark.atNanos()))
                .toList();
    }

    private void draw(ConnectionLane lane, double y) {
        svg.label(
                8,
                y + 14,
                Svg.cut(lane.name(), TimeAxis.LEFT - 12, Lettering.SMALL),
                Lettering.SMALL);
        double middle = y + LANE / 2;
        svg.line(axis.x(lane.fromNanos()), middle, axis.x(lane.untilNanos()), middle, RULE);
        // Per ending, so that reads do not hide a rollback between them.
        Map<Ending, Double> reached = new EnumMap<>(Ending.class);
        for (Transaction one : lane.transactions()) {
            double from = axis.x(one.fromNanos());
            double until = Math.max(from + BAR_MIN, axis.x(one.untilNanos()));
            if (isShown(one.fromNanos(), one.untilNanos())
                    && until >= reached.getOrDefault(one.ending(), 0.0) + BAR_MIN) {
                reached.put(one.ending(), until);
                String tooltip = words(one.ending()) + "\n" + one.statements();
                svg.rect(from, y + 4, until - from, LANE - 8, fill(one.ending()), tooltip);
            }
        }
        marks(lane.errors(), x -> Svg.diamond(x, middle + 3), ERROR);
        marks(lane.faults(), x -> Svg.triangle(x, middle - 5), FAULT);
        marks(lane.repetitions(), x -> Svg.triangle(x, middle - 5), REPETITION);
    }

    private void marks(List<Mark> marks, DoubleFunction<String> shape, String colours) {
        double reached = 0;
        for (Mark mark : shown(marks)) {
            double x = axis.x(mark.atNanos());
            if (x >= reached + BAR_MIN) {
                svg.path(shape.apply(x), colours, mark.text());
                reached = x;
            }
        }
    }

    /** Down to milliseconds, which {@link TimeAxis#draw} does not have. */
    private void ticks(double y) {
        long step = 1_000_000L;
        for (int i = 0; (axis.endNanos() - axis.fromNanos()) / step > TICKS_MAX; i++) {
            step = i % 3 == 1 ? step / 2 * 5 : step * 2;
        }
        svg.line(axis.left(), y, axis.right(), y, RULE);
        for (long at = Math.ceilDiv(axis.fromNanos(), step) * step;
                at <= axis.endNanos();
                at += step) {
            double x = axis.x(at);
            boolean isAtEdge = x > axis.right() - TimeAxis.RIGHT;
            svg.line(x, y, x, y + 4, RULE);
            svg.label(
                    x,
                    y + 16,
                    TimeAxis.seconds(at),
                    isAtEdge ? Lettering.SMALL.ending() : Lettering.SMALL.centred());
        }
    }

    private void legend(double y, int shownCount, int usedCount) {
        double x = axis.left();
        for (Ending ending : Ending.values()) {
            svg.rect(x, y - 10, 14, 12, fill(ending), "");
            x = caption(x, y, words(ending));
        }
        svg.path(Svg.diamond(x + 7, y - 4), ERROR, "");
        x = caption(x, y, "error");
        svg.path(Svg.triangle(x + 7, y - 4), FAULT, "");
        x = caption(x, y, "fault");
        svg.path(Svg.triangle(x + 7, y - 4), REPETITION, "");
        x = caption(x, y, "sent again");
        if (shownCount < usedCount) {
            svg.label(8, y, shownCount + " of " + usedCount + " connections", Lettering.SMALL);
        }
    }

    private double caption(double x, double y, String words) {
        svg.label(x + 18, y, words, Lettering.SMALL);
        return x + 36 + Lettering.SMALL.width(words);
    }

    private static String words(Ending ending) {
        return ending == Ending.READ
                ? "no writes"
                : ending.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String fill(Ending ending) {
        String colour = switch (ending) {
            case COMMITTED -> "#2f9e44";
            case READ -> "#9fb3c8";
            case ROLLED_BACK -> "#e08e0b";
            case CUT_OFF -> "#7048e8";
        };
        return "fill=\"" + colour + "\" stroke=\"#ffffff\" stroke-width=\"0.5\"";
    }
}
