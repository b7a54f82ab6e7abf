package io.biplane.sqlserver.status;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import java.util.List;

/** The reply to a {@link StatusRequest}. */
public sealed interface StatusReply {
    /**
     * Source: docs/reference/cockroachdb-virtual-clusters.md, on what a virtual cluster may not do.
     */
    SqlError SYSTEM_ONLY = SqlError.of(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "operation is unsupported within a virtual cluster")
            .hint("Connect to the system virtual cluster with options=-ccluster=system.");

    record Sessions(List<ListedSession> sessions) implements StatusReply {
        public Sessions {
            sessions = List.copyOf(sessions);
        }
    }

    /** @param remaining servers, sessions and leases; 0 when the drain is complete */
    record Draining(long remaining) implements StatusReply {}

    /** All nodes by id, including decommissioned ones. */
    record Nodes(List<NodeInfo> nodes) implements StatusReply {
        public Nodes {
            nodes = List.copyOf(nodes);
        }
    }

    record Failed(SqlError error) implements StatusReply {}
}
