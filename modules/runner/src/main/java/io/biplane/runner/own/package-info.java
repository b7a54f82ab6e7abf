/**
 * Workloads and checkers of the user's, which a scenario names by their classes.
 *
 * <p>Entry type: {@link io.biplane.runner.own.OwnClass}. A load whose {@code workload} is the name
 * of a class is carried out by an instance of it, and a check that is the name of a class is its
 * finding: from there on nothing knows whose they are. What they throw is told with their name and
 * line, and never taken for a fault of the simulator or of the cluster.
 *
 * <p>Left out: where the classes come from. They are on the class path of whoever runs the
 * scenario, which is a test's, and not the command's.
 */
package io.biplane.runner.own;
