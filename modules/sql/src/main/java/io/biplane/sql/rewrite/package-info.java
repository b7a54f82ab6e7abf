/**
 * Relational trees to equal ones that cost less: queries within expressions become operators, and
 * operators that would run once a row become joins.
 *
 * <p>Entry type: {@link io.biplane.sql.rewrite.Rewriter}. The rules are those of
 * {@link io.biplane.sql.rewrite.RewriteRule}, tried in a fixed order, each of which can be switched
 * off.
 *
 * <pre>
 *   scalar with a subquery ──hoist──> Apply ──decorrelate──> semi, anti or left join, group
 *                                       └── no rule fits ──> stays, runs for each set of arguments
 * </pre>
 *
 * <p>Leaves out: choice by cost; the order of joins; subqueries of LIMIT and RETURNING, which the
 * binder refuses.
 *
 * <p>Invariants: with any set of rules a tree gives the same rows. A subquery in a branch of CASE
 * or COALESCE runs only when that branch is taken.
 *
 * <p>Thread and time: pure; no clock.
 *
 * <p>Sources: Galindo-Legaria and Joshi, "Orthogonal Optimization of Subqueries and Aggregation",
 * SIGMOD 2001 (Apply and its removal); Ganski and Wong, "Optimization of Nested SQL Queries
 * Revisited", SIGMOD 1987 (counts of nothing).
 */
package io.biplane.sql.rewrite;
