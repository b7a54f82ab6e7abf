package io.biplane.testbed.runner.api;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Threshold;
import io.biplane.testbed.result.Outcome;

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
 */
public record ThresholdResult(
        Threshold threshold,
        String step,
        Outcome outcome,
        String measured,
        OptionalDouble value,
        long fromNanos,
        long untilNanos,
        OptionalLong atNanos) {
    /**
     * How {@link #measured} ends if operations that were under way at the end break the bound, and
     * no others do.
     */
    public static final String RUN_ENDED_FIRST = " (with those that the run's end cut off)";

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
                OptionalLong.empty());
    }
}
