package io.biplane.report.console;

import io.biplane.report.outline.ClientFigures;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * A run in a few lines of text over one axis of virtual time: what the slowest of a hundred
 * operations of each load took, what the timeline did, who held the leases that changed hands.
 */
final class OverTime {
    private static final int COLUMNS = 60;
    private static final int NAME = 30;
    private static final int STEPS_MAX = 8;
    private static final int LANES_MAX = 6;
    private static final String LEVELS = "▁▂▃▄▅▆▇█";
    private static final String PLAIN_LEVELS = "_.-:=+*#";
    private static final String HOLDERS = "123456789abcdefghijklmnopqrstuvwxyz";

    private final VariantResult variant;
    private final Style style;
    private final Consumer<String> out;
    private final long endNanos;

    private OverTime(VariantResult variant, Style style, Consumer<String> out) {
        this.variant = variant;
        this.style = style;
        this.out = out;
        this.endNanos = Math.max(1, variant.trace().endedAtNanos());
    }

    static void print(VariantResult variant, Style style, Consumer<String> out) {
        new OverTime(variant, style, out).print();
    }

    private void print() {
        String end = Rows.time(endNanos);
        row("", "0s" + " ".repeat(COLUMNS - 2 - end.length()) + end);
        variant.traffic().operations().stream()
                .map(total -> total.load())
                .distinct()
                .forEach(this::load);
        if (ClientFigures.warmUpNanos(variant) > 0) {
            row(
                    "warm-up, left out",
                    "=".repeat(Math.max(1, column(ClientFigures.warmUpNanos(variant)))));
        }
        variant.course().faults().stream().limit(STEPS_MAX).forEach(this::step);
        int more = variant.course().faults().size() - STEPS_MAX;
        if (more > 0) {
            row("and " + more + " more steps", "");
        }
        leases();
    }

    private void row(String name, String columns) {
        String shown = name.length() <= NAME ? name : name.substring(0, NAME - 3) + "...";
        out.accept(Rows.format("    %-" + NAME + "s %s", style.plain(shown), columns)
                .stripTrailing());
    }

    private int column(long atNanos) {
        return (int) Math.min(COLUMNS - 1, Math.max(0, atNanos * COLUMNS / endNanos));
    }

    private void load(String load) {
        Curve curve = curve(sample -> sample.load().equals(load), COLUMNS);
        long lowest = curve.lowest();
        long highest = Math.max(lowest, curve.highest());
        row(
                Rows.format("%s p99 %s..%s", load, latency(lowest), latency(highest)),
                draw(curve, lowest, highest));
    }

    /** The p99 of some operations, on the scale of all; {@code x} where none ended ok. */
    static String chart(
            VariantResult variant, Style style, Predicate<RawSample> isMeant, int columns) {
        OverTime run = new OverTime(variant, style, _ -> {});
        Curve own = run.curve(isMeant, columns);
        long lowest = variant.details().operations().stream()
                .filter(sample -> sample.ending() == RawSample.Ending.OK)
                .mapToLong(sample -> Math.max(1, sample.responseNanos()))
                .min()
                .orElse(1);
        return run.draw(own, lowest, run.curve(_ -> true, columns).highest());
    }

    /**
     * @param nanos the p99 of what was due in each column; 0 if none of it ended ok, -1 if nothing
     *     was due
     */
    private record Curve(List<Long> nanos) {
        long lowest() {
            return nanos.stream().filter(one -> one > 0).min(Long::compare).orElse(1L);
        }

        long highest() {
            return Collections.max(nanos);
        }
    }

    private Curve curve(Predicate<RawSample> isMeant, int columns) {
        long warmAtNanos = ClientFigures.warmUpNanos(variant);
        Map<Long, List<RawSample>> due = variant.details().operations().stream()
                .filter(sample -> isMeant.test(sample)
                        && sample.dueAtNanos() >= warmAtNanos
                        && sample.dueAtNanos() < endNanos)
                .collect(Collectors.groupingBy(
                        sample -> Math.max(0, sample.dueAtNanos()) * columns / endNanos,
                        TreeMap::new,
                        Collectors.toList()));
        return new Curve(LongStream.range(0, columns)
                .mapToObj(due::get)
                .map(samples -> samples == null
                        ? -1
                        : slowestOfHundred(samples.stream()
                                .filter(sample -> sample.ending() == RawSample.Ending.OK)
                                .map(RawSample::responseNanos)
                                .toList()))
                .toList());
    }

    private String draw(Curve curve, long lowest, long highest) {
        StringBuilder columns = new StringBuilder();
        curve.nanos()
                .forEach(nanos -> columns.append(
                        nanos > 0 ? level(nanos, lowest, highest) : nanos == 0 ? 'x' : ' '));
        return columns.toString();
    }

    private static String latency(long nanos) {
        return nanos >= 1_000_000_000L
                ? Rows.format("%.1fs", Rows.seconds(nanos))
                : Rows.format("%.1fms", Rows.millis(nanos));
    }

    private static long slowestOfHundred(List<Long> latencies) {
        long[] sorted = latencies.stream().mapToLong(Long::longValue).sorted().toArray();
        return sorted.length == 0 ? 0 : sorted[(sorted.length * 99 + 99) / 100 - 1];
    }

    /**
     * Logarithmic, from the quietest column to the worst; a run that is as quick throughout stays
     * low.
     */
    private char level(long nanos, long lowest, long highest) {
        double range = Math.max(10, (double) highest / lowest);
        double share = StrictMath.log((double) nanos / lowest) / StrictMath.log(range);
        String levels = style.unicode() ? LEVELS : PLAIN_LEVELS;
        return levels.charAt((int) Math.min(levels.length() - 1, share * levels.length()));
    }

    private void step(FaultWindow step) {
        char[] columns = new char[COLUMNS];
        Arrays.fill(columns, ' ');
        int from = column(step.fromNanos());
        int until = column(step.endNanos(endNanos));
        Arrays.fill(columns, from, until + 1, '=');
        columns[from] = until > from ? '[' : '|';
        if (until > from && step.untilNanos().isPresent()) {
            columns[until] = ']';
        }
        row(step.label(), new String(columns));
    }

    private void leases() {
        List<Lane> moved = variant.course().lanes().stream()
                .filter(lane ->
                        lane.kind() == Lane.Kind.LEASE && lane.segments().size() > 1)
                .sorted(Comparator.comparingLong(this::heldNanos))
                .toList();
        for (Lane lane : moved.subList(0, Math.min(LANES_MAX, moved.size()))) {
            char[] columns = new char[COLUMNS];
            Arrays.fill(columns, '.');
            for (Lane.Segment segment : lane.segments()) {
                int from = column(segment.fromNanos());
                int until = column(segment.untilNanos());
                Arrays.fill(columns, from, Math.max(from + 1, until), holder(segment.value()));
            }
            if (lane.segments().get(lane.segments().size() - 1).untilNanos() >= endNanos) {
                columns[COLUMNS - 1] =
                        holder(lane.segments().get(lane.segments().size() - 1).value());
            }
            row("lease " + lane.subject(), new String(columns));
        }
        if (moved.size() > LANES_MAX) {
            row("and " + (moved.size() - LANES_MAX) + " more that moved", "");
        }
        if (!moved.isEmpty()) {
            row("", style.dim("number of the leaseholder's node; . means none"));
        }
    }

    private long heldNanos(Lane lane) {
        return lane.segments().stream()
                .mapToLong(segment -> segment.untilNanos() - segment.fromNanos())
                .sum();
    }

    /** One sign a node: {@code 3} for n3, letters from n10 on. */
    private static char holder(String node) {
        String number = node.replaceAll("[^0-9]", "");
        int index = number.isEmpty() ? 0 : Integer.parseInt(number) - 1;
        return HOLDERS.charAt(Math.floorMod(index, HOLDERS.length()));
    }
}
