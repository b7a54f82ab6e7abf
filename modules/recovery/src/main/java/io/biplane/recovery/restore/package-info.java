/**
 * RESTORE: planning in the session, and the job that ingests the data.
 *
 * <p>Entry types: {@link io.biplane.recovery.restore.RestorePlanner} and
 * {@link io.biplane.recovery.restore.RestoreJob}.
 *
 * <p>Invariants: data is written under new table ids that no descriptor names, at the restoring
 * cluster's time. The descriptors are published in the transaction that marks the job as succeeded.
 * A restored virtual cluster is published by its row in {@code system.tenants} instead.
 *
 * <p>Left out: splitting and scattering of the restored tables.
 *
 * <p>Thread and time: the session's actor, then the job's.
 *
 * <p>Source: docs/reference/operations.md §5.
 */
@NullMarked
package io.biplane.recovery.restore;

import org.jspecify.annotations.NullMarked;
