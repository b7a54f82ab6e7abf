/**
 * What a scenario expects, measured in its run: bounds on metrics in the windows that scopes mean.
 *
 * <p>Entry types: {@link io.biplane.runner.expect.ThresholdEvaluator} and
 * {@link io.biplane.runner.expect.UnansweredLoads}. Pure functions of the scenario's expectations,
 * samples, windows and counts.
 *
 * <p>Three values: held, broken, unknown. A bound without data is unknown, not held: an expectation
 * that measured nothing proves nothing. Left out: checks of histories, which know no scenario
 * (package {@code verdict}).
 */
package io.biplane.runner.expect;
