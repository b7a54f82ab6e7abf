package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.async.Backoff;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.clock.HybridClock;
import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.version.VersionRules;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sqlserver.change.SqlStage;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.tenant.TenantServerProtocol;
import io.biplane.sqlserver.tenant.VirtualClusters;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Carries out on this node, and on all others, what control-plane statements need beyond their
 * transaction. Its state: rounds of questions to the peers, and peers' questions that wait for this
 * node's own reads.
 */
final class ControlPlaneCoordinator extends AbstractBehavior<ControlPlaneCoordinator.Command> {
    /** Service name on each node. */
    static final String SERVICE = "cluster";

    /**
     * How long others are waited for after a change; one that is late finds it by its next regular
     * read. Our choice.
     */
    private static final Duration REFRESH_LIMIT = Duration.ofMillis(500);
    /** How long a statement waits to see its own setting. Source: {@code waitForSettingUpdate}. */
    private static final Duration SETTING_LIMIT = Duration.ofSeconds(10);

    private static final long USUAL_DIAL_NANOS = KvConfig.defaults().routing().dialTimeoutNanos();

    /**
     * Source: docs/reference/cockroachdb-virtual-clusters.md §4: limit 10 min, back-off up to 10 s.
     */
    private static final long STOP_LIMIT_NANOS = 600_000_000_000L;

    private static final Backoff STOP_BACKOFF =
            Backoff.of(Duration.ofMillis(100), Duration.ofSeconds(10));

    private final TimerScheduler<Command> timers;
    private final Setup setup;
    private final ActorRef<PeerRequest.Answer> peerAnswers;
    private final ActorRef<TenantServerProtocol.Refreshed> rowsRead;
    private final ActorRef<ControlWatch.Refreshed> controlRead;
    private final ActorRef<VirtualClusters.ServerAnswer> serverAnswers;
    private final TreeMap<Long, Round> rounds = new TreeMap<>();
    private final TreeMap<Long, Own> own = new TreeMap<>();
    private long lastId;

    sealed interface Command
            permits PeerRequest,
                    Attach,
                    FromStatement,
                    FromPeer,
                    OwnStep,
                    OwnServer,
                    Late,
                    Again,
                    Bumped {}

    /** The node's tenant servers, which need the coordinator before it can know them. */
    @TraceName("control-coordinator.attach")
    record Attach(ActorRef<VirtualClusters.Command> virtualClusters) implements Command {}

    /** A session's question. */
    @TraceName("control-coordinator.from-statement")
    record FromStatement(CoordinatorClient.Question question) implements Command {}

    @TraceName("control-coordinator.from-peer")
    record FromPeer(PeerRequest.Answer answer) implements Command {}

    @TraceName("control-coordinator.own-step")
    record OwnStep(long id) implements Command {}

    @TraceName("control-coordinator.own-server")
    record OwnServer(VirtualClusters.ServerAnswer answer) implements Command {}

    @TraceName("control-coordinator.late")
    record Late(long round) implements Command {}

    @TraceName("control-coordinator.again")
    record Again(CoordinatorClient.Question question, int attempt, long untilNanos)
            implements Command {}

    @TraceName("control-coordinator.bumped")
    record Bumped(PeerRequest request) implements Command {}

    /**
     * What the coordinator works with.
     *
     * @param nodes all nodes, seen from this one
     * @param binary version of the process
     * @param isLive whether a node counts as up
     * @param watch reads the system's rows
     * @param raise has this node work by a version, and calls back when it is durable
     * @param clock by which leases expire
     * @param dialTimeoutNanos how long it may take to connect
     * @param services the machine
     */
    record Setup(
            AddressBook nodes,
            ClusterVersion binary,
            Predicate<NodeId> isLive,
            ActorRef<ControlWatch.Command> watch,
            Raise raise,
            HybridClock clock,
            long dialTimeoutNanos,
            HostServices services) {
        /**
         * How long a node may take to say that it knows a version: a dial and a sync, for which a
         * short dial leaves no less.
         */
        Duration versionLimit() {
            return Duration.ofNanos(Math.max(dialTimeoutNanos, USUAL_DIAL_NANOS))
                    .plusSeconds(1);
        }

        NodeId self() {
            return nodes.self();
        }
    }

    /** Has this node work by a version. */
    @FunctionalInterface
    interface Raise {
        void to(ClusterVersion version, Runnable durable);
    }

    /**
     * A question to several nodes.
     *
     * @param statement on whose behalf
     * @param leases whose holders are asked again and again
     */
    private record Round(
            CoordinatorClient.Question statement,
            PeerRequest request,
            TreeSet<NodeId> missing,
            TreeMap<NodeId, String> refusals,
            LeaseWait leases,
            Rounds.End end) {}

    /** A peer's question that waits for this node's own reads. */
    private static final class Own {
        private final PeerRequest request;
        private int left;

        Own(PeerRequest request, int left) {
            this.request = request;
            this.left = left;
        }
    }

    /** The parent of the SQL servers; empty until the guardian has started it. */
    private Optional<ActorRef<VirtualClusters.Command>> virtualClusters = Optional.empty();

    private ControlPlaneCoordinator(
            ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup) {
        super(context);
        this.timers = timers;
        this.setup = setup;
        this.peerAnswers = context.messageAdapter(PeerRequest.Answer.class, FromPeer::new);
        this.rowsRead = context.messageAdapter(
                TenantServerProtocol.Refreshed.class, read -> new OwnStep(read.id()));
        this.controlRead = context.messageAdapter(
                ControlWatch.Refreshed.class, read -> new OwnStep(read.id()));
        this.serverAnswers =
                context.messageAdapter(VirtualClusters.ServerAnswer.class, OwnServer::new);
    }

    /** A coordinator; binds itself as service {@value #SERVICE}. */
    static Behavior<Command> create(Setup setup) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            setup.services().transport().bind(SERVICE, context.getSelf());
            return new ControlPlaneCoordinator(context, timers, setup);
        }));
    }

    @Override
    public Receive<Command> createReceive() {
        return ReceiveByClass.<Command>builder()
                .onMessage(Attach.class, this::onAttach)
                .onMessage(FromStatement.class, this::onFromStatement)
                .onMessage(PeerRequest.class, this::onPeerRequest)
                .onMessage(FromPeer.class, this::onFromPeer)
                .onMessage(OwnStep.class, this::onOwnStep)
                .onMessage(OwnServer.class, this::onOwnServer)
                .onMessage(Late.class, this::onLate)
                .onMessage(Again.class, this::onAgain)
                .onMessage(Bumped.class, this::onBumped)
                .build();
    }

    private Behavior<Command> onAttach(Attach attach) {
        virtualClusters = Optional.of(attach.virtualClusters());
        return this;
    }

    // ------------------------------------------------------------------ statements of this node

    private Behavior<Command> onFromStatement(FromStatement message) {
        CoordinatorClient.Question question = message.question();
        switch (question.request()) {
            case CoordinatorPort.RefreshSystem _ ->
                refresh(question, TenantId.SYSTEM, TableRelease.NONE);
            case CoordinatorPort.RefreshOwn _ ->
                refresh(question, question.tenant(), TableRelease.NONE);
            case CoordinatorPort.WaitForOneVersion wait ->
                refresh(question, question.tenant(), wait.tables());
            case CoordinatorPort.ReadSettings _ ->
                readSettings(question, new PeerRequest.RefreshNode());
            case CoordinatorPort.WaitForSetting _ -> waitForSetting(question);
            case CoordinatorPort.RaiseStorageVersion(var to) ->
                askAll(question, new PeerRequest.Bump(to));
            case CoordinatorPort.ValidateStorageVersion(var to) ->
                askAll(question, new PeerRequest.Validate(to));
            case CoordinatorPort.ReachServers(List<NodeId> nodes) ->
                ask(
                        question,
                        nodes,
                        new PeerRequest.IsUp(question.tenant()),
                        setup.versionLimit(),
                        (missing, _) -> answer(question, refusal(missing, new TreeMap<>())));
            case CoordinatorPort.AwaitStopped _ ->
                awaitStopped(new Again(
                        question, 1, setup.services().monotonicNanos() + STOP_LIMIT_NANOS));
            case CoordinatorPort.AccessFile _,
                    CoordinatorPort.Call _,
                    CoordinatorPort.AskStatus _ ->
                throw new InvariantViolation("not for the coordinator: " + question);
        }
        return this;
    }

    private void refresh(
            CoordinatorClient.Question question, TenantId tenant, TableRelease tables) {
        ask(
                question,
                setup.nodes().members(),
                new PeerRequest.RefreshRows(tenant, tables),
                REFRESH_LIMIT,
                (_, refusals) -> answer(question, refusals.values().stream().findFirst()));
    }

    /** The system's rows first: overrides then reach the server ahead of its own read. */
    private void readSettings(CoordinatorClient.Question question, PeerRequest.Question rows) {
        ask(question, List.of(setup.self()), rows, SETTING_LIMIT, (missing, refusals) -> {
            if (missing.isEmpty() && rows instanceof PeerRequest.RefreshNode) {
                readSettings(question, new PeerRequest.RefreshRows(question.tenant()));
            } else {
                answer(question, refusal(missing, refusals));
            }
        });
    }

    private void waitForSetting(CoordinatorClient.Question question) {
        PeerRequest.Question rows = new PeerRequest.RefreshRows(question.tenant());
        Rounds.End end = (missing, refusals) -> answer(
                question,
                Optional.of(CoordinatorPort.WaitForSetting.TIMED_OUT)
                        .filter(text -> missing.contains(setup.self())));
        ask(question, setup.nodes().members(), rows, REFRESH_LIMIT, (missing, refusals) -> {
            if (missing.contains(setup.self())) {
                ask(question, List.of(setup.self()), rows, SETTING_LIMIT.minus(REFRESH_LIMIT), end);
            } else {
                end.on(missing, refusals);
            }
        });
    }

    /** Again while nodes join: one that was not asked may not know the version. */
    private void askAll(CoordinatorClient.Question question, PeerRequest.Question what) {
        List<NodeId> asked = setup.nodes().members();
        ask(question, asked, what, setup.versionLimit(), (missing, refusals) -> {
            Optional<String> refusal = refusal(missing, refusals);
            if (refusal.isEmpty() && !asked.containsAll(setup.nodes().members())) {
                askAll(question, what);
            } else {
                answer(question, refusal);
            }
        });
    }

    /** Source of the text: CockroachDB {@code upgradecluster.NodesFromNodeLiveness}. */
    private static Optional<String> refusal(
            TreeSet<NodeId> missing, TreeMap<NodeId, String> refusals) {
        if (!missing.isEmpty()) {
            return Optional.of(missing.first() + " required, but unavailable");
        }
        return refusals.isEmpty()
                ? Optional.empty()
                : Optional.of(refusals.firstEntry().getValue());
    }

    private void awaitStopped(Again again) {
        CoordinatorClient.Question question = again.question();
        TenantId tenant = ((CoordinatorPort.AwaitStopped) question.request()).tenant();
        Rounds asking = (nodes, what, limit, end) -> ask(question, nodes, what, limit, end);
        new StopCheck(tenant, setup.nodes(), setup.isLive(), asking)
                .run(isDown -> endOrRepeat(again, isDown));
    }

    private void endOrRepeat(Again again, boolean isDown) {
        if (isDown) {
            answer(again.question(), Optional.empty());
        } else if (setup.services().monotonicNanos() >= again.untilNanos()) {
            answer(again.question(), Optional.of(StopCheck.TIMED_OUT));
        } else {
            timers.startSingleTimer(again.question(), again, STOP_BACKOFF.after(again.attempt()));
        }
    }

    private Behavior<Command> onAgain(Again again) {

        awaitStopped(new Again(again.question(), again.attempt() + 1, again.untilNanos()));
        return this;
    }

    private static void answer(CoordinatorClient.Question question, Optional<String> refusal) {
        question.replyTo().tell(new CoordinatorClient.Answer(question.id(), refusal));
    }

    // ------------------------------------------------------------------ rounds

    private void ask(
            CoordinatorClient.Question statement,
            List<NodeId> nodes,
            PeerRequest.Question question,
            Duration limit,
            Rounds.End end) {
        long id = ++lastId;
        LeaseWait leases = new LeaseWait(statement.request(), setup.clock(), setup.services());
        TreeSet<NodeId> missing = new TreeSet<>(nodes);
        missing.addAll(leases.holders());
        PeerRequest request = new PeerRequest(id, question, peerAnswers);
        Round round = new Round(statement, request, missing, new TreeMap<>(), leases, end);
        rounds.put(id, round);
        send(round, nodes, limit);
    }

    private void send(Round round, List<NodeId> nodes, Duration limit) {
        PeerRequest request = round.request();
        nodes.forEach(node -> setup.nodes().send(node, SERVICE, request));
        timers.startSingleTimer(new Late(request.id()), new Late(request.id()), limit);
        tellWhoIsAwaited(round);
    }

    private void tellWhoIsAwaited(Round round) {
        Optional<NodeId> holder = round.leases().firstHolder();
        if (holder.isPresent()) {
            reached(SqlStage.WAIT_FOR_DESCRIPTOR_LEASE, round, holder.get());
        } else if (!round.missing().isEmpty()) {
            reached(SqlStage.WAIT_FOR_NODE, round, round.missing().first());
        }
    }

    private void reached(SqlStage stage, Round round, NodeId node) {
        setup.services().reached(stage, round.statement(), node);
    }

    private Behavior<Command> onFromPeer(FromPeer message) {
        PeerRequest.Answer answer = message.answer();
        Round round = rounds.get(answer.id());
        if (round != null && round.missing().remove(answer.node())) {
            answer.refusal().ifPresent(text -> round.refusals().put(answer.node(), text));
            round.leases().onReleased(answer.node());
            if (round.missing().isEmpty()) {
                end(answer.id());
            } else {
                tellWhoIsAwaited(round);
            }
        }
        return this;
    }

    private Behavior<Command> onLate(Late late) {
        Round round = rounds.get(late.round());
        if (round == null) {
            return this;
        }
        round.leases().onLate(holder -> round.refusals().put(holder, "its lease has expired"));
        List<NodeId> holders = round.leases().holders();
        if (holders.isEmpty()) {
            end(late.round());
        } else {
            List<NodeId> again =
                    setup.nodes().members().stream().filter(holders::contains).toList();
            send(round, again, REFRESH_LIMIT);
        }
        return this;
    }

    private void end(long id) {
        timers.cancel(new Late(id));
        Round round = rounds.remove(id);
        reached(SqlStage.COORDINATED, round, setup.self());
        round.end().on(round.missing(), round.refusals());
    }

    // ------------------------------------------------------------------ questions of peers

    private Behavior<Command> onPeerRequest(PeerRequest request) {
        switch (request.question()) {
            case PeerRequest.RefreshRows(TenantId tenant, TableRelease tables) ->
                refreshOwn(request, tenant, tables);
            case PeerRequest.RefreshNode() ->
                setup.watch().tell(new ControlWatch.Refresh(await(request, 1), controlRead));
            case PeerRequest.Validate(var to) ->
                reply(request, VersionRules.refusalByNode(setup.binary(), to));
            case PeerRequest.Bump(var to) -> {
                ActorRef<Command> self = getContext().getSelf();
                // It may have been started with another binary since it was asked.
                Optional<String> refusal = VersionRules.refusalByNode(setup.binary(), to);
                if (refusal.isPresent()) {
                    reply(request, refusal);
                } else {
                    setup.raise().to(to, () -> self.tell(new Bumped(request)));
                }
            }
            case PeerRequest.IsUp(TenantId tenant) -> {
                long id = await(request, 1);
                tellServers(new VirtualClusters.AskServer(id, tenant, serverAnswers), id);
            }
        }
        return this;
    }

    /**
     * The system's rows are read by the node and by its system SQL server, others by their own
     * server alone.
     */
    private void refreshOwn(PeerRequest request, TenantId tenant, TableRelease tables) {
        long id = await(request, tenant.isSystem() ? 2 : 1);
        if (tenant.isSystem()) {
            setup.watch().tell(new ControlWatch.Refresh(id, controlRead));
        } else {
            setup.watch().tell(ControlWatch.Wake.INSTANCE);
        }
        tellServers(new VirtualClusters.Refresh(id, tenant, tables, rowsRead), id);
    }

    private long await(PeerRequest request, int left) {
        long id = ++lastId;
        own.put(id, new Own(request, left));
        return id;
    }

    private void tellServers(VirtualClusters.Command command, long id) {
        if (virtualClusters.isPresent()) {
            virtualClusters.get().tell(command);
        } else {
            getContext().getSelf().tell(new OwnStep(id));
        }
    }

    private Behavior<Command> onOwnStep(OwnStep step) {
        Own waiting = own.get(step.id());
        if (waiting != null && --waiting.left == 0) {
            own.remove(step.id());
            reply(waiting.request, Optional.empty());
        }
        return this;
    }

    /** A server that is down refuses the question whether it is up. */
    private Behavior<Command> onOwnServer(OwnServer message) {
        Own waiting = own.remove(message.answer().id());
        if (waiting != null) {
            reply(
                    waiting.request,
                    message.answer().isUp() ? Optional.empty() : Optional.of("down"));
        }
        return this;
    }

    private Behavior<Command> onBumped(Bumped bumped) {
        reply(bumped.request(), Optional.empty());
        return this;
    }

    private void reply(PeerRequest request, Optional<String> refusal) {
        request.replyTo().tell(new PeerRequest.Answer(request.id(), setup.self(), refusal));
    }
}
