/**
 * Changefeeds: the changes of tables, as JSON messages to a sink or a client.
 *
 * <p>Entry types: {@link io.biplane.recovery.changefeed.ChangefeedStatements},
 * {@link io.biplane.recovery.changefeed.ChangefeedJob} and
 * {@link io.biplane.recovery.changefeed.AggregatorService}.
 *
 * <p>A feed runs in segments, which end before a schema change that needs a scan, other spans or a
 * stop. The coordinator gives each aggregator a part of a segment, and asks it for one step after
 * another. An aggregator sends only when it is asked, so it stops with its coordinator.
 *
 * <p>Invariants: an aggregator reports a time only when the sink has acknowledged all versions up
 * to it. A resolved message follows the checkpoint of its time. Each aggregator sends a key's
 * versions in order, from the stored mark on.
 *
 * <p>Thread and time: the actor of the job, the session or the service.
 */
@NullMarked
package io.biplane.recovery.changefeed;

import org.jspecify.annotations.NullMarked;
