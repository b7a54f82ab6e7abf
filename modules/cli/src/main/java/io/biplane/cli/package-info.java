/**
 * Where the process of the {@code biplane} command begins.
 *
 * <p>Entry type: {@link io.biplane.cli.Main}. Commands are in package {@code command}, what they
 * stand in and how they end in package {@code process}, the folder tree of past runs in package
 * {@code store}. {@link io.biplane.cli.Training} is for the build alone.
 *
 * <p>This module is the only one that reads the wall clock, the environment and the terminal;
 * everything it hands on is a value. One thread runs the simulation; a second one exists only while
 * the process is interrupted.
 *
 * <p>Left out: everything that happens in virtual time. Invariants: results go to standard output,
 * all else to standard error; every way to end has a code in
 * {@link io.biplane.search.process.ExitCode}. Names of flags and files follow Jepsen.
 */
package io.biplane.cli;
