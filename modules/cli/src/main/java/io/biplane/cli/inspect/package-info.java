/**
 * Looks closely at a stretch of a run while it is repeated: rows or single events, on a terminal
 * one at a time. The way back is to make the run again.
 *
 * <p>Entry type: {@link io.biplane.cli.inspect.Inspector}, for {@code biplane replay --until} and
 * {@code --step}, and {@link io.biplane.cli.inspect.Stepping} for recorded demos. Nothing is stored
 * or judged. Runs on the simulation's thread, which stands still while the user reads.
 */
package io.biplane.cli.inspect;
