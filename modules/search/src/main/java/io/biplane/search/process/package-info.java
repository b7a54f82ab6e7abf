/**
 * What a command's process stands in, how it ends and which build it is.
 *
 * <p>Entry type: {@link io.biplane.search.process.CliEnvironment}, which {@code Main} makes once
 * and every command is handed. All else of this module needs these types, so they need none of it.
 *
 * <p>Left out: what the commands do. Invariants: every way to end has a code in
 * {@link io.biplane.search.process.ExitCode}; nothing here is known to a simulation.
 *
 * <p>Thread and time: the command's own thread and the wall clock;
 * {@link io.biplane.search.process.Interruption} is also told of signals by the virtual machine's
 * threads.
 */
package io.biplane.search.process;
