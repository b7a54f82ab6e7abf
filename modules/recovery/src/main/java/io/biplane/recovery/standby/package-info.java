/**
 * The standby's side of physical cluster replication: its statements and its ingestion job.
 *
 * <p>Entry types: {@link io.biplane.recovery.standby.ReplicationStatements} and
 * {@link io.biplane.recovery.standby.IngestionJob}.
 *
 * <p>Invariant: a URI's password is stored in the job's payload and nowhere else.
 *
 * <p>Thread and time: the actor of the session or the job.
 *
 * <p>Sources: docs/reference/cockroachdb-replication.md;
 * docs/reference/cockroachdb-virtual-clusters.md §2 and §3.
 */
@NullMarked
package io.biplane.recovery.standby;

import org.jspecify.annotations.NullMarked;
