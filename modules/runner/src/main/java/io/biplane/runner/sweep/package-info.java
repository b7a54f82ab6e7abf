/**
 * Statistics over many runs of one scenario that differ in their seed alone.
 *
 * <p>Entry type: {@link io.biplane.runner.sweep.Sweep}. Each run is kept as a
 * {@link io.biplane.runner.sweep.SeedRun}: verdict, digest, measures, outcomes of checks and
 * thresholds. A {@link io.biplane.runner.sweep.MeasureDistribution} names the seed behind each of
 * its values, so that the run can be looked at; a {@link io.biplane.runner.sweep.Share} says how
 * much a count among so many seeds tells of seeds that were not tried. Runs that failed are alike
 * when they have a {@link io.biplane.runner.sweep.FailureClass} in common.
 *
 * <p>Plain values without clock or threads: the same runs give the same statistics, whatever order
 * they were made in. Left out: making the runs (the command does, on as many threads as it likes)
 * and how all this looks.
 */
package io.biplane.runner.sweep;
