package io.biplane.testbed.client;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.network.Network;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.connect.ConnectProtocol.Greeting;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.history.History;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.measure.ErrorTally;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.tap.Taps;
import io.biplane.testbed.verdict.StoredCommits;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Step;
import io.biplane.testbed.workload.Workload;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The loads of a run: a load balancer, and for each load a machine of clients per region. Methods
 * are control, to be called between {@code run…} calls or from control events; those that say so
 * drive the simulation.
 *
 * <pre>
 *   begin, or add → setUp → start for several that begin together
 *   → (operations are due) → stop → (what is under way gets a grace) → end → readFinalState
 * </pre>
 */
public final class Loads {
    private static final String CLIENTS = "clients-";
    /** Host of a cluster's load balancer; the cluster's name is before it where it has one. */
    public static final String BALANCER = "lb";
    /** Cores of machines outside the cluster: enough never to matter. */
    private static final int OUTSIDE_CORES = 64;

    /**
     * Within this every client has heard that its load is over. Our choice: their machines are idle
     * enough.
     */
    private static final long HEARING_NANOS = 1_000_000L;

    /** Quoted texts and names are found too, to be passed over. */
    private static final Pattern PLACEHOLDER = Pattern.compile("'[^']*'|\"[^\"]*\"|\\$([0-9]+)");

    private final List<String> otherClientHosts = new ArrayList<>();
    private final List<Taps> otherTaps = new ArrayList<>();
    private final Map<String, Runnable> instanceStarts = new TreeMap<>();
    private final SimClusters clusters;
    private final StoredCommits commits;
    private final Simulation simulation;
    private final LinkSpec link;
    /** Whether clients of a cluster use TLS and SCRAM-SHA-256. */
    private final Predicate<SimCluster> isSecure;

    private final Map<String, Load> loads = new LinkedHashMap<>();

    /** By load, as its clients have it: the schedule of one that joined later is shifted. */
    private final Map<String, LoadConfig> started = new LinkedHashMap<>();

    private final History history = new History();
    private final HistoryRecorder recorder;
    /** Simulation time from which samples and history count; -1 before the first load starts. */
    private long zeroNanos = -1;

    private boolean areOver;

    /**
     * Adds the load balancer's machine to the simulation of a cluster.
     *
     * @param link between machines outside and all others, except clients and nodes of different
     *     regions
     * @param isSecure whether clients use TLS and SCRAM-SHA-256
     */
    public Loads(SimCluster cluster, LinkSpec link, boolean isSecure) {
        this(
                SimClusters.of(cluster),
                link,
                LoadBalancer.Rules.DEFAULT,
                any -> isSecure,
                OperationListener.NONE);
    }

    /**
     * Adds a load balancer for each cluster.
     *
     * @param balancing how the balancers work
     * @param isSecure whether clients of a cluster use TLS and SCRAM-SHA-256
     * @param listener told of each operation
     */
    public Loads(
            SimClusters clusters,
            LinkSpec link,
            LoadBalancer.Rules balancing,
            Predicate<SimCluster> isSecure,
            OperationListener listener) {
        RangeWaits ranges = new RangeWaits(clusters);
        this.recorder = new HistoryRecorder(history, loads, listener, ranges);
        this.clusters = clusters;
        this.commits = new StoredCommits(clusters);
        this.simulation = clusters.all().get(0).simulation();
        simulation.trace().onStage(ranges);
        this.link = link;
        this.isSecure = isSecure;
        for (SimCluster cluster : clusters.all()) {
            List<String> nodes =
                    cluster.machines().stream().map(node -> node.name()).toList();
            LoadBalancer.Backends backends = new LoadBalancer.Backends(nodes, balancing);
            addHost(balancerOf(cluster), Optional.empty())
                    .boot(services -> LoadBalancer.create(services, backends));
        }
    }

    /** Host of a cluster's load balancer. */
    public static String balancerOf(SimCluster cluster) {
        return cluster.fullName(BALANCER);
    }

    /**
     * Adds a load, makes its tables and starts its clients: operations are due from now on. Drives
     * the simulation while the tables are made.
     *
     * @throws SetUpFailed when nobody answers, or a statement is refused
     */
    public Load begin(LoadConfig config) {
        add(config);
        setUp(config.name());
        return startNow(config);
    }

    /** Adds a load whose tables exist, and starts its clients. Its schedule counts from now. */
    public Load join(LoadConfig config) {
        add(config);
        return startNow(config);
    }

    private Load startNow(LoadConfig config) {
        long now = simulation.nowNanos();
        zeroNanos = zeroNanos < 0 ? now : zeroNanos;
        Load load = loads.get(config.name());
        start(load, config.schedule().laterBy(now - zeroNanos));
        return load;
    }

    /** Adds the machine of a load's clients; nothing is sent yet. */
    public void add(LoadConfig config) {
        if (loads.putIfAbsent(config.name(), new Load(config, new Taps(simulation::nowNanos)))
                != null) {
            throw new IllegalArgumentException("two loads are called " + config.name());
        }
        machinesOf(config).forEach(this::addHost);
    }

    private Host addHost(String name, Optional<String> region) {
        Host added = addLinkedHost(name, region);
        simulation.network().endpoint(name).connectPerSession();
        return added;
    }

    private Host addLinkedHost(String name, Optional<String> region) {
        HostSpec spec = HostSpec.defaults().cores(OUTSIDE_CORES);
        Host added = simulation.addHost(name, region.map(spec::region).orElse(spec));
        Network network = simulation.network();
        for (Host host : simulation.hosts()) {
            if (!host.name().equals(name)) {
                // A link of its own is exempt from the loss between nodes.
                LinkSpec own = isRemoteNode(host.name(), region)
                        ? network.link(name, host.name()).withLoss(0)
                        : link;
                network.link(name, host.name(), Optional.of(own));
                network.link(host.name(), name, Optional.of(own));
            }
        }
        return added;
    }

    /** Whether a host is a node outside the region of some clients, if they have one. */
    private boolean isRemoteNode(String host, Optional<String> region) {
        return region.isPresent()
                && clusters.all().stream().anyMatch(cluster -> cluster.has(host))
                && !simulation.network().endpoint(host).region().equals(region.get());
    }

    /** The nodes of a client's region, then the others in groups of equal mean latency. */
    private List<List<String>> nearest(LoadConfig load, int client) {
        return nearest(clusterOf(load), hostOf(load, client), load.regionOf(client));
    }

    /** The same for the clients on a machine; empty if that has no region. */
    public List<List<String>> nearest(SimCluster cluster, String host, Optional<String> region) {
        if (region.isEmpty()) {
            return List.of();
        }
        TreeMap<Long, List<String>> groups = new TreeMap<>();
        for (SimNode node : cluster.machines()) {
            long distance = isRemoteNode(node.name(), region)
                    ? simulation.network().link(host, node.name()).latency().meanNanos()
                    : -1;
            groups.computeIfAbsent(distance, any -> new ArrayList<>()).add(node.name());
        }
        return groups.values().stream().map(List::copyOf).toList();
    }

    /**
     * The load of that name.
     *
     * @throws IllegalArgumentException when there is none
     */
    public Load load(String name) {
        Load load = loads.get(name);
        if (load == null) {
            throw new IllegalArgumentException("there is no load " + name);
        }
        return load;
    }

    /** Counts a machine that runs no load among the clients of every cluster. */
    public void addClientHost(String host) {
        otherClientHosts.add(host);
    }

    /** Lets faults of all clients strike connections that belong to no load. */
    public void addTaps(Taps taps) {
        otherTaps.add(taps);
    }

    /** Those of one load, or of all clients. */
    public List<Taps> taps(Optional<String> load) {
        return load.map(name -> List.of(load(name).taps()))
                .orElseGet(() -> Stream.concat(
                                loads.values().stream().map(Load::taps), otherTaps.stream())
                        .toList());
    }

    /** The machines of all clients. */
    public List<String> clientHosts() {
        return Stream.concat(
                        loads.keySet().stream().flatMap(load -> hostsOf(load).stream()),
                        otherClientHosts.stream())
                .toList();
    }

    /**
     * Adds the machine of an application's instance, linked like those of loads.
     *
     * @param start boots the machine and starts the instance on it
     */
    public Host addInstanceHost(String name, Optional<String> region, Runnable start) {
        addClientHost(name);
        instanceStarts.put(name, start);
        return addLinkedHost(name, region);
    }

    /** Starts the instance of a machine on which no process runs. */
    public void startInstance(String host) {
        instanceStarts.get(host).run();
    }

    /** Hosts of the load balancers and clients of the clusters that have one of these machines. */
    public List<String> hostsOf(List<String> machines) {
        List<SimCluster> served = clusters.all().stream()
                .filter(cluster -> machines.stream().anyMatch(cluster::has))
                .toList();
        return Stream.concat(
                        Stream.concat(
                                served.stream().map(Loads::balancerOf), otherClientHosts.stream()),
                        loads.keySet().stream()
                                .filter(load -> served.contains(
                                        clusterOf(loads.get(load).config())))
                                .flatMap(load ->
                                        machinesOf(loads.get(load).config()).keySet().stream()))
                .toList();
    }

    /**
     * Hosts of a load's clients: {@code clients-kv}, or one per region, such as
     * {@code clients-kv_us-east1}.
     *
     * @param regions as in {@link LoadConfig}
     */
    public static List<String> hostsOf(String load, List<String> regions) {
        List<String> distinct = regions.stream().distinct().toList();
        return distinct.size() < 2
                ? List.of(CLIENTS + load)
                : distinct.stream().map(region -> CLIENTS + load + "_" + region).toList();
    }

    /** The same of a load that was added. */
    public List<String> hostsOf(String load) {
        return hostsOf(load, load(load).config().regions());
    }

    /** The hosts of a load's clients, with their regions. */
    private static Map<String, Optional<String>> machinesOf(LoadConfig load) {
        List<String> hosts = hostsOf(load.name(), load.regions());
        List<String> regions = load.regions().stream().distinct().toList();
        Map<String, Optional<String>> machines = new LinkedHashMap<>();
        for (int i = 0; i < hosts.size(); i++) {
            machines.put(hosts.get(i), regions.stream().skip(i).findFirst());
        }
        return machines;
    }

    private static String hostOf(LoadConfig load, int client) {
        return load.regions().stream()
                        .anyMatch(region -> !region.equals(load.regions().getFirst()))
                ? CLIENTS + load.name() + "_" + load.regionOf(client).orElseThrow()
                : CLIENTS + load.name();
    }

    /** Whether a name is one that {@link #hostsOf(String)} gives. */
    public static boolean isOfClients(String host) {
        return host.startsWith(CLIENTS);
    }

    /** The load whose clients run on a host that {@link #isOfClients}. */
    public static String loadOf(String host) {
        return host.substring(CLIENTS.length()).replaceFirst("_.*", "");
    }

    /**
     * Makes the load's tables and first rows; drives the simulation.
     *
     * @throws SetUpFailed when nobody answers, or a statement is refused
     */
    public void setUp(String load) {
        LoadConfig config = loads.get(load).config();
        String address = clusters.addressOf(config.virtualCluster());
        Statements statements = new Statements(clusterOf(config));
        config.workload().schema().forEach(sql -> statements.must(address, sql));
        for (ClientOperation operation : config.workload().initialRows()) {
            StatementResult result = statements.must(address, inlined(operation.first()));
            if (result.isSuccess() && observed(operation, result).isEmpty()) {
                throw new SetUpFailed(
                        "'" + operation.f()
                                + "' of initialRows has more than one statement; make an operation of each");
            }
        }
    }

    private SimCluster clusterOf(LoadConfig load) {
        return clusters.of(homeOf(load));
    }

    /** Where its clients connect now. */
    private String homeOf(LoadConfig load) {
        return load(load.name()).virtualCluster();
    }

    /**
     * Starts the clients of all loads that were added; now is the zero from which their schedules
     * count.
     */
    public void start() {
        zeroNanos = simulation.nowNanos();
        loads.values().forEach(load -> start(load, load.config().schedule()));
    }

    private void start(Load load, Schedule schedule) {
        LoadConfig config = load.config().withSchedule(schedule);
        started.put(config.name(), config);
        for (String host : hostsOf(config.name())) {
            simulation.host(host).boot(services -> clientsOf(services, host, load, config));
        }
    }

    private Behavior<Void> clientsOf(
            HostServices services, String host, Load load, LoadConfig told) {
        return Behaviors.setup(context -> {
            for (int i = 0; i < told.clients(); i++) {
                if (told.hasWork(i) && hostOf(told, i).equals(host)) {
                    ClientConfig config = clientConfig(told, i);
                    load.add(
                            i,
                            context.spawn(
                                    SqlClient.create(services, config, recorder, load.taps()),
                                    "client-" + (i + 1)));
                }
            }
            return Behaviors.empty();
        });
    }

    private ClientConfig clientConfig(LoadConfig load, int number) {
        SimCluster cluster = clusterOf(load);
        return new ClientConfig(
                load,
                clusters.addressOf(homeOf(load)),
                number,
                isSecure.test(cluster) ? Greeting.SECURE : Greeting.INSECURE,
                balancerOf(cluster),
                nearest(load, number),
                zeroNanos);
    }

    /** The loads whose clients connect to a virtual cluster now. */
    public List<Load> servedBy(String virtualCluster) {
        return loads.values().stream()
                .filter(load -> clusters.areSame(load.virtualCluster(), virtualCluster))
                .toList();
    }

    /**
     * Has the clients of a started load connect to another virtual cluster. Once the loads are over
     * it does nothing, so the final reads go where the clients were last.
     *
     * @param dnsTtlNanos after it, each client moves with its next connection; if empty, all give
     *     their connections up and move now
     */
    public void move(Load load, String virtualCluster, Optional<Long> dnsTtlNanos) {
        if (!areOver) {
            load.moveTo(virtualCluster, number -> {
                ClientConfig moved = clientConfig(started.get(load.config().name()), number);
                return dnsTtlNanos.isEmpty()
                        ? new SqlClient.Move(moved)
                        : new SqlClient.Redirect(moved, simulation.nowNanos() + dnsTtlNanos.get());
            });
        }
    }

    /**
     * Whether all clients of a load are held, and no operation of theirs can still be acknowledged.
     */
    public boolean isAtRest(Load load) {
        return recorder.isAtRest(load.config().name());
    }

    /**
     * Ends all loads. Nothing more is due; what was due may be answered for a while, and has no
     * answer then. Drives the simulation.
     *
     * @param graceNanos how long what is under way may take
     */
    public void end(long graceNanos) {
        areOver = true;
        List<Host> paused = new ArrayList<>();
        for (Load load : loads.values()) {
            List<Host> still = hostsOf(load.config().name()).stream()
                    .map(simulation::host)
                    .filter(host -> host.cpu().isPaused())
                    .toList();
            paused.addAll(still);
            if (still.isEmpty()) {
                load.stop();
            }
        }
        simulation.runFor(graceNanos);
        if (!paused.isEmpty()) {
            // Clients that stand still find out what was due meanwhile, which has no answer.
            paused.forEach(Host::resume);
            simulation.runFor(HEARING_NANOS);
        }
        loads.values().forEach(Load::end);
        simulation.runFor(HEARING_NANOS);
    }

    /**
     * Ends all loads of a simulation that does not go on. What has been due for the grace is
     * unanswered; what is younger might have been answered in time, and does not count.
     */
    public void cutOff(long graceNanos) {
        recorder.cutOff(simulation.nowNanos() - zeroNanos, graceNanos);
    }

    /** What each load's operations came to, in the order they were added. */
    public List<Samples> samples() {
        return loads.values().stream().map(Load::samples).toList();
    }

    /** What their clients were told where an operation did not end well, load after load. */
    public List<ErrorTotal> errors() {
        return loads.values().stream()
                .flatMap(load -> load.errors().totals().stream())
                .toList();
    }

    /** The {@link ErrorTally#latest} errors of all loads, but those that their own end has made. */
    public List<ErrorTotal> latestErrors() {
        return loads.values().stream()
                .flatMap(load -> load.errors().latest().stream())
                .filter(error -> !error.text().contains(SqlClient.AT_THE_END))
                .toList();
    }

    /**
     * The samples of a load that runs, and as unanswered all that is waited for now: it takes at
     * least so long.
     */
    public Samples samplesWithWaiting(String load) {
        Samples all = load(load).samples().copy();
        recorder.addWaiting(all, simulation.nowNanos() - zeroNanos);
        return all;
    }

    /** The same, but only with the operations that have ended since an instant of the run. */
    public Samples samplesWithWaiting(String load, long sinceNanos) {
        Samples recent =
                load(load).samples().endedIn(new Samples.Window(sinceNanos, Long.MAX_VALUE));
        recorder.addWaiting(recent, simulation.nowNanos() - zeroNanos);
        return recent;
    }

    /** How many operations of all loads used a range in the last {@code nanos}, by its full id. */
    public long uses(String range, long nanos) {
        long sinceNanos = simulation.nowNanos() - zeroNanos - nanos;
        return samples().stream()
                .mapToLong(load -> load.uses(range, sinceNanos))
                .sum();
    }

    /** What clients asked and were told. */
    public History history() {
        return history;
    }

    public StoredCommits commits() {
        return commits;
    }

    /** Node of a client's session, by the client's name; empty when unknown. */
    public String gatewayOf(String client) {
        return recorder.gatewayOf(client);
    }

    /**
     * When the last client of a load first had a session, since the run's zero; empty when some
     * never had one.
     */
    public OptionalLong connectedAtNanos(String load) {
        return recorder.connectedAtNanos(loads.get(load).config());
    }

    /** Whether {@link #end} was called. */
    public boolean areOver() {
        return areOver;
    }

    /** Whether clients gave up something that may still be answered. */
    public boolean areAwaiting() {
        return recorder.isAwaiting();
    }

    /**
     * Reads the final state of every load into the history; what cannot be read is missing there.
     * Drives the simulation.
     */
    public void readFinalState() {
        recorder.close(simulation.nowNanos() - zeroNanos);
        for (Load load : loads.values()) {
            long process = history.newProcess();
            Workload workload = load.config().workload();
            for (ClientOperation operation : workload.finalReads()) {
                boolean hasRows = read(load.config(), process, operation);
                if (!hasRows && workload.readsInPages()) {
                    break;
                }
            }
        }
    }

    /** Returns whether rows came. */
    private boolean read(LoadConfig load, long process, ClientOperation operation) {
        append(load, process, operation, HistoryEvent.Type.INVOKE, operation.invoked(), "");
        StatementResult result = new Statements(clusterOf(load))
                .run(clusters.addressOf(homeOf(load)), inlined(operation.first()));
        if (result.isSuccess()) {
            Object value = observed(operation, result)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "final read '" + operation.f() + "' has more than one statement"))
                    .value();
            append(load, process, operation, HistoryEvent.Type.OK, value, "");
            return !result.rows().isEmpty();
        }
        SqlError refusal = result.error().orElseThrow();
        Object answer = operation.refusals().get(refusal.code());
        if (answer != null) {
            append(load, process, operation, HistoryEvent.Type.OK, answer, "");
        } else {
            String error = refusal.code() + " " + refusal.message();
            append(load, process, operation, HistoryEvent.Type.FAIL, operation.invoked(), error);
        }
        return false;
    }

    /** What an operation makes of the result of its statement; empty if another follows. */
    private static Optional<Step.Result> observed(
            ClientOperation operation, StatementResult result) {
        return operation.first().then().apply(Statements.rows(result)) instanceof Step.Result end
                ? Optional.of(end)
                : Optional.empty();
    }

    private void append(
            LoadConfig load,
            long process,
            ClientOperation operation,
            HistoryEvent.Type type,
            Object value,
            String error) {
        long atNanos = simulation.nowNanos() - zeroNanos;
        history.append(new HistoryEvent(
                atNanos,
                process,
                type,
                operation.f(),
                value,
                "",
                homeOf(load),
                load.name(),
                error,
                atNanos));
    }

    /** Administrators' statements take no parameters. */
    private static String inlined(Step.Statement statement) {
        return PLACEHOLDER
                .matcher(statement.sql())
                .replaceAll(found -> Matcher.quoteReplacement(valueOf(found, statement.params())));
    }

    /** A placeholder without a value stays, and the server refuses it. */
    private static String valueOf(MatchResult found, List<Object> params) {
        int number = found.group(1) == null ? 0 : Integer.parseInt(found.group(1));
        return number < 1 || number > params.size()
                ? found.group()
                : literal(params.get(number - 1));
    }

    private static String literal(Object value) {
        if (value instanceof String text) {
            return "'" + text.replace("'", "''") + "'";
        }
        // Behind a minus another one would begin a comment.
        String written = String.valueOf(value);
        return written.startsWith("-") ? "(" + written + ")" : written;
    }

    /** Whether nothing of a load is due any more, and its clients wait for nothing. */
    public boolean isOver(String load) {
        return simulation.nowNanos() - zeroNanos
                        >= load(load).config().schedule().untilNanos()
                && recorder.waiting(load).findAny().isEmpty();
    }

    /** Whether the time has come from which a load's operations are due. */
    public boolean hasBegun(String load) {
        return simulation.nowNanos() - zeroNanos
                >= load(load).config().schedule().fromNanos();
    }

    /** Whether some client of a load has a session now. */
    public boolean hasSession(String load) {
        return recorder.connections(load).anyMatch(Connection::isReady);
    }

    /** Whether a machine of clients has a connection to one of some nodes, or is making one. */
    public boolean isConnected(String host, List<String> nodes) {
        return loads.keySet().stream()
                .flatMap(recorder::connections)
                .filter(connection -> hostOf(
                                connection.config().load(), connection.config().number())
                        .equals(host))
                .anyMatch(connection -> connection.isOpen() && nodes.contains(connection.node()));
    }
}
