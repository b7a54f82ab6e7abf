/**
 * Reads a folder of SQL migrations as its migration tool would, for {@code lint}, {@code setup} and
 * {@code init}.
 *
 * <p>{@link io.biplane.scenario.migration.MigrationFolder} chooses the layout and orders the files,
 * and {@link io.biplane.scenario.migration.Migration} has the statements of one file. Both are
 * pure, because a scenario contains the texts of its files.
 * {@link io.biplane.scenario.migration.MigrationFiles} finds and decodes files on disk.
 *
 * <p>Invariant: each SQL file or section that is not applied has a note or a problem.
 *
 * <p>Left out: the tools' configuration files, placeholders and history tables.
 */
@NullMarked
package io.biplane.scenario.migration;

import org.jspecify.annotations.NullMarked;
