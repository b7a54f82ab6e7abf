package io.biplane.kv.txn;

import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchHeader;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.TxnRecord;
import io.biplane.kv.clock.HybridClock;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One commit over several ranges.
 *
 * <p>A round picks a timestamp and refreshes the reads in ranges that get no write. Then it sends
 * each other range its refreshes and intents, and the record's range the staging, all in parallel.
 * If all intents land at that timestamp, the transaction is committed. If one was pushed higher,
 * the next round moves all of them. Readers wait for intents, so nothing pushes that round.
 *
 * <p>The first round takes the transaction's own timestamp, if it has one. Its reads are valid at
 * that time, so they are refreshed only after a push, and only as far as the push has gone.
 */
final class ParallelCommit {
    /** Our choice. A third round is needed only if a recovery has interfered with the second. */
    private static final int ROUNDS_MAX = 5;

    private final Router router;
    private final TxnRequests requests;
    private final HybridClock clock;
    private final OpenTxn txn;
    private final BatchRequest batch;
    private final KvRequest.Stage stage;
    private final Consumer<BatchReply> caller;

    /** Whether a one-phase attempt, made before the range split, may have taken effect. */
    private final boolean mayBeOnePhase;

    /**
     * Whether a write's reply was lost. The transaction may then have been committed by a recovery,
     * whatever later attempts reply. Only the record can rule that out.
     */
    private boolean isInDoubt;

    private Timestamp at = Timestamp.ZERO;

    /** The highest time at which an intent has landed. */
    private Timestamp pushedTo = Timestamp.ZERO;

    private int rounds;
    private int inFlight;
    private boolean hasWritten;
    private boolean isStopped;

    /** Whether the rounds are over, so that replies no longer count. */
    private boolean isEnding;

    /** The durable outcome, once it is known. */
    private Optional<TxnRecord> outcome = Optional.empty();

    ParallelCommit(
            Router router,
            TxnRequests requests,
            HybridClock clock,
            OpenTxn txn,
            BatchRequest batch,
            boolean mayBeOnePhase,
            Consumer<BatchReply> caller) {
        this.router = router;
        this.requests = requests;
        this.clock = clock;
        this.txn = txn;
        this.batch = batch;
        this.stage = new KvRequest.Stage(txn.meta, batch.writtenKeys());
        this.mayBeOnePhase = mayBeOnePhase;
        this.caller = caller;
    }

    boolean isOf(OpenTxn other) {
        return txn.meta.equals(other.meta);
    }

    void stop() {
        isStopped = true;
    }

    void start() {
        Timestamp own = batch.view().commitAt();
        if (own.isZero() || rounds > 1) {
            at = present();
        } else {
            at = rounds == 0 ? own : pushedTo.next();
        }
        List<KvRequest> needed = batch.requests().stream()
                .filter(request ->
                        !(request instanceof KvRequest.Refresh read) || at.isAfter(read.since()))
                .toList();
        rounds++;
        if (isInDoubt) {
            // No intent may move until the record shows that the last round has not committed.
            // The staging is not repeated: a range skips the refreshes of a repeated batch.
            send(List.of(stage), () -> send(needed, () -> {}));
        } else {
            List<KvRequest> all = new ArrayList<>(List.of(stage));
            all.addAll(needed);
            send(all, () -> {});
        }
    }

    /** A time above the last round's and above all reads. */
    private Timestamp present() {
        Timestamp present = clock.now().max(at.max(pushedTo).next());
        for (KvRequest request : batch.requests()) {
            if (request instanceof KvRequest.Refresh refresh) {
                present = present.max(refresh.since().next());
            }
        }
        return present;
    }

    private void send(List<KvRequest> group, Runnable onSuccess) {
        if (isStopped && !isEnding) {
            fail(new BatchReply.Unavailable("the commit was given up"));
        }
        if (isEnding) {
            return;
        }
        BatchRequest part = new BatchRequest(
                batch.tenant(),
                batch.txn(),
                at,
                at,
                group,
                new BatchHeader(
                        batch.deadline(),
                        batch.epoch(),
                        Optional.of(txn.meta),
                        batch.locking(),
                        List.of(),
                        false,
                        batch.view()));
        inFlight++;
        router.send(part, routed -> {
            isInDoubt |= routed.isInDoubt();
            if (routed instanceof Routed.Divided divided) {
                sendGroups(divided.groups());
            } else {
                onReply(part, ((Routed.Replied) routed).reply(), onSuccess);
            }
            if (--inFlight == 0 && !isEnding) {
                onRoundOver();
            }
        });
    }

    /** A recovery sees intents but no refreshes, so each refresh precedes or joins a write. */
    private void sendGroups(List<List<KvRequest>> groups) {
        List<KvRequest> refreshes = new ArrayList<>();
        List<List<KvRequest>> writing = new ArrayList<>();
        for (List<KvRequest> group : groups) {
            if (group.stream().allMatch(KvRequest::isRead)) {
                refreshes.addAll(group);
            } else {
                writing.add(group);
            }
        }
        Runnable write = () -> {
            hasWritten = true;
            writing.forEach(group -> send(group, () -> {}));
        };
        if (refreshes.isEmpty()) {
            write.run();
        } else {
            send(refreshes, write);
        }
    }

    private void onReply(BatchRequest part, BatchReply reply, Runnable onSuccess) {
        hasWritten |= part.writes();
        if (isEnding) {
            // These intents may have landed after the others were resolved.
            outcome.ifPresent(known -> requests.resolve(known.resolved(), spans(part)));
            return;
        }
        Optional<TxnRecord> record = TxnRequests.seen(reply).map(TxnRequests.Seen::record);
        if (record.isPresent() && record.get().status() == TxnRecord.Status.COMMITTED) {
            onFoundCommitted(record.get().at());
            resolve(record.get());
        } else if (record.isPresent() && record.get().isFinal()) {
            fail(Coordinator.ABORTED);
        } else if (reply instanceof BatchReply.Ok ok) {
            pushedTo = pushedTo.max(ok.at());
            onSuccess.run();
        } else {
            isInDoubt |= reply instanceof BatchReply.Ambiguous;
            fail(reply);
        }
    }

    private void onRoundOver() {
        if (!pushedTo.isAfter(at)) {
            succeed(at);
            requests.ask(
                    new KvRequest.End(txn.meta, at),
                    seen -> seen.ifPresent(ended -> resolve(ended.record())));
        } else if (batch.view().isFixed()) {
            fail(new BatchReply.RefreshFailed(stage.writes().getFirst(), at));
        } else if (rounds < ROUNDS_MAX) {
            start();
        } else {
            fail(new BatchReply.TxnAborted("ABORT_REASON_TIMESTAMP_CACHE_REJECTED"));
        }
    }

    /** An earlier attempt has committed. CockroachDB has removed such a record, and cannot tell. */
    private void onFoundCommitted(Timestamp commitAt) {
        if (batch.view().isRepeatable()) {
            succeed(commitAt);
        } else {
            isEnding = true;
            caller.accept(BatchReply.Ambiguous.SETTLED);
        }
    }

    private void succeed(Timestamp commitAt) {
        isEnding = true;
        caller.accept(new BatchReply.Ok(
                Collections.nCopies(batch.requests().size(), KvResponse.Done.INSTANCE), commitAt));
    }

    /** Aborts the record. In doubt, the reply waits for that and depends on what it finds. */
    private void fail(BatchReply failure) {
        isEnding = true;
        boolean mayHaveCommitted = isInDoubt;
        if (!mayHaveCommitted) {
            report(failure);
        }
        if (!hasWritten && !txn.mayHaveRecord && !mayHaveCommitted) {
            requests.resolve(TxnRecord.absent(txn.meta, at).aborted(), txn.locked);
            return;
        }
        requests.ask(new KvRequest.End(txn.meta, Timestamp.ZERO), seen -> {
            if (mayHaveCommitted) {
                reportFromRecord(seen, failure);
            }
            seen.ifPresent(ended -> resolve(ended.record()));
        });
    }

    private void reportFromRecord(Optional<TxnRequests.Seen> seen, BatchReply failure) {
        if (seen.isPresent() && seen.get().record().status() == TxnRecord.Status.COMMITTED) {
            onFoundCommitted(seen.get().record().at());
        } else if (seen.isEmpty() || TxnRecord.isOld(txn.meta, seen.get().now())) {
            // The record of an old transaction may have been committed and removed.
            caller.accept(new BatchReply.Ambiguous("the outcome of the commit is unknown"));
        } else if (!batch.view().isRepeatable()) {
            report(BatchReply.Ambiguous.SETTLED);
        } else {
            report(failure instanceof BatchReply.Ambiguous ? Coordinator.ABORTED : failure);
        }
    }

    private void report(BatchReply failure) {
        caller.accept(mayBeOnePhase ? Coordinator.UNANSWERED : failure);
    }

    private void resolve(TxnRecord record) {
        outcome = Optional.of(record);
        List<Span> spans = spans(batch);
        spans.addAll(txn.locked);
        requests.resolve(record, spans);
    }

    private static List<Span> spans(BatchRequest part) {
        List<Span> spans = new ArrayList<>();
        part.writtenKeys().forEach(key -> spans.add(Span.of(key)));
        return spans;
    }
}
