package io.biplane.kvserver.replica;

import io.biplane.base.id.RangeId;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnId;
import io.biplane.kvserver.change.KvServerChange;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** The state changes of transaction records. */
@NullMarked
final class TxnChanges {
    private TxnChanges() {}

    /** The change that a batch made, given that its effect was applied. */
    static Optional<KvServerChange> of(BatchRequest batch, RangeId range) {
        if (!(batch.requests().get(0) instanceof KvRequest.OfRecord request)) {
            return Optional.empty();
        }
        TxnId txn = request.txn().id();
        return switch (request) {
            case KvRequest.Stage _ -> Optional.of(new KvServerChange.TxnStaged(txn, range));
            case KvRequest.Push _ -> Optional.of(new KvServerChange.TxnPushed(txn, range));
            case KvRequest.Recover recover ->
                Optional.of(new KvServerChange.TxnRecovered(txn, range, recover.isCommitted()));
            case KvRequest.Heartbeat _, KvRequest.End _, KvRequest.Forget _ -> Optional.empty();
        };
    }
}
