package io.biplane.kvserver.evaluate;

import io.biplane.base.id.RangeId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.lock.HeldLock;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.WriteBatch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Evaluates batches of one range against the engine. Owned by the range's replica, used only while
 * it holds the lease and the batch's latches; changes nothing but the timestamp cache.
 */
public final class BatchEvaluator {
    private final Engine engine;
    private final ReplayRecords records;
    private final Fences fences;
    private final Intents intents;
    private final TxnRecords transactions;
    private final ReplicatedLocks replicatedLocks;
    private final TxnCommands commands;
    private final TimestampCache cache;
    private final GarbageCollection garbage;
    private final Function<Timestamp, Optional<BatchReply>> refusal;

    /** Whether the range has a closed timestamp. */
    private boolean isClosing;

    /**
     * An evaluator for a range's replica.
     *
     * @param keepNanos how long a commit record is kept
     * @param garbage says how old a read may be
     * @param refusal moves the node's clock up to the time a write gets, or says why not; asked
     *     before anything is changed
     */
    public BatchEvaluator(
            Engine engine,
            RangeId range,
            LongSupplier keepNanos,
            GarbageCollection garbage,
            Function<Timestamp, Optional<BatchReply>> refusal) {
        this.engine = engine;
        this.garbage = garbage;
        this.refusal = refusal;
        this.records = new ReplayRecords(engine, range, keepNanos);
        this.fences = new Fences(engine, range);
        this.cache = new TimestampCache(Timestamp.ZERO);
        this.intents = new Intents(engine, range);
        this.transactions = new TxnRecords(engine, range);
        this.replicatedLocks = new ReplicatedLocks(engine, range);
        this.commands = new TxnCommands(intents, transactions, replicatedLocks, cache, refusal);
    }

    /**
     * This replica's lease begins (a new sequence, not an extension).
     *
     * @param mark at or above every read served under earlier leases: the lease's start, which is
     *     above them, or higher
     */
    public void leaseStarted(Timestamp mark) {
        cache.reset(mark);
        records.reload();
    }

    /** Pushes all later writes above a closed timestamp, like a read of the whole range. */
    public void closeUpTo(Timestamp closed) {
        cache.raise(closed);
        isClosing |= !closed.isZero();
    }

    /** Pushes new writes above a time that the range need not have published as closed. */
    public void pushWritesAbove(Timestamp floor) {
        cache.raise(floor);
    }

    /** The replicated locks; see {@link ReplicatedLocks#load}. */
    public List<HeldLock> replicatedLocks(OptionalLong handedOver) {
        return replicatedLocks.load(handedOver, cache.floor());
    }

    /** The lowest time for the write of a pinned lock, above the reads that have passed it. */
    public Timestamp aboveReads(HeldLock pin) {
        return pin.at()
                .max(cache.aboveReads(Span.of(pin.key()), Optional.of(pin.txn().id())));
    }

    /**
     * Whether this replica has applied every rewrite of history that precedes the batch. A failover
     * changes the past below closed timestamps, and ends with the fence of a new epoch.
     */
    public boolean hasHistoryFor(BatchRequest batch) {
        return fences.hasReached(batch);
    }

    /** Whether an intent or a pinned lock at or below a time lies in one of the batch's spans. */
    public boolean meetsIntent(BatchRequest batch, Timestamp upTo) {
        return upTo.isAfter(belowIntents(batch, upTo));
    }

    /**
     * The latest time up to {@code upTo} below all intents and pinned locks in the batch's spans.
     */
    public Timestamp belowIntents(BatchRequest batch, Timestamp upTo) {
        List<Intent> met = new ArrayList<>();
        for (KvRequest request : batch.requests()) {
            intents.addConflicts(batch, request.span(), upTo, met);
        }
        Stream<Timestamp> pinned = replicatedLocks.all().stream()
                .filter(lock -> lock.isPinned() && !lock.at().isAfter(upTo))
                .filter(lock -> batch.requests().stream()
                        .anyMatch(request -> request.span().contains(lock.key())))
                .map(HeldLock::at);
        return Stream.concat(met.stream().map(Intent::at), pinned)
                .map(at -> Timestamp.of(at.wallNanos() - 1))
                .reduce(upTo, Timestamp::min);
    }

    /** A batch queues for its latches. An export keeps none, so later intents must lie above it. */
    public void onQueued(BatchRequest batch) {
        if (batch.requests().get(0) instanceof KvRequest.Export export) {
            cache.add(export.span(), batch.readAt());
        }
    }

    /** No read was served above this; a cooperative transfer's start must not lie below it. */
    public Timestamp readSummary() {
        return cache.summary();
    }

    /** Evaluates a batch in a range without locks. */
    public Evaluation evaluate(BatchRequest batch, RangeDescriptor descriptor, Timestamp now) {
        return evaluate(batch, descriptor, UncommittedWrites.NONE, now);
    }

    /**
     * Evaluates a batch.
     *
     * @param descriptor the range as it is
     * @param now a new reading of the node's clock, which has been moved up to the batch's times
     *     before
     */
    public Evaluation evaluate(
            BatchRequest batch,
            RangeDescriptor descriptor,
            UncommittedWrites uncommitted,
            Timestamp now) {
        for (KvRequest request : batch.requests()) {
            if (!descriptor.span().contains(request.routedSpan())) {
                return Evaluation.failed(new BatchReply.RangeKeyMismatch(List.of(descriptor)));
            }
        }
        if (batch.requests().get(0) instanceof KvRequest.Paged paged) {
            Pages page = new Pages(engine, paged, descriptor.span());
            List<Intent> met = new ArrayList<>();
            if (!(paged instanceof KvRequest.Fence)) {
                Timestamp upTo = batch.writes() ? Timestamp.MAX : batch.readAt();
                intents.addConflicts(batch, page.span(), upTo, met);
            }
            if (!met.isEmpty()) {
                return Evaluation.blocked(met);
            }
            return paged instanceof KvRequest.Export export
                    ? export(export, page, batch.readAt())
                    : writePage(batch, paged, page, now);
        }
        if (batch.laysIntents()) {
            return stage(batch, uncommitted, now);
        }
        for (KvRequest request : batch.requests()) {
            if (request instanceof KvRequest.OfTxn) {
                return commands.evaluate(batch, now);
            }
        }
        return batch.writes() ? write(batch, uncommitted, now) : read(batch, uncommitted, now);
    }

    /** Evaluates a {@linkplain BatchRequest#isLockingRead locking read} of this range's keys. */
    public Evaluation lock(
            BatchRequest batch,
            LockingRead.Locks locks,
            UncommittedWrites uncommitted,
            Timestamp now) {
        return garbage.refusal(batch.readAt())
                .map(Evaluation::failed)
                .orElseGet(() -> new LockingRead(engine, intents, cache, batch, locks, now)
                        .evaluate(uncommitted, replicatedLocks));
    }

    private Evaluation export(KvRequest.Export export, Pages page, Timestamp upTo) {
        if (upTo.isZero()) {
            return Evaluation.failed(new BatchReply.Rejected("an export needs a read time"));
        }
        Optional<BatchReply> collected =
                garbage.refusal(export.after()).or(() -> garbage.refusal(upTo));
        if (collected.isPresent()) {
            return Evaluation.failed(collected.get());
        }
        cache.add(page.span(), upTo);
        KvResponse versions = page.export(export, upTo, garbage.threshold());
        return new Evaluation(new BatchReply.Ok(List.of(versions), upTo), Optional.empty(), upTo);
    }

    private Evaluation writePage(
            BatchRequest batch, KvRequest.Paged request, Pages page, Timestamp now) {
        Optional<BatchReply.Ok> first = records.find(batch.txn());
        if (first.isPresent()) {
            return new Evaluation(first.get(), Optional.empty(), first.get().at());
        }
        Timestamp at = now.max(cache.highest(page.span()).next()).max(page.newestTimestamp());
        Optional<BatchReply> failure = fences.refusal(batch).or(() -> refusal.apply(at));
        if (failure.isPresent()) {
            return Evaluation.failed(failure.get());
        }
        if (!batch.deadline().isAfter(at)) {
            return Evaluation.failed(new BatchReply.DeadlineExceeded(at));
        }
        WriteBatch.Builder effect = WriteBatch.builder();
        KvResponse.Progress progress = page.done();
        switch (request) {
            case KvRequest.Ingest ingest -> failure = page.ingest(ingest, at, effect);
            case KvRequest.Fence fence -> fences.raise(fence, effect);
            case KvRequest.Revert revert -> {
                failure = garbage.refusal(revert.to());
                progress = page.revert(revert, effect);
                if (revert.historyFrom().isAfter(garbage.threshold())) {
                    effect.collectGarbage(page.span(), revert.historyFrom());
                }
            }
            case KvRequest.Clear clear -> {
                if (clear.collectedUpTo().isAfter(garbage.threshold())) {
                    KvResponse notYet =
                            new KvResponse.Progress(Optional.of(page.span().start()));
                    return new Evaluation(
                            new BatchReply.Ok(List.of(notYet), at), Optional.empty(), at);
                }
                if (clear.raisesThreshold()) {
                    effect.clear(page.span()).collectGarbage(page.span(), at);
                } else if (isClosing || garbage.isProtected() || fences.isRaised(clear.span())) {
                    // A rangefeed, now or from the protected time, must see the rows go. A failover
                    // protects its fenced ranges, which learn that only at their next look.
                    progress = page.deleteAll(at, effect);
                } else {
                    effect.clear(page.span());
                }
            }
            case KvRequest.Export _, KvRequest.Feed _, KvRequest.QueryLocks _ ->
                throw new InvariantViolation("a read is evaluated as a write");
        }
        if (failure.isPresent()) {
            return Evaluation.failed(failure.get());
        }
        BatchReply.Ok reply = new BatchReply.Ok(List.of(progress), at);
        records.note(batch.txn(), reply, now, effect);
        return new Evaluation(reply, Optional.of(effect.build()), at);
    }

    private Evaluation read(BatchRequest batch, UncommittedWrites uncommitted, Timestamp now) {
        boolean chosenHere = batch.readAt().isZero();
        Timestamp at = chosenHere ? now : batch.readAt();
        Timestamp uncertainTo = chosenHere ? now : batch.uncertainTo();
        // A refresh with uncertainty also fails on the versions up to its end.
        Timestamp lookedTo = at.max(uncertainTo);
        Pass pass = new Pass(engine, at, uncertainTo, lookedTo);
        Optional<BatchReply> failure = run(batch, batch.requests(), pass);
        if (failure.isPresent()) {
            return Evaluation.failed(failure.get());
        }
        // An intent in the uncertainty interval may belong to a commit that was acknowledged.
        List<Intent> met = conflicts(batch, pass, chosenHere ? Timestamp.MAX : lookedTo, lookedTo);
        if (!met.isEmpty()) {
            return Evaluation.blocked(met);
        }
        for (Span span : pass.seen()) {
            Optional<Key> written = uncommitted.first(span, at);
            if (written.isPresent()) {
                return Evaluation.locked(written.get());
            }
        }
        Optional<BatchReply> stale = staleRead(batch, uncommitted, at);
        if (stale.isPresent()) {
            return Evaluation.failed(stale.get());
        }
        // A transaction's own refresh must not push its commit. A future one lies above the clock.
        boolean isExact = batch.view().reader().isPresent() || lookedTo.isAfter(at);
        note(batch, pass, at, isExact ? at : now.max(at));
        return new Evaluation(new BatchReply.Ok(pass.responses(), at), Optional.empty(), at);
    }

    private Evaluation write(BatchRequest batch, UncommittedWrites uncommitted, Timestamp now) {
        Optional<BatchReply.Ok> before = records.find(batch.txn());
        Timestamp writeAt =
                before.map(BatchReply.Ok::at).orElseGet(() -> writeTime(batch, uncommitted, now));
        Optional<BatchReply> refused = refusal.apply(writeAt);
        if (refused.isPresent()) {
            return Evaluation.failed(refused.get());
        }
        if (before.isPresent()) {
            return batch.view().isRepeatable()
                    ? new Evaluation(
                            before.get(), Optional.empty(), before.get().at())
                    : Evaluation.failed(BatchReply.TxnAborted.POSSIBLE_REPLAY);
        }
        // After the replay record: a write that took effect before the fence keeps its answer.
        Optional<BatchReply> fenced = fences.refusal(batch);
        if (fenced.isPresent()) {
            return Evaluation.failed(fenced.get());
        }
        if (!batch.deadline().isAfter(writeAt.max(now))) {
            return Evaluation.failed(new BatchReply.DeadlineExceeded(writeAt.max(now)));
        }
        Timestamp own = batch.view().commitAt();
        if (batch.view().isFixed() && writeAt.isAfter(own)) {
            return Evaluation.failed(new BatchReply.RefreshFailed(
                    batch.requests().getLast().span().start(), writeAt));
        }
        Timestamp refreshTo = own.isZero() ? Timestamp.MAX : writeAt;
        boolean readsAtWrite = batch.readAt().isZero();
        Pass pass = readsAtWrite
                ? new Pass(engine, writeAt, writeAt, refreshTo)
                : new Pass(engine, batch.readAt(), batch.uncertainTo(), refreshTo);
        Optional<BatchReply> failure =
                run(batch, batch.requests(), pass).or(() -> staleRead(batch, uncommitted, writeAt));
        List<Intent> met = conflicts(batch, pass, Timestamp.MAX, refreshTo);
        if (!met.isEmpty()) {
            return Evaluation.blocked(met);
        }
        note(batch, pass, readsAtWrite ? writeAt : batch.readAt(), writeAt);
        if (failure.isPresent()) {
            return Evaluation.failed(failure.get());
        }
        BatchReply.Ok reply = new BatchReply.Ok(pass.responses(), writeAt);
        var effect = pass.effect(writeAt);
        batch.meta()
                .ifPresent(txn ->
                        replicatedLocks.release(txn.id(), TenantKeys.span(batch.tenant()), effect));
        records.note(batch.txn(), reply, now, effect);
        return new Evaluation(reply, Optional.of(effect.build()), writeAt);
    }

    /** One range's part of a commit over ranges: refreshes, intents, and perhaps the record. */
    private Evaluation stage(BatchRequest batch, UncommittedWrites uncommitted, Timestamp now) {
        TxnMeta txn = batch.meta().orElseThrow();
        Timestamp stagedAt = batch.readAt();
        Optional<BatchReply.Ok> onePhase = records.find(batch.txn());
        if (onePhase.isPresent()) {
            return ended(
                    batch,
                    new TxnRecord(
                            txn, TxnRecord.Status.COMMITTED, onePhase.get().at(), now, List.of()),
                    now);
        }
        List<KvRequest> rows = batch.requests();
        WriteBatch.Builder effect = WriteBatch.builder();
        List<KvResponse> responses = new ArrayList<>();
        boolean isRepeated = true;
        if (rows.get(0) instanceof KvRequest.Stage stage) {
            rows = rows.subList(1, rows.size());
            TxnRecord record = transactions.get(stage.txn(), now);
            if (record.isFinal()) {
                return ended(batch, record, now);
            }
            if (stagedAt.isAfter(record.at())) {
                isRepeated = false;
                record = record.staged(stagedAt, stage.writes()).activeAt(now);
                transactions.put(record, effect);
            }
            responses.add(new KvResponse.TxnState(record));
        }
        if (!rows.stream().allMatch(KvRequest::isPartOfCommit)) {
            return Evaluation.failed(new BatchReply.Rejected(
                    "a batch that lays intents can only refresh and write"));
        }
        responses.addAll(Collections.nCopies(rows.size(), KvResponse.Done.INSTANCE));
        Timestamp at = stagedAt;
        for (Key key : batch.writtenKeys()) {
            Optional<Intent> own = ownIntent(txn, key);
            isRepeated &= own.isPresent() && !stagedAt.isAfter(own.get().at());
            // Nobody has read above an intent, so it can move up whatever the cache says.
            at = at.max(own.map(Intent::at)
                    .orElseGet(() -> lowestWriteTime(batch, Span.of(key), uncommitted)));
        }
        BatchReply.Ok reply = new BatchReply.Ok(responses, at);
        return isRepeated
                ? Evaluation.of(reply, WriteBatch.EMPTY)
                : lay(batch, rows, reply, effect, uncommitted, now);
    }

    private Evaluation lay(
            BatchRequest batch,
            List<KvRequest> rows,
            BatchReply.Ok reply,
            WriteBatch.Builder effect,
            UncommittedWrites uncommitted,
            Timestamp now) {
        TxnMeta txn = batch.meta().orElseThrow();
        Timestamp at = reply.at();
        // A transaction that began in the future would never expire.
        Optional<BatchReply> refused =
                refusal.apply(at.max(txn.began())).or(() -> fences.refusal(batch));
        if (refused.isPresent()) {
            return Evaluation.failed(refused.get());
        }
        if (!batch.deadline().isAfter(at.max(now))) {
            return Evaluation.failed(new BatchReply.DeadlineExceeded(at.max(now)));
        }
        Pass pass = new Pass(engine, at, at, at);
        Optional<BatchReply> failure =
                run(batch, rows, pass).or(() -> staleRead(batch, uncommitted, at));
        List<Intent> met = conflicts(batch, pass, at, at);
        if (!met.isEmpty()) {
            return Evaluation.blocked(met);
        }
        if (failure.isPresent()) {
            return Evaluation.failed(failure.get());
        }
        note(batch, pass, at, at);
        pass.written().forEach((key, value) -> {
            Optional<Intent> own = ownIntent(txn, key);
            // An intent of this round stays: the transaction may have committed with it.
            if (own.isEmpty() || batch.readAt().isAfter(own.get().at())) {
                intents.put(new Intent(key, txn, at, own.isPresent(), value), effect);
            }
            if (uncommitted.pinnedAt(key).isPresent()) {
                replicatedLocks.release(txn.id(), Span.of(key), effect);
            }
        });
        return Evaluation.of(reply, effect.build());
    }

    private Optional<Intent> ownIntent(TxnMeta txn, Key key) {
        return intents.on(key).filter(intent -> intent.isOf(txn.id()));
    }

    private static Evaluation ended(BatchRequest batch, TxnRecord record, Timestamp now) {
        KvResponse state = new KvResponse.TxnState(record);
        return Evaluation.of(
                new BatchReply.Ok(Collections.nCopies(batch.requests().size(), state), now),
                WriteBatch.EMPTY);
    }

    /** The intents of others on the keys that a batch writes, and below its reads and refreshes. */
    private List<Intent> conflicts(
            BatchRequest batch, Pass pass, Timestamp readsTo, Timestamp refreshesTo) {
        List<Intent> met = new ArrayList<>();
        for (KvRequest request : batch.requests()) {
            if (request.writesRow()) {
                intents.addConflicts(batch, request.span(), Timestamp.MAX, met);
            }
        }
        pass.seen().forEach(span -> intents.addConflicts(batch, span, readsTo, met));
        pass.checked().forEach(span -> intents.addConflicts(batch, span, refreshesTo, met));
        return met;
    }

    /** A refresh does not wait for an uncommitted write below its time, but fails. */
    private static Optional<BatchReply> staleRead(
            BatchRequest batch, UncommittedWrites uncommitted, Timestamp at) {
        for (KvRequest request : batch.requests()) {
            if (request instanceof KvRequest.Refresh(Span span, Timestamp since)
                    && at.isAfter(since)) {
                Optional<Key> written = uncommitted.firstWritten(span, at);
                if (written.isPresent()) {
                    return written.map(BatchReply.RefreshFailed::uncommitted);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * The transaction's own time or else the clock's, pushed above the reads served on the keys and
     * above their newest versions.
     */
    private Timestamp writeTime(BatchRequest batch, UncommittedWrites uncommitted, Timestamp now) {
        Timestamp own = batch.view().commitAt();
        Timestamp at = own.isZero() ? now : own;
        for (KvRequest request : batch.requests()) {
            if (!request.isRead()) {
                at = at.max(lowestWriteTime(batch, request.span(), uncommitted));
            } else if (request instanceof KvRequest.Refresh read && read.since().isSynthetic()) {
                at = at.max(read.since()); // the clock has not followed that read
            }
        }
        return at;
    }

    private Timestamp lowestWriteTime(BatchRequest batch, Span row, UncommittedWrites uncommitted) {
        Optional<TxnId> reader = batch.view().reader();
        Timestamp at = uncommitted
                .pinnedAt(row.start())
                .map(pinned -> pinned.max(cache.aboveReads(row, reader)))
                .orElseGet(() -> cache.lowestWrite(row, reader))
                .max(garbage.threshold().next());
        Optional<Timestamp> newest = engine.newestTimestamp(row.start());
        return newest.isPresent() ? at.max(newest.get().next()) : at;
    }

    private Optional<BatchReply> run(BatchRequest batch, List<KvRequest> requests, Pass pass) {
        Optional<BatchReply> tooLate = garbage.refusal(batch.readAt());
        if (tooLate.isPresent()) {
            return tooLate;
        }
        for (KvRequest request : requests) {
            // The versions that would fail an old refresh may be gone.
            Optional<BatchReply> failure = request instanceof KvRequest.Refresh refresh
                    ? garbage.refusal(refresh.since()).or(() -> pass.run(request))
                    : pass.run(request);
            if (failure.isPresent()) {
                return failure;
            }
        }
        return Optional.empty();
    }

    /** Keeps later writes above what this batch has seen. */
    private void note(BatchRequest batch, Pass pass, Timestamp readAt, Timestamp checkedAt) {
        Optional<TxnId> reader = batch.view().reader();
        pass.seen().forEach(span -> cache.add(span, readAt, reader));
        pass.checked().forEach(span -> cache.add(span, checkedAt, reader));
    }
}
