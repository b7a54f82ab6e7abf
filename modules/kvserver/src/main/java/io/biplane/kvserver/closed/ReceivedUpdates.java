package io.biplane.kvserver.closed;

import io.biplane.base.id.RangeId;
import io.biplane.base.key.Timestamp;

import java.util.TreeMap;

/**
 * The closed timestamps that a node has received by the side transport. Its store adds them, and
 * its replicas read them when a request needs one, so that an update wakes no replica. Not durable.
 */
public final class ReceivedUpdates {
    /**
     * @param earlier the update at the previous lease index, for a replica that has not applied the
     *     latest command yet
     */
    private record Known(Closed latest, Closed earlier) {}

    private record Closed(long leaseIndex, Timestamp at) {}

    private final TreeMap<RangeId, Known> byRange = new TreeMap<>();

    public void add(ClosedUpdate update) {
        for (ClosedUpdate.Position position : update.ranges()) {
            Closed next = new Closed(position.leaseIndex(), update.closed());
            Known known = byRange.get(position.range());
            if (known == null) {
                byRange.put(position.range(), new Known(next, next));
            } else if (next.at().isAfter(known.latest().at())) {
                boolean hasMoved = next.leaseIndex() != known.latest().leaseIndex();
                byRange.put(
                        position.range(),
                        new Known(next, hasMoved ? known.latest() : known.earlier()));
            }
        }
    }

    /** The closed timestamp of a replica that has applied this lease index; zero if unknown. */
    public Timestamp closed(RangeId range, long appliedLeaseIndex) {
        Known known = byRange.get(range);
        if (known == null) {
            return Timestamp.ZERO;
        }
        Closed usable =
                known.latest().leaseIndex() <= appliedLeaseIndex ? known.latest() : known.earlier();
        return usable.leaseIndex() <= appliedLeaseIndex ? usable.at() : Timestamp.ZERO;
    }
}
