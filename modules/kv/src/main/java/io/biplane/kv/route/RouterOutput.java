package io.biplane.kv.route;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.txn.Routed;

import java.util.List;

/** What the router wants done. */
sealed interface RouterOutput {
    /**
     * Send a batch to the replica of a range on a node; the answer must carry {@code attemptId}.
     *
     * @param mayProxy whether that node is to pass it on to a leaseholder out of reach
     */
    record Route(RangeId range, NodeId target, BatchRequest batch, long attemptId, boolean mayProxy)
            implements RouterOutput {}

    /** A batch begins with a pause, because no replica of its range can be asked. */
    record Unreachable(RangeId range, BatchRequest batch) implements RouterOutput {}

    /**
     * Tell the caller of {@code sendId} how its batch ended.
     *
     * @param observed the clock readings of the leaseholders that have served a read
     */
    record Finish(long sendId, Routed result, List<ObservedTimestamp> observed)
            implements RouterOutput {}

    /** Tell the caller of {@code sendId} where its spans are. */
    record Located(long sendId, List<KvClient.Place> places) implements RouterOutput {}

    /** A batch waits for a lock. Answer at once with {@link RouterCore#onWaitDecided}. */
    record Waiting(long sendId, BatchRequest batch, List<TxnMeta> holders)
            implements RouterOutput {}

    /** Record in the trace. */
    record Emit(StateChange change) implements RouterOutput {}
}
