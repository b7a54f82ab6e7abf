/**
 * What a failing run can do without: ways to take something out of a scenario, and the search for
 * the little that still fails.
 *
 * <p>Entry types: {@link io.biplane.runner.shrink.Cuts} makes a scenario file smaller,
 * {@link io.biplane.runner.shrink.DeltaDebugging} finds the part of a list that is enough,
 * {@link io.biplane.runner.shrink.Size} says how much there is.
 *
 * <p>Pure; what still fails is asked of whoever runs it: {@code biplane shrink} for files, the
 * JUnit extension for tests.
 *
 * <p>Left out: what two failures have in common, see {@link io.biplane.runner.sweep.FailureClass}.
 */
package io.biplane.runner.shrink;
