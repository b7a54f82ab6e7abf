/**
 * What a run prints: rows while it goes on, tables and verdict at its end, in the formats that
 * users of CockroachDB's workload tool and of k6 know.
 *
 * <p>Entry types: {@link io.biplane.report.console.LiveConsole} (a {@code RunObserver}),
 * {@link io.biplane.report.console.ShortSummary} (the default) and
 * {@link io.biplane.report.console.Summary}. {@link io.biplane.report.console.Style} decides colour
 * and symbols and is the only class that knows escape codes.
 *
 * <p>Results go to the output given; progress goes to another one (standard error of a terminal).
 * Wall-clock time is passed in by the caller; nothing here reads a clock or the environment.
 *
 * <p>Left out: files (package {@code report}). Source of the formats: {@code cockroach workload}
 * for the rows per second, and k6 for the list of thresholds.
 */
package io.biplane.report.console;
