package io.biplane.sqlserver.status;

import io.biplane.base.id.NodeId;
import io.biplane.sql.ast.StatusStatement;

/** A request to the status service. Each can also be answered by {@link StatusReply.Failed}. */
public sealed interface StatusRequest {
    /** A request that is passed to one node. */
    sealed interface ToNode extends StatusRequest {
        NodeId node();
    }

    /** A request to the asker's SQL server on that node; answered by its sessions. */
    sealed interface ToServer extends ToNode {}

    record ListSessions(NodeId node) implements ToServer {}

    /** The reply lists the session that had this id, if any. */
    record Cancel(NodeId node, StatusStatement.Work work, String id) implements ToServer {}

    /** Starts a drain unless one is under way; answered by {@link StatusReply.Draining}. */
    record Drain(NodeId node) implements ToNode {}

    /** Answered by {@link StatusReply.Nodes}. */
    enum ListNodes implements StatusRequest {
        INSTANCE
    }

    /** Answered by {@link StatusReply.Nodes} once the liveness record is stored. */
    record SetStanding(NodeId node, NodeInfo.Standing standing) implements StatusRequest {}
}
