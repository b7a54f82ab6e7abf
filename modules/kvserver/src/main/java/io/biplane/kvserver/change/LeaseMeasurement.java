package io.biplane.kvserver.change;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.trace.Measurement;

/** The phases of a failover that change no state of a range: told to those who time them. */
public sealed interface LeaseMeasurement extends Measurement {
    /**
     * The node that tells it is about to take a lease that has expired: an expiration lease, or an
     * epoch lease with its holder's liveness record.
     *
     * @param agoNanos since the expiration, by this node's clock
     */
    record Expired(RangeId range, long agoNanos) implements LeaseMeasurement {}

    /** The store that tells it supports a peer no longer, nor so that peer's leader leases. */
    record SupportWithdrawn(NodeId peer) implements LeaseMeasurement {}

    /**
     * The node that tells it begins an election, by asking for pre-votes. One that gets none leaves
     * no other mark: term and role may stay as they are.
     */
    record Campaigned(RangeId range) implements LeaseMeasurement {}

    /** The node that tells it has evaluated a request under the range's lease. */
    record Served(RangeId range) implements LeaseMeasurement {}
}
