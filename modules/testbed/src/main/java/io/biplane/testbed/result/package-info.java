/**
 * Figures and stretches of a run, as plain values: what the clients saw by the second, by operation
 * and by phase, who held what and when, what was done to the cluster from outside.
 *
 * <p>Entry types: {@link io.biplane.testbed.result.Phase} and
 * {@link io.biplane.testbed.result.Tick} for clients, {@link io.biplane.testbed.result.Lane} and
 * {@link io.biplane.testbed.result.Series} for the cluster,
 * {@link io.biplane.testbed.result.FaultWindow} for what was done to it.
 *
 * <p>Times are virtual nanoseconds from the run's zero; latencies are nanoseconds.
 *
 * <p>Left out: scenario files, and what one expects of a run (package {@code runner.api}); how
 * anything looks (module {@code report}). Invariants: lists are in the order of time. Plain values.
 */
package io.biplane.testbed.result;
