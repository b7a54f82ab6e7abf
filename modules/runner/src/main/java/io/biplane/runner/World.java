package io.biplane.runner;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Span;
import io.biplane.base.random.Decisions;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.disk.DeviceSpec;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.sim.SimulationBuilder;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.audit.Inventory;
import io.biplane.runner.budget.Convergence;
import io.biplane.runner.replication.Rehearsal;
import io.biplane.runner.sql.SqlInvariants;
import io.biplane.runner.sql.SqlSetUp;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.DiskSpec;
import io.biplane.scenario.model.Fork;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.NetworkSpec;
import io.biplane.scenario.model.NodeSpec;
import io.biplane.scenario.model.ObjectStoreSpec;
import io.biplane.scenario.model.ProcessSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.WorkloadSpec;
import io.biplane.scenario.timeline.Target;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.testbed.backup.JobWatch;
import io.biplane.testbed.backup.RestoreCheck;
import io.biplane.testbed.changefeed.FeedWatch;
import io.biplane.testbed.client.LoadBalancer;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.client.OperationListener;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.ZoneConformance;
import io.biplane.testbed.invariant.EffectiveSettings;
import io.biplane.testbed.invariant.TenantIsolation;
import io.biplane.testbed.observe.StagingWatch;
import io.biplane.testbed.wire.ClusterWire;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The simulated world of a scenario: the clusters' machines, their clocks, disks and links, and the
 * machines of loads.
 */
final class World {
    /** The cluster must be up within this. Our choice: boot takes a few virtual seconds. */
    static final long BOOT_PATIENCE_NANOS = 120_000_000_000L;
    /** Quiet time between set-up and zero, so that the load begins on a settled cluster. */
    private static final long SETTLE_NANOS = 2_000_000_000L;

    /** For a setting to reach every server. Our choice: servers look each second. */
    private static final int SETTINGS_PATIENCE_SECONDS = 30;

    /** For the set-up of a run that starts at midnight. Our choice: twice the usual time. */
    private static final long LEAD_NANOS = 10_000_000_000L;

    private static final long MINUTE_NANOS = 60_000_000_000L;
    private static final String ZERO_STREAM = "scenario.zero";

    private final Scenario scenario;
    private final long midnightNanos;
    private final Simulation simulation;
    private final Map<BuggifyPoint, Long> buggifiedBeforeFork = new EnumMap<>(BuggifyPoint.class);
    private final SimClusters clusters;
    /** By cluster. */
    private final Map<String, TenantIsolation> isolations = new TreeMap<>();

    private final EffectiveSettings settings = new EffectiveSettings();

    /** Clusters whose stored settings could not be read at the end. */
    private final TreeSet<String> withoutSettings = new TreeSet<>();

    /** By cluster. */
    private final Map<String, Convergence.Lag> lagging = new TreeMap<>();

    private final Map<String, Optional<ZoneConformance.Violation>> zoneViolations = new TreeMap<>();

    private final List<String> setUpRemarks = new ArrayList<>();
    private final Loads loads;
    private final JobWatch jobs;
    private final FeedWatch feeds;
    private final StagingWatch stagings;
    private final Rehearsal streams;
    private final SqlInvariants invariants;
    private final Inventory inventory;

    /** Present if the scenario asks for {@code restores_equal}. */
    private final Optional<RestoreCheck> restores;

    /**
     * What a world is made of.
     *
     * @param isWireChecked whether hosts get what is read from messages' bytes
     * @param startsAtMidnight see {@link io.biplane.runner.driven.Driver#startsAtMidnight}
     * @param epochNanos where wall clocks start, since 1970
     */
    record Plan(
            Scenario scenario, boolean isWireChecked, boolean startsAtMidnight, long epochNanos) {
        Plan(Scenario scenario, boolean isWireChecked, boolean startsAtMidnight) {
            this(scenario, isWireChecked, startsAtMidnight, SimulationBuilder.EPOCH_NANOS);
        }
    }

    /** @param made told of the simulation before anything is drawn */
    World(Plan plan, OperationListener listener, Consumer<Simulation> made) {
        this.scenario = plan.scenario();
        this.midnightNanos = plan.startsAtMidnight()
                ? LEAD_NANOS + phaseNanos(new SimRandom(seedOfPast(0), ZERO_STREAM))
                : 0;
        this.simulation = Simulation.builder()
                .seed(seedOfPast(0))
                .wallEpochNanos(plan.epochNanos() - midnightNanos)
                .exploreInterleavings(scenario.environment().exploresInterleavings())
                .stopOnBugs(true)
                .drawnPhases(!scenario.environment().lockstep())
                .codecs(ClusterWire.CODECS)
                .wireCheck(plan.isWireChecked())
                .buggify(scenario.environment().processes().buggify())
                .decisions(Decisions.overriding(scenario.environment().overrides()))
                .build();
        made.accept(simulation);
        NetworkSpec links = scenario.environment().network();
        simulation.network().withinZone(links.withinZone());
        simulation.network().betweenZones(links.betweenZones());
        simulation.network().betweenRegions(links.betweenRegions());
        links.regionPairs()
                .forEach(pair ->
                        simulation.network().regions(pair.one(), pair.other(), pair.latency()));
        simulation.network().retransmitAfter(links.rtoMinNanos());
        this.clusters = SimClusters.create(simulation, Translation.clusters(scenario));
        for (int i = 0; i < scenario.clusters().size(); i++) {
            ClusterSpec spec = scenario.clusters().get(i);
            addSpare(spec, clusters.all().get(i));
            clusters.all()
                    .get(i)
                    .machines()
                    .forEach(node -> node.host().cpu().background(spec.backgroundCpu()));
        }
        links.betweenClusters()
                .ifPresent(latency ->
                        simulation.network().betweenSites(clusters::areOfDifferentOnes, latency));
        clusters.all()
                .forEach(cluster -> isolations.put(cluster.name(), cluster.watchTenantIsolation()));
        clusters.all()
                .forEach(cluster -> cluster.versionOrder()
                        .watchBinaries(simulation.trace(), cluster::has, () -> binaries(cluster)));
        if (scenario.expectations().always().stream()
                .anyMatch(check -> check.kind() == Check.Kind.EFFECTIVE_SETTINGS)) {
            simulation.trace().onMeasurement(settings);
        }
        setClocksAndDisks();
        ObjectStoreSpec store = scenario.environment().objectStore();
        clusters.objectStore().latency(store.latency());
        clusters.objectStore().bandwidth(store.bytesPerSecond());
        this.jobs = new JobWatch(simulation);
        this.feeds = new FeedWatch(clusters, simulation);
        this.stagings = new StagingWatch(simulation, clusters);
        this.restores = scenario.expectations().always().stream()
                .filter(check -> check.kind() == Check.Kind.RESTORES_EQUAL)
                .findFirst()
                .map(check -> new RestoreCheck(clusters, simulation));
        this.streams =
                new Rehearsal(scenario, clusters, simulation, client -> loads().gatewayOf(client));
        this.loads = new Loads(
                clusters,
                LinkSpec.of(links.clients()).withLoss(0),
                balancing(scenario.environment().processes().balancer()),
                this::isSecure,
                streams.listener(listener));
        scenario.loads().forEach(load -> loads.add(Translation.load(load)));
        scenario.loads().stream()
                .filter(LoadSpec::writesBySql)
                .forEach(load -> loads.commits().watch(load.name()));
        this.invariants = new SqlInvariants(scenario, clusters, simulation, loads);
        this.inventory = new Inventory(scenario, clusters);
    }

    /**
     * Boots the clusters makes the loads' tables and runs {@code setup}; drives the simulation.
     *
     * @param booted called when the actor systems have started
     * @throws SetUpFailed when the clusters do not get ready, or nobody answers
     */
    void setUp(Runnable booted) {
        clusters.boot();
        booted.run();
        if (!clusters.runUntilReady(BOOT_PATIENCE_NANOS)) {
            throw new SetUpFailed(
                    "the cluster was not ready after 120 virtual seconds" + selfEnded());
        }
        if (!clusters.runUntilLeasesArePlaced(BOOT_PATIENCE_NANOS)) {
            throw new SetUpFailed("a lease was not on the node that 'replicas' names for it"
                    + " after 120 virtual seconds");
        }
        Preloading preloading = new Preloading(scenario, clusters, simulation);
        Translation.inOrderOfTables(scenario).forEach(load -> loads.setUp(load.name()));
        SqlSetUp.run(scenario.setUp(), clusters);
        preloading.afterSetUp();
        for (int i = 0; i < scenario.clusters().size(); i++) {
            ZoneSetUp.run(
                            scenario.clusters().get(i).storage().zones(),
                            clusters.all().get(i))
                    .ifPresent(setUpRemarks::add);
        }
        preloading.spread();
        streams.setUp();
        preloading.fill(streams.watch(), restores);
    }

    /** For the summary: where the run begins otherwise than a real cluster would be expected to. */
    List<String> setUpRemarks() {
        return Stream.concat(Preloading.remarks(scenario).stream(), setUpRemarks.stream())
                .toList();
    }

    /** Lifts the limits of disks if declared values would make the final reads take hours. */
    void speedUpFinalReads() {
        if (scenario.loads().stream()
                .anyMatch(
                        load -> load.workload() instanceof WorkloadSpec.Kv kv && kv.isDeclared())) {
            clusters.machines()
                    .forEach(node ->
                            node.host().disk().device(DeviceSpec.defaults().unlimited()));
        }
    }

    /** Compares ranges with their zones now, if the scenario asks for {@code zones_obeyed}. */
    void checkZones() {
        if (scenario.expectations().always().stream()
                .anyMatch(check -> check.kind() == Check.Kind.ZONES_OBEYED)) {
            clusters.all().stream()
                    .filter(cluster -> cluster.storedTables().hasCatalog())
                    .forEach(cluster -> zoneViolations.put(
                            cluster.name(), ZoneConformance.firstViolation(cluster)));
        }
    }

    /** What {@link #checkZones} found, by cluster; without those that it could not read. */
    Map<String, Optional<ZoneConformance.Violation>> zoneViolations() {
        return zoneViolations;
    }

    /**
     * Lets the clusters settle after their set-up, so that a load does not begin within it. Zero
     * comes at a drawn instant: the set-up takes about the same time with every seed, and what
     * nodes do regularly would be as far as ever. The network loses packets from now on: what it
     * does to a set-up is no part of the scenario.
     */
    void settle() {
        simulation.network().loss(scenario.environment().network().lossFraction());
        if (midnightNanos == 0) {
            simulation.runFor(SETTLE_NANOS + phaseNanos(simulation.random(ZERO_STREAM)));
        } else {
            // After a long set-up, the zero is at a whole minute.
            long lateNanos = Math.max(0, simulation.nowNanos() + SETTLE_NANOS - midnightNanos);
            simulation.runUntil(
                    midnightNanos + Math.ceilDiv(lateNanos, MINUTE_NANOS) * MINUTE_NANOS);
        }
        long zeroNanos = simulation.nowNanos();
        simulation.decisions().start(() -> simulation.taskNowNanos() - zeroNanos);
    }

    private long phaseNanos(SimRandom random) {
        return scenario.environment().lockstep()
                ? 0
                : random.nextLong(scenario.environment().timings().liveness().heartbeatNanos());
    }

    /** The instant of the simulation at which wall clocks show midnight. */
    long midnightNanos() {
        return midnightNanos;
    }

    /**
     * Has the next seed draw from each fork on, and the run's own from the last.
     *
     * @param zeroNanos the run's zero
     * @param reseeding if that comes no later than a fork, its seed draws from there on too
     */
    void forkAfter(long zeroNanos, Optional<RunRequest.Reseeding> reseeding) {
        buggifiedBeforeFork.putAll(simulation.buggified());
        scenario.environment().fork().ifPresent(fork -> countUntil(zeroNanos + fork.atNanos()));
        List<Fork> pasts = scenario.environment().pasts();
        for (int i = 0; i < pasts.size(); i++) {
            Fork past = pasts.get(i);
            long next = seedOfPast(i + 1);
            boolean isReseeded = reseeding
                    .filter(earlier -> earlier.atNanos() <= past.atNanos())
                    .isPresent();
            if (next != past.seed()) {
                long seed = isReseeded ? reseeding.get().seed() : next;
                simulation.at(zeroNanos + past.atNanos(), () -> simulation.reseed(seed));
            }
        }
    }

    /** Behind the last it is the run's own. */
    private long seedOfPast(int index) {
        List<Fork> pasts = scenario.environment().pasts();
        return index < pasts.size() ? pasts.get(index).seed() : scenario.seed();
    }

    /** By no event of its own, which would change the trace. */
    private void countUntil(long forkNanos) {
        simulation.onAfterEvent(() -> {
            if (simulation.nowNanos() < forkNanos) {
                buggifiedBeforeFork.putAll(simulation.buggified());
            }
        });
    }

    /**
     * How often each active point has fired before the fork; without one, before the zero. Not
     * those that last beyond it.
     */
    Map<BuggifyPoint, Long> buggifiedBeforeFork() {
        Map<BuggifyPoint, Long> over = new TreeMap<>(buggifiedBeforeFork);
        over.keySet().removeIf(BuggifyPoint::isLasting);
        return over;
    }

    /** Holds what no single event shows: that of each range at most one replica would serve. */
    void sweep() {
        simulation.check(
                () -> clusters.all().forEach(cluster -> cluster.invariants().sweep()));
    }

    /**
     * Compares the rows of all replicas now, before later writes and snapshots cover a difference.
     */
    void compareRows() {
        clusters.all().forEach(cluster -> cluster.invariants().differentRows());
    }

    /** Lets every replica catch up; drives the simulation. For when all is healed. */
    void await(Convergence convergence, long patienceNanos) {
        lagging.putAll(convergence.await(simulation, patienceNanos));
    }

    /** A replica of a cluster that has not caught up then. */
    Optional<Convergence.Lag> lagging(SimCluster cluster) {
        return Optional.ofNullable(lagging.get(cluster.name()));
    }

    /**
     * Holds that every server comes to work by the settings that are stored, if the scenario asks
     * for {@code effective_settings}; drives the simulation. For when all is healed.
     */
    void awaitSettings() {
        for (SimCluster cluster : clusters.all()) {
            for (String name : settings.virtualClusters()) {
                for (int i = 0;
                        !agreesOnService(cluster, name) && i < SETTINGS_PATIENCE_SECONDS;
                        i++) {
                    simulation.runFor(1_000_000_000L);
                }
                Optional<String> behind = behindInSettings(cluster, name);
                for (int i = 0; behind.isPresent() && i < SETTINGS_PATIENCE_SECONDS; i++) {
                    simulation.runFor(1_000_000_000L);
                    behind = behindInSettings(cluster, name);
                }
                behind.ifPresent(words -> simulation.check(() -> {
                    throw new InvariantViolation("with all healed " + words);
                }));
            }
        }
    }

    /** A node that was cut off may still serve what has been dropped. */
    private static boolean agreesOnService(SimCluster cluster, String virtualCluster) {
        return members(cluster)
                        .map(node -> cluster.versionOrder().hasService(node.name(), virtualCluster))
                        .distinct()
                        .count()
                < 2;
    }

    private static Stream<SimNode> members(SimCluster cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.isReady() && node.location().isMember());
    }

    /**
     * Nothing can be said of a cluster that does not answer; that is kept in mind. A server whose
     * service is stopped may read no more rows.
     */
    private Optional<String> behindInSettings(SimCluster cluster, String virtualCluster) {
        List<String> hosts = members(cluster)
                .filter(node -> node.hasSqlServer(virtualCluster)
                        && cluster.versionOrder().hasService(node.name(), virtualCluster))
                .map(SimNode::name)
                .toList();
        if (hosts.isEmpty() && cluster.nodes().stream().anyMatch(SimNode::isReady)) {
            return Optional.empty();
        }
        Optional<EffectiveSettings.Stored> stored = hosts.stream()
                .findFirst()
                .flatMap(host -> settings.tenantOf(virtualCluster, host))
                .flatMap(tenant -> stored(cluster, virtualCluster, tenant));
        if (stored.isEmpty()) {
            withoutSettings.add(clusters.all().size() == 1 ? "the cluster" : cluster.name());
        }
        return stored.flatMap(rows -> settings.behind(virtualCluster, hosts, rows));
    }

    private static Optional<EffectiveSettings.Stored> stored(
            SimCluster cluster, String name, TenantId tenant) {
        return new Statements(cluster)
                .overrides(name)
                .flatMap(imposed -> storedBy(TenantId.SYSTEM, cluster)
                        .flatMap(ofSystem -> storedBy(tenant, cluster)
                                .map(own -> new EffectiveSettings.Stored(imposed, ofSystem, own))));
    }

    /** From a store, so that no mistake of a server in reading them is made again. */
    private static Optional<SortedMap<String, String>> storedBy(
            TenantId owner, SimCluster cluster) {
        Span span = SystemTables.settings(owner);
        return cluster.ranges().stream()
                .filter(range -> range.span().contains(span))
                .findFirst()
                .flatMap(range -> cluster.invariants().contents().values(range, span))
                .map(rows -> {
                    SortedMap<String, String> values = new TreeMap<>();
                    rows.forEach((key, row) -> values.put(
                            SystemTables.settingOf(owner, key), RowCodec.decodeOne(row)));
                    return values;
                });
    }

    /** Which nodes ended themselves while the cluster was set up, and why. */
    private String selfEnded() {
        StringBuilder text = new StringBuilder();
        clusters.nodes()
                .forEach(node -> node.endedItself()
                        .ifPresent(reason -> text.append("; ")
                                .append(node.name())
                                .append(" ended itself: ")
                                .append(reason)));
        return text.toString();
    }

    private static Map<String, ClusterVersion> binaries(SimCluster cluster) {
        Map<String, ClusterVersion> binaries = new TreeMap<>();
        members(cluster).forEach(node -> binaries.put(node.name(), node.binary()));
        return binaries;
    }

    private static LoadBalancer.Rules balancing(ProcessSpec.Balancer balancer) {
        return new LoadBalancer.Rules(
                Duration.ofNanos(balancer.checkNanos()), balancer.redispatches());
    }

    private static void addSpare(ClusterSpec spec, SimCluster cluster) {
        spec.nodes().stream()
                .filter(NodeSpec::isSpare)
                .forEach(node -> cluster.addNode(Translation.node(spec, node)));
    }

    /** Tells the trace of a fault that no part of a machine has. */
    void traceFault(String host, String kind) {
        simulation.trace().fault(simulation.nowNanos(), host, kind, "");
    }

    Scenario scenario() {
        return scenario;
    }

    Simulation simulation() {
        return simulation;
    }

    /** Its clusters, and what names mean in them. */
    SimClusters clusters() {
        return clusters;
    }

    private boolean isSecure(SimCluster cluster) {
        return scenario.clusters().get(clusters.all().indexOf(cluster)).secure();
    }

    Rehearsal streams() {
        return streams;
    }

    /** The node that runs the newest job of a type, or the ingestion job of a stream. */
    Optional<String> coordinator(String job) {
        return Target.Coordinator.JOB_TYPES.contains(job)
                ? jobs.coordinator(job.toUpperCase(Locale.ROOT).replace('-', ' '))
                : streams.watch().leg(job).flatMap(leg -> jobs.coordinator(leg.job()));
    }

    SqlInvariants invariants() {
        return invariants;
    }

    Inventory inventory() {
        return inventory;
    }

    StagingWatch stagings() {
        return stagings;
    }

    FeedWatch feeds() {
        return feeds;
    }

    JobWatch jobs() {
        return jobs;
    }

    Optional<RestoreCheck> restores() {
        return restores;
    }

    /** What the clients do. */
    Loads loads() {
        return loads;
    }

    /** The watch over the wall between the virtual clusters of a cluster, on in every run. */
    TenantIsolation isolation(SimCluster cluster) {
        return isolations.get(cluster.name());
    }

    /** The clusters of which {@link #awaitSettings} could not tell, as a sentence names them. */
    List<String> clustersWithoutSettings() {
        return List.copyOf(withoutSettings);
    }

    /** How many values of settings were held against the rows; none unless the scenario asks. */
    long settingsChecked() {
        return settings.checkCount();
    }

    /** What the clients of each load ask the load balancer for, by load. */
    TreeMap<String, String> addresses() {
        TreeMap<String, String> addresses = new TreeMap<>();
        for (LoadSpec load : scenario.loads()) {
            SimCluster cluster = clusters.of(load.virtualCluster());
            addresses.put(load.name(), cluster.fullName(clusters.addressOf(load.virtualCluster())));
        }
        return addresses;
    }

    private void setClocksAndDisks() {
        DiskSpec disk = scenario.environment().disk();
        DeviceSpec device = new DeviceSpec(
                disk.sync(), disk.read(), disk.bytesPerSecond(), disk.operationsPerSecond());
        clusters.machines().forEach(node -> {
            Host host = node.host();
            host.disk().device(device);
            long offsetMax = scenario.environment().clocks().offsetNanosMax();
            if (offsetMax > 0) {
                host.clock().offset(clocks("offset", host).between(-offsetMax, offsetMax));
            }
            double driftMax = scenario.environment().clocks().driftPpmMax();
            if (driftMax > 0) {
                // Whole ppm within a whole bound, as a range of the language is drawn.
                double steps = driftMax == Math.rint(driftMax) ? 1 : 1_000;
                long most = Math.round(driftMax * steps);
                host.clock().drift(clocks("drift", host).between(-most, most) / steps);
            }
        });
    }

    /** A stream for each machine and kind, so that fewer of either leave the others as they are. */
    private SimRandom clocks(String kind, Host host) {
        return simulation.random("scenario.clocks." + kind + "." + host.name());
    }
}
