/**
 * Files about a swarm: {@code summary.html}, {@code summary.json}, {@code results.jsonl},
 * {@code seeds.tsv} and {@code junit.xml}.
 *
 * <p>Entry type: {@link io.biplane.report.swarm.SwarmFiles}. The same runs give the same bytes,
 * whatever order they ended in; nothing here knows a wall clock. Distributions of measures are
 * those of package {@code report.sweep}, in a folder for each scenario file.
 *
 * <p>Left out: what the command prints (package {@code report.console}).
 */
package io.biplane.report.swarm;
