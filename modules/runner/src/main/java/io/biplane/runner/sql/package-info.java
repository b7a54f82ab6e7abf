/**
 * Runs the user's SQL on the testbed: set-up files, scripts as a workload, and invariants.
 *
 * <p>{@link io.biplane.runner.sql.SqlWorkload} is a workload like the built-in ones, and
 * {@link io.biplane.runner.sql.SqlInvariants} gives findings like any check, so swarms, shrinking
 * and reports treat both like the others. A scenario without such SQL gets no events from here.
 * Everything runs on the simulation's thread.
 */
@NullMarked
package io.biplane.runner.sql;

import org.jspecify.annotations.NullMarked;
