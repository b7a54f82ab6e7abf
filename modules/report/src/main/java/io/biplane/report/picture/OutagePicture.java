package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;

import java.util.List;
import java.util.Optional;

/**
 * How long clients had nothing, seed by seed: one strip a variant, one bar a seed (or the worst of
 * several neighbours, where there are more seeds than room), all strips on one scale.
 */
public final class OutagePicture {
    private static final double STRIP = 120;
    private static final double GAP = 44;
    private static final double TOP = 42;
    /** Bars thinner than this cannot be told apart or pointed at. */
    private static final double BAR_MIN = 2;

    /** Room for the scale on a narrow screen. */
    private static final double NARROW_LEFT = 56;

    private static final double LEGEND_LINE = 18;
    /** Wider ones look like areas. */
    private static final double BAR_MAX = 24;
    /** Room that a seed's number takes. */
    private static final double SEED_LABEL = 56;

    private static final double[] STEPS_SECONDS = {
        0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500,
        1000
    };
    private static final int LINES_MAX = 5;

    private final Svg svg = new Svg();
    private final List<SeedRun> runs;
    private final boolean isNarrow;
    private final double left;
    private final double right;
    /** Seeds in one bar. */
    private final int group;

    private final double highestSeconds;

    private OutagePicture(Sweep sweep, TimeAxis frame) {
        this.runs = sweep.runs();
        this.isNarrow = frame.isNarrow();
        this.left = isNarrow ? NARROW_LEFT : frame.left();
        this.right = frame.right();
        this.group = (int) Math.max(1, StrictMath.ceil(runs.size() * BAR_MIN / (right - left)));
        double longest = runs.stream().mapToDouble(SeedRun::outageNanos).max().orElse(0) / 1e9;
        double step = step(longest);
        this.highestSeconds = Math.max(step, StrictMath.ceil(longest / step) * step);
    }

    /** Draws all variants of a sweep. */
    public static String draw(Sweep sweep) {
        return draw(sweep, new TimeAxis(0));
    }

    /** The same, as wide as the charts on an axis. */
    public static String draw(Sweep sweep, TimeAxis frame) {
        OutagePicture picture = new OutagePicture(sweep, frame);
        List<String> labels = sweep.header().scenarios().stream()
                .map(scenario -> scenario.variant().label())
                .toList();
        picture.legend();
        double top = frame.isNarrow() ? TOP + LEGEND_LINE : TOP;
        for (String label : labels) {
            picture.strip(label, top);
            top += STRIP + GAP;
        }
        return picture.svg.finish(
                frame.width(), top, "Longest time without a successful operation, by seed");
    }

    private void legend() {
        double x = isNarrow ? 8 : left;
        for (SeedRun.Ending ending : SeedRun.Ending.values()) {
            svg.rect(x, 6, 10, 10, fill(ending), "");
            svg.label(x + 15, 15, word(ending), Lettering.SMALL);
            x += 35 + Lettering.SMALL.width(word(ending));
        }
        String bars =
                group == 1 ? "one bar per seed" : "one bar for the worst of " + group + " seeds";
        svg.label(
                right,
                isNarrow ? 15 + LEGEND_LINE : 15,
                bars + (isNarrow ? ": longest outage" : "; the height is the longest outage"),
                Lettering.SMALL.in(Lettering.PALE.colour()).ending());
    }

    private void strip(String label, double top) {
        svg.label(8, top - 6, Svg.cut(label, right, Lettering.BOLD), Lettering.BOLD);
        scale(top);
        int bars = (runs.size() + group - 1) / group;
        double width = Math.min(BAR_MAX, (right - left) / Math.max(1, bars));
        for (int bar = 0; bar < bars; bar++) {
            List<SeedRun> seeds =
                    runs.subList(bar * group, Math.min(runs.size(), (bar + 1) * group));
            bar(seeds, label, left + bar * width, width, top);
        }
        seedLabels(width, bars, top + STRIP);
    }

    private void scale(double top) {
        double step = step(highestSeconds);
        for (int i = 0; i * step <= highestSeconds * 1.001; i++) {
            double y = y(i * step, top);
            svg.line(left, y, right, y, "stroke=\"#d9e2ec\"");
            svg.label(
                    left - 6,
                    y + 4,
                    Svg.number(step < 1 ? i * step * 1000 : i * step) + (step < 1 ? " ms" : " s"),
                    Lettering.SMALL.ending());
        }
    }

    private void bar(List<SeedRun> seeds, String label, double x, double width, double top) {
        SeedRun worst = seeds.get(0);
        for (SeedRun run : seeds) {
            int order = ending(run, label).compareTo(ending(worst, label));
            boolean worse = order > 0 || order == 0 && seconds(run, label) > seconds(worst, label);
            worst = worse ? run : worst;
        }
        Optional<SeedRun.Variant> variant = variant(worst, label);
        // A run the simulator did not finish has no outage; it takes the whole height.
        SeedRun.Ending ending = ending(worst, label);
        double seconds = variant.isPresent() ? seconds(worst, label) : highestSeconds;
        double y = y(seconds, top);
        double gap = width > 4 ? 1 : 0;
        svg.rect(
                x + gap / 2,
                Math.min(y, top + STRIP - 1),
                width - gap,
                Math.max(1, top + STRIP - y),
                fill(ending),
                "seed " + worst.seed() + ": " + word(ending)
                        + variant.map(some -> ", " + TimeAxis.seconds((long) some.outageNanos()))
                                .orElse(""));
    }

    private static SeedRun.Ending ending(SeedRun run, String label) {
        return variant(run, label).map(SeedRun.Variant::ending).orElse(run.ending());
    }

    private static double seconds(SeedRun run, String label) {
        return variant(run, label).map(SeedRun.Variant::outageNanos).orElse(0.0) / 1e9;
    }

    private static Optional<SeedRun.Variant> variant(SeedRun run, String label) {
        return run.variants().stream()
                .filter(variant -> variant.label().equals(label))
                .findFirst();
    }

    private void seedLabels(double width, int bars, double y) {
        svg.label(8, y + 14, "seed", Lettering.SMALL);
        int step = (int) StrictMath.ceil(SEED_LABEL / width);
        for (int bar = 0; bar < bars; bar += step) {
            svg.label(
                    left + (bar + 0.5) * width,
                    y + 14,
                    String.valueOf(runs.get(bar * group).seed()),
                    Lettering.SMALL.centred());
        }
    }

    private double y(double seconds, double top) {
        return top + STRIP - seconds / highestSeconds * STRIP;
    }

    private static double step(double highest) {
        for (double step : STEPS_SECONDS) {
            if (highest / step <= LINES_MAX) {
                return step;
            }
        }
        return highest / LINES_MAX;
    }

    private static String word(SeedRun.Ending ending) {
        return switch (ending) {
            case PASSED -> "passed";
            case INCONCLUSIVE -> "inconclusive";
            case FAILED -> "failed";
            case CRASHED -> "simulator failed";
        };
    }

    private static String fill(SeedRun.Ending ending) {
        return switch (ending) {
            case PASSED -> "fill=\"#6db6fe\"";
            case INCONCLUSIVE -> "fill=\"#ffaa26\" stroke=\"#8a5a00\" stroke-width=\"0.6\"";
            case FAILED -> "fill=\"#d9308c\" stroke=\"#7a0f4b\" stroke-width=\"0.6\"";
            case CRASHED -> "fill=\"#243b53\"";
        };
    }
}
