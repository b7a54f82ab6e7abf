/**
 * Observes the jobs of changefeeds, measures them, and checks their guarantees.
 *
 * <p>Entry type: {@link io.biplane.testbed.changefeed.FeedWatch}.
 *
 * <p>Invariant: everything comes from the trace, from the batches that ranges commit, from the
 * stores and from what Kafka has stored. No request is sent and no event is added. Each job is
 * compared with the history of its own cluster, so a change that a failover or a garbage collection
 * has removed is still a committed one.
 *
 * <p>Left out: feeds without a sink, which are no jobs, and the messages of {@code null://}.
 *
 * <p>Thread and time: the simulation's thread. Instants are simulation times unless they say
 * otherwise.
 *
 * <p>Source: CockroachDB "Changefeed Messages", ordering and delivery guarantees.
 */
@NullMarked
package io.biplane.testbed.changefeed;

import org.jspecify.annotations.NullMarked;
