package io.biplane.kv.route;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.collect.Lookup;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.Transport;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.ObservedTimestamp;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.api.TxnMeta;
import io.biplane.kv.change.Asked;
import io.biplane.kv.change.KvMeasurement;
import io.biplane.kv.change.KvStage;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.kv.txn.CommitWaits;
import io.biplane.kv.txn.Coordinator;
import io.biplane.kv.txn.Pusher;
import io.biplane.kv.txn.Routed;
import io.biplane.settings.registry.LiveSettings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A client of the key-value layer: takes batches, finds the replicas that may serve them, answers
 * each once. One for each tenant server on a node, and one for the node's own needs. All it holds
 * towards storage is the address of the node's kv-server, for {@link KvServerProtocol.Route} only.
 *
 * <p>A shell around {@link RouterCore}; mutable are the callers under way and the instant the one
 * timer is set for.
 */
public final class KvClient extends AbstractBehavior<KvClient.Command> {
    /** What it understands. */
    public sealed interface Command {}

    /**
     * A batch.
     *
     * @param requestId the caller's number, echoed in the answer
     */
    @TraceName("kv-client.send")
    public record Send(BatchRequest batch, long requestId, ActorRef<BatchAnswer> replyTo)
            implements Command {}

    /**
     * A batch is sent to no further replica. Its answer is that of the attempt under way, or says
     * whether an earlier one may have taken effect. Source: CockroachDB's {@code DistSender}, whose
     * context is cancelled.
     */
    @TraceName("kv-client.stop-repeating")
    public record StopRepeating(TxnId batch) implements Command {}

    /**
     * Answered once the clock has passed a time; see {@link CommitWaits}.
     *
     * @param id names the wait like a batch
     */
    @TraceName("kv-client.commit-wait")
    public record CommitWait(Timestamp at, TxnId id, long requestId, ActorRef<BatchAnswer> replyTo)
            implements Command {}

    /** Ends a transaction that will not commit writes: stops its heartbeats, frees its locks. */
    @TraceName("kv-client.rollback")
    public record Rollback(TxnId txn) implements Command {}

    /** A transaction is in the way of a request; see {@link Pusher#push}. There is no answer. */
    @TraceName("kv-client.push")
    public record Push(TxnMeta holder, boolean force, List<Span> met) implements Command {
        public Push {
            met = List.copyOf(met);
        }
    }

    /**
     * Asks who serves spans, for whoever wants to work near the rows.
     *
     * @param requestId the caller's number, echoed in the answer
     */
    @TraceName("kv-client.locate")
    public record Locate(List<Span> spans, long requestId, ActorRef<Located> replyTo)
            implements Command {
        public Locate {
            spans = List.copyOf(spans);
        }
    }

    /**
     * Answer to {@link Locate}: the spans in their order, cut at the borders of ranges; as far as
     * known, which may be out of date.
     */
    @TraceName("kv-client.located")
    public record Located(long requestId, List<Place> places) {}

    /**
     * Who serves a span.
     *
     * @param leaseholder empty when nobody is known, and for a global range
     */
    public record Place(Span span, Optional<NodeId> leaseholder) {}

    @TraceName("kv-client.answered")
    private record Answered(BatchAnswer answer) implements Command {}

    @TraceName("kv-client.peer-gone")
    private record PeerGone(Transport.PeerLost peer) implements Command {}

    @TraceName("kv-client.nodes-left")
    private enum NodesLeft implements Command {
        INSTANCE
    }

    @TraceName("kv-client.tick")
    private enum Tick implements Command {
        INSTANCE
    }

    private record Caller(TxnId batch, Consumer<Routed> then) {}

    /** A question under way, for whoever follows single requests. */
    private record Question(TxnId batch, Asked asked) {}

    private final KvClientSetup setup;
    private final HostServices services;
    private final Runnable stopListening;
    private final ActorRef<KvServerProtocol.Route> kvServer;
    private final TimerScheduler<Command> timers;
    private final ActorRef<BatchAnswer> answers;
    private final RouterCore core;
    private final Coordinator coordinator;
    private final Pusher pusher;
    private final CommitWaits commitWaits;
    private final TreeMap<Long, Caller> callers = new TreeMap<>();
    /** The clock readings of a batch, while its reply passes through the coordinator. */
    private final Lookup<TxnId, List<ObservedTimestamp>> observed = new Lookup<>();

    private final TreeMap<Long, Locate> questions = new TreeMap<>();
    /** By attempt; empty while nobody follows requests. */
    private final Lookup<Long, Question> asked = new Lookup<>();

    /** The attempts in {@link #asked} by batch. */
    private final Lookup<TxnId, List<Long>> askedFor = new Lookup<>();

    private long nextSendId = 1;
    /** When the timer goes off that is set; {@code Long.MAX_VALUE} for none. */
    private long timerAtNanos = Long.MAX_VALUE;

    private KvClient(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            KvClientSetup setup,
            ActorRef<KvServerProtocol.Route> kvServer,
            RouterCore core,
            HybridClock clock,
            HostServices services) {
        super(context);
        this.timers = timers;
        this.setup = setup;
        this.kvServer = kvServer;
        this.core = core;
        this.services = services;
        this.coordinator = new Coordinator(
                this::route,
                setup.tenant(),
                setup.self(),
                clock,
                services::monotonicNanos,
                services::emit);
        this.commitWaits = new CommitWaits(clock, services::monotonicNanos);
        this.pusher = new Pusher(this::route, setup.tenant(), setup.self());
        this.answers = context.messageAdapter(BatchAnswer.class, Answered::new);
        services.transport()
                .onPeerLost(
                        KvServerProtocol.SERVICE,
                        context.messageAdapter(Transport.PeerLost.class, PeerGone::new));
        ActorRef<Command> self = context.getSelf();
        this.stopListening = setup.nodes().onLeaving(() -> self.tell(NodesLeft.INSTANCE));
    }

    /** A client that speaks to its node's kv-server. */
    public static Behavior<Command> create(
            KvClientSetup setup,
            ActorRef<KvServerProtocol.Route> kvServer,
            HybridClock clock,
            HostServices services) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            RouterCore core = new RouterCore(
                    setup,
                    clock,
                    services.random("kv.client." + setup.name()),
                    node -> setup.nodes().isConnected(node, services.transport()));
            return new KvClient(context, timers, setup, kvServer, core, clock, services);
        }));
    }

    /**
     * For how long a client repeats a batch at most, in nanoseconds; decades if it never gives up.
     * Twice that is no overflow.
     */
    public static long patienceNanos(LiveSettings settings) {
        return RouterCore.patienceNanos(settings);
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Send.class, this::onSend)
                .onMessage(CommitWait.class, this::onCommitWait)
                .onMessage(Locate.class, this::onLocate)
                .onMessage(StopRepeating.class, this::onStopRepeating)
                .onMessage(Rollback.class, this::onRollback)
                .onMessage(Push.class, this::onPush)
                .onMessage(Answered.class, this::onAnswered)
                .onMessage(PeerGone.class, this::onPeerGone)
                .onMessage(NodesLeft.class, left -> onNodesLeft())
                .onMessage(Tick.class, tick -> onTick())
                .onSignal(PostStop.class, stopped -> onPostStop())
                .build();
    }

    private Behavior<Command> onSend(Send send) {
        if (!send.batch().tenant().equals(setup.tenant())) {
            String text = "this client serves " + setup.tenant() + ", not "
                    + send.batch().tenant();
            send.replyTo()
                    .tell(BatchAnswer.of(send.requestId(), new BatchReply.Unauthorized(text)));
            return this;
        }
        TxnId batch = send.batch().txn();
        services.reached(KvStage.ROUTE, batch, "");
        coordinator.onSend(send.batch(), reply -> {
            List<Long> unanswered = askedFor.remove(batch);
            if (unanswered != null) {
                unanswered.forEach(asked::remove);
            }
            BatchAnswer answer = new BatchAnswer(
                    send.requestId(),
                    reply,
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    Objects.requireNonNullElse(observed.get(batch), List.of()));
            answerAfter(CommitWaits.revealedBy(send.batch(), reply), batch, answer, send.replyTo());
        });
        return carryOut();
    }

    private Behavior<Command> onCommitWait(CommitWait wait) {
        services.reached(KvStage.ROUTE, wait.id(), "");
        BatchReply reply = new BatchReply.Ok(List.of(), wait.at());
        answerAfter(wait.at(), wait.id(), BatchAnswer.of(wait.requestId(), reply), wait.replyTo());
        return carryOut();
    }

    private void answerAfter(
            Timestamp at, TxnId batch, BatchAnswer answer, ActorRef<BatchAnswer> caller) {
        Runnable finish = () -> {
            services.reached(KvStage.FINISHED, batch, "");
            caller.tell(answer);
        };
        if (commitWaits.isAhead(at)) {
            services.reached(KvStage.COMMIT_WAIT, batch, "");
            services.measured(KvMeasurement.COMMIT_WAIT);
            commitWaits.hold(at, finish);
        } else {
            finish.run();
        }
    }

    private void route(BatchRequest batch, Consumer<Routed> then) {
        long sendId = nextSendId++;
        callers.put(sendId, new Caller(batch.txn(), then));
        core.onSend(sendId, batch, services.monotonicNanos());
    }

    private Behavior<Command> onRollback(Rollback rollback) {
        coordinator.rollback(rollback.txn());
        return carryOut();
    }

    private Behavior<Command> onPush(Push push) {
        pusher.push(push.holder(), push.force(), push.met());
        return carryOut();
    }

    private Behavior<Command> onStopRepeating(StopRepeating stop) {
        coordinator.stopRepeating(stop.batch());
        callers.forEach((sendId, caller) -> {
            if (caller.batch().equals(stop.batch())) {
                core.stopRepeating(sendId);
            }
        });
        return carryOut();
    }

    private Behavior<Command> onLocate(Locate locate) {
        long sendId = nextSendId++;
        questions.put(sendId, locate);
        core.onLocate(sendId, locate.spans(), services.monotonicNanos());
        return carryOut();
    }

    private Behavior<Command> onAnswered(Answered answered) {
        Question question = asked.remove(answered.answer().requestId());
        if (question != null) {
            List<Long> attempts = askedFor.get(question.batch());
            attempts.remove(Long.valueOf(answered.answer().requestId()));
            if (attempts.isEmpty()) {
                askedFor.remove(question.batch());
            }
            services.reached(KvStage.ANSWERED, question.batch(), question.asked());
        }
        core.onAnswer(answered.answer(), services.monotonicNanos());
        return carryOut();
    }

    private Behavior<Command> onPeerGone(PeerGone gone) {

        setup.nodes()
                .nodeAt(gone.peer().host())
                .ifPresent(node ->
                        core.onPeerLost(node, gone.peer().mayLive(), services.monotonicNanos()));
        setup.nodes()
                .formerNodesAt(gone.peer().host())
                .forEach((node, leftAtNanos) ->
                        core.onOldAddressLost(node, leftAtNanos, services.monotonicNanos()));
        return carryOut();
    }

    /** Nobody pings a decommissioned node, so nothing would tell that it hangs. */
    private Behavior<Command> onNodesLeft() {
        for (NodeId node : setup.nodes().left()) {
            if (!node.equals(setup.nodes().self())) {
                core.onPeerLost(node, true, services.monotonicNanos());
            }
        }
        return carryOut();
    }

    private Behavior<Command> onPostStop() {
        stopListening.run();
        return this;
    }

    private Behavior<Command> onTick() {
        timerAtNanos = Long.MAX_VALUE;
        core.onTimer(services.monotonicNanos());
        coordinator.onTimer();
        commitWaits.onTimer();
        return carryOut();
    }

    /** A loop, because the end of one batch may start others. */
    private Behavior<Command> carryOut() {
        for (List<RouterOutput> due = core.drain(); !due.isEmpty(); due = core.drain()) {
            carryOut(due);
        }
        setTimer();
        return this;
    }

    private void carryOut(List<RouterOutput> outputs) {
        for (RouterOutput output : outputs) {
            switch (output) {
                case RouterOutput.Route route -> {
                    Question question = new Question(
                            route.batch().txn(), new Asked(route.range(), route.target()));
                    asked.put(route.attemptId(), question);
                    askedFor.computeIfAbsent(question.batch(), first -> new ArrayList<>(1))
                            .add(route.attemptId());
                    services.reached(KvStage.ASK, question.batch(), question.asked());
                    kvServer.tell(new KvServerProtocol.Route(
                            route.range(),
                            route.target(),
                            route.batch(),
                            route.attemptId(),
                            answers,
                            route.mayProxy()));
                }
                case RouterOutput.Unreachable unreachable ->
                    services.reached(
                            KvStage.UNREACHABLE, unreachable.batch().txn(), unreachable.range());
                case RouterOutput.Finish finish -> {
                    Caller caller = callers.remove(finish.sendId());
                    observed.put(caller.batch(), finish.observed());
                    caller.then().accept(finish.result());
                    observed.remove(caller.batch());
                }
                case RouterOutput.Waiting waiting ->
                    core.onWaitDecided(
                            waiting.sendId(),
                            coordinator.onWaiting(waiting.batch(), waiting.holders()),
                            services.monotonicNanos());
                case RouterOutput.Located located -> {
                    Locate question = questions.remove(located.sendId());
                    question.replyTo().tell(new Located(question.requestId(), located.places()));
                }
                case RouterOutput.Emit emit -> services.emit(emit.change());
            }
        }
    }

    /** One timer for the earliest deadline; one that is set too early just fires for nothing. */
    private void setTimer() {
        long deadlineNanos = Math.min(core.nextDeadlineNanos(), coordinator.nextDeadlineNanos());
        deadlineNanos = Math.min(deadlineNanos, commitWaits.nextDeadlineNanos());
        if (deadlineNanos < timerAtNanos) {
            timerAtNanos = deadlineNanos;
            long delayNanos = Math.max(0, deadlineNanos - services.monotonicNanos());
            timers.startSingleTimer(Tick.INSTANCE, Tick.INSTANCE, Duration.ofNanos(delayNanos));
        }
    }
}
