/**
 * {@code biplane diff}: the first event in which two runs part.
 *
 * <p>Entry type: {@link io.biplane.search.diff.Comparer}. Both runs are made again at the same
 * time, each on a thread of its own; each {@code Course} reads the trace of one, and
 * {@code Meeting} is where they compare their digests. {@code Parting} is what came out,
 * {@code Causes} says what led to an event.
 *
 * <p>Invariants: a digest says everything that happened before it, so the first one that differs is
 * that of the first event that does. Both threads compare the same two stretches and come to the
 * same conclusion, so neither waits for one that has ended. Runs stop soon after they have parted.
 *
 * <p>Left out: what a run decided without an event, such as a draw, is told by what came of it.
 */
package io.biplane.search.diff;
