package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.config.NodeView;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kv.route.KvClient;
import io.biplane.kv.route.KvClientSetup;
import io.biplane.kvserver.liveness.NodeLiveness;
import io.biplane.kvserver.node.KvNode;
import io.biplane.kvserver.node.KvNodeConfig;
import io.biplane.kvserver.node.KvNodeRefs;
import io.biplane.kvserver.store.Store;
import io.biplane.kvserver.wall.TenantAuthorizer;
import io.biplane.node.change.NodeChange;
import io.biplane.node.change.VersionStored;
import io.biplane.node.drain.DrainOptions;
import io.biplane.node.files.FileService;
import io.biplane.node.health.HealthActor;
import io.biplane.node.join.ClusterSeat;
import io.biplane.node.join.JoinServer;
import io.biplane.node.join.NodeRecords;
import io.biplane.node.router.ConnectionRouter;
import io.biplane.node.status.NodeTable;
import io.biplane.node.status.StatusService;
import io.biplane.recovery.backup.BackupJob;
import io.biplane.recovery.backup.BackupService;
import io.biplane.recovery.changefeed.AggregatorService;
import io.biplane.recovery.changefeed.ChangefeedJob;
import io.biplane.recovery.processor.ProcessorService;
import io.biplane.recovery.producer.ProducerJob;
import io.biplane.recovery.producer.ProducerService;
import io.biplane.recovery.reader.ReaderJob;
import io.biplane.recovery.restore.RestoreJob;
import io.biplane.recovery.restore.RestoreService;
import io.biplane.recovery.standby.IngestionJob;
import io.biplane.recovery.statement.RecoveryStatements;
import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.settings.version.VersionRules;
import io.biplane.sqlserver.backfill.BackfillService;
import io.biplane.sqlserver.backfill.DistributedPass;
import io.biplane.sqlserver.connect.ConnectProtocol;
import io.biplane.sqlserver.connect.RoutingTable;
import io.biplane.sqlserver.context.CoordinatorClient;
import io.biplane.sqlserver.cost.SqlCostModel;
import io.biplane.sqlserver.job.GcJob;
import io.biplane.sqlserver.job.MigrationJob;
import io.biplane.sqlserver.job.RowTtlJob;
import io.biplane.sqlserver.job.SchemaChangeJob;
import io.biplane.sqlserver.port.PortProtocol;
import io.biplane.sqlserver.port.PostgresPort;
import io.biplane.sqlserver.system.ControlState;
import io.biplane.sqlserver.tenant.TenantServerSetup;
import io.biplane.sqlserver.tenant.VirtualClusters;
import io.biplane.sqlserver.transaction.CatalogRows;
import io.biplane.sqlserver.transaction.DescriptorLeases;
import io.biplane.sqlserver.transaction.KvPort;
import io.biplane.sqlserver.zone.ZoneDefaults;
import io.biplane.storage.engine.ChronicleEngine;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.engine.HeapEngine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The actors of one node's process, and what the guardian does with them. Mutable: how far the
 * process has come.
 */
final class NodeParts {
    /** How long a client waits for the default virtual cluster to be served. */
    private static final Setting<Duration> MUX_WAIT = Setting.duration(
            "server.controller.mux_virtual_cluster_wait.timeout", SettingScope.SYSTEM_ONLY);

    private final NodeBoot boot;
    private final HostServices services;
    private final NodeMetadata memory;
    private final ClusterSeat seat;
    private final ClockWatch clock;
    private final ActorContext<SystemClusterSupervisor.Command> context;
    private final KvNodeRefs kv;
    private final NodeView<RoutingTable> routes = new NodeView<>(RoutingTable.EMPTY);
    private final ProcessIds ids;
    private final ActorRef<VirtualClusters.Command> virtualClusters;
    private final ActorRef<ConnectProtocol.Command> gateway;
    /** Until clients may come. */
    private boolean isStarting = true;
    /** How many statements operators have made here; names the actors that carry them out. */
    private long statements;
    /** Whether this process has read the control state once. */
    private boolean isControlKnown;

    private NodeParts(
            NodeBoot boot,
            HostServices services,
            NodeMetadata memory,
            ClockWatch clock,
            ActorContext<SystemClusterSupervisor.Command> context) {
        this.boot = boot;
        this.services = services;
        this.memory = memory;
        this.clock = clock;
        this.context = context;
        this.ids = clock.nodes().process();
        this.seat = memory.seat().orElseThrow();
        signOn();
        this.kv = KvNode.spawn(
                context, kvConfig(), services, clock.settings(), clock.clock(), clock.nodes());
        tellKv(memory.control());
        ActorRef<ControlWatch.Command> watch = context.spawn(
                ControlWatch.create(
                        systemPort(),
                        context.messageAdapter(
                                ControlState.class, SystemClusterSupervisor.ControlRead::new),
                        new SpanConfigPoll(
                                boot.kv().settings().defaultSpanConfig(),
                                kv.views().spanConfigs())),
                "control-watch");
        ActorRef<ControlPlaneCoordinator.Command> coordinator = context.spawn(
                ControlPlaneCoordinator.create(coordinatorSetup(watch)), "control-coordinator");
        this.virtualClusters = context.spawn(
                VirtualClusters.create(
                        serverSetup(coordinator),
                        routes,
                        memory.control(),
                        context.messageAdapter(
                                VirtualClusters.Report.class,
                                SystemClusterSupervisor.Servers::new)),
                "virtual-clusters");
        coordinator.tell(new ControlPlaneCoordinator.Attach(virtualClusters));
        this.gateway = context.spawn(
                ConnectionRouter.create(new ConnectionRouter.Setup(
                        routes, this::defaultWait, SqlCostModel.defaults(), services)),
                "gateway");
        context.spawn(
                JoinServer.create(
                        systemPort(), services, kv.views().version()::current, this::seatFor),
                "join");
        context.spawn(NodeRecords.create(systemPort(), clock.nodes()), "node-records");
        context.spawn(HealthActor.create(services, this::unready), "health");
        ActorRef<SystemClusterSupervisor.Command> guardian = context.getSelf();
        context.spawn(
                DiskStallDetector.create(
                        services,
                        clock.settings(),
                        why -> guardian.tell(new SystemClusterSupervisor.DiskStalled(why))),
                "disk-stall-detector");
        services.transport()
                .bind(
                        PortProtocol.SERVICE,
                        context.messageAdapter(
                                PortProtocol.Command.class, NodeCommand.ForPort::new));
    }

    /**
     * Says where this process is. What it says of itself outdates all that was known of the node.
     */
    private void signOn() {
        AddressBook nodes = clock.nodes();
        String address = services.hostName();
        nodes.descriptor(seat.node())
                .map(NodeDescriptor::address)
                .filter(before -> !before.equals(address))
                .ifPresent(before -> services.emit(new NodeChange.NodeMoved(seat.node(), before)));
        // The clock of a process before, of this node or at this address, may have been ahead.
        long startedAtNanos = nodes.descriptors().stream()
                .filter(known ->
                        known.id().equals(seat.node()) || known.address().equals(address))
                .mapToLong(known -> known.startedAtNanos() + 1)
                .reduce(clock.clock().now().wallNanos(), Math::max);
        nodes.add(new NodeDescriptor(
                seat.node(), address, boot.locality(), boot.binary(), startedAtNanos));
        rememberNodes();
        nodes.onNews(news -> context.getSelf().tell(SystemClusterSupervisor.NodesChanged.INSTANCE));
        nodes.onLeaving(
                () -> context.getSelf().tell(SystemClusterSupervisor.NodesChanged.INSTANCE));
    }

    /** What a node that joins now has to know. */
    private ClusterSeat seatFor(NodeId node) {
        return new ClusterSeat(
                seat.cluster(),
                node,
                kv.views().version().current(),
                seat.meta(),
                clock.nodes().descriptors());
    }

    /** Spawns everything as children of the guardian. */
    static NodeParts assemble(
            NodeBoot boot,
            HostServices services,
            NodeMetadata memory,
            ClockWatch clock,
            ActorContext<SystemClusterSupervisor.Command> context) {
        return new NodeParts(boot, services, memory, clock, context);
    }

    private Engine openEngine(Disk disk) {
        long cacheBytes = boot.kv().cacheBytes();
        return boot.kv().engine() == EngineKind.HEAP
                ? HeapEngine.open(disk, cacheBytes)
                : ChronicleEngine.open(disk, cacheBytes);
    }

    private KvNodeConfig kvConfig() {
        return new KvNodeConfig(
                ids,
                new KvNodeConfig.Cluster(seat.nodes(), boot.plan(), seat.meta(), boot.join()),
                boot.kv().settings(),
                memory.version(),
                this::openEngine,
                boot.kv().observer());
    }

    private long maxOffsetNanos() {
        return config().maxOffsetNanos();
    }

    private KvConfig config() {
        return boot.kv().settings().config();
    }

    private KvPort.Setup systemPort() {
        return new KvPort.Setup(
                TenantId.SYSTEM,
                0,
                kv.systemClient(),
                kv.views().clock(),
                maxOffsetNanos(),
                ids,
                DescriptorLeases.NONE,
                clock.settings()::current,
                new CatalogRows(TenantKeys.prefix(TenantId.SYSTEM)));
    }

    private ControlPlaneCoordinator.Setup coordinatorSetup(ActorRef<ControlWatch.Command> watch) {
        return new ControlPlaneCoordinator.Setup(
                clock.nodes(),
                boot.binary(),
                this::isLive,
                watch,
                this::raise,
                clock.clock(),
                config().routing().dialTimeoutNanos(),
                services);
    }

    private TenantServerSetup serverSetup(ActorRef<ControlPlaneCoordinator.Command> coordinator) {
        ActorRef<FileService.Command> files = context.messageAdapter(
                FileService.Command.class, SystemClusterSupervisor.ForFiles::new);
        services.transport().bind(FileService.SERVICE, files);
        ActorRef<StatusService.Command> status = context.messageAdapter(
                StatusService.Command.class, SystemClusterSupervisor.ForStatus::new);
        services.transport().bind(StatusService.SERVICE, status);
        ActorRef<CoordinatorClient.Question> questions = context.spawn(
                QuestionForwarder.create(coordinator, files, status, services.transport()),
                "questions");
        return new TenantServerSetup(
                clock.nodes(),
                boot.binary(),
                boot.presets(),
                new TenantServerSetup.Storage(
                        this::client,
                        kv.views().clock(),
                        maxOffsetNanos(),
                        config().routing().sendTimeoutNanos(),
                        ids,
                        this::isLive),
                questions,
                RecoveryStatements::new,
                new ZoneDefaults(
                        boot.kv().settings().defaultSpanConfig(),
                        boot.kv().settings().config().replication().rangeMaxBytesMin(),
                        boot.isVirtualized()),
                new TenantServerSetup.Limits(
                        boot.policy(),
                        (tenant, capability) -> TenantAuthorizer.refusal(
                                tenant, capability, kv.tenants().current()),
                        tenant -> kv.views()
                                .spanConfigs()
                                .current()
                                .map(configs -> configs.coalesces(tenant))
                                .orElse(true)),
                new TenantServerSetup.Rpc(
                        seat.cluster(),
                        boot.remoteAccess(),
                        List.of(
                                new ProducerService(),
                                new ProcessorService(),
                                new BackupService(),
                                new AggregatorService(),
                                new RestoreService(),
                                new BackfillService(SqlCostModel.defaults().rowNanos()))),
                SqlCostModel.defaults(),
                services,
                List.of(
                        new BackupJob(),
                        new ChangefeedJob(),
                        new RestoreJob(),
                        new ReaderJob(),
                        new GcJob(),
                        new SchemaChangeJob(
                                SqlCostModel.defaults().rowNanos(), DistributedPass::run),
                        new RowTtlJob(SqlCostModel.defaults().rowNanos()),
                        new MigrationJob(),
                        new ProducerJob(),
                        new IngestionJob()));
    }

    /** A tenant server's way to the ranges: through the wall, in its own name only. */
    private akka.actor.typed.Behavior<KvClient.Command> client(TenantId tenant, LiveSettings own) {
        KvClientSetup setup = new KvClientSetup(
                clock.nodes(),
                tenant,
                tenant.toString(),
                seat.meta(),
                new KvClientSetup.Pace(boot.kv().settings().config(), clock.settings(), own),
                KvClientSetup.selfFirst(seat.node()));
        return KvClient.create(setup, kv.kvServer().narrow(), kv.views().clock(), services);
    }

    private boolean isLive(NodeId node) {
        return kv.views().liveness().current().isLive(node, kv.views().clock().peek());
    }

    /** Has the node work by a version once it is durable. */
    private void raise(ClusterVersion to, Runnable durable) {
        services.measured(new VersionStored(to));
        memory.raise(to, outcome -> {
            if (outcome == Disk.SyncOutcome.SYNCED) {
                if (!kv.views().version().current().isAtLeast(to)) {
                    kv.views().version().set(to);
                }
                durable.run();
            } else {
                SystemClusterSupervisor.endOverDisk(
                        services, "the cluster version cannot be written");
            }
        });
    }

    /** Why a new connection should not come here; empty when it may. */
    private String unready(String virtualCluster) {
        RoutingTable table = routes.current();
        // Each SQL server answers for itself: the system's is ready while the others drain.
        if (table.isDraining(virtualCluster)) {
            return "node is shutting down";
        }
        if (isStarting) {
            return "node is not ready";
        }
        if (!kv.views().liveness().current().isLive(seat.node(), clock.clock().peek())) {
            return "node is not healthy";
        }
        return table.serves(virtualCluster) ? "" : "service unavailable for target tenant";
    }

    private Duration defaultWait() {
        return clock.settings().value(MUX_WAIT);
    }

    // ------------------------------------------------------------------ what the guardian asks

    /** Works by a fresh copy of the system's rows; a text is why this binary may not go on. */
    Optional<String> onControlRead(ControlState state) {
        Optional<String> refusal = VersionRules.refusalToJoin(boot.binary(), state.version());
        if (refusal.isPresent()) {
            return refusal;
        }
        if (!memory.version().isAtLeast(state.version())) {
            raise(state.version(), () -> {});
        }
        boolean isNews = !state.equals(memory.control());
        if (isNews) {
            memory.remember(state);
            tellKv(state);
        }
        if (isNews || !isControlKnown) {
            isControlKnown = true;
            virtualClusters.tell(new VirtualClusters.Control(state));
        }
        return Optional.empty();
    }

    /**
     * What the key-value layer works by: who may reach it, and the settings that change its pace.
     */
    private void tellKv(ControlState state) {
        kv.tenants().set(state.directory(boot.policy()));
        clock.settings().set(state.systemSettings());
    }

    /** Others have told who is where, or who has left. */
    void rememberNodes() {
        memory.remember(clock.nodes().descriptors());
        memory.rememberLeft(clock.nodes().left());
    }

    void markRunning() {
        isStarting = false;
        services.emit(new NodeChange.NodeBooted(boot.binary()));
    }

    /** Clients may come to the servers that there are, though the start is not over. */
    void markServing() {
        isStarting = false;
    }

    SettingsSnapshot systemSettings() {
        return memory.control().systemSettings();
    }

    HostServices services() {
        return services;
    }

    NodeId node() {
        return seat.node();
    }

    ActorRef<VirtualClusters.Command> virtualClusters() {
        return virtualClusters;
    }

    ActorRef<Store.Command> store() {
        return kv.store();
    }

    ActorRef<NodeLiveness.Command> liveness() {
        return kv.liveness();
    }

    void setMembership(NodeCommand.SetMembership request) {
        statements++;
        ActorRef<NodeLiveness.Stored> stored = context.spawn(
                Behaviors.receiveMessage(done -> {
                    request.stored().run();
                    return Behaviors.stopped();
                }),
                "membership-" + statements);
        kv.liveness()
                .tell(new NodeLiveness.SetMembership(request.node(), request.membership(), stored));
    }

    void administerRanges(NodeCommand.AdministerRanges request) {
        statements++;
        context.spawn(
                RangeAdmin.create(systemPort(), clock.nodes(), request),
                "range-admin-" + statements);
    }

    /** Starts the port with the first message: most simulated nodes have none. */
    void tellPort(PortProtocol.Command message) {
        context.getChild(PortProtocol.SERVICE)
                .map(ActorRef::<PortProtocol.Command>unsafeUpcast)
                .orElseGet(() -> context.spawn(
                        PostgresPort.create(new PostgresPort.Setup(
                                gateway, clock.nodes(), SqlCostModel.defaults(), services)),
                        PortProtocol.SERVICE))
                .tell(message);
    }

    /** Starts the file service with the first message. */
    void tellFiles(FileService.Command message) {
        context.getChild(FileService.SERVICE)
                .map(ActorRef::<FileService.Command>unsafeUpcast)
                .orElseGet(() -> context.spawn(
                        FileService.create(clock.nodes(), services, boot.files()),
                        FileService.SERVICE))
                .tell(message);
    }

    /** Starts the status service with the first message. */
    void tellStatus(StatusService.Command message) {
        context.getChild(StatusService.SERVICE)
                .map(ActorRef::<StatusService.Command>unsafeUpcast)
                .orElseGet(() ->
                        context.spawn(StatusService.create(statusSetup()), StatusService.SERVICE))
                .tell(message);
    }

    private StatusService.Setup statusSetup() {
        ActorRef<SystemClusterSupervisor.Command> guardian = context.getSelf();
        return new StatusService.Setup(
                clock.nodes(),
                new NodeTable(
                        clock.nodes(), kv.views(), config().liveness().expirationNanos(), services),
                kv,
                virtualClusters,
                listener -> guardian.tell(new NodeCommand.Drain(DrainOptions.DEFAULT, listener)));
    }

    void runSql(NodeCommand.RunSql request) {
        logIn(request.virtualCluster(), AdminStatement.batch(request));
    }

    void openSession(NodeCommand.OpenSession request) {
        logIn(request.virtualCluster(), new OpenAdminSession(request.opened()));
    }

    private void logIn(String virtualCluster, AdminStatement.Client client) {
        statements++;
        String name = "admin-" + statements;
        context.spawn(
                AdminStatement.create(
                        virtualCluster,
                        client,
                        name,
                        gateway,
                        () -> routes.current().route(virtualCluster)),
                name);
    }
}
