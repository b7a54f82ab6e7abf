/**
 * {@code run --seeds} and {@code sweep}: a scenario with many seeds, and with several values of one
 * key.
 *
 * <p>{@link io.biplane.cli.sweep.SweepRunner} gives one file to the driver of many runs, and each
 * seed has the trace that {@code run --seed N} has. {@link io.biplane.cli.sweep.SweepCommand} loads
 * the file once per value, as {@code --set} would. Unlike a swarm, both run each file as written.
 */
@NullMarked
package io.biplane.cli.sweep;

import org.jspecify.annotations.NullMarked;
