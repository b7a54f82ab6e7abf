package io.biplane.sqlserver.session;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.invariant.Invariant;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.route.KvClient;
import io.biplane.settings.registry.ByteSize;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.protocol.ProtocolSession;
import io.biplane.sql.session.SessionPorts;
import io.biplane.sql.session.SessionState;
import io.biplane.sql.session.SqlSession;
import io.biplane.sql.session.StatementResult;
import io.biplane.sql.variable.SessionDefaults;
import io.biplane.sql.variable.SessionVariables;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.change.SqlStage;
import io.biplane.sqlserver.change.WritesCommitted;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.control.NodeControlPlane;
import io.biplane.sqlserver.flow.FlowGateway;
import io.biplane.sqlserver.flow.FlowProtocol;
import io.biplane.sqlserver.timer.Timers;
import io.biplane.sqlserver.transaction.DescriptorLeases;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The actor around one SQL session. Its state: what waits its turn, and whether it drains. A
 * statement's CPU time is charged in two parts: the fixed one before it runs, the counted one when
 * its result is there, so that both delay what follows.
 */
public final class SessionActor extends AbstractBehavior<SessionProtocol.Command> {
    private static final String SHUTDOWN = SqlState.ADMIN_SHUTDOWN.code();
    private static final SqlError STATEMENT_OVER =
            SqlError.of(SqlState.QUERY_CANCELED, "query execution canceled");

    private static final Setting<String> DISTSQL =
            Setting.word(SettingNames.DISTSQL, SettingScope.APPLICATION);
    private static final Setting<Boolean> MULTIPLE_MODIFICATIONS =
            Setting.bool("sql.multiple_modifications_of_table.enabled", SettingScope.APPLICATION);

    /** The release from which {@code allow_unsafe_internals} is off by default. */
    private static final ClusterVersion RESTRICTS_INTERNALS = new ClusterVersion(26, 1);

    private static final Setting<String> SERIAL =
            Setting.word(SettingNames.SERIAL, SettingScope.APPLICATION);
    private static final Setting<Long> INT_BYTES =
            Setting.integer("sql.defaults.default_int_size", SettingScope.APPLICATION);
    private static final Setting<ByteSize> RESULTS_BUFFER =
            Setting.bytes("sql.defaults.results_buffer.size", SettingScope.APPLICATION);
    private static final Setting<ByteSize> WORKMEM =
            Setting.bytes(SettingNames.WORKMEM, SettingScope.APPLICATION);

    private final SessionSetup setup;
    private final Client client;
    private final KvPort kv;
    private final FlowGateway flows;
    private final CoordinatorClient coordinator;
    private final SessionTurns turns;
    private final Timers sleeps;
    private final SqlSession session;
    private final ProtocolSession protocol;
    private final StatementQueue queue = new StatementQueue();
    private final SessionTimeouts timeouts;
    private final StatementLog log;
    private final TransactionMeter meter;
    /** Empty before the first. */
    private Optional<StatementId> latest = Optional.empty();
    /** Present once a statement has found that the user is dropped, which ends the session. */
    private Optional<SqlError> fatal = Optional.empty();

    /**
     * Who is at the other end.
     *
     * @param name for traces
     * @param user who it is
     * @param userCheck fails with 28000 once the user is dropped; may read over the given port
     * @param events where the session tells of its end
     * @param connected called when the session stands
     * @param activity where the session shows what it is doing
     */
    public record Client(
            String name,
            Principal user,
            SessionDefaults defaults,
            Function<KvPort, Promise<Long>> userCheck,
            DescriptorLeases.OfSession leases,
            ActorRef<SessionProtocol.Event> events,
            Consumer<ActorRef<SessionProtocol.Command>> connected,
            SessionActivity activity) {}

    private SessionActor(
            ActorContext<SessionProtocol.Command> context,
            TimerScheduler<SessionProtocol.Command> timers,
            SessionSetup setup,
            Client client) {
        super(context);
        this.setup = setup;
        this.client = client;
        this.kv = new KvPort(
                setup.kv().with(client.leases()),
                context.messageAdapter(BatchAnswer.class, SessionProtocol.KvAnswered::new));
        kv.onSend(batch -> latest.ifPresent(
                statement -> services().reached(SqlStage.BATCH, batch, statement)));
        if (services().isMeasuring()) {
            kv.onCommitted((at, keys) ->
                    services().measured(new WritesCommitted(client.name(), at, keys)));
        }
        this.flows = new FlowGateway(
                setup.flows(),
                kv,
                context.messageAdapter(KvClient.Located.class, SessionProtocol.Located::new),
                context.messageAdapter(
                        FlowProtocol.ToGateway.class, SessionProtocol.FlowTold::new));
        flows.onOpen((flow, node) -> latest.ifPresent(
                statement -> services().reached(SqlStage.FLOW, flow, new Given(statement, node))));
        flows.onRerun(cause -> latest.ifPresent(statement -> services()
                .reached(SqlStage.RERUN, statement, cause.code() + " " + cause.message())));
        this.coordinator = new CoordinatorClient(
                setup.kv().tenant(),
                setup.coordinator(),
                context.messageAdapter(
                        CoordinatorClient.Answer.class, SessionProtocol.CoordinatorAnswered::new));
        coordinator.onAsk(question -> latest.ifPresent(
                statement -> services().reached(SqlStage.COORDINATE, question, statement)));
        this.sleeps = Timers.of(timers, SessionProtocol.Wake::new);
        ControlContext control =
                ControlContext.of(client.user().name(), kv, coordinator, setup.server(), sleeps);
        this.turns = new SessionTurns(services(), setup.costs(), context.getSelf(), sleeps);
        NodeControlPlane plane = new NodeControlPlane(
                control,
                () -> client.userCheck().apply(kv),
                setup.recovery(),
                () -> latest.ifPresent(statement -> services()
                        .reached(
                                SqlStage.WAIT_FOR_SCHEMA_CHANGE,
                                statement,
                                setup.server().name())));
        this.session = setup.sql()
                .openSession(
                        client.user().name(),
                        new SessionPorts(kv, flows, plane, turns, client.leases()));
        this.protocol = new ProtocolSession(session);
        SettingsSnapshot settings = setup.server().settings();
        session.setVariable(
                SessionVariables.RESULTS_BUFFER,
                Math.max(1, RESULTS_BUFFER.in(settings).count()) + "");
        session.setVariable("distsql", DISTSQL.in(settings));
        session.setVariable("serial_normalization", SERIAL.in(settings));
        session.setVariable("default_int_size", INT_BYTES.in(settings) == 4 ? "4" : "8");
        session.setVariable(
                "distsql_workmem", String.valueOf(WORKMEM.in(settings).count()));
        if (MULTIPLE_MODIFICATIONS.in(settings)) {
            session.setVariable(SessionVariables.MULTIPLE_MODIFICATIONS, "on");
        }
        if (setup.server().binary().isAtLeast(RESTRICTS_INTERNALS)) {
            session.setVariable(SessionVariables.UNSAFE_INTERNALS, "off");
        }
        this.timeouts = new SessionTimeouts(timers, session, settings);
        this.log = new StatementLog(setup.server(), client.name());
        this.meter = new TransactionMeter(setup.server());
    }

    /** A session for a client that has been let in. */
    public static Behavior<SessionProtocol.Command> create(SessionSetup setup, Client client) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            SessionActor session = new SessionActor(context, timers, setup, client);
            session.begin();
            return session;
        }));
    }

    @Override
    public Receive<SessionProtocol.Command> createReceive() {
        return ReceiveByClass.<SessionProtocol.Command>builder()
                .onMessage(SessionProtocol.Execute.class, this::onStatement)
                .onMessage(SessionProtocol.Prepare.class, this::onStatement)
                .onMessage(SessionProtocol.ExecutePrepared.class, this::onStatement)
                .onMessage(SessionProtocol.Call.class, this::onStatement)
                .onMessage(SessionProtocol.KvAnswered.class, this::onKvAnswered)
                .onMessage(SessionProtocol.CoordinatorAnswered.class, this::onCoordinatorAnswered)
                .onMessage(SessionProtocol.Turn.class, this::onTurn)
                .onMessage(SessionProtocol.Wake.class, this::onWake)
                .onMessage(SessionProtocol.Located.class, this::onLocated)
                .onMessage(SessionProtocol.FlowTold.class, this::onFlowTold)
                .onMessageEquals(SessionProtocol.Cancel.INSTANCE, () -> onCancel(session::cancel))
                .onMessageEquals(
                        SessionProtocol.StatementTimedOut.INSTANCE,
                        () -> onCancel(session::timeOut))
                .onMessage(SessionProtocol.CancelQuery.class, this::onCancelQuery)
                .onMessageEquals(SessionProtocol.Close.INSTANCE, () -> endWithoutClient("client"))
                .onMessageEquals(SessionProtocol.Drain.INSTANCE, this::onDrain)
                .onMessage(SessionProtocol.End.class, this::onEnd)
                .onSignal(PostStop.class, stopped -> onPostStop())
                .build();
    }

    private void begin() {
        setup.kv().runActorAs(services(), Cores.Lane.GATED_NEW);
        services().charge(setup.costs().login().connectNanos());
        services().emit(new SqlServerChange.SessionOpened(setup.server().name(), client.name()));
        log.onConnected(client.activity());
        client.activity().onOpened(session);
        session.knowRoles(client.user());
        session.logIn(
                client.defaults(),
                client.activity().id(),
                setup.server().nodes().locality(client.activity().node()).toString());
        timeouts.onRest();
        client.connected().accept(getContext().getSelf());
    }

    /**
     * The server failed under the session: to the client its connection is reset, and what ran may
     * have taken effect.
     */
    private Behavior<SessionProtocol.Command> onPostStop() {
        if (!queue.isEnded()) {
            client.events()
                    .tell(new SessionProtocol.Closed(
                            "08006", "connection reset by peer", Long.MAX_VALUE));
            end("08006");
        }
        return this;
    }

    private Behavior<SessionProtocol.Command> onStatement(SessionProtocol.Statement statement) {
        queue.add(statement);
        return proceed();
    }

    private Behavior<SessionProtocol.Command> onKvAnswered(SessionProtocol.KvAnswered answered) {
        kv.onAnswer(answered.answer());
        return proceed();
    }

    private Behavior<SessionProtocol.Command> onLocated(SessionProtocol.Located located) {
        flows.onLocated(located.located());
        return proceed();
    }

    private Behavior<SessionProtocol.Command> onFlowTold(SessionProtocol.FlowTold told) {
        flows.onTold(told.told());
        return proceed();
    }

    private Behavior<SessionProtocol.Command> onCoordinatorAnswered(
            SessionProtocol.CoordinatorAnswered answered) {
        coordinator.onAnswer(answered.answer());
        return proceed();
    }

    private Behavior<SessionProtocol.Command> onTurn(SessionProtocol.Turn turn) {
        turns.onTurn(turn);
        return proceed();
    }

    private Behavior<SessionProtocol.Command> onWake(SessionProtocol.Wake wake) {
        sleeps.onWake(wake.id());
        return proceed();
    }

    private Behavior<SessionProtocol.Command> onCancel(Runnable cancel) {
        cancel.run();
        return proceed();
    }

    private Behavior<SessionProtocol.Command> onCancelQuery(SessionProtocol.CancelQuery cancel) {
        boolean isRunning = client.activity()
                .info()
                .filter(info -> info.has(StatusStatement.Work.QUERIES, cancel.id()))
                .isPresent();
        return isRunning ? onCancel(session::cancel) : this;
    }

    private Behavior<SessionProtocol.Command> onDrain() {
        queue.drain();
        return proceed();
    }

    /** Starts what waits, as long as nothing runs; ends when draining and nothing is open. */
    private Behavior<SessionProtocol.Command> proceed() {
        while (true) {
            if (fatal.isPresent()) {
                return onEnd(
                        new SessionProtocol.End(fatal.get().code(), fatal.get().message()));
            }
            boolean isAtRest = session.isAtRest() && !hasUnfinished();
            StatementQueue.Next next = queue.next(session.isBusy(), isAtRest);
            if (next instanceof StatementQueue.Begin begin) {
                start(begin.statement());
            } else if (next == StatementQueue.Other.END) {
                // What a client has begun it may finish; only the drain's limit ends that.
                Invariant.check(
                        !session.isBusy() && session.state() == SessionState.IDLE,
                        () -> client.name() + ": a draining session ends itself in a transaction");
                return onEnd(new SessionProtocol.End(SHUTDOWN, "server is shutting down"));
            } else {
                setup.kv()
                        .runActorAs(services(), isAtRest ? Cores.Lane.GATED_NEW : Cores.Lane.GATED);
                return this;
            }
        }
    }

    private void start(SessionProtocol.Statement statement) {
        latest = Optional.of(new StatementId(client.name(), statement.requestId()));
        reached(SqlStage.EXECUTE, statement);
        boolean isPart = StatementLog.isPart(statement);
        services().charge(isPart ? 0 : setup.costs().statementNanos());
        timeouts.onBegin();
        log.onBegin();
        meter.onBegin();
        if (!isPart) {
            client.activity().onBegin(sqlOf(statement));
        }
        run(statement).then(done -> onResult(statement, done)).detach();
    }

    private String sqlOf(SessionProtocol.Statement statement) {
        return statement instanceof SessionProtocol.ExecutePrepared execute
                ? session.prepared(execute.name()).map(known -> known.sql()).orElse("")
                : StatementLog.text(statement);
    }

    private Promise<StatementResult> run(SessionProtocol.Statement statement) {
        return switch (statement) {
            case SessionProtocol.Execute execute ->
                session.execute(execute.sql(), execute.parameters());
            case SessionProtocol.Prepare prepare -> session.prepare(prepare.name(), prepare.sql());
            case SessionProtocol.ExecutePrepared execute ->
                session.executePrepared(execute.name(), execute.parameters());
            case SessionProtocol.Call call -> protocol.call(call.call());
        };
    }

    private void onResult(SessionProtocol.Statement statement, StatementResult result) {
        if (queue.isEnded()) {
            return;
        }
        // A statement that was canceled stops waiting for its job.
        sleeps.interrupt(STATEMENT_OVER);
        timeouts.onRest();
        log.onResult(statement, client.activity(), result);
        client.activity().onResult();
        meter.onResult(!StatementLog.isPart(statement), result, session.state());
        fatal = result.error().filter(error -> error.state() == SqlState.INVALID_AUTHORIZATION);
        if (fatal.isPresent()) {
            return;
        }
        WorkCounters work = result.work();
        services().charge(setup.costs().nanosOf(work));
        if (work.nodesPlanned() > 0) {
            reached(SqlStage.PLANNED, statement);
            services().emit(new SqlServerChange.PlanMissed(setup.server().name()));
        }
        if (work.catalogLoads() > 0) {
            services()
                    .emit(new SqlServerChange.DescriptorCacheMissed(
                            setup.server().name()));
        }
        reached(SqlStage.RESULT, statement);
        statement.replyTo().tell(reply(statement, result));
    }

    private SessionProtocol.Event reply(
            SessionProtocol.Statement statement, StatementResult result) {
        return statement instanceof SessionProtocol.Call call
                ? new SessionProtocol.Called(call.requestId(), protocol.reply(call.call(), result))
                : new SessionProtocol.Reply(statement.requestId(), result);
    }

    private Behavior<SessionProtocol.Command> onEnd(SessionProtocol.End end) {
        client.events()
                .tell(new SessionProtocol.Closed(
                        end.sqlState(), end.message(), queue.lastBegunRequestId()));
        // The limit of a drain waits for nothing.
        return end.sqlState().equals(SHUTDOWN) ? end(SHUTDOWN) : endWithoutClient(end.sqlState());
    }

    /**
     * A commit is seen to its outcome, for which schema changes wait, and a change of schema or
     * control plane to its end.
     */
    private Behavior<SessionProtocol.Command> endWithoutClient(String reason) {
        Behavior<SessionProtocol.Command> stopped = end(reason);
        if (!hasUnfinished()) {
            return stopped;
        }
        session.cancel();
        return lingering(stopped);
    }

    private boolean hasUnfinished() {
        return kv.isCommitting() || session.isChanging();
    }

    /** Takes answers until none is missing, or the limit of a drain; its own timers end nothing. */
    private Behavior<SessionProtocol.Command> lingering(Behavior<SessionProtocol.Command> stopped) {
        return Behaviors.receiveMessage(message -> {
            switch (message) {
                case SessionProtocol.KvAnswered(var answer) -> kv.onAnswer(answer);
                case SessionProtocol.CoordinatorAnswered(var answer) ->
                    coordinator.onAnswer(answer);
                case SessionProtocol.Statement _,
                        SessionProtocol.Cancel _,
                        SessionProtocol.CancelQuery _,
                        SessionProtocol.Close _,
                        SessionProtocol.Drain _,
                        SessionProtocol.End _,
                        SessionProtocol.StatementTimedOut _,
                        SessionProtocol.Turn _,
                        SessionProtocol.Wake _,
                        SessionProtocol.FlowTold _,
                        SessionProtocol.Located _ -> {}
            }
            boolean isOver =
                    message instanceof SessionProtocol.End end && end.sqlState().equals(SHUTDOWN)
                            || kv.outstanding() == 0 && !coordinator.isAsking();
            return isOver ? stopped : Behaviors.same();
        });
    }

    private Behavior<SessionProtocol.Command> end(String reason) {
        queue.end();
        session.close();
        flows.close();
        log.onDisconnected(client.activity(), reason);
        client.activity().onClosed();
        meter.onClosed();
        services()
                .emit(new SqlServerChange.SessionClosed(
                        setup.server().name(), client.name(), reason));
        return Behaviors.stopped();
    }

    private void reached(SqlStage stage, SessionProtocol.Statement statement) {
        if (services().isTracing()) {
            services()
                    .reached(
                            stage,
                            new StatementId(client.name(), statement.requestId()),
                            setup.server().name());
        }
    }

    private HostServices services() {
        return setup.server().services();
    }
}
