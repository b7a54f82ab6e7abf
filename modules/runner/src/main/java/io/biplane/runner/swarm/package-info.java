/**
 * What many seeds with faults of their own came to: {@code biplane swarm}.
 *
 * <p>Entry type: {@link io.biplane.runner.swarm.Swarm}. A run that held is worth something only
 * when something happened in it: {@link io.biplane.runner.swarm.Reach} says what, a
 * {@link io.biplane.runner.swarm.SwarmRun} has one of four verdicts, and
 * {@link io.biplane.runner.swarm.Floors} says when the whole has tried enough.
 *
 * <p>Plain values without clock or threads; the same runs give the same statistics, whatever order
 * they were made in. Left out: what a seed draws (package {@code scenario.language}), making the
 * runs, and how all this looks.
 */
package io.biplane.runner.swarm;
