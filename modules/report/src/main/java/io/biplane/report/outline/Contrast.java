package io.biplane.report.outline;

import io.biplane.runner.api.VariantResult;
import io.biplane.scenario.model.Variant;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.OperationTotal;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/**
 * One percentile of one operation's latency in each variant, over the window of a step. The slowest
 * single operation would be no fair measure, since one retry anywhere in a run decides it.
 *
 * @param slowest names the load and the operation
 * @param nanos for each variant that has the operation, in file order
 */
@NullMarked
record Contrast(RawSample slowest, int percent, Map<Variant, Long> nanos) {
    /** Our choice: more than a percentile varies between seeds of one scenario. */
    private static final double DIFFERENT_RATIO_MIN = 1.25;

    /**
     * Of the operations in which the variants differ, or else of all, the one that was slowest.
     *
     * @param step empty for the whole run
     */
    static Optional<Contrast> of(List<VariantResult> variants, Optional<FaultWindow> step) {
        Map<List<String>, Map<Variant, ClientFigures>> byOperation = new LinkedHashMap<>();
        for (VariantResult variant : variants) {
            for (OperationTotal total : variant.traffic().operations()) {
                ClientFigures all = ClientFigures.of(variant, total);
                ClientFigures figures =
                        step.map(some -> during(some, variant, all)).orElse(all);
                if (figures.measuredCount() > 0) {
                    byOperation
                            .computeIfAbsent(
                                    List.of(total.load(), total.operation()),
                                    _ -> new LinkedHashMap<>())
                            .put(variant.variant(), figures);
                }
            }
        }
        return byOperation.values().stream()
                .map(Contrast::of)
                .max(Comparator.comparing(Contrast::differs)
                        .thenComparingLong(one -> one.range().getMax()));
    }

    /** A step without a duration counts until the next one. A variant may lack the step. */
    private static ClientFigures during(
            FaultWindow step, VariantResult variant, ClientFigures all) {
        FaultWindow own = variant.course().faults().stream()
                .filter(one -> one.step().equals(step.step()))
                .findFirst()
                .orElse(step);
        long nextNanos = variant.changingSteps().stream()
                .mapToLong(FaultWindow::fromNanos)
                .filter(atNanos -> atNanos > own.fromNanos())
                .min()
                .orElse(Long.MAX_VALUE);
        return all.dueBetween(
                own.fromNanos(),
                own.takesTime() ? own.untilNanos().orElse(Long.MAX_VALUE) : nextNanos);
    }

    /** It takes the highest percentile that leaves two operations above it in every variant. */
    private static Contrast of(Map<Variant, ClientFigures> figures) {
        int count = figures.values().stream()
                .mapToInt(ClientFigures::measuredCount)
                .min()
                .orElseThrow();
        int percent = count >= 200 ? 99 : count >= 20 ? 90 : 50;
        Map<Variant, Long> nanos = new LinkedHashMap<>();
        figures.forEach((variant, own) ->
                nanos.put(variant, own.percentileNanos(percent).orElseThrow()));
        return new Contrast(
                figures.values().iterator().next().slowest().orElseThrow(), percent, nanos);
    }

    private LongSummaryStatistics range() {
        return nanos.values().stream().mapToLong(Long::longValue).summaryStatistics();
    }

    /** Whether the variants differ by more than chance and rounding. */
    boolean differs() {
        LongSummaryStatistics range = range();
        return range.getMax() >= DIFFERENT_RATIO_MIN * range.getMin()
                && !Durations.rounded(range.getMax()).equals(Durations.rounded(range.getMin()));
    }

    /** The highest value of any variant. */
    long highestNanos() {
        return range().getMax();
    }
}
