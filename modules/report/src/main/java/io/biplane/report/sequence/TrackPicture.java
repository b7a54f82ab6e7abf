package io.biplane.report.sequence;

import io.biplane.report.picture.TimeAxis;
import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.report.svg.SvgNumber;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One column for each client, virtual time downwards, a box for each operation from when it was
 * first sent to when it ended. Stretches in which all went as usual are folded into a line. Colours
 * are Jepsen's; what did not end ok has a shape on top as well.
 */
public final class TrackPicture {
    /** Our choice: eight screens. */
    static final double HEIGHT_MAX = 8_000;
    /**
     * Time shown around what is out of the ordinary. Our choice: some ordinary statements before
     * and after it.
     */
    private static final long AROUND_NANOS = 10_000_000L;

    private static final double LEFT = 96;
    private static final double COLUMN = 104;
    private static final double BOX = 14;
    private static final Lettering WORDS = Lettering.PLAIN.at(10);
    private static final String STEP = "#a30664";

    private final VariantResult variant;
    private final Tracks tracks;
    private final List<Scenes.Scene> scenes;
    private final double width;
    private final Svg svg = new Svg();

    private TrackPicture(VariantResult variant) {
        this.variant = variant;
        this.tracks = new Tracks(variant);
        this.width = Math.max(700, LEFT + tracks.columns() * COLUMN + 10);
        this.scenes = scenes();
    }

    /** Draws a variant's operations. */
    public static String draw(VariantResult variant) {
        return new TrackPicture(variant).draw();
    }

    private List<Scenes.Scene> scenes() {
        Set<Long> moments = new TreeSet<>();
        List<Scenes.Cause> causes = new ArrayList<>();
        for (FaultWindow step : variant.course().faults()) {
            moments.add(step.fromNanos());
            causes.add(new Scenes.Cause(step.fromNanos(), 0, step.label()));
            if (step.lasting() && step.untilNanos().isPresent()) {
                moments.add(step.untilNanos().getAsLong());
                causes.add(new Scenes.Cause(
                        step.untilNanos().getAsLong(), 0, "end of " + step.label()));
            }
        }
        int rank = 0;
        for (Track track : tracks.remarkable()) {
            rank++;
            causes.add(new Scenes.Cause(track.fromNanos(), rank, track.title()));
            causes.add(new Scenes.Cause(track.untilNanos(), rank, track.title()));
        }
        if (causes.isEmpty() && !tracks.all().isEmpty()) {
            Track first = tracks.all().get(0);
            causes.add(new Scenes.Cause(first.fromNanos(), 0, "the first operations"));
        }
        for (Track track : tracks.all()) {
            moments.add(track.fromNanos());
            moments.add(track.untilNanos());
        }
        return new Scenes(0, variant.trace().endedAtNanos(), AROUND_NANOS, moments, causes)
                .choose(HEIGHT_MAX);
    }

    private String draw() {
        double y = 0;
        long reached = 0;
        for (Scenes.Scene scene : scenes) {
            y = fold(reached, scene.fromNanos(), y);
            new SceneDrawing(scene, y + Scenes.HEADING).draw();
            y += scene.height();
            reached = scene.untilNanos();
        }
        y = fold(reached, variant.trace().endedAtNanos(), y);
        return svg.finishAtOwnSize(width, y + 10, "Operations by client");
    }

    /** What happened between two scenes, in one line; where it ends. */
    private double fold(long fromNanos, long untilNanos, double y) {
        if (untilNanos <= fromNanos) {
            return y;
        }
        String words = TimeAxis.seconds(fromNanos) + " to " + TimeAxis.seconds(untilNanos)
                + " folded: " + tracks.sumUp(fromNanos, untilNanos);
        svg.rect(8, y + 6, width - 16, Scenes.FOLD - 10, "fill=\"#f0f4f8\" rx=\"3\"", "");
        svg.label(16, y + 20, Svg.cut(words, width - 32, Lettering.PALE), Lettering.PALE);
        return y + Scenes.FOLD;
    }

    /** One scene, whose time begins at {@code top}. */
    private final class SceneDrawing {
        private final Scenes.Scene scene;
        private final double top;
        private final double[] reached = new double[tracks.columns()];

        SceneDrawing(Scenes.Scene scene, double top) {
            this.scene = scene;
            this.top = top;
        }

        private double y(long atNanos) {
            return top + scene.y(atNanos);
        }

        void draw() {
            Lettering heading = Lettering.BOLD.at(13);
            String title = scene.title();
            svg.label(8, top - 28, Svg.cut(title, width - 16, heading), heading);
            for (int i = 0; i < tracks.columns(); i++) {
                String name = Svg.cut(tracks.name(i), COLUMN - 8, Lettering.BOLD.at(11));
                svg.label(LEFT + i * COLUMN, top - 8, name, Lettering.BOLD.at(11));
            }
            bands();
            times();
            tracks.all().stream()
                    .filter(track -> track.untilNanos() >= scene.fromNanos()
                            && track.fromNanos() <= scene.untilNanos())
                    .forEach(this::box);
        }

        private void bands() {
            for (FaultWindow fault : variant.course().faults()) {
                long until = fault.endNanos(variant.trace().endedAtNanos());
                if (until < scene.fromNanos() || fault.fromNanos() > scene.untilNanos()) {
                    continue;
                }
                String tooltip = fault.label() + ", from " + TimeAxis.seconds(fault.fromNanos());
                if (fault.lasting()) {
                    svg.rect(
                            LEFT - 16,
                            y(fault.fromNanos()),
                            width - LEFT + 12,
                            y(until) - y(fault.fromNanos()),
                            "fill=\"#7b8794\" fill-opacity=\"0.14\"",
                            tooltip);
                }
                if (scene.shows(fault.fromNanos())) {
                    double y = y(fault.fromNanos());
                    String line = "stroke=\"" + STEP + "\" stroke-dasharray=\"8 4\"";
                    svg.line(LEFT - 16, y, width - 4, y, line, tooltip);
                    svg.labelWhereFree(
                            8,
                            y + 4,
                            SvgNumber.seconds(fault.fromNanos(), 3) + " s",
                            WORDS.in(STEP));
                }
            }
        }

        private void times() {
            scene.time().within(scene.fromNanos(), scene.untilNanos()).forEach(i -> {
                long instant = scene.time().instant(i);
                String words = SvgNumber.seconds(instant, 3) + " s";
                svg.labelWhereFree(8, y(instant) + 4, words, WORDS.in("#5a7184"));
            });
        }

        private void box(Track track) {
            int column = track.column();
            double x = LEFT + column * COLUMN;
            double from = Math.max(y(track.fromNanos()), Math.max(top, reached[column]));
            double until = Math.max(y(track.untilNanos()), from + BOX);
            if (from + BOX > y(scene.untilNanos()) + BOX) {
                return; // There is no room left for what ended within the scene's last instants.
            }
            reached[column] = until + 1;
            svg.rect(
                    x,
                    from,
                    COLUMN - 6,
                    until - from,
                    "fill=\"" + fill(track) + "\" rx=\"2\"",
                    track.words());
            double indent = shape(track, x + 7, from + 7);
            String words = Svg.cut(track.label(), COLUMN - 12 - indent, WORDS);
            svg.labelWhereFree(x + 3 + indent, from + 10.5, words, WORDS);
        }
    }

    /** What did not end ok is told by a shape as well; the result is the room it takes. */
    private double shape(Track track, double x, double y) {
        return switch (track.ended().type()) {
            case OK -> 0;
            case FAIL -> {
                svg.path(Svg.diamond(x, y), "fill=\"#a30664\"", "");
                yield 12;
            }
            case INFO, INVOKE -> {
                svg.path(Svg.triangle(x, y), "fill=\"#8f4a00\"", "");
                yield 12;
            }
        };
    }

    /** Source: the colours of Jepsen's timeline. */
    static String fill(Track track) {
        return switch (track.ended().type()) {
            case OK -> "#6db6fe";
            case FAIL -> "#feb5da";
            case INFO, INVOKE -> "#ffaa26";
        };
    }
}
