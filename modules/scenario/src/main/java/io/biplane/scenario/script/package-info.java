/**
 * The user's SQL files: set-up files, and scripts in pgbench's language (PostgreSQL manual,
 * "pgbench", section "Custom Scripts").
 *
 * <p>{@link io.biplane.scenario.script.ScriptParser} turns a file into a
 * {@link io.biplane.scenario.script.Script}, and an {@link io.biplane.scenario.script.Execution}
 * steps through it. Both are pure: the caller sends the statements, and random values come from a
 * seed that it passes in. SQL is only split into statements here, never parsed.
 *
 * <p>Left out: {@code \shell}, {@code \setshell}, pipelines, statements joined by {@code \;}, and
 * variables that outlive one execution of a script.
 */
@NullMarked
package io.biplane.scenario.script;

import org.jspecify.annotations.NullMarked;
