/**
 * How long ranges are without a leaseholder when its node fails, and what clients feel when nodes
 * are drained, restarted or lost with their zone: {@code biplane failover}.
 *
 * <p>Entry type: {@link io.biplane.search.failover.FailoverRun}. Of a {@code Failure} every range
 * whose lease node 1 had is a sample, by kind of lease, with the moments of its {@code Takeover}.
 * Of a {@code Departure} every node that goes is one, with its clients and ranges, with virtual
 * clusters and without. A {@code Cell} is all that was measured of one of them under one condition:
 * what has a picture. One cluster a run; each seed's timers have phases of their own.
 *
 * <p>Left out: other loads and settings, which scenarios measure. Sources of the published times:
 * {@link io.biplane.search.failover.Published}.
 */
package io.biplane.search.failover;
