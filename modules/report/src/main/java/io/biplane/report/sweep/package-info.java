/**
 * Files about many seeds of one scenario: {@code summary.json}, {@code seeds.tsv},
 * {@code outages.svg}, {@code summary.html}.
 *
 * <p>Entry type: {@link io.biplane.report.sweep.SweepFiles}. Everything is made from a
 * {@link io.biplane.runner.sweep.Sweep} alone, and is byte-identical for equal runs: no wall-clock
 * time, no locale, nothing of the machine.
 *
 * <p>Left out: the statistics themselves, the console, and the report of a single run, which is
 * made by running its seed.
 */
package io.biplane.report.sweep;
