package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.RawSample;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Where the time of the slowest operations went: a bar each, from when it was due to its end, cut
 * into the steps of its way.
 */
public final class PathPicture {
    private static final int PATHS_MAX = 6;
    private static final double ROW = 58;
    private static final double LEFT = 8;
    private static final double RIGHT = TimeAxis.WIDTH - TimeAxis.RIGHT;
    private static final Lettering STEP = Lettering.SMALL;

    private final Svg svg = new Svg();

    private PathPicture() {}

    /** The slowest of a variant, in order of time; empty when none was followed. */
    public static String draw(VariantResult variant) {
        List<Explained> slowest = variant.details().explanations().slowest().stream()
                .sorted(Comparator.comparingLong(
                        (Explained one) -> -one.path().operation().responseNanos()))
                .limit(PATHS_MAX)
                .sorted(Comparator.comparingLong(
                        (Explained one) -> one.path().operation().dueAtNanos()))
                .toList();
        return slowest.isEmpty() ? "" : new PathPicture().draw(slowest);
    }

    private String draw(List<Explained> slowest) {
        double y = 0;
        for (Explained one : slowest) {
            row(one, y);
            y += ROW;
        }
        return svg.finish(TimeAxis.WIDTH, y, "Where the time of the slowest operations went");
    }

    private void row(Explained one, double y) {
        RawSample operation = one.path().operation();
        String title = one.phase() + ": " + operation.load() + " " + operation.operation() + ", "
                + length(operation.responseNanos()) + " from "
                + TimeAxis.seconds(operation.dueAtNanos());
        svg.label(LEFT, y + 14, Svg.cut(title, RIGHT - LEFT, Lettering.BOLD), Lettering.BOLD);
        double scale = (RIGHT - LEFT) / Math.max(1, operation.responseNanos());
        boolean isLabelled = false;
        for (OperationPath.Step step : one.path().steps()) {
            double from = LEFT + (step.fromNanos() - operation.dueAtNanos()) * scale;
            double width = step.nanos() * scale;
            String words = step.words();
            svg.rect(
                    from,
                    y + 20,
                    width,
                    16,
                    "fill=\"" + colour(step.part()) + "\" stroke=\"#ffffff\" stroke-width=\"0.5\"",
                    words + ", " + length(step.nanos()));
            String label = words + ", " + length(step.nanos());
            if (STEP.width(label) + 8 < width) {
                svg.label(from + 4, y + 32, label, STEP);
                isLabelled = true;
            }
        }
        if (!isLabelled) {
            svg.label(LEFT + 4, y + 32, mostly(one.path()), STEP);
        }
        if (!one.chain().isEmpty()) {
            String why = "Why: " + Cause.words(one.chain());
            svg.label(LEFT, y + 49, Svg.cut(why, RIGHT - LEFT, Lettering.PALE), Lettering.PALE);
        }
    }

    /** Of a way of many short steps, the part that took most of it. */
    private static String mostly(OperationPath path) {
        Map<String, Long> nanos = new LinkedHashMap<>();
        for (OperationPath.Step step : path.steps()) {
            String words = step.part() == OperationPath.Part.STAGE
                    ? step.words()
                    : step.part().words();
            nanos.merge(words, step.nanos(), Long::sum);
        }
        return nanos.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> most.getKey() + ", " + length(most.getValue()) + " in all")
                .orElse("");
    }

    private static String length(long nanos) {
        return nanos >= 1_000_000_000L
                ? String.format(Locale.ROOT, "%.2f s", nanos / 1e9)
                : String.format(Locale.ROOT, "%.1f ms", nanos / 1e6);
    }

    /** Waiting for somebody is warm, work is blue, what makes it durable is green. */
    private static String colour(OperationPath.Part part) {
        return switch (part) {
            case QUEUE,
                    CONNECT,
                    REFUSED,
                    LEASE,
                    LATCH,
                    PROPOSE,
                    PROCESSOR,
                    NOTIFY,
                    DESCRIPTOR_LEASE,
                    STAGE -> "#ffd08a";
            case SEND, SESSION, HELP, FLOW, ROUTE, ASK, EVALUATE, ANSWER, RESULT -> "#a9d1ff";
            case READ, SYNC, QUORUM -> "#b2e2bd";
            case THINK, MORE -> "#e2e2e2";
        };
    }
}
