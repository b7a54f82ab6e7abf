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
    private final TimestampCache cache;
    private final Function<Timestamp, Optional<BatchReply>> refusal;

    TxnCommands(
            Intents intents,
            TxnRecords records,
            TimestampCache cache,
            Function<Timestamp, Optional<BatchReply>> refusal) {
        this.intents = intents;
        this.records = records;
        this.cache = cache;
        this.refusal = refusal;
    }

    Evaluation evaluate(BatchRequest batch, Timestamp now) {
        WriteBatch.Builder effect = WriteBatch.builder();
        List<KvResponse> responses = new ArrayList<>();
        for (KvRequest request : batch.requests()) {
            if (request instanceof KvRequest.Resolve resolve) {
                resolve(resolve, effect);
                responses.add(KvResponse.Done.INSTANCE);
            } else if (request instanceof KvRequest.QueryIntent query) {
                // The next lease must start above it, as above a read.
                Optional<BatchReply> refused = refusal.apply(query.at());
                if (refused.isPresent()) {
                    return Evaluation.failed(refused.get());
                }
                responses.add(new KvResponse.IntentState(findOrPrevent(query, effect)));
            } else if (request instanceof KvRequest.OfRecord command
                    && batch.requests().size() == 1) {
                TxnRecord before = records.get(command.txn(), now);
                TxnRecord after = next(before, command, now);
                if (!after.equals(before)) {
                    records.put(after, effect);
                }
                responses.add(new KvResponse.TxnState(after));
            } else {
                return Evaluation.failed(new BatchReply.Rejected(
                        "a request about a transaction cannot share its batch with "
                                + request.getClass().getSimpleName()));
            }
        }
        return Evaluation.of(new BatchReply.Ok(responses, now), effect.build());
    }

    private static TxnRecord next(TxnRecord record, KvRequest.OfRecord request, Timestamp now) {
        if (record.isFinal()) {
            return request instanceof KvRequest.Forget ? record.resolved() : record;
        }
        if (request instanceof KvRequest.Heartbeat) {
            return record.activeAt(now);
        }
        if (request instanceof KvRequest.Push push) {
            boolean isPending = record.status() == TxnRecord.Status.PENDING;
            return isPending && (push.force() || record.isExpired(now)) ? record.aborted() : record;
        }
        if (request instanceof KvRequest.End end) {
            // The coordinator may abort a staging transaction: it has not reported success.
            if (end.commitAt().isZero()) {
                return record.aborted();
            }
            return isStagedAt(record, end.commitAt()) ? record.committed() : record;
        }
        if (request instanceof KvRequest.Recover recover
                && isStagedAt(record, recover.stagedAt())) {
            return recover.isCommitted() ? record.committed() : record.aborted();
        }
        return record;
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
