package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.report.svg.SvgNumber;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.FaultWindow;

import java.util.Comparator;
import java.util.List;

/** The virtual-time axis that all pictures of a run share, and the bands of faults behind them. */
public final class TimeAxis {
    static final double WIDTH = 960;
    static final double LEFT = 140;
    static final double RIGHT = 16;
    private static final int TICKS_MAX = 12;
    private static final long[] STEPS_SECONDS = {1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1800, 3600
    };

    /** What a phone's screen has room for. */
    private static final double NARROW_WIDTH = 380;

    private static final double NARROW_LEFT = 116;

    private final long fromNanos;
    private final long endNanos;
    private final double width;
    private final double left;
    private final double right;

    /** An axis from zero to an instant. */
    public TimeAxis(long endNanos) {
        this(0, endNanos, WIDTH, LEFT, WIDTH - RIGHT);
    }

    private TimeAxis(long fromNanos, long endNanos, double width, double left, double right) {
        this.fromNanos = fromNanos;
        this.endNanos = Math.max(fromNanos + 1, endNanos);
        this.width = width;
        this.left = left;
        this.right = right;
    }

    /** An axis up to the end of the longest variant. */
    public static TimeAxis of(List<VariantResult> variants) {
        return new TimeAxis(variants.stream()
                .mapToLong(variant -> variant.trace().endedAtNanos())
                .max()
                .orElse(0));
    }

    /** The same span in a chart for a narrow screen. */
    public TimeAxis narrow() {
        return new TimeAxis(fromNanos, endNanos, NARROW_WIDTH, NARROW_LEFT, NARROW_WIDTH - RIGHT);
    }

    /** Another span at the same place. */
    public TimeAxis between(long newFromNanos, long untilNanos) {
        return new TimeAxis(newFromNanos, untilNanos, width, left, right);
    }

    /** The same span over the whole width of the chart but for a margin on each side. */
    public TimeAxis withMargins(double margin) {
        return new TimeAxis(fromNanos, endNanos, width, margin, width - margin);
    }

    /** The width of the chart. */
    public double width() {
        return width;
    }

    double left() {
        return left;
    }

    double right() {
        return right;
    }

    boolean isNarrow() {
        return width < WIDTH;
    }

    /** Where it begins. */
    public long fromNanos() {
        return fromNanos;
    }

    /** Where it ends. */
    public long endNanos() {
        return endNanos;
    }

    /** The place of an instant; outside the span, the nearer end. */
    public double x(long atNanos) {
        long within = Math.max(fromNanos, Math.min(endNanos, atNanos));
        return left + (double) (within - fromNanos) / (endNanos - fromNanos) * (right - left);
    }

    /** Draws ticks and seconds below {@code y}. */
    public void draw(Svg svg, double y) {
        svg.line(left, y, right, y, "stroke=\"#829ab1\"");
        long step = stepNanos();
        for (long at = Math.floorDiv(fromNanos + step - 1, step) * step;
                at <= endNanos;
                at += step) {
            svg.line(x(at), y, x(at), y + 4, "stroke=\"#829ab1\"");
            svg.label(x(at), y + 16, at / 1_000_000_000L + " s", Lettering.SMALL.centred());
        }
    }

    /** Draws vertical help lines. */
    void grid(Svg svg, double top, double bottom) {
        for (long at = 0; at <= endNanos; at += stepNanos()) {
            svg.line(x(at), top, x(at), bottom, "stroke=\"#f0f4f8\"");
        }
    }

    /**
     * Draws what the timeline did: a band while anything lasted, a dashed line where a step begins.
     */
    public void bands(Svg svg, List<FaultWindow> faults, double top, double bottom) {
        List<FaultWindow> lasting = faults.stream()
                .filter(FaultWindow::lasting)
                .sorted(Comparator.comparingLong(FaultWindow::fromNanos))
                .toList();
        for (int i = 0; i < lasting.size(); ) {
            long from = lasting.get(i).fromNanos();
            long until = from;
            StringBuilder words = new StringBuilder();
            while (i < lasting.size() && lasting.get(i).fromNanos() <= until) {
                until = Math.max(until, lasting.get(i).endNanos(endNanos));
                words.append(words.length() == 0 ? "" : "\n");
                words.append(tooltip(lasting.get(i), endNanos));
                i++;
            }
            svg.rect(
                    x(from),
                    top,
                    x(until) - x(from),
                    bottom - top,
                    "fill=\"#7b8794\" fill-opacity=\"0.14\"",
                    words.toString());
            svg.line(x(until), top, x(until), bottom, "stroke=\"#9aa5b1\"");
        }
        String colour = faults.size() > CROWD ? "#9aa5b1" : "#52606d";
        for (FaultWindow fault : faults) {
            double x = x(fault.fromNanos());
            svg.line(x, top, x, bottom, "stroke=\"" + colour + "\" stroke-dasharray=\"3 3\"");
        }
    }

    /** More steps than this get paler lines. */
    private static final int CROWD = 8;

    /**
     * Rows of labels above the bands. Our choice: a long timeline leaves its tail to the lanes of
     * its steps.
     */
    private static final int LABEL_ROWS_MAX = 4;

    private static final double LABEL_ROW = 13;

    /**
     * Names the steps above their bands, in as few rows as they need, those that last first; those
     * for which no row has room are left to the tooltips.
     *
     * @return height used
     */
    public double bandLabels(Svg svg, List<FaultWindow> faults, double top) {
        Lettering lettering = Lettering.SMALL.inBold();
        int rows = 0;
        List<FaultWindow> lastingFirst = faults.stream()
                .sorted(Comparator.comparing(fault -> !fault.lasting()))
                .toList();
        for (FaultWindow fault : lastingFirst) {
            String label = Svg.cut(fault.label(), right, lettering);
            double x = Math.max(0, Math.min(x(fault.fromNanos()), right - lettering.width(label)));
            // In a wider font the label must grow away from the edge.
            double length = lettering.width(label);
            boolean isAtEdge = x + lettering.widthInAnyFont(label) > width();
            double anchor = isAtEdge ? x + length : x;
            Lettering aligned = isAtEdge ? lettering.ending() : lettering;
            int row = 0;
            while (row < LABEL_ROWS_MAX
                    && !svg.labelWhereFree(anchor, top + 10 + row * LABEL_ROW, label, aligned)) {
                row++;
            }
            rows = Math.max(rows, Math.min(LABEL_ROWS_MAX, row + 1));
        }
        return rows * LABEL_ROW + 4;
    }

    static String tooltip(FaultWindow fault, long endNanos) {
        String until = fault.lasting() ? " to " + seconds(fault.untilNanos().orElse(endNanos)) : "";
        return fault.label() + ", " + seconds(fault.fromNanos()) + until;
    }

    /** Seconds with three digits and unit. */
    public static String seconds(long nanos) {
        return SvgNumber.seconds(nanos, 3) + " s";
    }

    private long stepNanos() {
        for (long seconds : STEPS_SECONDS) {
            if ((endNanos - fromNanos) / (seconds * 1_000_000_000L)
                    <= (isNarrow() ? TICKS_MAX / 2 : TICKS_MAX)) {
                return seconds * 1_000_000_000L;
            }
        }
        return STEPS_SECONDS[STEPS_SECONDS.length - 1] * 1_000_000_000L;
    }
}
