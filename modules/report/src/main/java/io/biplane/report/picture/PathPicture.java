package io.biplane.report.picture;

import io.biplane.report.svg.Lettering;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Explained;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.RawSample;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Where the time of the slowest operations went: a bar each, from when it was due to its end, cut
 * into the steps of its way.
 */
public final class PathPicture {
    private static final int PATHS_MAX = 6;
    private static final double ROW = 20;
    private static final Lettering STEP = Lettering.SMALL;

    /** More nodes or ranges than this are counted. */
    private static final int NAMED_MAX = 5;

    private PathPicture() {}

    /** The slowest operations of a variant, in order of time. */
    public static List<Explained> slowest(VariantResult variant) {
        return variant.details().explanations().slowest().stream()
                .sorted(Comparator.comparingLong(
                        (Explained one) -> -one.path().operation().responseNanos()))
                .limit(PATHS_MAX)
                .sorted(Comparator.comparingLong(
                        (Explained one) -> one.path().operation().dueAtNanos()))
                .toList();
    }

    /** Its phase, name, latency and time. */
    public static String title(Explained one) {
        RawSample operation = one.path().operation();
        return one.phase() + ": " + operation.load() + " " + operation.operation() + ", "
                + length(operation.responseNanos()) + " from "
                + TimeAxis.seconds(operation.dueAtNanos());
    }

    /** The bar of one operation. */
    public static String draw(Explained one, double chartWidth) {
        Svg svg = new Svg();
        RawSample operation = one.path().operation();
        double scale = chartWidth / Math.max(1, operation.responseNanos());
        for (OperationPath.Step step : one.path().steps()) {
            double from = (step.fromNanos() - operation.dueAtNanos()) * scale;
            double width = step.nanos() * scale;
            String label = step.words() + ", " + length(step.nanos());
            svg.rect(
                    from,
                    2,
                    width,
                    16,
                    "fill=\"" + colour(step.part()) + "\" stroke=\"#ffffff\" stroke-width=\"0.5\"",
                    label);
            if (STEP.width(label) + 8 < width) {
                svg.label(from + 4, 14, label, STEP);
            }
        }
        return svg.finish(chartWidth, ROW, title(one));
    }

    /** The kind of step that took most of a path, with the nodes or ranges that it concerned. */
    public static String mostly(OperationPath path) {
        Map<OperationPath.Part, Long> nanos = new EnumMap<>(OperationPath.Part.class);
        path.steps().forEach(step -> nanos.merge(step.part(), step.nanos(), Long::sum));
        return nanos.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> most.getKey().words(about(path, most.getKey())) + ", "
                        + length(most.getValue()) + " in all")
                .orElse("");
    }

    private static String about(OperationPath path, OperationPath.Part part) {
        List<String> names = path.steps().stream()
                .filter(step -> step.part() == part && !step.about().isEmpty())
                .map(OperationPath.Step::about)
                .distinct()
                .sorted()
                .toList();
        return names.size() <= NAMED_MAX
                ? String.join(", ", names)
                : names.get(0) + " and " + (names.size() - 1) + " others";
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
                    LOCK,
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
