/**
 * Makes a scenario file definite for a seed. The result is a scenario file again, the expanded one.
 *
 * <p>Entry type: {@link io.biplane.scenario.language.draw.Drawing}: random values become plain
 * ones, and {@code every} becomes single steps. {@link io.biplane.scenario.language.draw.StepIds}
 * gives each step the id by which its draws are named.
 *
 * <p>Left out: what a swarm changes in a file, and all checks of meaning (package {@code bind}).
 * Pure: the same tree and seed give the same tree.
 */
package io.biplane.scenario.language.draw;
