/**
 * What a test is given: the simulated cluster and all that can be done to it.
 *
 * <p>Entry types: {@link io.biplane.junit.sim.Cluster}, {@link io.biplane.junit.sim.Chaos},
 * {@link io.biplane.junit.sim.Load} and {@link io.biplane.junit.sim.SimClock}. Each object speaks
 * to the run that its thread leads at the moment, and has no state: a test class may keep it in a
 * field.
 *
 * <p>Methods are for the test's own thread; another thread is told so by an
 * {@link java.lang.IllegalStateException}, and the test fails. Durations are written as in scenario
 * files: {@code 250ms}, {@code 10s}, {@code 2m}.
 *
 * <p>Left out: who makes runs, and what becomes of them.
 */
package io.biplane.junit.sim;
