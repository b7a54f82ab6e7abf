package io.biplane.kvserver.evaluate;

import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.TxnRecord;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Evaluates the requests that keep a transaction alive, end it or resolve its intents. None of them
 * starts a commit, so a fence does not apply.
 */
@NullMarked
final class TxnCommands {
    private final Intents intents;
    private final TxnRecords records;
    private final ReplicatedLocks locks;
    private final TimestampCache cache;
    private final Function<Timestamp, Optional<BatchReply>> refusal;

    TxnCommands(
            Intents intents,
            TxnRecords records,
            ReplicatedLocks locks,
            TimestampCache cache,
            Function<Timestamp, Optional<BatchReply>> refusal) {
        this.intents = intents;
        this.records = records;
        this.locks = locks;
        this.cache = cache;
        this.refusal = refusal;
    }

    Evaluation evaluate(BatchRequest batch, Timestamp now) {
        WriteBatch.Builder effect = WriteBatch.builder();
        List<KvResponse> responses = new ArrayList<>();
        for (KvRequest part : batch.requests()) {
            if (!(part instanceof KvRequest.OfTxn request)
                    || (request instanceof KvRequest.OfRecord
                            && batch.requests().size() > 1)) {
                return Evaluation.failed(new BatchReply.Rejected(
                        "a request about a transaction cannot share its batch with "
                                + part.getClass().getSimpleName()));
            }
            switch (request) {
                case KvRequest.Resolve resolve -> {
                    resolve(resolve, effect);
                    responses.add(KvResponse.Done.INSTANCE);
                }
                case KvRequest.QueryIntent query -> {
                    // The next lease must start above it, as above a read.
                    Optional<BatchReply> refused = refusal.apply(query.at());
                    if (refused.isPresent()) {
                        return Evaluation.failed(refused.get());
                    }
                    responses.add(new KvResponse.IntentState(findOrPrevent(query, effect)));
                }
                case KvRequest.OfRecord command -> {
                    TxnRecord before = records.get(command.txn(), now);
                    TxnRecord after = next(before, command, now);
                    if (!after.equals(before)) {
                        records.put(after, effect);
                    }
                    responses.add(new KvResponse.TxnState(after));
                }
            }
        }
        return Evaluation.of(new BatchReply.Ok(responses, now), effect.build());
    }

    private static TxnRecord next(TxnRecord record, KvRequest.OfRecord request, Timestamp now) {
        if (record.isFinal()) {
            return request instanceof KvRequest.Forget ? record.resolved() : record;
        }
        return switch (request) {
            case KvRequest.Heartbeat _ -> record.activeAt(now);
            case KvRequest.Push(var _, boolean force) ->
                record.status() == TxnRecord.Status.PENDING && (force || record.isExpired(now))
                        ? record.aborted()
                        : record;
            // The coordinator may abort a staging transaction: it has not reported success.
            case KvRequest.End(var _, Timestamp at) when at.isZero() -> record.aborted();
            case KvRequest.End(var _, Timestamp at) ->
                isStagedAt(record, at) ? record.committed() : record;
            case KvRequest.Recover(var _, Timestamp at, boolean isCommitted)
            when isStagedAt(record, at) -> isCommitted ? record.committed() : record.aborted();
            case KvRequest.Recover _, KvRequest.Stage _, KvRequest.Forget _ -> record;
        };
    }

    private static boolean isStagedAt(TxnRecord record, Timestamp at) {
        return record.status() == TxnRecord.Status.STAGING && record.at().equals(at);
    }

    private boolean findOrPrevent(KvRequest.QueryIntent query, WriteBatch.Builder effect) {
        Optional<Intent> own = intents.on(query.key()).filter(intent -> intent.isOf(query.txn()));
        if (own.isPresent() && own.get().at().equals(query.at())) {
            return true;
        }
        cache.add(Span.of(query.key()), query.at());
        // An intent of an earlier round could be moved up in spite of the timestamp cache.
        own.filter(intent -> query.at().isAfter(intent.at()))
                .ifPresent(intent -> intents.remove(intent, effect));
        return false;
    }

    /** An intent at another time than the commit's was laid by a late copy of a request. */
    private void resolve(KvRequest.Resolve resolve, WriteBatch.Builder effect) {
        locks.release(resolve.txn(), resolve.span(), effect);
        for (Intent intent : intents.in(resolve.span())) {
            if (intent.isOf(resolve.txn())) {
                intents.remove(intent, effect);
                if (intent.at().equals(resolve.commitAt())) {
                    intent.value()
                            .ifPresentOrElse(
                                    value -> effect.put(intent.key(), intent.at(), value),
                                    () -> effect.delete(intent.key(), intent.at()));
                }
            }
        }
    }
}
