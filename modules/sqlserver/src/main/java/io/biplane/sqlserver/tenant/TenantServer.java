package io.biplane.sqlserver.tenant;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Key;
import io.biplane.kernel.actor.ReceiveByClass;
import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.CpuAccount;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.route.KvClient;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.version.VersionRules;
import io.biplane.sql.admin.TenantIdentity;
import io.biplane.sql.ddl.CatalogCache;
import io.biplane.sql.flow.FlowPlans;
import io.biplane.sql.session.TenantSql;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.change.ServerMeasurement;
import io.biplane.sqlserver.change.SqlServerChange;
import io.biplane.sqlserver.change.VersionRead;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.drain.ServerDrain;
import io.biplane.sqlserver.flow.FlowGateway;
import io.biplane.sqlserver.flow.FlowPeers;
import io.biplane.sqlserver.flow.FlowRegistry;
import io.biplane.sqlserver.flow.FlowServer;
import io.biplane.sqlserver.job.JobRegistry;
import io.biplane.sqlserver.job.JobRunner;
import io.biplane.sqlserver.job.JobScheduler;
import io.biplane.sqlserver.job.Retention;
import io.biplane.sqlserver.job.SchemaChangeJobs;
import io.biplane.sqlserver.job.TtlSchedules;
import io.biplane.sqlserver.record.JobQueue;
import io.biplane.sqlserver.record.ReaderTime;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.rpc.RpcServices;
import io.biplane.sqlserver.session.SessionProtocol;
import io.biplane.sqlserver.session.SessionSetup;
import io.biplane.sqlserver.timer.PollPace;
import io.biplane.sqlserver.timer.Timers;
import io.biplane.sqlserver.transaction.CatalogRows;
import io.biplane.sqlserver.transaction.KvPort;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One virtual cluster's SQL server on one node. Speaks with its parent by
 * {@link TenantServerProtocol.Event}s. Mutable are its copy of the rows it works by, its sessions
 * and where its drain stands; {@link ServerState} holds the first.
 */
public final class TenantServer extends AbstractBehavior<TenantServerProtocol.Command> {
    /** How soon a failed read of own rows is tried again. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(500);
    /**
     * Source: CockroachDB renews a SQL instance's session every 5 s; here it is a third of its life
     * of 40 s, for fewer events (docs/fidelity.md).
     */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(13);
    /** Source: docs/reference/operations.md §4, VC auto-finalize. */
    private static final Duration UPGRADE_INTERVAL = Duration.ofSeconds(30);

    private final TimerScheduler<TenantServerProtocol.Command> timers;
    private final TenantServerSetup setup;
    private final Parent parent;
    private final ServerState state;
    private final KvPort kv;
    private final CoordinatorClient coordinator;
    private final CatalogCache catalogCache;
    private final SqlInstance instance;
    private final LeaseManager leases;
    private final ZoneReconciler zones;
    private final Timers sleeps;
    private final InstancesPoll instances;
    private final JobRegistry jobs;
    private final OrphanedChanges orphans;
    private final TtlWatch ttl;
    private final JobScheduler scheduler;
    private final Retention retention;
    private final RpcServices rpc;
    private final StatisticsFlush statistics;
    private final FlowRegistry registry;
    private final ActorRef<FlowServer.Command> flowServer;
    private final ServerDrainer drainer;
    private final ClientSessions sessions;
    private final ReadQueue<TenantServerProtocol.Refresh> reads = new ReadQueue<>();
    private final PollPace pace = new PollPace();

    /**
     * What outlasts a server.
     *
     * @param events told how the server is
     * @param commits its own and its predecessors'
     */
    record Parent(ActorRef<TenantServerProtocol.Event> events, OpenCommits commits) {}

    private TenantServer(
            ActorContext<TenantServerProtocol.Command> context,
            TimerScheduler<TenantServerProtocol.Command> timers,
            TenantServerSetup setup,
            TenantRecord tenant,
            TenantServerProtocol.OverridesChanged initial,
            Parent parent) {
        super(context);
        this.timers = timers;
        this.setup = setup;
        this.parent = parent;
        setup.services().measured(new ServerMeasurement.Starting(tenant.id(), tenant.name()));
        CpuAccount account = setup.services().cores().account(tenant.id().value());
        account.rename(tenant.name());
        setup.services().cores().runActorAs(account, Cores.Lane.DIRECT);
        this.state = new ServerState(setup, tenant, initial);
        ActorRef<KvClient.Command> client = context.spawn(
                setup.storage().client().apply(tenant.id(), state.live()), "kv-client");
        this.leases = new LeaseManager(setup, state, parent.commits(), this::renewInstance);
        // A reader's SQL sees the tables and the catalog of its standby.
        Key tenantPrefix = KeyEncoding.tenantPrefix(
                tenant.replication().readerOf().orElse(tenant.id()).value());
        KvPort.Setup ports = new KvPort.Setup(
                tenant.id(),
                tenant.epoch(),
                client,
                setup.storage().clock(),
                setup.storage().maxOffsetNanos(),
                setup.storage().ids(),
                leases,
                state::settings,
                new CatalogRows(tenantPrefix));
        this.kv = new KvPort(
                ports,
                context.messageAdapter(BatchAnswer.class, TenantServerProtocol.KvAnswered::new));
        this.coordinator = new CoordinatorClient(
                tenant.id(),
                setup.coordinator(),
                context.messageAdapter(
                        CoordinatorClient.Answer.class,
                        TenantServerProtocol.CoordinatorAnswered::new));
        NodeEnvironment environment = new NodeEnvironment(setup, state, leases);
        TenantSql sql = TenantSql.create(
                new TenantIdentity(tenant.id().value(), tenant.name()), tenantPrefix, environment);
        this.registry = new FlowRegistry(
                new FlowPeers(
                        setup.node(), tenant.id().isSystem(), setup.storage().isLive()),
                new FlowPlans(tenantPrefix, setup.binary()),
                sql.memory());
        this.flowServer = context.spawn(FlowServer.create(flowSetup(ports, environment)), "flows");
        this.catalogCache = sql.catalogCache();
        SessionSetup sessionSetup = new SessionSetup(
                sql,
                ports,
                new FlowGateway.Setup(
                        setup.node(), flowServer, registry, tenant.name(), setup.services()),
                setup.coordinator(),
                setup.recovery(),
                state,
                setup.costs());

        this.sleeps = Timers.of(timers, TenantServerProtocol.Wake::new);
        ControlContext own =
                ControlContext.of(ControlContext.NODE_USER, kv, coordinator, state, sleeps);
        this.instances = new InstancesPoll(tenant.id());
        this.orphans = new OrphanedChanges(new SchemaChangeJobs(own, () -> {}));
        this.ttl = new TtlWatch(new TtlSchedules(own));
        this.jobs = new JobRegistry(
                context,
                own,
                new JobRunner.Setup(ports, setup.coordinator(), state),
                setup.jobTypes(),
                context.messageAdapter(
                        JobRunner.Stopped.class, TenantServerProtocol.JobStopped::new));
        this.rpc = new RpcServices(
                context,
                new JobRunner.Setup(ports, setup.coordinator(), state),
                setup.rpc().services().stream()
                        .filter(service -> tenant.id().isSystem() || service.isOfEveryTenant())
                        .toList());
        this.scheduler = new JobScheduler(own, setup.jobTypes());
        this.retention = new Retention(own, setup.jobTypes());
        this.instance = new SqlInstance(setup, own, kv, leases::usesOldVersions);
        this.zones = new ZoneReconciler(own);
        this.statistics = new StatisticsFlush(setup, state, kv, sql.statistics());
        this.drainer = new ServerDrainer(setup, state, instance, new DrainHands());
        this.sessions = new ClientSessions(
                context,
                setup,
                state,
                kv,
                sessionSetup,
                leases,
                sleeps,
                drainer::refusesConnections);
    }

    private Promise<BatchReply> renewInstance(KvPort port) {
        return instance.putRow(port);
    }

    private FlowServer.Setup flowSetup(KvPort.Setup ports, NodeEnvironment environment) {
        ActorRef<TenantServerProtocol.Command> self = getContext().getSelf();
        return new FlowServer.Setup(
                setup.nodes(),
                ports,
                state.name(),
                registry,
                environment::uniqueRowId,
                setup.costs(),
                setup.services(),
                setup.storage().rpcTimeoutNanos(),
                () -> self.tell(TenantServerProtocol.News.FLOW_ENDED),
                () -> self.tell(TenantServerProtocol.News.INSTANCES_CHANGED));
    }

    /**
     * A server of one virtual cluster.
     *
     * @param initial what the system virtual cluster imposes at this moment
     */
    static Behavior<TenantServerProtocol.Command> create(
            TenantServerSetup setup,
            TenantRecord tenant,
            TenantServerProtocol.OverridesChanged initial,
            Parent parent) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            TenantServer server = new TenantServer(context, timers, setup, tenant, initial, parent);
            server.readIf(server.reads.begin());
            return server;
        }));
    }

    @Override
    public Receive<TenantServerProtocol.Command> createReceive() {
        return ReceiveByClass.<TenantServerProtocol.Command>builder()
                .onMessage(TenantServerProtocol.Connect.class, this::onConnect)
                .onMessage(TenantServerProtocol.OverridesChanged.class, this::onOverridesChanged)
                .onMessage(TenantServerProtocol.Refresh.class, this::onRefresh)
                .onMessage(TenantServerProtocol.KvAnswered.class, this::onKvAnswered)
                .onMessage(
                        TenantServerProtocol.CoordinatorAnswered.class, this::onCoordinatorAnswered)
                .onMessage(TenantServerProtocol.SessionEnded.class, this::onSessionEnded)
                .onMessage(TenantServerProtocol.AskSessions.class, this::onAskSessions)
                .onMessage(TenantServerProtocol.Probe.class, this::onProbe)
                .onMessage(TenantServerProtocol.Timer.class, this::onTimer)
                .onMessage(TenantServerProtocol.Wake.class, this::onWake)
                .onMessage(TenantServerProtocol.JobStopped.class, this::onJobStopped)
                .onMessage(TenantServerProtocol.Called.class, this::onCalled)
                .onMessageEquals(TenantServerProtocol.News.FLOW_ENDED, this::advanceIfDraining)
                .onMessageEquals(
                        TenantServerProtocol.News.INSTANCES_CHANGED, this::onInstancesChanged)
                .onMessageEquals(TenantServerProtocol.News.INTERVAL_CHANGED, this::beginIntervals)
                .onMessageEquals(TenantServerProtocol.Drain.INSTANCE, this::onDrain)
                .onMessage(TenantServerProtocol.Crash.class, this::onCrash)
                .build();
    }

    // ------------------------------------------------------------------ own rows

    private void readIf(boolean isDue) {
        if (isDue && !state.isLeaving()) {
            List<KvRequest> requests = new ArrayList<>(
                    OwnRows.requests(state.tenant(), instances.request(kv.nowNanos())));
            boolean isReader = state.record().replication().readerOf().isPresent();
            if (isReader) {
                requests.add(new KvRequest.Get(ReaderTime.key(state.tenant())));
            }
            int ownCount = requests.size();
            SessionUsers.Poll users = sessions.pollUsers();
            requests.addAll(users.requests());
            if (isReader) {
                pace.wake(); // nobody announces a new reader time
            }
            kv.send(requests)
                    .then(reply -> {
                        if (reply instanceof BatchReply.Ok ok) {
                            users.onRead(ok.responses().subList(ownCount, requests.size()));
                            if (isReader) {
                                ((KvResponse.Value) ok.responses().get(ownCount - 1))
                                        .value()
                                        .map(ReaderTime::decode)
                                        .ifPresent(state::readerTime);
                            }
                        }
                        onRead(reply);
                    })
                    .detach();
        }
    }

    private void onRead(BatchReply reply) {
        if (reply instanceof BatchReply.Ok ok) {
            InstancesPoll.Rows polled =
                    instances.read(OwnRows.ofInstances(ok.responses()), kv.nowNanos());
            OwnRows rows = OwnRows.read(state.tenant(), ok.responses(), polled.instances());
            List<TenantServerProtocol.Refresh> waiters = reads.onRead();
            if (mayOutdateCatalog(rows)) {
                catalogCache.invalidate();
            } else if (!waiters.isEmpty()) {
                // A copy on its way may have a table that came and went.
                catalogCache.distrustLoads();
            }
            ClusterVersion before = state.version();
            state.rows(rows);
            if (state.isStarting() || !state.version().equals(before)) {
                setup.services()
                        .measured(new VersionRead(state.tenant(), state.name(), state.version()));
            }
            registry.peers().instances(rows.instances());
            if (polled.hasWorkSoon() || leases.held().isEmpty()) {
                pace.wake();
            }
            onRowsRead(waiters);
            if (!state.isStarting() && !state.isLeaving()) {
                zones.onPoll(
                        rows.zones(),
                        rows.descriptors(),
                        setup.limits().isCoalesced().test(state.tenant()));
                startDue(polled);
                if (leases.held().isPresent()) {
                    orphans.onPoll(rows.changing());
                    ttl.onPoll(rows.descriptors());
                }
            }
        } else {
            reads.onFailure();
            pace.wake();
            if (!state.isLeaving()) {
                timers.startSingleTimer(TenantServerProtocol.Timer.RETRY, RETRY_DELAY);
            }
        }
    }

    /** Only with a lease: other servers take a claim for dead if its node has no row. */
    private void startDue(InstancesPoll.Rows polled) {
        if (leases.held().isPresent()) {
            jobs.onPoll(
                    polled.due(JobQueue.JobEntry.class), polled.instances(), drainer.isDraining());
            if (!drainer.isDraining()) {
                polled.due(JobQueue.ScheduleEntry.class).forEach(scheduler::onDue);
                retention.onPoll();
            }
        }
    }

    /**
     * A table that came and went between two reads makes no difference between them. It may be in
     * the copy; and without a lease nobody has waited for this server.
     */
    private boolean mayOutdateCatalog(OwnRows rows) {
        return leases.held().isEmpty()
                || !rows.descriptors().equals(state.rows().descriptors())
                || catalogCache
                        .cached()
                        .filter(copy -> rows.lacksAnyOf(state.tenant(), copy))
                        .isPresent();
    }

    private Behavior<TenantServerProtocol.Command> onInstancesChanged() {
        pace.wake();
        readIf(reads.onChange());
        return this;
    }

    private void onRowsRead(List<TenantServerProtocol.Refresh> waiters) {
        leases.onRead(waiters);
        if (state.isStarting()) {
            begin();
        } else if (leases.held().isEmpty() && !state.isLeaving()) {
            // The range answers again: statements are slow until the row is renewed.
            instance.heartbeat().detach();
        }
        readIf(reads.beginNext());
    }

    private Behavior<TenantServerProtocol.Command> onRefresh(TenantServerProtocol.Refresh refresh) {
        pace.wake();
        state.users().onAnnounced();
        readIf(reads.ask(refresh));
        return this;
    }

    /** The first read is in: the version decides whether this binary may serve. */
    private void begin() {
        Optional<String> refusal = VersionRules.refusalToServe(setup.binary(), state.version());
        if (refusal.isPresent()) {
            setup.services().emit(new SqlServerChange.ServerRefused(state.name(), refusal.get()));
            parent.events().tell(new TenantServerProtocol.Refused(state.record(), refusal.get()));
            return;
        }
        state.serve();
        setup.services()
                .emit(new SqlServerChange.TenantStarted(
                        state.tenant(), state.name(), setup.node()));
        repeat(TenantServerProtocol.Timer.REFRESH, PollPace.TICK);
        repeat(TenantServerProtocol.Timer.HEARTBEAT, HEARTBEAT_INTERVAL);
        repeat(TenantServerProtocol.Timer.UPGRADE, UPGRADE_INTERVAL);
        beginIntervals();
        ActorRef<TenantServerProtocol.Command> self = getContext().getSelf();
        for (Setting<Duration> interval : List.of(StatisticsFlush.INTERVAL, KeepAlive.INTERVAL)) {
            state.live()
                    .onChange(
                            interval, any -> self.tell(TenantServerProtocol.News.INTERVAL_CHANGED));
        }
        instance.signOn().then(answered -> readIf(reads.onChange())).detach();
        instance.gossip(false);
        rpc.bind(arrival -> self.tell(new TenantServerProtocol.Called(arrival)));
        parent.events()
                .tell(new TenantServerProtocol.Serving(
                        state.record(),
                        getContext()
                                .messageAdapter(
                                        ConnectProtocol.ToServer.class,
                                        TenantServerProtocol.Connect::new)));
    }

    /** Anew when one is set: the old one may be ten minutes. */
    private Behavior<TenantServerProtocol.Command> beginIntervals() {
        if (!state.isLeaving()) {
            timers.startSingleTimer(TenantServerProtocol.Timer.STATISTICS, statistics.untilNext());
            timers.startSingleTimer(
                    TenantServerProtocol.Timer.KEEP_ALIVE, sessions.keepAlive().interval());
        }
        return this;
    }

    private void repeat(TenantServerProtocol.Timer timer, Duration interval) {
        String name = state.name() + "." + timer;
        long firstNanos = setup.services().firstRoundNanos(name, interval.toNanos());
        timers.startTimerWithFixedDelay(timer, timer, Duration.ofNanos(firstNanos), interval);
    }

    private Behavior<TenantServerProtocol.Command> onOverridesChanged(
            TenantServerProtocol.OverridesChanged change) {
        state.overrides(change);
        return this;
    }

    private Behavior<TenantServerProtocol.Command> onKvAnswered(
            TenantServerProtocol.KvAnswered answered) {
        kv.onAnswer(answered.answer());
        return stoppedIfEnded();
    }

    private Behavior<TenantServerProtocol.Command> onCoordinatorAnswered(
            TenantServerProtocol.CoordinatorAnswered answered) {
        coordinator.onAnswer(answered.answer());
        return this;
    }

    private Behavior<TenantServerProtocol.Command> onWake(TenantServerProtocol.Wake wake) {
        sleeps.onWake(wake.id());
        return this;
    }

    private Behavior<TenantServerProtocol.Command> onJobStopped(
            TenantServerProtocol.JobStopped job) {
        pace.wake();
        jobs.onStopped(job.stopped());
        return this;
    }

    private Behavior<TenantServerProtocol.Command> onCalled(TenantServerProtocol.Called called) {
        rpc.onArrival(called.arrival());
        return this;
    }

    private Behavior<TenantServerProtocol.Command> onTimer(TenantServerProtocol.Timer timer) {
        switch (timer) {
            case REFRESH -> {
                if (sessions.count() > 0) {
                    pace.wake();
                }
                readIf(pace.tick() && reads.begin());
            }
            case RETRY -> readIf(reads.begin());
            case HEARTBEAT -> instance.heartbeat().detach();
            case UPGRADE -> instance.upgrade();
            case STATISTICS -> {
                statistics.run().detach();
                timers.startSingleTimer(timer, statistics.untilNext());
            }
            case KEEP_ALIVE -> {
                sessions.keepAlive().probe();
                timers.startSingleTimer(timer, sessions.keepAlive().interval());
            }
            case DRAIN -> {
                return advanceDrain();
            }
        }
        return this;
    }

    // ------------------------------------------------------------------ sessions

    private Behavior<TenantServerProtocol.Command> onConnect(TenantServerProtocol.Connect command) {
        pace.wake();
        sessions.take(command.request());
        return this;
    }

    private Behavior<TenantServerProtocol.Command> onSessionEnded(
            TenantServerProtocol.SessionEnded ended) {
        sessions.ended(ended.id());
        return advanceIfDraining();
    }

    private Behavior<TenantServerProtocol.Command> onAskSessions(
            TenantServerProtocol.AskSessions ask) {
        ask.replyTo()
                .tell(new TenantServerProtocol.Sessions(ask.id(), sessions.answer(ask.request())));
        return this;
    }

    private Behavior<TenantServerProtocol.Command> onProbe(TenantServerProtocol.Probe probe) {
        ProbeHandler.run(probe, state, kv, drainer.refusesConnections());
        return this;
    }

    private Behavior<TenantServerProtocol.Command> advanceIfDraining() {
        return drainer.isDraining() && !state.isLeaving() ? advanceDrain() : this;
    }

    // ------------------------------------------------------------------ drain

    private Behavior<TenantServerProtocol.Command> onDrain() {
        if (drainer.isDraining()) {
            return this;
        }
        drainer.begin();
        return advanceDrain();
    }

    private Behavior<TenantServerProtocol.Command> advanceDrain() {
        return drainer.advance() ? finish() : this;
    }

    /** The drainer's hands. */
    private final class DrainHands implements ServerDrainer.Hands {
        @Override
        public int sessions() {
            return sessions.count();
        }

        @Override
        public int flows() {
            return registry.running();
        }

        @Override
        public void tellSessions(SessionProtocol.Command command) {
            sessions.tellAll(command);
        }

        @Override
        public void lookAgain(Duration delay) {
            timers.startSingleTimer(TenantServerProtocol.Timer.DRAIN, delay);
        }

        @Override
        public void report(ServerDrain.Phase phase, int left) {
            parent.events().tell(new TenantServerProtocol.Draining(state.record(), phase, left));
        }
    }

    /**
     * Nothing is left: writes its statistics, takes the instance's row back, and stops once that is
     * answered. Until then others know the instance, which refuses their flows. Source: CockroachDB
     * {@code drainServer.drainClients}.
     */
    private Behavior<TenantServerProtocol.Command> finish() {
        timers.cancelAll();
        repeat(TenantServerProtocol.Timer.HEARTBEAT, HEARTBEAT_INTERVAL);
        state.leave();
        jobs.close();
        rpc.close();
        flowServer.tell(FlowServer.Refuse.INSTANCE);
        setup.services()
                .emit(new SqlServerChange.TenantStopped(
                        state.tenant(), state.name(), setup.node()));
        statistics
                .run()
                .andThen(() -> {
                    timers.cancelAll();
                    // While a commit may be on its way the row stays, so that schema changes wait.
                    return parent.commits().areOver() ? instance.signOff() : instance.heartbeat();
                })
                .onComplete(_ -> {
                    sessions.reset();
                    state.end();
                });
        // One that has never signed on has nothing to write, and no answer would come.
        return stoppedIfEnded();
    }

    private Behavior<TenantServerProtocol.Command> stoppedIfEnded() {
        return state.isEnded() ? Behaviors.stopped() : this;
    }

    private Behavior<TenantServerProtocol.Command> onCrash(TenantServerProtocol.Crash crash) {
        crash.failing().run();
        setup.services()
                .emit(new SqlServerChange.TenantCrashed(
                        state.tenant(), state.name(), setup.node()));
        sessions.reset();
        rpc.close();
        throw new TenantFailure("the SQL server of " + state.name() + " was made to fail");
    }

    /** The modelled failure of a tenant server; its parent restarts it. */
    static final class TenantFailure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TenantFailure(String message) {
            super(message, null, false, false);
        }
    }
}
