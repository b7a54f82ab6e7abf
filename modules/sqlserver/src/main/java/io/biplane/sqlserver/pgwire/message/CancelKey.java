package io.biplane.sqlserver.pgwire.message;

import io.biplane.base.id.NodeId;

/**
 * Names a conversation and proves that one may cancel its statements.
 *
 * @param processId unique in the cluster
 * @param secret known to the client alone
 */
public record CancelKey(int processId, int secret) {
    /** Process ids hold the node above the connection's number. Our choice: 2,047 nodes. */
    public static final int CONNECTION_BITS = 20;

    /** The node that serves the conversation. */
    public NodeId node() {
        return new NodeId(Math.max(1, processId >>> CONNECTION_BITS));
    }

    /** Without the secret, which is not for logs. */
    @Override
    public String toString() {
        return "CancelKey[" + processId + "]";
    }
}
