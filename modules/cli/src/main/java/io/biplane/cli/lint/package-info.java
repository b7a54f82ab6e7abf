/**
 * {@code biplane lint} for SQL files: {@link io.biplane.cli.lint.MigrationLint} applies them to an
 * empty simulated cluster and reports every refused statement. For scenarios,
 * {@link io.biplane.cli.lint.CostCheck} estimates what a run costs.
 */
@NullMarked
package io.biplane.cli.lint;

import org.jspecify.annotations.NullMarked;
