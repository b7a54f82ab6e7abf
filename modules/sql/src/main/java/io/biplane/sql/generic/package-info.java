/**
 * Statements and plans that are good for any constants. A client of the simple protocol sends a new
 * text for each key it reads; parsing and planning it anew would be a third of what the whole
 * statement costs the simulator.
 *
 * <p>Entry types: {@link io.biplane.sql.generic.GenericStatement}, made of the first text;
 * {@link io.biplane.sql.generic.GenericPlan}, which says whether one plan will do. The plan cache
 * of {@code io.biplane.sql.session} keeps both.
 *
 * <p>Leaves out: constants that are no integers, places other than WHERE, and plans that do more
 * than get one row by its key. These are parsed and planned each time.
 *
 * <p>Invariants: nothing of this can be seen from outside. A text has the syntax tree, the plan,
 * the errors and the counted work that it has without, so virtual time does not depend on what was
 * run before.
 *
 * <p>Thread and time: values only, neither is used.
 *
 * <p>Sources: PostgreSQL's generic plans ({@code plan_cache_mode}); "simple parameterization" of
 * SQL Server's query processing architecture guide.
 */
package io.biplane.sql.generic;
