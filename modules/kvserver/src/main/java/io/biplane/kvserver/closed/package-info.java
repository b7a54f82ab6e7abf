/**
 * Closed timestamps: a leaseholder's promise that its range accepts no further write at or below a
 * time. Commands carry them, and a side transport carries those of idle ranges.
 *
 * <p>Entry types: {@link io.biplane.kvserver.closed.WriteTracker} on the leaseholder, and
 * {@link io.biplane.kvserver.closed.ReceivedUpdates} on followers.
 *
 * <p>Invariant: a replica that has applied the lease index of a closed timestamp holds every
 * version at or below it. Ingests of history and reverts are exempt.
 *
 * <p>Left out: deltas in the side transport's messages.
 *
 * <p>Thread and time: pure; the caller passes time in.
 *
 * <p>Source: CockroachDB's {@code closedts} package.
 */
@NullMarked
package io.biplane.kvserver.closed;

import org.jspecify.annotations.NullMarked;
