package io.biplane.runner.api;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Threshold;
import io.biplane.testbed.result.Outcome;

import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Outcome of a threshold in one window.
 *
 * @param threshold as bound
 * @param step id of the step whose window this is; empty for the whole run
 * @param measured value with its unit: {@code 41.2ms}, {@code 0}, {@code 3.1x before}; {@code no
 *     operations} when unknown
 * @param value what was compared with the bound: in the metric's unit, or a multiple of the time
 *     before; empty when unknown
 * @param fromNanos start of the window
 * @param untilNanos end of the window
 * @param atNanos where the worst value was seen, when that is a moment
 * @param before what {@code value} is a multiple of, in the metric's unit; empty if it is none
 */
public record ThresholdResult(
        Threshold threshold,
        String step,
        Outcome outcome,
        String measured,
        OptionalDouble value,
        long fromNanos,
        long untilNanos,
        OptionalLong atNanos,
        OptionalDouble before) {
    /** What is left of the time before counts as the same. Our choice. */
    private static final double ALIKE_SHARE = 0.8;

    /**
     * How {@link #measured} ends if operations that were under way at the end break the bound, and
     * no others do.
     */
    public static final String RUN_ENDED_FIRST = " (with those that the run's end cut off)";

    /**
     * Whether a smaller run breaks a ratio by comparing with a better time before, as when it has
     * kept a read there and a write during the fault.
     */
    public static boolean haveHarsherRatio(
            List<ThresholdResult> smaller, List<ThresholdResult> whole) {
        return smaller.stream().anyMatch(now -> whole.stream().anyMatch(now::isHarsherThan));
    }

    private boolean isHarsherThan(ThresholdResult other) {
        boolean isSameRatio = outcome == Outcome.BROKEN
                && threshold.text().equals(other.threshold.text())
                && step.equals(other.step)
                && before.isPresent()
                && other.before.isPresent();
        return isSameRatio
                && (threshold.bound().asksForMore()
                        ? ALIKE_SHARE * before.getAsDouble() > other.before.getAsDouble()
                        : before.getAsDouble() < ALIKE_SHARE * other.before.getAsDouble());
    }

    /**
     * Whether it is undecided because of what clients met: an outage, refusals, time-outs, or a
     * step within the warm-up. Not so one that had nothing to judge.
     */
    public boolean isInDoubt() {
        return outcome == Outcome.UNKNOWN
                && atNanos.isPresent()
                && threshold.metric() instanceof Metric.OfLoad;
    }

    /** Of a window whose rest was never run: it may have come out either way. */
    public ThresholdResult cutOff() {
        return new ThresholdResult(
                threshold,
                step,
                Outcome.UNKNOWN,
                measured,
                value,
                fromNanos,
                untilNanos,
                OptionalLong.empty(),
                before);
    }
}
