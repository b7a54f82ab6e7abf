package io.biplane.kvserver.closed;

import io.biplane.base.key.Timestamp;

import java.util.Optional;

/**
 * A replica as the side transport uses it. The store calls it directly: a message per range and
 * interval would make idle ranges as costly as busy ones.
 */
public interface ClosingRange {
    /** Whether it closes timestamps in the future. */
    boolean leads();

    /**
     * Closes a timestamp without a command.
     *
     * @return empty without a valid lease, or if an earlier write is in flight
     */
    Optional<ClosedUpdate.Position> closeIdle(Timestamp target);
}
