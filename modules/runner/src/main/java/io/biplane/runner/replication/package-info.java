/**
 * The replication streams of a scenario: their set-up, the operator's statements, and their
 * results.
 *
 * <p>Entry type: {@link io.biplane.runner.replication.Rehearsal}.
 *
 * <p>Invariant: a stream is changed only by the SQL statements that a user would send, and a
 * scenario without streams gets no listener, event or row from this package.
 *
 * <p>Left out: a failback to a cluster without virtualization, which needs a new stream and a full
 * scan.
 *
 * <p>Thread and time: control, between the simulation's events.
 *
 * <p>Source: CockroachDB's guides "Set up physical cluster replication" and "Failover from a
 * primary cluster to a standby cluster".
 */
@NullMarked
package io.biplane.runner.replication;

import org.jspecify.annotations.NullMarked;
