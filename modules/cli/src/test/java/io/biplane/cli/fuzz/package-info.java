/**
 * Well-formed scenarios drawn from the language, run as a user runs them, and read a second time.
 *
 * <p>Entry type: {@link io.biplane.cli.fuzz.FuzzTest}. {@link io.biplane.cli.fuzz.Fuzzing} numbers
 * the scenarios; {@link io.biplane.cli.fuzz.SummaryOracle} holds a run's summary to its files. Both
 * follow the language's registry and reference: a new verb or word is drawn without a change here,
 * a measure of another meaning takes one.
 */
package io.biplane.cli.fuzz;
