package io.biplane.kv.identity;

import io.biplane.base.id.NodeId;
import io.biplane.kv.api.TxnId;

/**
 * Who a node's process is, and the numbers it gives: to transactions, proposals, whatever else has
 * to be told apart in the whole cluster. One for the process, so that no two of its parts give the
 * same. Its counter is its only state.
 */
public final class ProcessIds {
    private final NodeId node;
    private final long incarnation;
    private long lastNumber;

    /** @param incarnation which of the node's processes this is, from 1: see {@link Incarnation} */
    public ProcessIds(NodeId node, long incarnation) {
        this(node, incarnation, 0);
    }

    /** @param lastNumber behind which its numbers begin */
    ProcessIds(NodeId node, long incarnation, long lastNumber) {
        this.node = node;
        this.incarnation = incarnation;
        this.lastNumber = lastNumber;
    }

    public NodeId node() {
        return node;
    }

    public long incarnation() {
        return incarnation;
    }

    /** A number this process has not given before, 1 at least. */
    public long nextNumber() {
        return ++lastNumber;
    }

    /** A transaction's name. */
    public TxnId nextTxn() {
        return new TxnId(node.value(), incarnation, nextNumber());
    }

    @Override
    public String toString() {
        return node + "/" + incarnation;
    }
}
