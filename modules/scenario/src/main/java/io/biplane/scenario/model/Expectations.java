package io.biplane.scenario.model;

import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Threshold;
import io.biplane.scenario.timeline.FaultBudget;

import java.util.List;

/**
 * All expectations of one scenario, in file order.
 *
 * @param always the three invariants of {@link Check.Kind} first, whether written or not, then
 *     those the file adds, then the default checks of loads
 * @param sometimes things of which each must have happened at least once, else the run was vacuous
 *     and fails
 * @param thresholds bounds on metrics
 * @param budget what faults may do; of what they do beyond it nothing is expected
 * @param isStrict whether the run fails when a step of the timeline does not happen as written
 */
public record Expectations(
        List<Check> always,
        List<Coverage> sometimes,
        List<Threshold> thresholds,
        FaultBudget budget,
        boolean isStrict) {
    public Expectations {
        always = List.copyOf(always);
        sometimes = List.copyOf(sometimes);
        thresholds = List.copyOf(thresholds);
    }

    /**
     * The same under a budget; when that is for safety, without {@code sometimes} and without
     * bounds but those on lost ranges.
     */
    public Expectations under(FaultBudget allowed) {
        List<Threshold> ofLoss = thresholds.stream()
                .filter(bound -> bound.metric() instanceof Metric.RangesLost)
                .toList();
        return allowed.isSafetyOnly()
                ? new Expectations(always, List.of(), ofLoss, allowed, isStrict)
                : new Expectations(always, sometimes, thresholds, allowed, isStrict);
    }

    /** The same with another word on whether the run is strict. */
    public Expectations strict(boolean strict) {
        return new Expectations(always, sometimes, thresholds, budget, strict);
    }
}
