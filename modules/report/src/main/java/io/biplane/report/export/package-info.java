/**
 * Runs for other tools: {@code results.csv} for spreadsheets and statistics, {@code metrics.om} for
 * Prometheus.
 *
 * <p>Entry types: {@link io.biplane.report.export.CsvReport} and
 * {@link io.biplane.report.export.MetricsReport}, found as services. Durations are seconds, as both
 * kinds of tool expect; everything else follows the rules of package {@code page}: made from the
 * result alone, equal results give equal bytes.
 *
 * <p>Left out: {@code results.json}, the run in its own terms (package {@code page}).
 */
package io.biplane.report.export;
