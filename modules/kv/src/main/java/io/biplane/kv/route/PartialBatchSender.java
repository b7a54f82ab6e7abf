package io.biplane.kv.route;

import io.biplane.base.async.Backoff;
import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.base.random.SimRandom;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.change.KvChange;
import io.biplane.kv.clock.HybridClock;
import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.registry.LiveSettings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Drives partial batches: asks one replica after another until one answers what concerns the
 * caller. Pure; writes what to do into the router's outputs.
 */
final class PartialBatchSender {
    /** How a partial batch ended. */
    sealed interface Result {
        PartialBatch partial();
    }

    /** With an answer for the caller. */
    record Answered(PartialBatch partial, BatchReply reply) implements Result {}

    /** The range does not hold the keys; what is known instead is in the cache. */
    record Misrouted(PartialBatch partial) implements Result {}

    private record Pause(long partialId, long untilNanos) implements Comparable<Pause> {
        @Override
        public int compareTo(Pause other) {
            int byTime = Long.compare(untilNanos, other.untilNanos);
            return byTime != 0 ? byTime : Long.compare(partialId, other.partialId);
        }
    }

    /** From here on a replica passes on what its sender cannot bring to the leaseholder. */
    private static final ClusterVersion PROXIES = new ClusterVersion(24, 1);

    /**
     * Nothing says where the meta range is but its replicas, and all that are known may have left
     * it, or not know that they have. After so many rounds that failed, so many other nodes are
     * asked in each. Our choice.
     */
    private static final int SEARCH_AFTER_ROUNDS = 3;

    private static final int SEARCHED_NODES = 5;

    /**
     * For so many rounds, a second and a half, replicas that name each other are waited for; then
     * the others are asked, as who is cut off with a former holder names that for ever. Our choice.
     */
    private static final int PATIENT_ROUNDS = 5;

    private final RangeId metaRange;
    private final KvConfig.RoutingTimings timings;
    private final LiveSettings settings;
    private final HybridClock clock;
    private final RangeCache cache;
    private final SimRandom random;
    private final List<RouterOutput> outputs;
    private final PeerHealth peers;
    private final AddressBook nodes;
    private final Attempts attempts = new Attempts();
    private final ReplicaBreakers breakers;
    private final TreeMap<Long, PartialBatch> partials = new TreeMap<>();
    private final TreeMap<Pause, PartialBatch> pauses = new TreeMap<>();
    /** The ids in {@link #partials} by send. */
    private final TreeMap<Long, TreeSet<Long>> legs = new TreeMap<>();

    /** First keys of ranges nobody served of: what is known of them may be stale. */
    private final List<Key> doubtful = new ArrayList<>();

    /** Sends that make no further attempt. */
    private final TreeSet<Long> stopped = new TreeSet<>();

    private long nextId = 1;

    PartialBatchSender(
            KvClientSetup setup,
            HybridClock clock,
            RangeCache cache,
            SimRandom random,
            PeerHealth peers,
            List<RouterOutput> outputs) {
        this.metaRange = setup.metaRange().id();
        this.timings = setup.config().routing();
        this.settings = setup.pace().settings();
        this.clock = clock;
        this.cache = cache;
        this.random = random;
        this.outputs = outputs;
        this.peers = peers;
        this.nodes = setup.nodes();
        this.breakers = new ReplicaBreakers(setup, attempts);
    }

    /** A partial batch to be begun with {@link #start}. */
    PartialBatch partial(
            long sendId,
            BatchRequest batch,
            PartialBatch.Purpose purpose,
            RangeDescriptor range,
            PartialBatch.Doubt doubt) {
        return new PartialBatch(nextId++, sendId, batch, purpose, range, doubt);
    }

    /** Begins a partial batch. */
    void start(PartialBatch partial, long nowNanos) {
        add(partial);
        beginRound(partial, nowNanos);
        if (partial.failedRounds() > 0) {
            outputs.add(new RouterOutput.Unreachable(partial.range().id(), partial.batch));
        }
    }

    /** Sends a partial batch that was answered once more, after a pause that grows each time. */
    void repeat(PartialBatch partial, long nowNanos) {
        add(partial);
        pause(partial, nowNanos);
    }

    private void add(PartialBatch partial) {
        partials.put(partial.id, partial);
        legs.computeIfAbsent(partial.sendId, first -> new TreeSet<>()).add(partial.id);
    }

    /** Keys whose range should be looked up anew, since the last call. */
    List<Key> doubtful() {
        List<Key> drained = List.copyOf(doubtful);
        doubtful.clear();
        return drained;
    }

    private void beginRound(PartialBatch partial, long nowNanos) {
        Optional<NodeId> holder = knownLeaseholder(partial)
                .filter(node -> !Buggify.at(BuggifyPoint.ROUTING_HOLDER_FORGOTTEN));
        partial.begin(
                FollowerReads.isLikely(partial.batch, settings, clock)
                                || (cache.isGlobal(partial.range().id())
                                        && FollowerReads.isEligibleIfGlobal(
                                                partial.batch, settings))
                        ? FollowerReads.nearest(partial.range(), holder, nodes)
                        : holder,
                peers);
        if (partial.failedRounds() >= SEARCH_AFTER_ROUNDS
                && partial.range().id().equals(metaRange)) {
            partial.alsoAsk(nodes.members(), SEARCHED_NODES);
        }
        askNext(partial, nowNanos);
    }

    private Optional<NodeId> knownLeaseholder(PartialBatch partial) {
        Optional<RangeCache.Entry> known = cache.find(partial.range().span().start());
        return known.isPresent()
                        && known.get().descriptor().id().equals(partial.range().id())
                ? known.get().leaseholder()
                : Optional.empty();
    }

    private void askNext(PartialBatch partial, long nowNanos) {
        Optional<NodeId> next = partial.next();
        while (next.isPresent() && isAvoided(partial, next.get(), nowNanos)) {
            partial.asking(next.get());
            next = partial.next();
        }
        if (next.isPresent()) {
            ask(partial, next.get(), nowNanos);
        } else {
            pause(partial, nowNanos);
        }
    }

    private boolean isAvoided(PartialBatch partial, NodeId node, long nowNanos) {
        // No connection can end to a node that nobody finds, or that has left and is not pinged.
        boolean isFound = node.equals(nodes.self())
                || nodes.address(node).isPresent() && !nodes.hasLeft(node);
        return !isFound
                || peers.isAvoided(node, nowNanos)
                || breakers.isTripped(partial.range(), node, nowNanos);
    }

    private void ask(PartialBatch partial, NodeId target, long nowNanos) {
        if (stopped.contains(partial.sendId)) {
            return;
        }
        partial.asking(target);
        peers.asking(target, nowNanos);
        breakers.asking(partial.range(), target, nowNanos);
        long attemptId = nextId++;
        boolean mayProxy = needsProxy(partial);
        attempts.add(new Attempts.Attempt(
                attemptId, partial.id, partial.range().id(), target, nowNanos, mayProxy));
        if (mayProxy) {
            partial.askingToProxy(target);
        }
        outputs.add(new RouterOutput.Route(
                partial.range().id(), target, partial.batch, attemptId, mayProxy));
    }

    private boolean needsProxy(PartialBatch partial) {
        Optional<NodeId> leaseholder = knownLeaseholder(partial);
        return leaseholder.isPresent()
                && peers.isCutOff(leaseholder.get())
                && nodes.descriptor(nodes.self())
                        .filter(own -> own.binary().isAtLeast(PROXIES))
                        .isPresent();
    }

    /**
     * Nobody served in this round. Pauses double and are shortened by chance by up to 15 %, as in
     * the modelled system.
     */
    private void pause(PartialBatch partial, long nowNanos) {
        long nanos = new Backoff(timings.backoffMinNanos(), timings.backoffMaxNanos())
                .nanosAfter(partial.failRound());
        nanos -= random.nextLong(nanos * 15 / 100 + 1);
        if (!(partial.purpose instanceof PartialBatch.Purpose.Lookup)) {
            doubtful.add(partial.range().span().start());
        }
        pauses.put(new Pause(partial.id, nowNanos + nanos), partial);
    }

    /** Whom an attempt went to; empty when it is over. */
    Optional<NodeId> askedFor(long attemptId) {
        return attempts.find(attemptId).map(Attempts.Attempt::target);
    }

    /** The partial batch of an attempt; empty when it is over. */
    Optional<PartialBatch> partialOf(long attemptId) {
        return attempts.find(attemptId).map(attempt -> partials.get(attempt.partialId()));
    }

    /** An answer; what it means for the caller, if anything. */
    Optional<Result> onAnswer(BatchAnswer answer, long nowNanos) {
        boolean inTime = attempts.isOpen(answer.requestId());
        Optional<Attempts.Attempt> found = attempts.answered(answer.requestId());
        if (found.isEmpty()) {
            breakers.onProbed(answer.requestId(), answer.reply(), nowNanos);
            return Optional.empty();
        }
        Attempts.Attempt attempt = found.get();
        peers.answered(attempt.target());
        peers.judged(attempt.target(), answer.reply() instanceof BatchReply.Unauthorized, nowNanos);
        breakers.answered(attempt.range(), attempt.target(), nowNanos);
        PartialBatch partial = partials.get(attempt.partialId());
        answer.fresher().ifPresent(range -> {
            cache.learn(range);
            cache.learnGlobal(range.id(), answer.isGlobal());
        });
        if (partial == null) {
            return Optional.empty();
        }
        partial.returned(attempt.id());
        BatchReply reply = answer.reply();
        if (reply instanceof BatchReply.NotLeaseHolder refusal) {
            if (inTime) {
                onNotLeaseHolder(partial, attempt.target(), refusal, nowNanos);
            }
            return Optional.empty();
        }
        if (reply instanceof BatchReply.RangeKeyMismatch mismatch) {
            return inTime
                    ? onMismatch(partial, mismatch, answer.leaseholder(), nowNanos)
                    : Optional.empty();
        }
        if (reply instanceof BatchReply.Ambiguous) {
            // The leaseholder cannot tell; the next one can, by the batch's id.
            partial.lost(attempt.mayProxy());
            if (inTime) {
                askNext(partial, nowNanos);
            }
            return Optional.empty();
        }
        if (reply instanceof BatchReply.Waiting && !inTime) {
            return Optional.empty();
        }
        if (reply instanceof BatchReply.Ok || reply instanceof BatchReply.Waiting) {
            cache.learnLeaseholder(
                    partial.range(), Optional.of(answer.leaseholder().orElse(attempt.target())));
        } else if (partial.batch.writes() && !inTime) {
            return Optional.empty(); // it says nothing of the attempts that came after it
        }
        if (reply instanceof BatchReply.ClockUntrusted) {
            // If it is that node's clock that is off, its lease will be somebody else's.
            cache.learnLeaseholder(partial.range(), Optional.empty());
        }
        if (reply instanceof BatchReply.Uncertain) {
            outputs.add(new RouterOutput.Emit(
                    new KvChange.ReadUncertain(partial.range().id())));
        }
        end(partial);
        return Optional.of(new Answered(partial, surely(partial, reply)));
    }

    /** The reply, unless it says that nothing was done and that is not sure. */
    private static BatchReply surely(PartialBatch partial, BatchReply reply) {
        if (partial.doubt() == PartialBatch.Doubt.NONE) {
            return reply;
        }
        boolean isSure = switch (reply) {
            case BatchReply.Ok _, BatchReply.Waiting _ -> true;
            case BatchReply.TxnAborted aborted ->
                aborted.equals(BatchReply.TxnAborted.POSSIBLE_REPLAY);
            // Evaluated anew, behind whatever the earlier attempt did: had it taken effect, the
            // batch's id would be known.
            case BatchReply.ConditionFailed _,
                    BatchReply.RefreshFailed _,
                    BatchReply.DeadlineExceeded _,
                    BatchReply.BeforeGcThreshold _,
                    BatchReply.LockNotAvailable _,
                    BatchReply.Uncertain _ -> partial.doubt() == PartialBatch.Doubt.PAST;
            case BatchReply.NotLeaseHolder _,
                    BatchReply.RangeKeyMismatch _,
                    BatchReply.WriteTooOld _,
                    BatchReply.Unauthorized _,
                    BatchReply.Unavailable _,
                    BatchReply.ClockUntrusted _,
                    BatchReply.Rejected _,
                    BatchReply.Ambiguous _ -> false;
        };
        return isSure ? reply : new BatchReply.Ambiguous("an earlier attempt was not answered");
    }

    private void onNotLeaseHolder(
            PartialBatch partial, NodeId asked, BatchReply.NotLeaseHolder refusal, long nowNanos) {
        refusal.descriptor().ifPresent(newer -> learnRange(partial, newer));
        Optional<NodeId> holder =
                refusal.holder().filter(node -> !node.equals(asked)).filter(partial.range()::isOn);
        if (partial.wasAskedToProxy(asked)
                && needsProxy(partial)
                && holder.stream().allMatch(partial::wasAsked)) {
            // No news: the holder that is known stays, and another replica may reach it.
            askNext(partial, nowNanos);
            return;
        }
        cache.learnLeaseholder(partial.range(), holder);
        boolean follow = holder.isPresent()
                && !partial.wasAsked(holder.get())
                && !isAvoided(partial, holder.get(), nowNanos);
        if (follow) {
            outputs.add(new RouterOutput.Emit(
                    new KvChange.RequestRedirected(partial.range().id(), asked, holder.get())));
            ask(partial, holder.get(), nowNanos);
        } else if (partial.failedRounds() < PATIENT_ROUNDS
                && holder.filter(partial::wasAsked).isPresent()
                && !peers.isCutOff(holder.get())) {
            // It refused in this round already: the lease is on its way. Give it time.
            pause(partial, nowNanos);
        } else if (!asked.equals(nodes.self())
                && !partial.wasAskedToProxy(asked)
                && needsProxy(partial)) {
            // It knows the holder, which was not known when it was asked: it may well reach it.
            ask(partial, asked, nowNanos);
        } else {
            askNext(partial, nowNanos);
        }
    }

    private void learnRange(PartialBatch partial, RangeDescriptor newer) {
        cache.learn(newer);
        if (newer.id().equals(partial.range().id())
                && newer.generation() > partial.range().generation()) {
            partial.rangeIs(newer);
        }
    }

    private Optional<Result> onMismatch(
            PartialBatch partial,
            BatchReply.RangeKeyMismatch mismatch,
            Optional<NodeId> holder,
            long nowNanos) {
        long generation = partial.range().generation();
        if (mismatch.known().stream().allMatch(known -> known.generation() < generation)) {
            // That node has no replica, or has not applied the split that creates it.
            askNext(partial, nowNanos);
            return Optional.empty();
        }
        if (partial.purpose instanceof PartialBatch.Purpose.Lookup) {
            mismatch.known().forEach(known -> learnRange(partial, known));
            askNext(partial, nowNanos);
            return Optional.empty();
        }
        cache.evict(partial.range());
        for (RangeDescriptor known : mismatch.known()) {
            if (cache.learn(known) && holder.isPresent()) {
                cache.learnLeaseholder(known, holder); // a new range starts on the same leaseholder
            }
        }
        end(partial);
        return Optional.of(new Misrouted(partial));
    }

    private void end(PartialBatch partial) {
        partials.remove(partial.id);
        legs.computeIfPresent(partial.sendId, (send, ids) -> {
            ids.remove(partial.id);
            return ids.isEmpty() ? null : ids;
        });
        attempts.forget(partial.id);
        pauses.values().removeIf(paused -> paused == partial);
    }

    /** Ends all partial batches of a send. */
    void cancel(long sendId) {
        for (PartialBatch partial : legsOf(sendId)) {
            end(partial);
        }
    }

    /** No replica is asked for a send any more. */
    void stop(long sendId) {
        stopped.add(sendId);
    }

    /** Sends that were stopped and wait for no replica; each is told once. */
    List<Long> takeSpent() {
        if (stopped.isEmpty()) {
            return List.of();
        }
        List<Long> spent = stopped.stream()
                .filter(send -> legsOf(send).stream().noneMatch(leg -> attempts.isOpenFor(leg.id)))
                .toList();
        spent.forEach(stopped::remove);
        return spent;
    }

    /** Ends the lookup of a key. */
    void cancelLookup(Key key) {
        for (PartialBatch partial : List.copyOf(partials.values())) {
            if (partial.purpose instanceof PartialBatch.Purpose.Lookup lookup
                    && lookup.key().equals(key)) {
                end(partial);
            }
        }
    }

    private List<PartialBatch> legsOf(long sendId) {
        TreeSet<Long> ids = legs.get(sendId);
        return ids == null ? List.of() : ids.stream().map(partials::get).toList();
    }

    /** Whether a write of the send was given to a replica that has not said what became of it. */
    boolean mayHaveTakenEffect(long sendId) {
        for (PartialBatch partial : legsOf(sendId)) {
            boolean underWay = partial.batch.writes() && attempts.isOpenFor(partial.id);
            if (underWay || partial.doubt() != PartialBatch.Doubt.NONE) {
                return true;
            }
        }
        return false;
    }

    long nextDeadlineNanos() {
        long deadline = breakers.nextLookNanos();
        return pauses.isEmpty()
                ? deadline
                : Math.min(deadline, pauses.firstKey().untilNanos());
    }

    void onTimer(long nowNanos) {
        for (ReplicaBreakers.Stuck stuck : breakers.look(outputs, () -> nextId++, nowNanos)) {
            Attempts.Attempt attempt = stuck.attempt();
            boolean mayWait =
                    stuck.hasGrace() && partials.get(attempt.partialId()).batch.writes();
            if (!mayWait && attempts.isOpen(attempt.id())) {
                giveUp(attempt, nowNanos);
            }
        }
        while (!pauses.isEmpty() && pauses.firstKey().untilNanos() <= nowNanos) {
            resume(pauses.pollFirstEntry().getValue(), nowNanos);
        }
    }

    /** The next round, with the newest descriptor known. */
    private void resume(PartialBatch partial, long nowNanos) {
        cache.find(partial.range().span().start())
                .map(RangeCache.Entry::descriptor)
                .ifPresent(known -> learnRange(partial, known));
        beginRound(partial, nowNanos);
    }

    /** The attempt is waited for no more; its message or its answer may still come. */
    private void giveUp(Attempts.Attempt attempt, long nowNanos) {
        attempts.giveUp(attempt);
        PartialBatch partial = partials.get(attempt.partialId());
        partial.strayed(attempt.id());
        askNext(partial, nowNanos);
    }

    /**
     * There is no connection with the node any more: all that is under way there fails together.
     */
    void connectionGone(NodeId node, long nowNanos) {
        peers.silent(node, nowNanos);
        giveUpSentBefore(Long.MAX_VALUE, node, nowNanos);
    }

    /** Nothing that was sent to the node before a monotonic instant is waited for any more. */
    void giveUpSentBefore(long nanos, NodeId node, long nowNanos) {
        for (Attempts.Attempt attempt : attempts.to(node)) {
            if (attempt.sentAtNanos() < nanos) {
                giveUp(attempt, nowNanos);
            }
        }
    }

    /** The node's process is gone, and with it what was under way there. */
    void onPeerLost(NodeId node, long nowNanos) {
        peers.silent(node, nowNanos);
        for (Attempts.Attempt attempt : attempts.to(node)) {
            attempts.answered(attempt.id());
            PartialBatch partial = partials.get(attempt.partialId());
            partial.lost(attempt.mayProxy());
            askNext(partial, nowNanos);
        }
    }
}
