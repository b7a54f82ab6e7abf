/**
 * What can be said of a scenario's faults without a run: whether the ranges keep their quorum
 * through them, and whether one keeps another from showing.
 *
 * <p>Entry types: {@link io.biplane.runner.topology.Survival},
 * {@link io.biplane.runner.topology.Conflicts}.
 *
 * <p>Leaves out: roles such as {@code leaseholder(main.kv)}, which only a run can resolve, cuts
 * between nodes, and replicas that move during the run. Nothing is said of what is not certain.
 *
 * <p>Pure: no simulation, no time.
 */
package io.biplane.runner.topology;
