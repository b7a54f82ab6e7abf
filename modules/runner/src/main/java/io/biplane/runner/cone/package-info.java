/**
 * What led to something in a run: the causal cone below it, as a picture of space and time.
 *
 * <p>Entry types, in the order they are used: {@link io.biplane.runner.cone.CauseLog} listens to a
 * run and keeps for each message, timer and step the number of what led to it;
 * {@link io.biplane.runner.cone.Violations} and {@link io.biplane.runner.cone.Questions} choose a
 * {@link io.biplane.runner.cone.Cone}; its {@link io.biplane.runner.cone.ConeReader} listens to the
 * same run once more and gives a {@link io.biplane.runner.cone.SpaceTime}, which package
 * {@code cone} of the reports draws.
 *
 * <p>Invariants: only looks, on the simulation's thread. Both runs have the same numbers. Each
 * message in a picture is led to by an earlier one in it, or says what else it was or that it is
 * left out. The first run keeps some bytes a message, the second the messages it shows.
 *
 * <p>Left out: that a machine's state comes from everything it was ever told. A chain follows what
 * woke it; for a broken invariant the last messages about its range are there beside it.
 *
 * <p>Source: L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System" (1978).
 */
package io.biplane.runner.cone;
