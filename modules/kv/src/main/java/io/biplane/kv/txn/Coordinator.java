package io.biplane.kv.txn;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.api.TxnRecord;
import io.biplane.kv.clock.HybridClock;

import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Coordinates the transactions of one KV client. Every batch passes through it. A commit that fits
 * one range is sent as it is, and any other becomes a {@link ParallelCommit}.
 */
public final class Coordinator {
    static final BatchReply ABORTED =
            new BatchReply.TxnAborted("ABORT_REASON_ABORTED_RECORD_FOUND");

    private final Router router;
    private final TxnRequests requests;
    private final HybridClock clock;
    private final LongSupplier nowNanos;
    private final TreeMap<TxnId, OpenTxn> open = new TreeMap<>();

    /** The commits over ranges that have no reply yet, by the id of their batch. */
    private final TreeMap<TxnId, ParallelCommit> commits = new TreeMap<>();

    /** @param nowNanos the monotonic clock */
    public Coordinator(
            Router router, TenantId tenant, NodeId self, HybridClock clock, LongSupplier nowNanos) {
        this.router = router;
        this.requests = new TxnRequests(router, tenant, self);
        this.clock = clock;
        this.nowNanos = nowNanos;
    }

    /** Takes a caller's batch, and passes on its reply. */
    public void onSend(BatchRequest batch, Consumer<BatchReply> caller) {
        Optional<OpenTxn> txn = batch.meta().map(this::open);
        if (txn.isPresent() && txn.get().isAborted) {
            if (batch.writes()) {
                rollback(txn.get().meta.id());
            }
            caller.accept(ABORTED);
            return;
        }
        router.send(batch, routed -> {
            if (routed instanceof Routed.Replied replied) {
                caller.accept(replied.reply());
                if (txn.isPresent() && batch.writes()) {
                    rollback(txn.get().meta.id()); // a one-phase commit leaves only locks
                }
            } else {
                commitOverRanges(batch, routed.isInDoubt(), caller);
            }
        });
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
        ParallelCommit commit =
                new ParallelCommit(router, requests, clock, txn, batch, isInDoubt, reply -> {
                    open.remove(txn.meta.id());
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
        if (txn == null || commits.values().stream().anyMatch(commit -> commit.isOf(txn))) {
            return;
        }
        open.remove(id);
        if (txn.mayHaveRecord) {
            requests.ask(new KvRequest.End(txn.meta, Timestamp.ZERO), ended -> {});
        }
        requests.resolve(TxnRecord.absent(txn.meta, txn.meta.began()).aborted(), txn.locked);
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
            txn.isAborted =
                    seen.isPresent() && seen.get().record().status() == TxnRecord.Status.ABORTED;
            if (!txn.isAborted) {
                txn.heartbeatAtNanos = nextAtNanos;
            }
        });
    }
}
