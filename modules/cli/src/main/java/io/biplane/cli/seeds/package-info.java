/**
 * One scenario with many seeds, in one process: {@code run --seeds 1..200}.
 *
 * <p>Entry type: {@link io.biplane.cli.seeds.SweepRunner}. Each seed's run is one task, its
 * variants in turn, so that as many seeds run at the same time as there are threads, and each has
 * the trace that {@code run --seed N} has. Nothing is recorded that only a single run's report
 * needs. What a run came to is kept as it ends; an interruption leaves what was finished.
 *
 * <p>Wall-clock time is shown, and stands in no file but {@code biplane.log}. Left out: the
 * statistics (package {@code runner.sweep}), files and pictures (package {@code report.sweep}).
 */
package io.biplane.cli.seeds;
