/**
 * Runs a schema change's pass over a large table on the nodes that hold its leases.
 *
 * <p>Entry types: {@link io.biplane.sqlserver.backfill.DistributedPass} coordinates, and
 * {@link io.biplane.sqlserver.backfill.BackfillService} works on each node.
 *
 * <p>Invariant: every call may be repeated. Rows are written in transactions that check the
 * change's phase, and padding is written to keys that follow from those that were read.
 *
 * <p>Left out: the validation of real rows, which the coordinator does in one snapshot.
 *
 * <p>Thread and time: the job's actor, and the service's.
 *
 * <p>Source: CockroachDB's docs, "Online Schema Changes".
 */
@NullMarked
package io.biplane.sqlserver.backfill;

import org.jspecify.annotations.NullMarked;
