package io.biplane.kvserver.replica;

import akka.actor.typed.ActorRef;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.Cores;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.Locking;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.change.KvMeasurement;
import io.biplane.kv.clock.ClockDoor;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.config.ClosedTimestampSettings;
import io.biplane.kv.config.KvCostModel;
import io.biplane.kv.route.FollowerReads;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.change.Behind;
import io.biplane.kvserver.change.LeaseMeasurement;
import io.biplane.kvserver.change.Proposed;
import io.biplane.kvserver.change.ReplicaStage;
import io.biplane.kvserver.command.ProposalId;
import io.biplane.kvserver.evaluate.BatchEvaluator;
import io.biplane.kvserver.evaluate.Evaluation;
import io.biplane.kvserver.evaluate.GarbageCollection;
import io.biplane.kvserver.evaluate.Latches;
import io.biplane.kvserver.lease.LeaseAdvice;
import io.biplane.kvserver.proposal.Proposals;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.storage.engine.SpanStatistics;
import io.biplane.storage.engine.WriteBatch;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * Batches on their way through one replica: wait for the lease, wait for latches, evaluate, wait
 * for replication, answer. Each is answered once.
 *
 * <pre>
 *   execute ──► parked (lease on its way) ──► latched ──► evaluated ──► proposed ──► answered
 *       └──► refused (someone else serves)                    └──► answered (reads, failures)
 * </pre>
 *
 * <p>A long evaluation is charged in time slices, between which the replica takes other messages.
 * What was evaluated waits for the disk when it read what the block cache does not have. What has
 * met a lock or an intent waits in {@link Waits}, and then starts again.
 */
final class Requests {
    /** What requests need of their replica. */
    interface Host {
        /** Replicates an effect evaluated under the present lease. */
        ProposalId propose(WriteBatch effect, Proposals.Waiter waiter);

        /** Does what the advice says, unless that is under way. */
        void pursue(LeaseAdvice advice);

        /** A request was refused: nobody here serves. The group may have to be woken. */
        void refused();
    }

    /**
     * Both have {@link #onResumed} called with a ticket in a later turn of the replica.
     *
     * @param evaluate a time slice of a long evaluation is over
     * @param read the disk has read what a batch wanted
     */
    record Later(LongConsumer evaluate, LongConsumer read) {}

    /**
     * Evaluated, with CPU time or a disk read still to come.
     *
     * @param missedBytes what it read that was not in memory
     */
    private record Unpaid(
            Replica.Execute execute,
            Evaluation evaluation,
            long leaseSequence,
            long workNanos,
            long missedBytes) {
        Unpaid owing(long nanos, long bytes) {
            return new Unpaid(execute, evaluation, leaseSequence, nanos, bytes);
        }
    }

    private record Parked(Replica.Execute execute, long untilNanos) {}

    private final ReplicaContext context;
    private final RaftDriver group;
    private final Leasing leasing;
    private final RangeSplitter splitter;
    private final BatchEvaluator evaluator;
    private final GarbageCollection garbage;
    private final Collector collector;
    private final Closer closer;
    private final FutureTimes future;
    private final RangeFeeds feeds;
    private final Waits waits;
    private final PinnedLocks pins;
    private final TxnSweeper sweeper;
    private final Host host;
    private final Later later;

    private final ClockDoor door;
    private final Latches latches = new Latches();
    private final ArrayDeque<Parked> parked = new ArrayDeque<>();
    private final TreeMap<Long, Replica.Execute> waiting = new TreeMap<>();
    private final TreeMap<Long, Unpaid> unpaid = new TreeMap<>();
    /** Whose each ticket is, for whoever follows single requests; empty while nobody does. */
    private final TreeMap<Long, TxnId> owners = new TreeMap<>();
    /** Tickets that were granted and not evaluated yet. */
    private final ArrayDeque<Long> granted = new ArrayDeque<>();
    /** Since when each ticket's effect is proposed, the oldest first. */
    private final Map<Long, Long> replicating = new LinkedHashMap<>();

    Requests(
            ReplicaContext context,
            RaftDriver group,
            Leasing leasing,
            RangeSplitter splitter,
            Closer closer,
            Host host,
            Later later,
            ActorRef<BatchAnswer> protections) {
        this.splitter = splitter;
        this.closer = closer;
        this.future = new FutureTimes(context, closer);

        this.sweeper = new TxnSweeper(context, leasing, host);
        this.context = context;
        this.group = group;
        this.leasing = leasing;
        this.host = host;
        this.later = later;
        this.door =
                new ClockDoor(clock(), context.services()::emit, context.range().toString());
        this.garbage = new GarbageCollection(
                this::gcTtlNanos, () -> group.state().orElseThrow().gcThreshold());
        this.collector = new Collector(context, group, leasing, garbage, host, protections);
        this.evaluator = new BatchEvaluator(
                context.engine(),
                context.range(),
                this::commitRecordNanos,
                garbage,
                at -> untrusted(at).or(() -> tooEarly(at)));
        this.waits = new Waits(context, evaluator, this::answer);
        this.pins = new PinnedLocks(context, waits, latches, evaluator);
        this.feeds = new RangeFeeds(context, closer, pins);
        closer.stayBelow(pins::closable);
    }

    private OptionalLong gcTtlNanos() {
        Optional<SpanConfigs> configs = context.node().views().spanConfigs().current();
        return configs.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(configs.get()
                        .gcTtlNanos(group.state().orElseThrow().descriptor().span()));
    }

    /** A write that is repeated when its record is gone would take effect again. */
    private long commitRecordNanos() {
        return Math.max(
                context.node().settings().config().replication().commitRecordNanos(),
                2 * KvClient.patienceNanos(context.node().views().settings()));
    }

    /** This node's lease begins. */
    void leaseStarted(Lease lease, boolean isHandedOver) {
        boolean isInformed = future.isInformed(lease, isHandedOver);
        // Reads served while the lease was on its way, by the holder of the one before, count too.
        Timestamp served = future.leaseStarted(lease, isHandedOver).max(readSummary());
        if (isInformed) {
            pins.absorbReads();
        } else {
            pins.pushAbove(served);
        }
        evaluator.leaseStarted(served);
        waits.leaseStarted(isHandedOver ? OptionalLong.of(lease.sequence()) : OptionalLong.empty());
    }

    /** Another node's lease begins, under which the locks that are known here may be released. */
    void leaseLost() {
        waits.takeAll()
                .forEach(execute ->
                        parked.add(new Parked(execute, context.nowNanos() + patienceNanos())));
    }

    /** What the command of a lease writes. */
    WriteBatch effectOf(Lease next) {
        return next.holder().equals(context.self()) ? WriteBatch.EMPTY : pins.handOver(next);
    }

    Timestamp readSummary() {
        return evaluator.readSummary().max(future.summary());
    }

    RangeFeeds feeds() {
        return feeds;
    }

    void onSplit(RangeDescriptor right) {
        pins.absorbReads();
        waits.onSplit(right);
    }

    boolean isIdle() {
        return parked.isEmpty() && latches.size() == 0 && waits.isEmpty();
    }

    /** Takes a batch. */
    void execute(Replica.Execute execute) {
        waits.onArrival(execute.batch());
        if (group.state().isEmpty()) {
            answer(execute, new BatchReply.RangeKeyMismatch(List.of()));
            return;
        }
        Optional<BatchReply> refused = untrusted(execute.batch().readAt());
        if (refused.isPresent()) {
            answer(execute, refused.get());
            return;
        }
        admit(new Parked(execute, context.nowNanos() + patienceNanos()));
        evaluateGranted();
    }

    /**
     * Why the clock cannot follow a batch to its time: the reader's clock is off, or a version of
     * the future lies where it wants to write.
     */
    private Optional<BatchReply> untrusted(Timestamp at) {
        return door.admits(at, "")
                ? Optional.empty()
                : Optional.of(new BatchReply.ClockUntrusted(door.refusal(at)));
    }

    /** Has the batch come again, if the range cannot serve a future time yet. */
    private Optional<BatchReply> tooEarly(Timestamp at) {
        return future.admits(at, host)
                ? Optional.empty()
                : Optional.of(new BatchReply.NotLeaseHolder(
                        context.range(), Optional.empty(), Optional.empty()));
    }

    private long patienceNanos() {
        return context.node().settings().config().leases().acquisitionTimeoutNanos();
    }

    private void admit(Parked request) {
        if (needsNoLease(request.execute().batch())) {
            enter(request.execute());
            return;
        }
        if (isUnsatisfiable(request.execute().batch())) {
            answer(
                    request.execute(),
                    new BatchReply.Rejected(FollowerReads.UNSATISFIED_BOUND
                            + request.execute().batch().readAt()
                            + " could not be satisfied by a local resolved timestamp of "
                            + closer.closed()));
            return;
        }
        LeaseAdvice advice = leasing.advise();
        if (advice instanceof LeaseAdvice.Serve && group.isInstalling()) {
            park(request); // the next process would not know that this lease was served under
        } else if (advice instanceof LeaseAdvice.Serve && isBreakerTripped()) {
            refuse(request.execute(), Optional.empty());
        } else if (advice instanceof LeaseAdvice.Serve serve) {
            if (serve.renewal().isPresent()) {
                host.pursue(advice);
            }
            if (adminMustWait(request.execute())) {
                park(request);
            } else if (garbage.mustLookFirst(
                    request.execute().batch(), context.nowNanos(), clock().peek())) {
                park(request);
                collector.look();
            } else if (request.execute().batch().requests().get(0)
                    instanceof KvRequest.Relocation move) {
                relocate(move, request.execute());
            } else {
                waits.firstPinned(request.execute().batch())
                        .ifPresentOrElse(
                                key -> waits.add(request.execute(), key, List.of()),
                                () -> enter(request.execute()));
            }
        } else if (leasing.isHandingOver()) {
            park(request);
        } else if (advice instanceof LeaseAdvice.Refuse refuse) {
            refuse(request.execute(), refuse.holder());
            host.refused();
        } else {
            park(request);
            host.pursue(advice);
        }
    }

    /** A range that closes no timestamps yet starts to when its leaseholder gets such a read. */
    private boolean isUnsatisfiable(BatchRequest batch) {
        return batch.hasBoundedStaleness()
                && batch.locking().policy() == Locking.Wait.NOWAIT
                && !closer.closed().isZero()
                && batch.readAt().isAfter(evaluator.belowIntents(batch, closer.closed()));
    }

    /** A bounded-staleness read at the newest time that needs no lease, or else at its oldest. */
    private BatchRequest negotiated(BatchRequest batch) {
        if (!batch.hasBoundedStaleness()) {
            return batch;
        }
        Timestamp closed = closer.closed().isZero()
                ? context.node().views().closedTimestampTarget()
                : closer.closed();
        Timestamp at =
                evaluator.belowIntents(batch, closed.min(batch.deadline())).max(batch.readAt());
        return new BatchRequest(
                batch.tenant(), batch.txn(), at, Timestamp.ZERO, batch.requests(), batch.header());
    }

    /**
     * Whether a batch is a follower read: nothing can change at its time, and all of it is here.
     */
    private boolean needsNoLease(BatchRequest asked) {
        BatchRequest batch = negotiated(asked);
        Optional<Timestamp> limit =
                FollowerReads.isEligible(batch, context.node().views().settings())
                        ? Optional.of(batch.readAt()).filter(at -> !at.isAfter(closer.closed()))
                        : future.closedLimit(batch);
        return limit.isPresent()
                && !batch.isLockingRead()
                && !group.isInstalling()
                && evaluator.hasHistoryFor(batch)
                && !evaluator.meetsIntent(batch, limit.get())
                && !garbage.mustLookFirst(batch, context.nowNanos(), clock().peek());
    }

    /**
     * Whether a write has been replicating for as long as anybody waits: an epoch lease outlives
     * its range's quorum. Source: CockroachDB's circuit breakers of replicas.
     */
    private boolean isBreakerTripped() {
        return !replicating.isEmpty()
                && context.nowNanos() - replicating.values().iterator().next()
                        >= KvClient.patienceNanos(context.node().views().settings());
    }

    /** It takes no latch: the range serves while it moves. */
    private void relocate(KvRequest.Relocation move, Replica.Execute execute) {
        if (group.state().orElseThrow().descriptor().span().contains(move.key())) {
            context.node()
                    .ports()
                    .store()
                    .tell(new ReplicaNotice.RelocationAdmitted(context.range(), execute));
        } else {
            answer(execute, splitter.mismatch(move.span()));
        }
    }

    private boolean adminMustWait(Replica.Execute execute) {
        return execute.batch().requests().get(0) instanceof KvRequest.Admin admin
                && splitter.mustWait(admin);
    }

    private void park(Parked request) {
        parked.add(request);
        reached(ReplicaStage.WAIT_FOR_LEASE, request.execute());
    }

    /** Tells whoever follows single requests. */
    private void reached(ReplicaStage stage, Replica.Execute execute) {
        context.services().reached(stage, execute.batch().txn(), context.range());
    }

    private void enter(Replica.Execute execute) {
        Latches.Entered entered = needsNoLease(execute.batch())
                ? latches.enter(List.of(), List.of())
                : latches.enter(execute.batch());
        waiting.put(entered.ticket(), execute);
        evaluator.onQueued(execute.batch());
        if (context.services().isTracing()) {
            owners.put(entered.ticket(), execute.batch().txn());
        }
        if (entered.granted()) {
            granted.add(entered.ticket());
        } else if (context.services().isTracing()) {
            Behind behind =
                    new Behind(context.range(), Optional.ofNullable(owners.get(entered.first())));
            context.services()
                    .reached(ReplicaStage.WAIT_FOR_LATCH, execute.batch().txn(), behind);
        }
    }

    /** Evaluates until no ticket is granted; a loop, because each release may grant more. */
    private void evaluateGranted() {
        readmit(waits.takeWoken());
        while (!granted.isEmpty()) {
            long ticket = granted.poll();
            evaluate(ticket, waiting.remove(ticket));
            readmit(waits.takeWoken());
        }
    }

    private void readmit(List<Replica.Execute> batches) {
        for (Replica.Execute execute : batches) {
            admit(new Parked(execute, context.nowNanos() + patienceNanos()));
        }
    }

    private void release(long ticket) {
        replicating.remove(ticket);
        closer.writes().untrack(ticket);
        List<Long> next = latches.release(ticket);
        granted.addAll(next);
        TxnId owner = owners.remove(ticket);
        if (owner != null) {
            Behind behind = new Behind(context.range(), Optional.of(owner));
            next.forEach(freed -> context.services()
                    .reached(ReplicaStage.LATCH_FREED, owners.get(freed), behind));
        }
    }

    private void evaluate(long ticket, Replica.Execute execute) {
        RangeState state = group.state().orElseThrow();
        boolean needsLease = !needsNoLease(execute.batch());
        if (needsLease
                && (!leasing.maySatisfy() || group.isInstalling() || adminMustWait(execute))) {
            release(ticket);
            admit(new Parked(execute, context.nowNanos() + patienceNanos()));
            return;
        }
        for (KvRequest request : execute.batch().requests()) {
            if (!state.descriptor().span().contains(request.routedSpan())) {
                answer(execute, splitter.mismatch(request.routedSpan()));
                release(ticket);
                return;
            }
        }
        reached(ReplicaStage.EVALUATE, execute);
        evaluator.closeUpTo(closer.closed());
        evaluator.pushWritesAbove(ClosedTimestampSettings.writeFloor(
                clock().peek(),
                context.node().views().settings().value(ClosedTimestampSettings.TARGET_DURATION)));
        pins.onEvaluate();
        if (needsLease && closer.isGlobal()) {
            // Writes land above the target, so that those in flight do not hold the closing back.
            evaluator.closeUpTo(closer.leadTarget());
        }
        if (execute.batch().requests().get(0) instanceof KvRequest.Feed feed) {
            feeds.evaluate(execute, feed, state, host)
                    .ifPresentOrElse(
                            reply -> pay(
                                    ticket,
                                    execute,
                                    new Evaluation(reply, Optional.empty(), Timestamp.ZERO)),
                            () -> release(ticket));
            return;
        }
        if (execute.batch().requests().get(0) instanceof KvRequest.Admin admin) {
            context.services().charge(context.costs().writeNanos());
            replicating.put(ticket, context.nowNanos());
            // The new range may accept writes above this time before the split is applied here.
            closer.writes().track(ticket, clock().peek());
            splitter.evaluate(admin, readSummary(), latched(ticket, execute));
            return;
        }
        if (execute.batch().requests().get(0) instanceof KvRequest.RangeStats) {
            context.services().charge(context.costs().readNanos());
            answer(execute, rangeInfo(state.descriptor()));
            release(ticket);
            return;
        }
        BatchRequest batch = execute.batch().observed().isEmpty() || !needsLease
                ? negotiated(execute.batch())
                : future.narrowed(execute.batch(), leasing.lease().orElseThrow());
        Timestamp now = clock().now();
        Evaluation evaluation = future.evaluate(
                batch,
                needsLease,
                now,
                timed -> needsLease
                        ? evaluateUnderLease(timed, state.descriptor(), now)
                        : evaluator.evaluate(timed, state.descriptor(), now));
        if (evaluation.reply() instanceof BatchReply.NotLeaseHolder && !closer.isMarked()) {
            release(ticket);
            park(new Parked(execute, context.nowNanos() + patienceNanos()));
            return;
        }
        if (!needsLease && !leasing.holds()) {
            context.services().measured(KvMeasurement.FOLLOWER_READ);
        }
        // A request about locks reads no row and takes no latch, so it may overtake a split.
        if (needsLease && !(batch.requests().get(0) instanceof KvRequest.OfLocks)) {
            context.observer()
                    .serves(
                            context.self(),
                            state,
                            evaluation.at().isSynthetic() ? now : evaluation.at());
            if (context.services().isMeasuring()) {
                context.services().measured(new LeaseMeasurement.Served(context.range()));
            }
            closer.startIfWanted(execute.batch(), host);
            recordUsage(state.descriptor(), batch, evaluation);
        }
        if (evaluation.effect().isPresent()) {
            closer.writes().track(ticket, evaluation.at());
            future.onWrite(evaluation.at());
        }
        pay(
                ticket,
                execute,
                execute.batch().observesClock() ? evaluation.reporting(now) : evaluation);
    }

    private Evaluation evaluateUnderLease(
            BatchRequest batch, RangeDescriptor range, Timestamp now) {
        return tooEarly(batch.readAt())
                .map(refusal -> new Evaluation(refusal, Optional.empty(), Timestamp.ZERO))
                .orElseGet(() -> waits.evaluate(batch, range, now));
    }

    private void recordUsage(RangeDescriptor range, BatchRequest batch, Evaluation evaluation) {
        KvCostModel costs = context.costs();
        long workNanos = costs.rpcNanos() + costs.evaluationNanos(batch, evaluation.reply());
        if (evaluation.effect().isPresent()) {
            workNanos += costs.appendNanos() + costs.applyNanos();
            context.node().sizes().record(range.id(), evaluation.effect().get().sizeBytes());
        }
        context.node().loads().record(range, batch, workNanos);
    }

    /** Charges an evaluation's CPU and disk time, then carries it out. */
    private void pay(long ticket, Replica.Execute execute, Evaluation evaluation) {
        long workNanos = context.costs().evaluationNanos(execute.batch(), evaluation.reply());
        execute.slot().onEvaluated(evaluation.reply());
        long missedBytes = context.engine().takeMissedBytes();
        if (workNanos <= Cores.TIME_SLICE_NANOS
                && missedBytes == 0
                && !Buggify.at(BuggifyPoint.REQUEST_READS_DISK)) {
            context.services().charge(workNanos);
            carryOut(ticket, execute, evaluation);
        } else {
            payPart(
                    ticket,
                    new Unpaid(execute, evaluation, leaseSequence(), workNanos, missedBytes));
        }
    }

    private void payPart(long ticket, Unpaid owed) {
        long nanos = Math.min(owed.workNanos(), Cores.TIME_SLICE_NANOS);
        context.services().charge(nanos);
        if (nanos < owed.workNanos()) {
            unpaid.put(ticket, owed.owing(owed.workNanos() - nanos, owed.missedBytes()));
            later.evaluate().accept(ticket);
        } else {
            reached(ReplicaStage.READ, owed.execute());
            unpaid.put(ticket, owed.owing(0, 0));
            context.services()
                    .disk()
                    .transfer(owed.missedBytes(), () -> later.read().accept(ticket));
        }
    }

    private BatchReply rangeInfo(RangeDescriptor range) {
        Timestamp now = clock().now();
        SpanStatistics held = context.engine().statistics(range.span(), now);
        return new BatchReply.Ok(
                List.of(new KvResponse.RangeInfo(
                        range,
                        context.self(),
                        held.keys(),
                        held.liveKeys(),
                        held.versions(),
                        held.liveBytes(),
                        held.totalBytes(),
                        context.engine().firstPadding(range.span()))),
                now);
    }

    private RangeSplitter.Latched latched(long ticket, Replica.Execute execute) {
        return new RangeSplitter.Latched() {
            @Override
            public void release() {
                Requests.this.release(ticket);
            }

            @Override
            public void answer(BatchReply outcome) {
                Requests.this.answer(execute, outcome);
            }

            @Override
            public void retry() {
                release();
                park(new Parked(execute, context.nowNanos() + patienceNanos()));
            }
        };
    }

    private long leaseSequence() {
        return leasing.lease().orElseThrow().sequence();
    }

    /** A time slice or a disk read is over. An effect counts under the lease it was made under. */
    void onResumed(long ticket) {
        Unpaid done = unpaid.remove(ticket);
        if (done == null) {
            return; // refused meanwhile
        }
        if (done.workNanos() > Cores.TIME_SLICE_NANOS || done.missedBytes() > 0) {
            payPart(ticket, done);
            return;
        }
        context.services().charge(done.workNanos());
        if (done.evaluation().effect().isEmpty()
                || leasing.maySatisfy() && done.leaseSequence() == leaseSequence()) {
            carryOut(ticket, done.execute(), done.evaluation());
        } else {
            release(ticket);
            admit(new Parked(done.execute(), context.nowNanos() + patienceNanos()));
        }
        evaluateGranted();
    }

    private void carryOut(long ticket, Replica.Execute execute, Evaluation evaluation) {
        if (evaluation.reply() instanceof BatchReply.LockNotAvailable locked) {
            waits.add(execute, locked.key(), evaluation.blockedBy());
            release(ticket);
        } else if (evaluation.reply() instanceof BatchReply.Uncertain uncertain) {
            ObservedTimestamp here = new ObservedTimestamp(context.self(), clock().now());
            answer(execute, new BatchReply.Uncertain(uncertain.at(), Optional.of(here)));
            release(ticket);
        } else if (evaluation.effect().isEmpty()) {
            answer(execute, evaluation.reply());
            release(ticket);
        } else if (!context.services()
                .disk()
                .hasRoomFor(evaluation.effect().get().sizeBytes())) {
            answer(execute, new BatchReply.Unavailable("store full"));
            release(ticket);
        } else {
            replicating.put(ticket, context.nowNanos());
            ProposalId proposal = host.propose(
                    evaluation.effect().get(), waiter(ticket, execute, evaluation.reply()));
            if (execute.batch().requests().get(0) instanceof KvRequest.Ingest ingest
                    && ingest.keepsTimestamps()) {
                context.observer().ingestsHistory(context.range(), proposal);
            }
            context.services()
                    .reached(
                            ReplicaStage.REPLICATE,
                            execute.batch().txn(),
                            new Proposed(context.range(), proposal));
        }
    }

    private Proposals.Waiter waiter(long ticket, Replica.Execute execute, BatchReply reply) {
        return new Proposals.Waiter() {
            @Override
            public void onEffect(long index) {
                TxnChanges.of(execute.batch(), context.range()).ifPresent(context.services()::emit);
                // Without a fault, no client gets 40003.
                if ((execute.batch().view().isRepeatable() || execute.batch().laysIntents())
                        && Buggify.at(BuggifyPoint.REQUEST_OUTCOME_UNKNOWN)) {
                    onUnknown();
                    return;
                }
                context.observer().acknowledges(context.range(), context.self(), index);
                answer(execute, reply);
                release(ticket);
            }

            @Override
            public void onNoEffect(ApplyOutcome outcome) {
                release(ticket);
                park(new Parked(execute, context.nowNanos() + patienceNanos()));
            }

            @Override
            public void onUnknown() {
                // The sender repeats it elsewhere; the commit record keeps it from happening twice.
                release(ticket);
                answer(execute, new BatchReply.Ambiguous("nobody here saw it applied"));
            }
        };
    }

    /**
     * Looks at all parked batches again: the lease has changed. Also evaluates what releases have
     * granted.
     */
    void resume() {
        if (group.state().isPresent() && !parked.isEmpty()) {
            // Taken out first: a refusal may wake the group, which comes here again.
            List<Parked> all = List.copyOf(parked);
            parked.clear();
            all.forEach(this::admit);
        }
        evaluateGranted();
        resumeWaits();
        resumeFeeds();
    }

    private void resumeWaits() {
        if (!waits.isEmpty()) {
            readmit(leasing.holds() ? waits.takeResolved() : waits.takeAll());
            evaluateGranted();
        }
    }

    /** Continues the rangefeed requests that have waited for their pages. */
    void resumeFeeds() {
        if (!feeds.isEmpty()) {
            readmit(feeds.takeDue(leasing.holds()));
            evaluateGranted();
        }
    }

    /** Refuses batches that have waited too long. */
    void tick(long nowNanos) {
        int count = parked.size();
        for (int i = 0; i < count; i++) {
            Parked each = parked.poll();
            if (each.untilNanos() <= nowNanos) {
                refuse(each.execute(), Optional.empty());
            } else {
                parked.add(each);
            }
        }
        waits.tick(nowNanos);
        pins.storeIfDue(
                leasing.holds() && leasing.maySatisfy() && !group.isInstalling(),
                host,
                this::release);
        resumeWaits();
        // The last first, so that none is granted what the others let go of.
        while (!waiting.isEmpty() && isBreakerTripped()) {
            Map.Entry<Long, Replica.Execute> last = waiting.pollLastEntry();
            granted.remove(last.getKey());
            release(last.getKey());
            refuse(last.getValue(), Optional.empty());
        }
    }

    /** Has all replicas drop the versions that no batch may read any more, if that is due. */
    void collectGarbage(long nowNanos) {
        if (leasing.holds() && garbage.isDue(nowNanos) && leasing.maySatisfy()) {
            collector.look();
        }
        sweeper.sweepIfDue(nowNanos);
    }

    void onProtections(BatchReply reply) {
        collector.onProtections(reply);
        if (reply instanceof BatchReply.Ok) {
            resume();
        }
    }

    long deadlineNanos() {
        long deadline = feeds.isEmpty() ? Long.MAX_VALUE : feeds.deadlineNanos();
        deadline = Math.min(deadline, Math.min(waits.deadlineNanos(), pins.deadlineNanos()));
        for (Parked each : parked) {
            deadline = Math.min(deadline, each.untilNanos());
        }
        return deadline;
    }

    /** The replica leaves: everybody has to look elsewhere. */
    void refuseAll() {
        while (!parked.isEmpty()) {
            refuse(parked.poll().execute(), Optional.empty());
        }
        waiting.values().forEach(execute -> refuse(execute, Optional.empty()));
        waiting.clear();
        unpaid.values().forEach(each -> refuse(each.execute(), Optional.empty()));
        unpaid.clear();
        granted.clear();
        waits.takeAll().forEach(execute -> refuse(execute, Optional.empty()));
        feeds.takeDue(false).forEach(execute -> refuse(execute, Optional.empty()));
    }

    void refuse(Replica.Execute execute, Optional<NodeId> holder) {
        answer(
                execute,
                new BatchReply.NotLeaseHolder(
                        context.range(), group.state().map(RangeState::descriptor), holder));
    }

    private void answer(Replica.Execute execute, BatchReply reply) {
        boolean isRefused = reply instanceof BatchReply.NotLeaseHolder;
        reached(isRefused ? ReplicaStage.REFUSED : ReplicaStage.ANSWERED, execute);
        Optional<RangeDescriptor> descriptor = group.state().map(RangeState::descriptor);
        Optional<NodeId> holder = leasing.lease().map(Lease::holder);
        execute.replyTo()
                .tell(new BatchAnswer(
                        execute.requestId(),
                        reply,
                        descriptor,
                        holder,
                        closer.isGlobal(),
                        List.of()));
        waits.onAnswer(execute.batch(), reply);
    }

    private HybridClock clock() {
        return context.node().views().clock();
    }
}
