package io.biplane.report.sequence;

import io.biplane.report.outline.Durations;
import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Outage;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.FaultWindow;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * All clients on one screen: one row per client, time to the right, one bar per operation.
 *
 * <p>It shows the longest outage with some time on both sides, or the whole run if there was none.
 */
@NullMarked
public final class TrackOverview {
    private static final double MARGIN = 22;
    private static final double ROWS_HEIGHT_MAX = 400;
    private static final double ROW_MAX = 14;
    private static final double OUTAGE_LABEL = 20;
    private static final String OUTAGE = "#a30664";

    private final VariantResult variant;
    private final Tracks tracks;
    private final Optional<Outage> outage;

    /** Prepares the chart of a variant. */
    public TrackOverview(VariantResult variant) {
        this.variant = variant;
        this.tracks = new Tracks(variant);
        this.outage = variant.details().explanations().outages().stream()
                .max(Comparator.comparingLong(one -> one.untilNanos() - one.fromNanos()));
    }

    /** The outage that the chart is about. */
    public Optional<Outage> outage() {
        return outage;
    }

    /** Draws the chart as wide as an axis of the whole run. */
    public String draw(TimeAxis whole) {
        TimeAxis axis = outage.map(one -> {
                    long around = (one.untilNanos() - one.fromNanos()) / 2;
                    return whole.between(
                            Math.max(0, one.fromNanos() - around),
                            Math.min(whole.endNanos(), one.untilNanos() + around));
                })
                .orElse(whole)
                .withMargins(MARGIN);
        Svg svg = new Svg();
        List<FaultWindow> steps = variant.course().faults().stream()
                .filter(step -> step.fromNanos() <= axis.endNanos()
                        && step.endNanos(whole.endNanos()) >= axis.fromNanos())
                .toList();
        double top = axis.bandLabels(svg, steps, 2) + 2 + (outage.isPresent() ? OUTAGE_LABEL : 0);
        double row = Math.min(ROW_MAX, ROWS_HEIGHT_MAX / Math.max(1, tracks.columns()));
        double bottom = top + row * tracks.columns() + 2;
        axis.bands(svg, steps, top, bottom);
        for (HistoryEvent.Type ending : HistoryEvent.Type.values()) {
            bars(svg, axis, ending, top, row);
        }
        outage.ifPresent(one -> mark(svg, axis, one, top, bottom));
        axis.draw(svg, bottom);
        return svg.finish(axis.width(), bottom + 22, "Operations of all clients over time");
    }

    /** One path for all, with bars on the same pixels drawn once, to keep the page small. */
    private void bars(Svg svg, TimeAxis axis, HistoryEvent.Type ending, double top, double row) {
        Set<String> bars = new TreeSet<>();
        List<Track> shown = tracks.all().stream()
                .filter(track -> track.ended().type() == ending
                        && track.untilNanos() >= axis.fromNanos()
                        && track.fromNanos() <= axis.endNanos())
                .toList();
        for (Track track : shown) {
            long left = Math.round(axis.x(track.fromNanos()));
            long length = Math.max(2, Math.round(axis.x(track.untilNanos())) - left);
            bars.add("M" + left + " " + Svg.number(top + (track.column() + 0.5) * row) + "h"
                    + length);
        }
        if (!shown.isEmpty()) {
            svg.path(
                    String.join("", bars),
                    "fill=\"none\" stroke=\"" + TrackPicture.fill(shown.get(0))
                            + "\" stroke-width=\"" + Svg.number(0.75 * row) + "\"",
                    "");
        }
    }

    private static void mark(Svg svg, TimeAxis axis, Outage outage, double top, double bottom) {
        double left = axis.x(outage.fromNanos());
        double right = axis.x(outage.untilNanos());
        String words =
                "no answer for " + Durations.rounded(outage.untilNanos() - outage.fromNanos());
        svg.rect(
                left,
                top - 2,
                right - left,
                bottom - top + 2,
                "fill=\"none\" stroke=\"" + OUTAGE + "\" stroke-width=\"1.5\"",
                words + ", from " + TimeAxis.seconds(outage.fromNanos()));
        svg.label((left + right) / 2, top - 7, words, Lettering.BOLD.in(OUTAGE).centred());
    }
}
