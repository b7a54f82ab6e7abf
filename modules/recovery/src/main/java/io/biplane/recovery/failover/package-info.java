/**
 * Failover and failback: the parts of an ingestion job and of its statements that end a stream or
 * reverse it.
 *
 * <p>Entry types: {@link io.biplane.recovery.failover.FailoverRequest} sets the failover time,
 * {@link io.biplane.recovery.failover.Failover} makes the virtual cluster ready, and
 * {@link io.biplane.recovery.failover.Failback} prepares a stream without an initial scan.
 *
 * <p>Each writer carries an epoch, and the ranges are fenced at the next one before the next writer
 * starts. For a job whose payload has epoch E:
 *
 * <pre>
 * E - 1  a failback's revert, or the emptying of a new destination
 * E      the stream's ingests
 * E + 1  the failover's revert
 * E + 2  the virtual cluster's SQL servers
 * </pre>
 *
 * <p>Invariants: a failover waits neither for the source nor for a processor. No request of a
 * paused node takes effect after the phase that it belongs to. The virtual cluster's new writes are
 * above the failover time.
 *
 * <p>Thread and time: the actor of the statement or the job. The failover time is a reading of the
 * source's clock.
 *
 * <p>Source: docs/reference/cockroachdb-replication.md §5 and §6. The fence is our choice.
 */
@NullMarked
package io.biplane.recovery.failover;

import org.jspecify.annotations.NullMarked;
