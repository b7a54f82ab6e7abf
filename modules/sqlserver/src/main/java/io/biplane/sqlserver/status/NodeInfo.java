package io.biplane.sqlserver.status;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.address.NodeDescriptor;

import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * A node as the asked node knows it from gossip.
 *
 * @param liveness empty before its first heartbeat
 * @param leases empty before its store has reported
 */
public record NodeInfo(
        NodeDescriptor descriptor,
        Optional<Liveness> liveness,
        boolean isLive,
        boolean isDead,
        Standing standing,
        OptionalInt leases) {
    /** @param updatedAtNanos wall time of the last heartbeat */
    public record Liveness(
            long epoch, Timestamp expiration, long updatedAtNanos, boolean isDraining) {}

    /** The membership of a node. Source: docs/reference/operations.md §3. */
    public enum Standing {
        ACTIVE,
        DECOMMISSIONING,
        DECOMMISSIONED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public NodeId id() {
        return descriptor.id();
    }
}
