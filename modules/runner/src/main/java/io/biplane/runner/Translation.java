package io.biplane.runner;

import io.biplane.base.id.NodeId;
import io.biplane.base.key.Int8Span;
import io.biplane.node.supervisor.EngineKind;
import io.biplane.runner.own.OwnClass;
import io.biplane.runner.sql.SqlWorkload;
import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.NodeSpec;
import io.biplane.scenario.model.PreloadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.SettingSpec;
import io.biplane.scenario.model.StorageSpec;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.ClientFault;
import io.biplane.scenario.timeline.CommitFault;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.LinkNoise;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.MarkVerb;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ObjectStoreOutage;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.StreamVerb;
import io.biplane.scenario.timeline.Verb;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.settings.registry.SettingAssignment;
import io.biplane.settings.registry.SettingNames;
import io.biplane.sqlserver.context.TenantPolicy;
import io.biplane.testbed.client.LoadConfig;
import io.biplane.testbed.client.Schedule;
import io.biplane.testbed.client.Selection;
import io.biplane.testbed.cluster.ClusterConfig;
import io.biplane.testbed.cluster.NodeConfig;
import io.biplane.testbed.cluster.NodeVolume;
import io.biplane.testbed.cluster.RangePin;
import io.biplane.testbed.cluster.VirtualClusterConfig;
import io.biplane.testbed.fault.Impairment;
import io.biplane.testbed.fault.Noise;
import io.biplane.testbed.result.FaultWindow.Action;
import io.biplane.testbed.result.FaultWindow.ClockError;
import io.biplane.testbed.result.FaultWindow.Subject;
import io.biplane.testbed.workload.AppendWorkload;
import io.biplane.testbed.workload.BankWorkload;
import io.biplane.testbed.workload.KvWorkload;
import io.biplane.testbed.workload.RecordsWorkload;
import io.biplane.testbed.workload.Workload;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the language's model means to the test bed: clusters and loads. */
public final class Translation {
    /**
     * What a usual request takes of a link and a processor, and a lost packet of TCP. Our choice.
     */
    private static final int REQUEST_BYTES = 500;

    private static final long REQUEST_NANOS = 200_000L;
    private static final long RESEND_NANOS = 200_000_000L;

    /**
     * An account's initial balance as a multiple of the largest transfer. Our choice: balances stay
     * positive for a long time.
     */
    private static final long BALANCE_IN_TRANSFERS = 200;
    /** Share of audits in bank. Source: our choice, an audit reads every row. */
    private static final int BANK_READ_PERCENT = 10;

    private Translation() {}

    /** A load as its clients take it. */
    public static LoadConfig load(LoadSpec load) {
        Arrivals arrivals = load.arrivals();
        return new LoadConfig(
                load.name(),
                load.virtualCluster(),
                load.regions(),
                workload(load),
                load.clients(),
                new Schedule(
                        arrivals.model() == Arrivals.Model.CLOSED,
                        arrivals.ratePerSecond(),
                        arrivals.fromNanos(),
                        arrivals.untilNanos(),
                        arrivals.rampNanos(),
                        selection(arrivals),
                        load.workload().isOwn()),
                load.timeoutNanos(),
                load.lifetime()
                        .map(age -> new LoadConfig.Lifetime(age.maxNanos(), age.jitterNanos())));
    }

    /** For people clients and operations count from 1. */
    private static Selection selection(Arrivals arrivals) {
        return new Selection(arrivals.only().stream()
                .map(some ->
                        new Selection.Stretch(some.client() - 1, some.first() - 1, some.last() - 1))
                .toList());
    }

    /** What a verb does, as results tell it. */
    static Action action(Verb verb) {
        VerbFacts facts = verb.facts();
        return new Action(
                facts.word(),
                facts.fault(),
                facts.heals(),
                subject(verb),
                delayNanos(verb),
                clockError(verb),
                verb instanceof MachineFault.DamageDisk damage
                        ? Optional.of(volume(damage).store())
                        : Optional.empty(),
                !verb.has(VerbFacts.Trait.ENDS_NO_SERVER),
                !verb.has(VerbFacts.Trait.KEEPS_PROCESS));
    }

    static Impairment impairment(NetworkFault.SlowNetwork slow) {
        LinkNoise noise = slow.noise();
        return new Impairment(
                slow.extra(),
                slow.lossFraction(),
                slow.burstNanos(),
                slow.bytesPerSecond(),
                new Noise(
                        noise.reorderFraction(),
                        noise.reorderBy(),
                        noise.duplicateFraction(),
                        noise.corruptFraction(),
                        noise.undetectedFraction()));
    }

    static NodeVolume volume(MachineFault.DamageDisk verb) {
        return switch (verb.store()) {
            case RECORDS -> NodeVolume.RECORDS;
            case LOG -> NodeVolume.LOG;
            case SNAPSHOTS -> NodeVolume.SNAPSHOTS;
            case ROWS -> NodeVolume.ROWS;
        };
    }

    private static ClockError clockError(Verb verb) {
        return verb instanceof MachineFault.OfClock fault
                ? new ClockError(fault.byNanos(), fault.driftPpm())
                : ClockError.NONE;
    }

    /** Good enough to tell a grave fault from a slight one, and no more. */
    private static long delayNanos(Verb verb) {
        return switch (verb) {
            case NetworkFault.SlowNetwork slow -> linkDelayNanos(slow);
            case MachineFault.SlowDisk slow -> slow.sync().meanNanos();
            case MachineFault.SlowCpu slow -> (long) (slow.factor() * REQUEST_NANOS);
            case MachineFault.HeapPressure pressure -> pressure.pause().meanNanos();
            case MachineFault.LoseCores _ -> REQUEST_NANOS;
            case MachineFault.TornTail _, MachineFault.LostSync _, MachineFault.DamageDisk _ -> 0;
            case MachineFault.OfClock _, InstanceFault _, ObjectStoreOutage _ -> 0;
            case MachineFault.DiskStall _, MachineFault.DiskFull _, MachineFault.SyncError _ ->
                Action.STOPS;
            case MachineFault.Pause _, MachineFault.StallActor _, NetworkFault _, ProcessVerb _ ->
                Action.STOPS;
            case ClientFault _,
                    CommitFault _,
                    ApplicationFault _,
                    AdminVerb _,
                    StreamVerb _,
                    Remedy _,
                    MarkVerb _ -> Action.STOPS;
        };
    }

    private static long linkDelayNanos(NetworkFault.SlowNetwork slow) {
        double sendNanos =
                slow.bytesPerSecond() == 0 ? 0 : REQUEST_BYTES * 1e9 / slow.bytesPerSecond();
        double lateNanos =
                slow.noise().reorderFraction() * slow.noise().reorderBy().meanNanos();
        double copyNanos = slow.noise().duplicateFraction() * sendNanos;
        double addedNanos =
                slow.spoiledFraction() * RESEND_NANOS + sendNanos + lateNanos + copyNanos;
        return slow.spoiledFraction() >= 1
                ? Action.STOPS
                : slow.extra().meanNanos() + (long) addedNanos;
    }

    private static Subject subject(Verb verb) {
        return switch (verb) {
            case InstanceFault fault ->
                switch (fault.kind()) {
                    case KILL, POWER_OFF, RESTART -> Subject.NODE;
                    case PAUSE -> Subject.PROCESSOR;
                    case ISOLATE -> Subject.LINK;
                    case SLOW_NETWORK -> Subject.LATENCY;
                    case CLOCK_JUMP, CLOCK_SKEW -> Subject.CLOCK;
                };
            case MachineFault.OfClock _ -> Subject.CLOCK;
            case MachineFault.StallActor _ -> Subject.ACTOR;
            case MachineFault.OfProcessor _, ClientFault.PauseClients _ -> Subject.PROCESSOR;
            case MachineFault.OfDisk _ -> Subject.DISK;
            case NetworkFault.SlowNetwork slow when slow.spoiledFraction() == 0 -> Subject.LATENCY;
            case NetworkFault _, CommitFault _ -> Subject.LINK;
            case AdminVerb.HandOver _, AdminVerb.Split _ -> Subject.RANGE;
            case AdminVerb.Sql _, AdminVerb.Backup _, AdminVerb.Restore _, StreamVerb _ ->
                Subject.VIRTUAL_CLUSTER;
            case AdminVerb.Finalize _, AdminVerb.SetSetting _, AdminVerb.Decommission _ ->
                Subject.NODE;
            case ClientFault.ConnectionStorm _, ApplicationFault _, ObjectStoreOutage _ ->
                Subject.NODE;
            case ProcessVerb _, Remedy _, MarkVerb _ -> Subject.NODE;
        };
    }

    /** The workload a load asks for, on a table that is called as the load. */
    private static Workload workload(LoadSpec load) {
        String table = load.name();
        return switch (load.workload()) {
            case WorkloadSpec.Kv kv ->
                new KvWorkload(
                        table,
                        new KvWorkload.Options(
                                kv.keys(),
                                kv.queries().readPercent(),
                                kv.queries().spanPercent(),
                                kv.queries().statements(),
                                kv.valueBytes(),
                                kv.isDeclared()));
            case WorkloadSpec.Bank bank ->
                new BankWorkload(
                        table,
                        new BankWorkload.Options(
                                bank.accounts(),
                                BALANCE_IN_TRANSFERS * bank.transferMax(),
                                bank.transferMax(),
                                BANK_READ_PERCENT));
            case WorkloadSpec.Records records ->
                new RecordsWorkload(
                        table,
                        new RecordsWorkload.Options(
                                records.rows(),
                                records.readPercent(),
                                records.schemaChangePercent(),
                                records.hasIndex()));
            case WorkloadSpec.Append append ->
                new AppendWorkload(
                        table,
                        new AppendWorkload.Options(
                                append.lists(),
                                append.txnLengthMax(),
                                append.think(),
                                append.writesMax(),
                                load.clients(),
                                load.arrivals().model() == Arrivals.Model.CLOSED));
            case WorkloadSpec.Sql sql -> new SqlWorkload(sql, load::regionOf);
            case WorkloadSpec.Own own -> OwnClass.workloadOf(own.className());
        };
    }

    /**
     * Loads as their tables have to be made, so that ids are as the layout expects even where all
     * lie in one virtual cluster: virtual cluster by virtual cluster and in each in file order,
     * those of the system last.
     */
    static List<LoadSpec> inOrderOfTables(Scenario scenario) {
        List<String> order = scenario.clusters().stream()
                .flatMap(cluster -> cluster.virtualClusters().stream()
                        .map(VirtualClusterSpec::name)
                        .map(name -> scenario.fullName(cluster, name)))
                .toList();
        return scenario.loads().stream()
                // A workload of the user's may make any number of tables.
                .sorted(Comparator.comparing(load -> load.workload().isOwn()))
                .sorted(Comparator.comparingInt(load -> {
                    int index = order.indexOf(load.virtualCluster());
                    return index < 0 ? order.size() : index;
                }))
                .toList();
    }

    /** A machine of a cluster. */
    static NodeConfig node(ClusterSpec cluster, NodeSpec node) {
        return NodeConfig.of(node.number())
                .at(node.region(), node.zone())
                .withCores(cluster.cores());
    }

    /**
     * The clusters of a scenario; only of several each has a name. Spare machines are added later.
     */
    static List<ClusterConfig> clusters(Scenario scenario) {
        return scenario.clusters().size() == 1
                ? List.of(cluster(scenario, scenario.clusters().get(0)))
                : scenario.clusters().stream()
                        .map(spec -> cluster(scenario, spec).named(spec.name()))
                        .toList();
    }

    private static ClusterConfig cluster(Scenario scenario, ClusterSpec spec) {
        List<NodeConfig> nodes = new ArrayList<>();
        for (NodeSpec node : spec.founders()) {
            nodes.add(node(spec, node));
        }
        List<VirtualClusterConfig> virtualClusters = new ArrayList<>();
        for (VirtualClusterSpec virtualCluster : spec.virtualClusters()) {
            virtualClusters.add(new VirtualClusterConfig(
                    virtualCluster.name(),
                    tables(scenario, spec, virtualCluster.name()),
                    hasOnlyOwnTables(scenario, scenario.fullName(spec, virtualCluster.name()))
                            ? 1
                            : virtualCluster.ranges(),
                    splitSpans(scenario, scenario.fullName(spec, virtualCluster.name())),
                    Optional.of(virtualCluster.version()),
                    assignments(virtualCluster.settings()),
                    virtualCluster
                            .preload()
                            .filter(data -> data.tables().isEmpty())
                            .map(PreloadSpec::ranges)
                            .orElse(0)));
        }
        EngineKind engine = spec.storage().engine() == StorageSpec.Engine.HEAP
                ? EngineKind.HEAP
                : EngineKind.CHRONICLE;
        return new ClusterConfig(
                nodes,
                spec.version(),
                spec.virtualized(),
                virtualClusters,
                systemSettings(scenario, spec),
                new ClusterConfig.Storage(
                        spec.storage().replicationFactor(),
                        engine,
                        spec.storage().cacheBytes(),
                        scenario.environment().timings(),
                        pins(scenario, spec),
                        scenario.environment().processes().start()),
                new TenantPolicy(spec.enforcesCapabilities(), spec.isLimitedToOne()));
    }

    /** The file's own settings come last, so that they win. */
    private static List<SettingAssignment> systemSettings(Scenario scenario, ClusterSpec spec) {
        List<SettingAssignment> settings = new ArrayList<>();
        if (scenario.streams().stream().anyMatch(stream -> stream.touches(spec.name()))) {
            settings.add(new SettingAssignment(SettingNames.RANGEFEED, "true"));
        }
        settings.addAll(assignments(spec.settings()));
        return settings;
    }

    /** One at least, unless its id would be the next load's: nobody makes it. */
    private static int tables(Scenario scenario, ClusterSpec spec, String virtualCluster) {
        int loads = tablesOf(scenario, scenario.fullName(spec, virtualCluster)).size();
        return spec.virtualized() || scenario.loads().stream().noneMatch(Translation::hasTable)
                ? Math.max(1, loads)
                : loads;
    }

    private static List<Int8Span> splitSpans(Scenario scenario, String virtualCluster) {
        return loadsOf(scenario, virtualCluster)
                .map(load -> load.workload().splitSpan())
                .toList();
    }

    /** Those of whole tables first: one range's own nodes go before its table's. */
    private static List<RangePin> pins(Scenario scenario, ClusterSpec spec) {
        return spec.storage().pins().stream()
                .sorted(Comparator.comparing(pin -> !pin.isWholeTable()))
                .map(pin -> new RangePin(
                        which(scenario, spec, pin),
                        pin.nodes().stream()
                                .map(name -> spec.node(name).orElseThrow().number())
                                .map(NodeId::new)
                                .toList()))
                .toList();
    }

    private static RangePin.Which which(Scenario scenario, ClusterSpec spec, StorageSpec.Pin pin) {
        if (pin.range() instanceof RangeRef.OfTable table) {
            List<String> tables =
                    tablesOf(scenario, scenario.fullName(spec, table.virtualCluster()));
            return new RangePin.Table(
                    table.virtualCluster(),
                    tables.indexOf(table.table()),
                    pin.isWholeTable() ? 0 : table.index());
        }
        boolean isMeta = pin.range() instanceof RangeRef.OfSystem system
                && system.range() == RangeRef.SystemRange.META;
        return isMeta ? new RangePin.Meta() : new RangePin.Liveness();
    }

    /** In the order of their ids. Each load but one of scripts has a table, called as it is. */
    static List<String> tablesOf(Scenario scenario, String virtualCluster) {
        return loadsOf(scenario, virtualCluster).map(LoadSpec::name).toList();
    }

    private static Stream<LoadSpec> loadsOf(Scenario scenario, String virtualCluster) {
        return inOrderOfTables(scenario).stream()
                .filter(load -> hasTable(load) && load.virtualCluster().equals(virtualCluster));
    }

    private static boolean hasTable(LoadSpec load) {
        return !(load.workload() instanceof WorkloadSpec.Sql);
    }

    /**
     * Whether all tables of a virtual cluster come from {@code setup}, so that none is split in
     * advance.
     */
    static boolean hasOnlyOwnTables(Scenario scenario, String virtualCluster) {
        return loadsOf(scenario, virtualCluster).findAny().isEmpty()
                && scenario.setUp().stream()
                        .anyMatch(file -> file.virtualCluster().equals(virtualCluster));
    }

    private static List<SettingAssignment> assignments(List<SettingSpec> settings) {
        return settings.stream()
                .map(setting -> new SettingAssignment(setting.name(), setting.value()))
                .toList();
    }
}
