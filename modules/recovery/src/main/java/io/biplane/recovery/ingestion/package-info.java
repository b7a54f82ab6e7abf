/**
 * What a standby stores about a stream: the payload and the progress of its ingestion job.
 *
 * <p>Entry type: {@link io.biplane.recovery.ingestion.Ingestions}, through which statements and the
 * job change the rows. {@link io.biplane.recovery.ingestion.ReplicatedZones} keeps the copy's span
 * configs.
 *
 * <p>Invariants: every version of the source at or below the replicated time is durable on the
 * standby. The replicated time and the retained time never fall. The retained time is at most the
 * failover time, and a protected timestamp keeps the history above it.
 *
 * <p>Leaves out: the work of the job, which is in {@code recovery.standby}.
 *
 * <p>Thread and time: the actor of the statement or the job. All timestamps are the source's.
 *
 * <p>Source: docs/reference/cockroachdb-replication.md §4.
 */
@NullMarked
package io.biplane.recovery.ingestion;

import org.jspecify.annotations.NullMarked;
