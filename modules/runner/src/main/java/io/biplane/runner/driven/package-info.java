/**
 * Runs of a scenario that somebody's code leads from their zero to their end, such as a test.
 *
 * <p>Entry types: {@link io.biplane.runner.driven.Driver}, which is given a
 * {@link io.biplane.runner.driven.DrivenRun}. A run that nobody leads goes to its horizon by
 * {@link io.biplane.runner.driven.Driver#TO_HORIZON}.
 *
 * <p>Times are virtual nanoseconds from the run's zero. A driver is called on the run's thread and
 * has to stay on it.
 *
 * <p>Left out: what a run is judged by; that is the scenario's, whoever leads it.
 */
package io.biplane.runner.driven;
