package io.biplane.report.picture;

import io.biplane.report.outline.Durations;
import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.FeedCourse;
import io.biplane.testbed.result.StreamCourse;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The lag of a stream over time, above lanes for its status, its lost writes and its clients' wait.
 * Or that of a changefeed, above its restarts and duplicates.
 */
@NullMarked
public final class LagPicture {
    private static final double PANEL = 140;
    private static final double LANE = 20;
    private static final String LAG = "#0552b5";
    private static final String LOST = "#a30664";
    private static final String WAIT = "#c65d00";

    private final Svg svg = new Svg();
    private final VariantResult variant;

    private final TimeAxis axis;

    private LagPicture(VariantResult variant, TimeAxis axis) {
        this.variant = variant;
        this.axis = axis;
    }

    private record Curve(List<StreamCourse.Lag> corners, String colour, String title) {}

    public static String draw(VariantResult variant, StreamCourse stream, TimeAxis axis) {
        return new LagPicture(variant, axis).draw(stream);
    }

    public static String draw(VariantResult variant, FeedCourse feed, TimeAxis axis) {
        return new LagPicture(variant, axis).draw(feed);
    }

    private String draw(StreamCourse stream) {
        double top = panel(stream.legs().stream()
                .map(leg -> new Curve(leg.lag(), LAG, "lag of " + leg.to()))
                .toList());
        svg.label(8, top + 24, stream.name() + ".lag", Lettering.BOLD);
        double y = top + PANEL + 6;
        for (StreamCourse.Leg leg : stream.legs()) {
            statuses(leg, y);
            y += LANE;
        }
        if (!stream.failovers().isEmpty()) {
            failovers(stream, y);
            y += 2 * LANE;
        }
        return finish(y, "Replication lag of " + stream.name());
    }

    private String draw(FeedCourse feed) {
        double top = panel(List.of(
                new Curve(feed.lag(), LAG, "age of the high-water mark"),
                new Curve(feed.delay(), WAIT, "age of the oldest undelivered change")));
        svg.label(8, top + 24, "lag", Lettering.BOLD.in(LAG));
        double y = top + PANEL + 6;
        counts("restarts", feed.restarts(), y);
        if (feed.isIntoKafka()) {
            svg.label(8, top + 38, "delay", Lettering.BOLD.in(WAIT));
            y += LANE;
            counts("duplicates", feed.duplicates(), y);
        }
        return finish(y + LANE, "Lag of the changefeed on " + feed.name());
    }

    private String finish(double y, String subject) {
        axis.draw(svg, y + 2);
        return svg.finish(axis.width(), y + 26, subject + " over virtual time");
    }

    /** Returns its top. */
    private double panel(List<Curve> curves) {
        double top = 6 + axis.bandLabels(svg, variant.course().faults(), 2);
        axis.grid(svg, top, top + PANEL);
        axis.bands(svg, variant.course().faults(), top, top + PANEL);
        long highestSeconds = RatePicture.roundUp(curves.stream()
                .flatMap(curve -> curve.corners().stream())
                .mapToLong(corner -> corner.nanos() / 1_000_000_000L + 1)
                .max()
                .orElse(1));
        for (double share : new double[] {0, 0.5, 1}) {
            double y = top + PANEL - share * PANEL;
            svg.line(axis.left(), y, axis.right(), y, "stroke=\"#d9e2ec\"");
            svg.label(
                    axis.left() - 6,
                    y + 4,
                    Svg.number(share * highestSeconds) + " s",
                    Lettering.SMALL.ending());
        }
        for (Curve curve : curves) {
            String points = curve.corners().stream()
                    .map(corner -> Svg.number(axis.x(corner.atNanos())) + " "
                            + Svg.number(top
                                    + PANEL
                                    - PANEL * Math.max(0, corner.nanos()) / 1e9 / highestSeconds))
                    .collect(Collectors.joining("L"));
            if (!points.isEmpty()) {
                svg.path(
                        "M" + points,
                        "fill=\"none\" stroke=\"" + curve.colour() + "\" stroke-width=\"1.5\"",
                        curve.title());
            }
        }
        return top;
    }

    /** Counts that lie close together share a bar. */
    private void counts(String name, List<FeedCourse.Count> counts, double y) {
        name(name, y);
        for (int from = 0, to = 0; from < counts.size(); from = to) {
            long firstNanos = counts.get(from).atNanos();
            while (to < counts.size()
                    && axis.x(counts.get(to).atNanos()) - axis.x(firstNanos) < LANE) {
                to++;
            }
            measure(
                    firstNanos,
                    counts.get(to - 1).atNanos(),
                    y,
                    LOST,
                    String.valueOf(FeedCourse.Count.sum(counts.subList(from, to))));
        }
    }

    private void statuses(StreamCourse.Leg leg, double y) {
        name(leg.to(), y);
        for (StreamCourse.Status status : leg.statuses()) {
            String colour = switch (status.status()) {
                case INITIALIZING, CREATING_SPLITS, INITIAL_SCAN -> "#7b8794";
                case REPLICATING -> LAG;
                case PAUSED, ERROR -> WAIT;
                case PENDING_FAILOVER -> "#7c5ac2";
                case FAILING_OVER -> LOST;
            };
            bar(
                    status.fromNanos(),
                    status.untilNanos(),
                    y,
                    colour,
                    status.status().word().replace("replication ", ""));
        }
        // A revert is often too short for its label to fit.
        leg.failover().flatMap(StreamCourse.Failover::completion).ifPresent(done -> {
            String words = "ready at " + Durations.seconds(done.atNanos());
            double x = axis.x(done.atNanos()) + 6;
            if (x + Lettering.SMALL.widthInAnyFont(words) <= axis.width()) {
                svg.label(x, y + 13, words, Lettering.SMALL);
            }
        });
    }

    private void failovers(StreamCourse stream, double y) {
        name("writes lost (RPO)", y);
        name("clients wait (RTO)", y + LANE);
        for (StreamCourse.Failover failover : stream.failovers()) {
            failover.completion()
                    .filter(done -> done.rpoNanos() > 0)
                    .ifPresent(done -> measure(
                            Math.max(0, failover.timeNanos()),
                            Math.max(0, failover.timeNanos() + done.rpoNanos()),
                            y,
                            LOST,
                            done.lostWrites().size() + " in "
                                    + Durations.rounded(done.rpoNanos())));
            failover.outage()
                    .ifPresent(outage -> measure(
                            outage.fromNanos(),
                            outage.untilNanos(),
                            y + LANE,
                            WAIT,
                            Durations.rounded(outage.nanos())));
        }
    }

    private void name(String words, double y) {
        svg.label(8, y + 13, Svg.cut(words, axis.left() - 12, Lettering.PALE), Lettering.PALE);
    }

    /** A bar whose label stands beside it if it does not fit inside. */
    private void measure(long fromNanos, long untilNanos, double y, String colour, String words) {
        if (bar(fromNanos, untilNanos, y, colour, words)) {
            return;
        }
        Lettering lettering = Lettering.SMALL.in(colour);
        double after = axis.x(untilNanos) + 5;
        if (after + lettering.widthInAnyFont(words) <= axis.right()) {
            svg.labelWhereFree(after, y + 14, words, lettering);
        } else {
            svg.labelWhereFree(axis.x(fromNanos) - 4, y + 14, words, lettering.ending());
        }
    }

    /** Returns whether the label fits inside. */
    private boolean bar(long fromNanos, long untilNanos, double y, String colour, String words) {
        double x = axis.x(fromNanos);
        double width = Math.max(2, axis.x(untilNanos) - x);
        svg.rect(
                x,
                y + 2,
                width,
                LANE - 4,
                "fill=\"" + colour + "\"",
                words + ", " + TimeAxis.seconds(fromNanos) + " to " + TimeAxis.seconds(untilNanos));
        boolean fits = Lettering.SMALL.widthInAnyFont(words) + 4 <= width;
        if (fits) {
            svg.label(x + 3, y + 14, words, Lettering.SMALL.in("#ffffff"));
        }
        return fits;
    }
}
