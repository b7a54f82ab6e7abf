package io.biplane.kvserver.replica;

import io.biplane.base.id.RangeId;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kvserver.change.KvServerChange;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** The state changes of transaction records. */
@NullMarked
final class TxnChanges {
    private TxnChanges() {}

    /** The change that a batch made, given that its effect was applied. */
    static Optional<KvServerChange> of(BatchRequest batch, RangeId range) {
        KvRequest request = batch.requests().get(0);
        if (request instanceof KvRequest.Stage stage) {
            return Optional.of(new KvServerChange.TxnStaged(stage.txn().id(), range));
        }
        if (request instanceof KvRequest.Push push) {
            return Optional.of(new KvServerChange.TxnPushed(push.txn().id(), range));
        }
        return request instanceof KvRequest.Recover recover
                ? Optional.of(new KvServerChange.TxnRecovered(
                        recover.txn().id(), range, recover.isCommitted()))
                : Optional.empty();
    }
}
