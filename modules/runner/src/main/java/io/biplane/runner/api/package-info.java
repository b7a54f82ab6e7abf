/**
 * What the runner of scenarios is given, what it tells while it runs, and what it gives back: the
 * contract with the command, the console and the reports.
 *
 * <p>Entry types: {@link io.biplane.runner.api.ScenarioEngine} (the port through which the command
 * starts a run; the implementation is found as a service),
 * {@link io.biplane.runner.api.RunObserver} (what is told while the run goes on) and
 * {@link io.biplane.runner.api.RunResult}.
 *
 * <p>Results name what the file says: its variants, its expectations as written, and where they
 * stand. Figures that need no file are in package {@code result}.
 *
 * <p>Everything here is deterministic: the same build, scenario and seed give equal records.
 * Wall-clock time is therefore not in them; who prints it measures it.
 *
 * <p>Times are virtual nanoseconds from scenario zero (see package {@code model}); latencies are
 * nanoseconds.
 *
 * <p>Left out: how anything looks. Invariants: lists are in the order of time, then of the scenario
 * file. Plain values.
 */
package io.biplane.runner.api;
