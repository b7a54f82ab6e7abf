package io.biplane.sqlserver.change;

import io.biplane.kernel.trace.Stage;

/**
 * Where a statement is within its session, or a part of it on another node; its id is a
 * {@link io.biplane.sqlserver.session.StatementId}.
 */
public enum SqlStage implements Stage {
    /** The session has begun it: parses, plans, executes; about the virtual cluster. */
    EXECUTE,
    /**
     * It has sent a batch to the key-value layer. Told under the batch's
     * {@link io.biplane.kv.api.TxnId}; about the id of the statement or the flow that sent it.
     */
    BATCH,
    /**
     * It has given a part of its work to another node. Told under the
     * {@link io.biplane.sqlserver.flow.FlowId}, as all that follows of the flow; as
     * {@link io.biplane.sqlserver.session.Given}.
     */
    FLOW,
    /** The other node works on that part; about the gateway. */
    FLOW_WORK,
    /** Rows of it are on their way to the session; about the gateway. */
    FLOW_ROWS,
    /** The session has its last rows, or knows that none will come; about the other node. */
    FLOW_ENDED,
    /**
     * A flow has failed, and the query runs again on the gateway alone; about the SQLSTATE and
     * message of the failure.
     */
    RERUN,
    /**
     * It has asked its node's coordinator. Told under the
     * {@link io.biplane.sqlserver.context.CoordinatorClient.Question}, as all that follows of it;
     * about the id of the statement.
     */
    COORDINATE,
    /** The coordinator waits for answers; about the first node that has not given one. */
    WAIT_FOR_NODE,
    /** It waits for SQL servers to give up a replaced descriptor; about the first one's node. */
    WAIT_FOR_DESCRIPTOR_LEASE,
    /** It waits for no node any more; about its own. */
    COORDINATED,
    /**
     * It waits for the job of a schema change, its own or an earlier one; about the virtual
     * cluster.
     */
    WAIT_FOR_SCHEMA_CHANGE,
    /** It was planned afresh; about the virtual cluster. */
    PLANNED,
    /** Its result is on its way to the client; about the virtual cluster. */
    RESULT
}
