/**
 * {@code biplane swarm}: scenario files with many seeds, each of which draws faults of its own,
 * until a budget ends.
 *
 * <p>Entry type: {@link io.biplane.cli.swarm.SwarmCommand}. {@link io.biplane.search.swarm.Workers}
 * run seeds at the same time in this process, which is warm after the first few. What fails is run
 * again by a {@link io.biplane.cli.swarm.FreshProcess} before it is told: its report is the one the
 * user reads, and a run that takes another course there is a fault of the simulator's.
 *
 * <p>Invariants: an interruption or the end of a budget loses nothing that was found. Files in the
 * folder but {@code timings.json} and {@code biplane.log} hold no wall-clock time, and do not
 * depend on how many workers there were.
 *
 * <p>Thread and time: workers are threads, budgets are wall-clock time. Left out: the draw (package
 * {@code scenario.language}), verdicts and floors (package {@code runner.swarm}), pages (package
 * {@code report.swarm}).
 */
package io.biplane.cli.swarm;
