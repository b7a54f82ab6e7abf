/**
 * Observes replication streams, checks their standbys, and measures their failovers.
 *
 * <p>Entry type: {@link io.biplane.testbed.replication.StreamWatch}.
 *
 * <p>Invariant: everything comes from the batches that ranges commit and from what clients saw. No
 * request is sent, so a cluster may be dead, wiped or reverted when it is compared. A job's row
 * supplies only its claims: the replicated time, the failover time and the status.
 *
 * <p>Left out: writes of administrators' statements are compared, but do not count as lost writes.
 *
 * <p>Thread and time: the simulation's thread. Instants are simulation times unless they say
 * otherwise.
 *
 * <p>Source: CockroachDB's replication tests, which compare fingerprints at the failover time.
 */
@NullMarked
package io.biplane.testbed.replication;

import org.jspecify.annotations.NullMarked;
