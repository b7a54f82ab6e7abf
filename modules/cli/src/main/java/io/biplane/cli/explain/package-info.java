/**
 * Puts explanations of a run into words for {@code biplane explain}.
 *
 * <p>Entry type: {@link io.biplane.search.explain.Narrator}, which reads a variant's result and
 * gives lines. {@link io.biplane.cli.explain.HistoryLine} judges the number of an operation before
 * a run is repeated for it.
 *
 * <p>Left out: finding the causes (package {@code cause} of the test bed). Plain text,
 * deterministic; runs on the command's thread.
 */
package io.biplane.cli.explain;
