package io.biplane.kvserver.peer;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;

/**
 * The answer to a handshake that is not taken.
 *
 * @param by who refuses
 * @param kind what follows from it
 * @param reason names both, and says what to do
 */
@TraceName("peer.refused")
record Refused(NodeId by, Kind kind, String reason) implements WireMessage {
    /** In the order of their numbers on the wire. */
    enum Kind {
        /** One of the two is wrong, and the majority says which. */
        INCOMPATIBLE,
        /** Only the address was wrong: another node runs there now. */
        MISDIRECTED,
        /** It is decommissioned. That is never taken back, so one node's word is enough. */
        REMOVED
    }

    boolean isMisdirected() {
        return kind == Kind.MISDIRECTED;
    }

    boolean isForGood() {
        return kind == Kind.REMOVED;
    }
}
