/**
 * The scenario language: from a YAML file to scenarios ready to run, or to a list of everything
 * that is wrong with it.
 *
 * <p>Entry type: {@link io.biplane.scenario.language.ScenarioFile}. Reading order of the packages
 * below it: {@code syntax} (YAML), {@code schema} (what may stand where), {@code types} (forms of
 * values), {@code grammar} (every key and its documentation), {@code draw} (what a seed decides),
 * {@code bind} (to the model), {@code reference} (documentation and JSON Schema printed from the
 * keys).
 *
 * <p>Invariants: a file without problems binds for every seed and every variant; the expanded copy
 * of a scenario is a scenario file that binds to the same scenario. Nothing is executed and no
 * clock or environment is read here.
 *
 * <p>With {@link io.biplane.scenario.language.ScenarioFile#swarming()} each seed has a part of the
 * file's faults, and conditions of its own.
 *
 * <p>Left out: flags of the command (they arrive as
 * {@link io.biplane.scenario.language.Overrides}).
 */
package io.biplane.scenario.language;
