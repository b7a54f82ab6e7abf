package io.biplane.kv.api;

import io.biplane.base.key.Timestamp;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The options of a {@link BatchRequest}.
 *
 * @param deadline writes take effect below it, or are answered by
 *     {@link BatchReply.DeadlineExceeded}; {@link Timestamp#MAX} for none. Source: CockroachDB
 *     {@code EndTxnRequest.Deadline}. For reads see {@link BatchRequest#hasBoundedStaleness}
 * @param epoch the fencing token of a virtual cluster's write, or of a request that rewrites its
 *     history; see {@link KvRequest.Fence}
 * @param meta the transaction, if it holds locks or intents. The batch does not wait for those
 * @param locking with a strength, the batch needs {@code meta} and may hold only gets and scans
 * @param observed clock readings that narrow the uncertainty of a read on those nodes
 * @param isBackground whether it may wait for its tenant's other work on an overloaded node
 * @param view the transaction's place among the others
 */
@NullMarked
public record BatchHeader(
        Timestamp deadline,
        long epoch,
        Optional<TxnMeta> meta,
        Locking locking,
        List<ObservedTimestamp> observed,
        boolean isBackground,
        TxnView view) {
    /** No deadline, the first epoch, no locks, and normal priority. */
    public static final BatchHeader DEFAULT = new BatchHeader(
            Timestamp.MAX, 0, Optional.empty(), Locking.NONE, List.of(), false, TxnView.DEFAULT);

    public BatchHeader {
        observed = List.copyOf(observed);
    }
}
