/**
 * {@code biplane lint} for SQL files: {@link io.biplane.cli.lint.MigrationLint} applies them to an
 * empty simulated cluster and reports every refused statement.
 */
@NullMarked
package io.biplane.cli.lint;

import org.jspecify.annotations.NullMarked;
