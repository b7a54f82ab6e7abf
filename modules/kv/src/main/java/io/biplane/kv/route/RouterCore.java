package io.biplane.kv.route;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.SimRandom;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.change.KvChange;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kv.keys.MetaKeys;
import io.biplane.kv.keys.SpanConfigKeys;
import io.biplane.kv.txn.Routed;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A client's routing: from a batch to the replica that may serve it, through all the ways that can
 * go wrong. Inputs and the time come in as calls, outputs are drained by the shell.
 *
 * <p>A <em>send</em> is a caller's batch, a <em>partial batch</em> one batch for one range (the
 * whole, a piece of a read, or a lookup), an <em>attempt</em> one message of a partial batch to one
 * replica. This is the state owner of the protocol, so it has more fields than other classes;
 * {@link PartialBatchSender} has what concerns one partial batch.
 */
final class RouterCore {
    /**
     * Records a lookup asks for: the range wanted and some behind it. Source: CockroachDB
     * prefetches 8.
     */
    private static final int LOOKUP_RECORDS = 8;

    /**
     * A request that found no leaseholder, or no answer, fails after so long; 0 for never. In the
     * modelled system replicas refuse it then, as their circuit breaker has tripped.
     */
    private static final Setting<Duration> PATIENCE = Setting.duration(
            "kv.replica_circuit_breaker.slow_replication_threshold", SettingScope.SYSTEM_ONLY);

    /** Can be added to any instant of a run. */
    private static final long FOREVER_NANOS = Long.MAX_VALUE / 4;

    /** In place of a send's id, for lookups. */
    private static final long NO_SEND = -1;

    /** A caller's batch. */
    private static final class Send {
        private final long id;
        private final BatchRequest batch;
        /** When it was sent, or last heard that it waits for a lock. */
        private long beganAtNanos;
        /** The partial batch that waits for a lock, until its wait is decided. */
        private Optional<PartialBatch> waiting = Optional.empty();
        /** The clock readings of the leaseholders that have served its reads. */
        private final List<ObservedTimestamp> observed = new ArrayList<>(1);

        private Optional<ReadSplit> split = Optional.empty();
        private int openParts;
        /** What partial batches that are over have left open. */
        private PartialBatch.Doubt doubt = PartialBatch.Doubt.NONE;

        Send(long id, BatchRequest batch, long beganAtNanos) {
            this.id = id;
            this.batch = batch;
            this.beganAtNanos = beganAtNanos;
        }
    }

    private final KvClientSetup setup;
    private final HybridClock clock;
    private final ClockDoor door;
    private final RangeCache cache = new RangeCache();
    private final PartialBatchSender partials;
    /** In the order in which their patience ends. */
    private final Map<Long, Send> sends = new LinkedHashMap<>();

    private final Locator locator = new Locator();

    /** Sends that wait for the range of a key; in order. */
    private final TreeMap<Key, List<Long>> awaiting = new TreeMap<>();

    private final List<RouterOutput> outputs = new ArrayList<>();

    /** @param isConnected whether the node's process has a connection with another one's */
    RouterCore(
            KvClientSetup setup,
            HybridClock clock,
            SimRandom random,
            Predicate<NodeId> isConnected) {
        this.setup = setup;
        this.clock = clock;
        this.door = new ClockDoor(
                clock, change -> outputs.add(new RouterOutput.Emit(change)), "answer");
        this.partials = new PartialBatchSender(
                setup,
                clock,
                cache,
                random,
                new PeerHealth(
                        setup.distance(), setup.config().routing().probeNanos(), isConnected),
                outputs);
        cache.learn(setup.metaRange());
    }

    RangeCache cache() {
        return cache;
    }

    /** The send makes no further attempt, and ends when none is under way. */
    void stopRepeating(long sendId) {
        partials.stop(sendId);
    }

    /** What is to be done since the last call. */
    List<RouterOutput> drain() {
        for (long sendId : partials.takeSpent()) {
            Optional.ofNullable(sends.get(sendId)).ifPresent(this::giveUp);
        }
        List<RouterOutput> drained = List.copyOf(outputs);
        outputs.clear();
        return drained;
    }

    /**
     * When {@link #onTimer} must be called at the latest; {@link Long#MAX_VALUE} when nothing is
     * pending.
     */
    long nextDeadlineNanos() {
        long deadline = partials.nextDeadlineNanos();
        // All sends are equally patient, so the oldest gives up first.
        deadline = Math.min(deadline, locator.nextDeadlineNanos(patienceNanos()));
        return sends.isEmpty()
                ? deadline
                : Math.min(deadline, oldest().beganAtNanos + patienceNanos());
    }

    private Send oldest() {
        return sends.values().iterator().next();
    }

    private long patienceNanos() {
        return patienceNanos(setup.pace().settings());
    }

    static long patienceNanos(LiveSettings settings) {
        long nanos = settings.value(PATIENCE).toNanos();
        return nanos == 0 ? FOREVER_NANOS : nanos;
    }

    /** A new batch. {@code sendId}s grow. */
    void onSend(long sendId, BatchRequest batch, long nowNanos) {
        Send send = new Send(sendId, batch, nowNanos);
        sends.put(sendId, send);
        advance(send, false, nowNanos);
        refreshDoubtful(nowNanos);
    }

    /**
     * A caller wants to know who serves spans. {@code sendId} is of the same sequence as those of
     * sends.
     */
    void onLocate(long sendId, List<Span> spans, long nowNanos) {
        locator.add(sendId, spans, nowNanos);
        locate(sendId, nowNanos);
    }

    private void locate(long sendId, long nowNanos) {
        Optional<Key> unknown = locator.advance(sendId, cache);
        if (unknown.isPresent()) {
            lookup(sendId, unknown.get(), nowNanos);
        } else {
            outputs.add(new RouterOutput.Located(sendId, locator.end(sendId)));
        }
    }

    /** Takes the next step of a send that has no partial batch under way. */
    private void advance(Send send, boolean isLookedUp, long nowNanos) {
        if (send.split.isPresent()) {
            advanceSplit(send, nowNanos);
            return;
        }
        Key first = send.batch.requests().get(0).span().start();
        // The meta range cannot be looked up, since it holds the addressing records.
        boolean mayForget = !isLookedUp && !Keyspace.META.contains(first);
        Optional<RangeCache.Entry> entry = cache.find(first)
                .filter(known -> !mayForget || !Buggify.at(BuggifyPoint.ROUTING_RANGE_FORGOTTEN));
        if (entry.isEmpty()) {
            lookup(send.id, first, nowNanos);
        } else if (holdsAll(entry.get().descriptor(), send.batch)) {
            RangeDescriptor range = entry.get().descriptor();
            PartialBatch partial = partials.partial(
                    send.id, send.batch, PartialBatch.Purpose.Whole.INSTANCE, range, send.doubt);
            partials.start(partial, nowNanos);
        } else if (send.batch.writes()) {
            divide(send, nowNanos);
        } else {
            send.split = Optional.of(new ReadSplit(timed(send.batch)));
            advanceSplit(send, nowNanos);
        }
    }

    private void divide(Send send, long nowNanos) {
        WriteSplit split = new WriteSplit(send.batch, cache);
        if (split.unknown().isPresent()) {
            lookup(send.id, split.unknown().get(), nowNanos);
        } else {
            end(send, new Routed.Divided(split.groups(), send.doubt != PartialBatch.Doubt.NONE));
        }
    }

    private static boolean holdsAll(RangeDescriptor range, BatchRequest batch) {
        for (KvRequest request : batch.requests()) {
            if (!range.span().contains(request.routedSpan())) {
                return false;
            }
        }
        return true;
    }

    /**
     * A batch over ranges needs one time for all; chosen here, it is uncertain by the max offset.
     */
    private BatchRequest timed(BatchRequest batch) {
        if (!batch.readAt().isZero()) {
            return batch;
        }
        Timestamp now = clock.now();
        return batch.readingAt(now, now.plusNanos(setup.config().maxOffsetNanos()));
    }

    private void advanceSplit(Send send, long nowNanos) {
        ReadSplit split = send.split.orElseThrow();
        if (split.isDone()) {
            finish(send, split.result());
            return;
        }
        Optional<Key> unknown = split.unknown(cache);
        if (unknown.isPresent()) {
            lookup(send.id, unknown.get(), nowNanos);
            return;
        }
        List<ReadSplit.Part> parts = split.round(cache);
        send.openParts = parts.size();
        for (ReadSplit.Part part : parts) {
            PartialBatch.Purpose purpose = new PartialBatch.Purpose.Piece(part);
            PartialBatch partial = partials.partial(
                    send.id, part.batch(), purpose, part.range(), PartialBatch.Doubt.NONE);
            partials.start(partial, nowNanos);
        }
    }

    private void lookup(long sendId, Key key, long nowNanos) {
        List<Long> waiting = awaiting.get(key);
        if (waiting != null) {
            waiting.add(sendId);
            return;
        }
        awaiting.put(key, new ArrayList<>(List.of(sendId)));
        startLookup(key, nowNanos);
    }

    private void startLookup(Key key, long nowNanos) {
        outputs.add(new RouterOutput.Emit(new KvChange.RangeCacheMissed(
                setup.tenant(), KvChange.RangeCacheMissed.Cause.LOOKUP)));
        RangeDescriptor meta = cache.find(MetaKeys.record(Key.MIN))
                .map(RangeCache.Entry::descriptor)
                .orElse(setup.metaRange());
        KvRequest scan = !setup.tenant().isSystem() && SpanConfigKeys.ALL.contains(key)
                ? new KvRequest.Scan(MetaKeys.SPAN_CONFIG_LOOKUP, 1, false)
                : new KvRequest.Scan(MetaKeys.lookup(setup.tenant(), key), LOOKUP_RECORDS, false);
        BatchRequest batch = new BatchRequest(
                setup.tenant(),
                new TxnId(setup.self().value(), 0, 0),
                Timestamp.ZERO,
                Timestamp.ZERO,
                List.of(scan));
        PartialBatch.Purpose purpose = new PartialBatch.Purpose.Lookup(key);
        // A lookup has no patience of its own: it is dropped when nobody waits for it.
        partials.start(
                partials.partial(NO_SEND, batch, purpose, meta, PartialBatch.Doubt.NONE), nowNanos);
    }

    /** An answer; to whichever attempt it belongs, however late. */
    void onAnswer(BatchAnswer answer, long nowNanos) {
        partials.onAnswer(judged(observed(answer)), nowNanos)
                .ifPresent(result -> onResult(result, nowNanos));
        refreshDoubtful(nowNanos);
    }

    /**
     * Notes the leaseholder's clock, which is the time of a read that it has chosen itself or that
     * {@linkplain BatchRequest#observesClock observes it}.
     */
    private BatchAnswer observed(BatchAnswer answer) {
        Optional<PartialBatch> partial = partials.partialOf(answer.requestId());
        if (partial.isEmpty() || !(answer.reply() instanceof BatchReply.Ok ok)) {
            return answer;
        }
        BatchRequest batch = partial.get().batch;
        Send send = sends.get(partial.get().sendId);
        if (send != null
                && (batch.observesClock() || (batch.readAt().isZero() && !batch.writes()))) {
            // A follower that has served a global read has reported its own clock.
            answer.leaseholder()
                    .filter(node -> partials.askedFor(answer.requestId()).equals(Optional.of(node)))
                    .ifPresent(node -> send.observed.add(new ObservedTimestamp(node, ok.at())));
        }
        return batch.observesClock()
                ? answer.withReply(new BatchReply.Ok(ok.responses(), batch.readAt()))
                : answer;
    }

    /**
     * An answer from too far ahead is not believed: what was read may be of the future, and what
     * was written has a time that others' reads do not reach yet.
     */
    private BatchAnswer judged(BatchAnswer answer) {
        if (answer.reply() instanceof BatchReply.Uncertain uncertain) {
            // Else each new attempt would begin below the value, until this clock has got there.
            door.admits(uncertain.at(), sender(answer));
        }
        if (answer.reply() instanceof BatchReply.WriteTooOld newer) {
            door.admits(newer.at(), sender(answer));
        }
        if (!(answer.reply() instanceof BatchReply.Ok ok)) {
            return answer;
        }
        if (door.admits(ok.at(), sender(answer))) {
            return answer;
        }
        return BatchAnswer.of(answer.requestId(), new BatchReply.Ambiguous(door.refusal(ok.at())));
    }

    private String sender(BatchAnswer answer) {
        return partials.askedFor(answer.requestId()).map(NodeId::toString).orElse("");
    }

    /** Looks up ranges nobody served of; whoever waits for them goes on with what is found. */
    private void refreshDoubtful(long nowNanos) {
        for (Key key : partials.doubtful()) {
            if (!awaiting.containsKey(key) && !setup.metaRange().span().contains(key)) {
                awaiting.put(key, new ArrayList<>());
                startLookup(key, nowNanos);
            }
        }
    }

    private void onResult(PartialBatchSender.Result result, long nowNanos) {
        PartialBatch partial = result.partial();
        if (partial.purpose instanceof PartialBatch.Purpose.Lookup lookup) {
            onLookup(lookup.key(), result, nowNanos);
            return;
        }
        Send send = sends.get(partial.sendId);
        if (send == null) {
            return;
        }
        if (result instanceof PartialBatchSender.Misrouted) {
            onMisrouted(send, partial, nowNanos);
            return;
        }
        BatchReply reply = ((PartialBatchSender.Answered) result).reply();
        if (reply instanceof BatchReply.Waiting waiting) {
            onWaiting(send, partial, waiting, nowNanos);
        } else if (partial.purpose instanceof PartialBatch.Purpose.Piece piece) {
            onPiece(send, piece.part(), reply, nowNanos);
        } else {
            send.doubt = partial.doubt();
            finish(send, reply);
        }
    }

    /** The leaseholder is alive and has the batch in a queue, so the patience begins anew. */
    private void onWaiting(
            Send send, PartialBatch partial, BatchReply.Waiting reply, long nowNanos) {
        send.doubt = partial.doubt();
        send.waiting = Optional.of(partial);
        send.beganAtNanos = nowNanos;
        sends.remove(send.id);
        sends.put(send.id, send);
        outputs.add(new RouterOutput.Waiting(send.id, send.batch, reply.holders()));
    }

    /** Sends a waiting batch again, or ends it with {@code failure}. */
    void onWaitDecided(long sendId, Optional<BatchReply> failure, long nowNanos) {
        Send send = sends.get(sendId);
        if (send == null) {
            return; // it was stopped
        }
        PartialBatch last = send.waiting.orElseThrow();
        send.waiting = Optional.empty();
        if (failure.isPresent()) {
            fail(send, failure.get());
        } else {
            partials.start(
                    partials.partial(sendId, last.batch, last.purpose, last.range(), last.doubt()),
                    nowNanos);
        }
    }

    private void onPiece(Send send, ReadSplit.Part part, BatchReply reply, long nowNanos) {
        if (reply instanceof BatchReply.Ok ok) {
            send.split.orElseThrow().absorb(part, ok);
            partIsOver(send, nowNanos);
        } else if (reply instanceof BatchReply.Uncertain uncertain
                && send.batch.readAt().isZero()) {
            readAgain(send, uncertain.at(), nowNanos);
        } else if (reply instanceof BatchReply.WriteTooOld newer
                && send.batch.readAt().isZero()) {
            readAgain(send, newer.at(), nowNanos);
        } else {
            finish(send, reply);
        }
    }

    /** The time was chosen here, so it may be chosen again, above the value met. */
    private void readAgain(Send send, Timestamp at, long nowNanos) {
        partials.cancel(send.id);
        send.split = send.split.map(split -> split.again(at));
        advanceSplit(send, nowNanos);
    }

    private void partIsOver(Send send, long nowNanos) {
        if (--send.openParts == 0) {
            advanceSplit(send, nowNanos);
        }
    }

    /** The range does not hold the partial batch's keys: with what is known now, it is cut anew. */
    private void onMisrouted(Send send, PartialBatch partial, long nowNanos) {
        send.doubt = partial.doubt();
        outputs.add(new RouterOutput.Emit(new KvChange.RangeCacheMissed(
                setup.tenant(), KvChange.RangeCacheMissed.Cause.STALE)));
        if (partial.purpose instanceof PartialBatch.Purpose.Piece) {
            partIsOver(send, nowNanos);
        } else {
            advance(send, false, nowNanos);
        }
    }

    private void onLookup(Key key, PartialBatchSender.Result result, long nowNanos) {
        List<Long> waiting = awaiting.get(key);
        if (waiting == null) {
            return;
        }
        Optional<BatchReply> failure = learn(key, result);
        if (failure.isEmpty() && cache.find(key).isEmpty() && !waiting.isEmpty()) {
            // The addressing records lag a split; its leaseholder is writing them.
            partials.repeat(result.partial(), nowNanos);
            return;
        }
        awaiting.remove(key);
        for (long sendId : waiting) {
            if (locator.isOpen(sendId)) {
                if (failure.isPresent()) {
                    locator.giveUp(sendId);
                }
                locate(sendId, nowNanos);
            }
            Send send = sends.get(sendId);
            if (send == null) {
                continue;
            }
            if (failure.isPresent()) {
                fail(send, failure.get());
            } else {
                advance(send, true, nowNanos);
            }
        }
    }

    private Optional<BatchReply> learn(Key key, PartialBatchSender.Result result) {
        if (!(result instanceof PartialBatchSender.Answered answered)) {
            return Optional.of(new BatchReply.Unavailable("the meta range does not hold " + key));
        }
        if (!(answered.reply() instanceof BatchReply.Ok ok)) {
            return Optional.of(answered.reply());
        }
        for (KvResponse.Row row : ((KvResponse.Rows) ok.responses().get(0)).rows()) {
            cache.learn(RangeCodec.descriptor(row.value(), setup.nodes().newestFormat()));
        }
        return Optional.empty();
    }

    /**
     * The send ends while no partial batch is under way. Its range may have been split or moved
     * since it was first sent, and what came of it there is not known by who fails it now.
     */
    private void fail(Send send, BatchReply reply) {
        finish(
                send,
                send.doubt == PartialBatch.Doubt.NONE
                        ? reply
                        : new BatchReply.Ambiguous("an earlier attempt was not answered"));
    }

    private void finish(Send send, BatchReply reply) {
        end(send, new Routed.Replied(reply, send.doubt != PartialBatch.Doubt.NONE));
    }

    private void end(Send send, Routed result) {
        if (sends.remove(send.id) != null) {
            partials.cancel(send.id);
            outputs.add(new RouterOutput.Finish(send.id, result, send.observed));
        }
    }

    /** Time has passed. */
    void onTimer(long nowNanos) {
        while (!sends.isEmpty()) {
            Send oldest = oldest();
            if (oldest.beganAtNanos + patienceNanos() > nowNanos) {
                break;
            }
            giveUp(oldest);
        }
        for (long sendId : locator.due(nowNanos - patienceNanos())) {
            stopWaiting(sendId);
            locator.giveUp(sendId);
            locate(sendId, nowNanos);
        }
        partials.onTimer(nowNanos);
        refreshDoubtful(nowNanos);
    }

    /** Drops the lookups that nobody else waits for. */
    private void stopWaiting(long sendId) {
        awaiting.values().forEach(waiting -> waiting.remove((Long) sendId));
        List<Key> unwanted = new ArrayList<>();
        awaiting.forEach((key, waiting) -> {
            if (waiting.isEmpty()) {
                unwanted.add(key);
            }
        });
        for (Key key : unwanted) {
            awaiting.remove(key);
            partials.cancelLookup(key);
        }
    }

    private void giveUp(Send send) {
        stopWaiting(send.id);
        boolean ambiguous =
                send.doubt != PartialBatch.Doubt.NONE || partials.mayHaveTakenEffect(send.id);
        long patienceSeconds = patienceNanos() / 1_000_000_000L;
        finish(
                send,
                ambiguous
                        ? new BatchReply.Ambiguous(
                                "sent, and not answered within " + patienceSeconds + " s")
                        : new BatchReply.Unavailable(
                                "no leaseholder answered within " + patienceSeconds + " s"));
    }

    /**
     * The connection with a node is over.
     *
     * @param mayLive false when its process is gone, and with it all that was under way there
     */
    void onPeerLost(NodeId node, boolean mayLive, long nowNanos) {
        if (mayLive) {
            partials.connectionGone(node, nowNanos);
        } else {
            partials.onPeerLost(node, nowNanos);
        }
        refreshDoubtful(nowNanos);
    }

    /** The connection with a machine is over that a node has left; it may be well elsewhere. */
    void onOldAddressLost(NodeId node, long leftAtNanos, long nowNanos) {
        partials.giveUpSentBefore(leftAtNanos, node, nowNanos);
        refreshDoubtful(nowNanos);
    }
}
