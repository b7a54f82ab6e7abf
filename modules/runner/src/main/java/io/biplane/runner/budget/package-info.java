/**
 * What a cluster can bear: which of its nodes take part now, what a fault would take from its
 * ranges, and whether it is well.
 *
 * <p>Entry types: {@link io.biplane.runner.budget.BudgetGuard}, asked before a fault begins, and
 * {@link io.biplane.runner.budget.ClusterHealth}, asked at the end of a quiet window.
 *
 * <p>Looks at range descriptors, nodes and cuts as they are at that instant, never at where
 * replicas were when the run began ({@link io.biplane.runner.topology} does that, without a run).
 * Changes nothing. Runs as control, in virtual time. A fault waits rather than being left out.
 */
package io.biplane.runner.budget;
