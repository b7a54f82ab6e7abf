/**
 * BACKUP: planning in the session, and the job that exports the data.
 *
 * <p>Entry types: {@link io.biplane.recovery.backup.BackupPlanner} and
 * {@link io.biplane.recovery.backup.BackupJob}.
 *
 * <p>Invariants: the protected timestamp commits with the job's row, before any table is read. An
 * incremental protects its start time, since it needs every change after it.
 *
 * <p>Left out: processors on other nodes. All data passes through the coordinator.
 *
 * <p>Thread and time: the session's actor, then the job's.
 *
 * <p>Source: docs/reference/operations.md §5.
 */
@NullMarked
package io.biplane.recovery.backup;

import org.jspecify.annotations.NullMarked;
