/**
 * {@code biplane sweep}: runs a scenario with several values of one key.
 *
 * <p>{@link io.biplane.cli.sweep.SweepCommand} loads the file once per value, as {@code --set}
 * would, and gives the runs to the workers of a swarm. Unlike a swarm, it runs each file as
 * written.
 */
@NullMarked
package io.biplane.cli.sweep;

import org.jspecify.annotations.NullMarked;
