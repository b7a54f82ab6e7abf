package io.biplane.kv.txn;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;
import io.biplane.kv.change.KvChange;
import io.biplane.kv.clock.HybridClock;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Coordinates the transactions of one KV client. Every batch passes through it. A commit that fits
 * one range is sent as it is, and any other becomes a {@link ParallelCommit}.
 */
public final class Coordinator {
    static final BatchReply ABORTED = BatchReply.TxnAborted.RECORD_FOUND;

    static final BatchReply UNANSWERED =
            new BatchReply.Ambiguous("an earlier attempt was not answered");
    private static final BatchReply DEADLOCKED =
            new BatchReply.TxnAborted("ABORT_REASON_PUSHER_ABORTED");

    private final Router router;
    private final TxnRequests requests;
    private final HybridClock clock;
    private final LongSupplier nowNanos;
    private final DeadlockDetector deadlocks;
    private final TreeMap<TxnId, OpenTxn> open = new TreeMap<>();

    /** The commits over ranges that have no reply yet, by the id of their batch. */
    private final TreeMap<TxnId, ParallelCommit> commits = new TreeMap<>();

    /** @param nowNanos the monotonic clock */
    public Coordinator(
            Router router,
            TenantId tenant,
            NodeId self,
            HybridClock clock,
            LongSupplier nowNanos,
            Consumer<KvChange> changes) {
        this.router = router;
        this.requests = new TxnRequests(router, tenant, self);
        this.clock = clock;
        this.nowNanos = nowNanos;
        this.deadlocks = new DeadlockDetector(requests, nowNanos, (victim, holder) -> {
            changes.accept(new KvChange.TxnDeadlocked(victim.meta.id(), holder));
            abort(victim, DEADLOCKED);
        });
    }

    /** Takes a caller's batch, and passes on its reply. */
    public void onSend(BatchRequest batch, Consumer<BatchReply> caller) {
        Optional<OpenTxn> txn = batch.meta().map(this::open);
        if (txn.isPresent() && txn.get().abort.isPresent()) {
            if (batch.writes()) {
                rollback(txn.get().meta.id());
            }
            caller.accept(txn.get().abort.get());
            return;
        }
        if (batch.isLockingRead()) {
            sendLockingRead(batch, txn.orElseThrow(), caller);
            return;
        }
        router.send(batch, routed -> {
            if (routed instanceof Routed.Replied replied) {
                txn.ifPresent(own -> own.waitsFor.clear());
                caller.accept(
                        cannotTell(batch, replied)
                                ? BatchReply.Ambiguous.SETTLED
                                : replied.reply());
                if (txn.isPresent() && batch.writes()) {
                    if (replied.reply() instanceof BatchReply.Ok) {
                        // The range has released its locks with the commit.
                        txn.get().locked.removeIf(envelope(batch)::contains);
                    }
                    rollback(txn.get().meta.id()); // a one-phase commit leaves only locks
                }
            } else {
                commitOverRanges(batch, routed.isInDoubt(), caller);
            }
        });
    }

    /**
     * Whether a client's commit may have been applied, and its repetition has failed. Source:
     * cockroachdb/cockroach#10154.
     */
    private static boolean cannotTell(BatchRequest batch, Routed.Replied replied) {
        return switch (replied.reply()) {
            case BatchReply.Ok _, BatchReply.Ambiguous _, BatchReply.LockNotAvailable _ -> false;
            case BatchReply failure ->
                failure.equals(BatchReply.TxnAborted.POSSIBLE_REPLAY)
                        || (replied.isInDoubt() && !batch.view().isRepeatable());
        };
    }

    private void sendLockingRead(BatchRequest batch, OpenTxn txn, Consumer<BatchReply> caller) {
        List<Span> spans = batch.requests().stream().map(KvRequest::span).toList();
        txn.locked.addAll(spans);
        router.send(batch, routed -> {
            txn.waitsFor.clear();
            if (txn.isReleased) {
                // It may have got its locks after the others were released.
                release(txn, spans);
            }
            caller.accept(txn.abort.orElse(((Routed.Replied) routed).reply()));
        });
    }

    private static Span envelope(BatchRequest batch) {
        Span first = batch.requests().get(0).span();
        Key start = first.start();
        Key end = first.end();
        for (KvRequest request : batch.requests()) {
            Span span = request.span();
            start = span.start().compareTo(start) < 0 ? span.start() : start;
            end = span.end().compareTo(end) > 0 ? span.end() : end;
        }
        return new Span(start, end);
    }

    /**
     * A batch waits for a lock or an intent.
     *
     * @return the reply that ends the wait, if the batch's transaction is over
     */
    public Optional<BatchReply> onWaiting(BatchRequest batch, List<TxnMeta> holders) {
        if (batch.meta().isEmpty()) {
            return Optional.empty(); // it holds nothing, so it is in no cycle
        }
        OpenTxn txn = open.get(batch.meta().get().id());
        if (txn == null) {
            return Optional.of(ABORTED);
        }
        if (txn.abort.isEmpty()) {
            holders.forEach(holder -> deadlocks.onWaiting(txn, holder));
        }
        return txn.abort;
    }

    /**
     * Frees a transaction's locks at once. Its caller learns why from its waiting or next batch.
     */
    private void abort(OpenTxn txn, BatchReply reason) {
        txn.waitsFor.clear();
        if (txn.abort.isEmpty() && open.containsKey(txn.meta.id())) {
            txn.abort = Optional.of(reason);
            if (!isCommitting(txn)) {
                end(txn);
            }
        }
    }

    private OpenTxn open(TxnMeta meta) {
        return open.computeIfAbsent(meta.id(), id -> new OpenTxn(meta, nowNanos.getAsLong()));
    }

    private void commitOverRanges(
            BatchRequest batch, boolean isInDoubt, Consumer<BatchReply> caller) {
        if (!batch.requests().stream().allMatch(KvRequest::isPartOfCommit)) {
            batch.meta().ifPresent(meta -> rollback(meta.id()));
            String limit = "a batch that writes to several ranges can only refresh and write";
            caller.accept(
                    isInDoubt ? new BatchReply.Ambiguous(limit) : new BatchReply.Rejected(limit));
            return;
        }
        OpenTxn txn = open(batch.meta()
                .orElseGet(() -> new TxnMeta(
                        batch.txn(), batch.writtenKeys().get(0), TxnMeta.NORMAL, clock.now())));
        if (txn.isReleased) {
            // It was aborted while the batch was routed, and must not lay intents after that.
            open.remove(txn.meta.id());
            caller.accept(isInDoubt ? UNANSWERED : txn.abort.orElse(ABORTED));
            return;
        }
        ParallelCommit commit =
                new ParallelCommit(router, requests, clock, txn, batch, isInDoubt, reply -> {
                    open.remove(txn.meta.id());
                    txn.waitsFor.clear();
                    commits.remove(batch.txn());
                    caller.accept(reply);
                });
        commits.put(batch.txn(), commit);
        commit.start();
    }

    /** The commit of that batch sends no further writes. */
    public void stopRepeating(TxnId batch) {
        Optional.ofNullable(commits.get(batch)).ifPresent(ParallelCommit::stop);
    }

    /** Ends a transaction that lays no intents, and releases its locks. */
    public void rollback(TxnId id) {
        OpenTxn txn = open.get(id);
        if (txn != null && !isCommitting(txn)) {
            open.remove(id);
            end(txn);
        }
    }

    private boolean isCommitting(OpenTxn txn) {
        return commits.values().stream().anyMatch(commit -> commit.isOf(txn));
    }

    private void end(OpenTxn txn) {
        if (txn.isReleased) {
            return;
        }
        txn.isReleased = true;
        txn.heartbeatAtNanos = Long.MAX_VALUE;
        txn.waitsFor.clear();
        if (txn.mayHaveRecord) {
            requests.ask(new KvRequest.End(txn.meta, Timestamp.ZERO), ended -> {});
        }
        release(txn, txn.locked);
    }

    private void release(OpenTxn txn, Collection<Span> spans) {
        requests.resolve(TxnRecord.absent(txn.meta, txn.meta.began()).aborted(), spans);
    }

    /** When {@link #onTimer} is due; {@link Long#MAX_VALUE} without an open transaction. */
    public long nextDeadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (OpenTxn txn : open.values()) {
            deadline = Math.min(deadline, txn.heartbeatAtNanos);
        }
        return deadline;
    }

    /** Sends the heartbeats that are due. */
    public void onTimer() {
        long now = nowNanos.getAsLong();
        for (OpenTxn txn : open.values()) {
            if (txn.heartbeatAtNanos <= now) {
                heartbeat(txn, now + TxnRecord.HEARTBEAT_NANOS);
            }
        }
    }

    private void heartbeat(OpenTxn txn, long nextAtNanos) {
        txn.heartbeatAtNanos = Long.MAX_VALUE;
        txn.mayHaveRecord = true;
        requests.ask(new KvRequest.Heartbeat(txn.meta), seen -> {
            if (seen.isPresent() && seen.get().record().status() == TxnRecord.Status.ABORTED) {
                abort(txn, ABORTED);
            } else if (!txn.isReleased) {
                txn.heartbeatAtNanos = nextAtNanos;
            }
        });
    }
}
