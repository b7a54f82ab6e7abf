/**
 * Relational trees: what rows a query wants, not how they are found.
 *
 * <p>Entry type: {@link io.biplane.sql.relation.Rel}; {@link io.biplane.sql.relation.Rels} walks
 * over it. {@code io.biplane.sql.bind} makes the trees, {@code io.biplane.sql.rewrite} changes
 * them, {@code io.biplane.sql.plan} turns them into physical plans.
 *
 * <p>Leaves out: names, which the binder has resolved, and access paths.
 *
 * <p>Invariants: each scalar's column numbers refer to the output of the relation below it; each
 * argument to what the nearest Apply or subquery above passes in, so that a tree means the same
 * wherever it is moved together with its arguments.
 *
 * <p>Thread and time: values only, neither is used.
 *
 * <p>Sources: Galindo-Legaria and Joshi, "Orthogonal Optimization of Subqueries and Aggregation",
 * SIGMOD 2001, for Apply.
 */
package io.biplane.sql.relation;
