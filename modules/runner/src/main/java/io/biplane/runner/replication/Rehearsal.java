package io.biplane.runner.replication;

import io.biplane.base.key.Timestamp;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.recovery.change.ReplicationStatus;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.StreamSpec;
import io.biplane.scenario.timeline.StreamPhase;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.client.OperationListener;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.replication.ClientLedger;
import io.biplane.testbed.replication.RestoreAudit;
import io.biplane.testbed.replication.StreamAudit;
import io.biplane.testbed.replication.StreamWatch;
import io.biplane.testbed.result.RestoreCourse;
import io.biplane.testbed.result.StreamCourse;
import io.biplane.testbed.verdict.Finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The streams of one run, and its restores that move clients. */
public final class Rehearsal {
    private final Scenario scenario;
    private final SimClusters clusters;
    private final Simulation simulation;
    private final StreamWatch watch;
    private final StreamSql sql;
    private final Operator operator;
    private final Optional<ClientLedger> ledger;
    private final RestoreAudit restores;

    /** By stream, the finding of a {@code CREATE} that was refused. */
    private final Map<String, Finding> refusals = new TreeMap<>();

    /**
     * The nodes that a load balancer has marked down, each with the name of the virtual cluster.
     */
    private final Set<String> markedDown = new TreeSet<>();

    private long zeroNanos;
    private boolean isOfSession;

    /**
     * What the streams came to.
     *
     * @param standbyEqual the finding of that check
     */
    public record Results(
            List<StreamCourse> courses, List<RestoreCourse> restores, Finding standbyEqual) {}

    /** @param gatewayOf the node of a client's session, by the client's name */
    public Rehearsal(
            Scenario scenario,
            SimClusters clusters,
            Simulation simulation,
            UnaryOperator<String> gatewayOf) {
        this.scenario = scenario;
        this.clusters = clusters;
        this.simulation = simulation;
        this.watch = new StreamWatch(clusters, simulation);
        this.sql = new StreamSql(clusters);
        this.operator = new Operator(simulation);
        this.restores = new RestoreAudit(clusters);
        this.ledger = scenario.mayMoveClients()
                ? Optional.of(new ClientLedger(simulation, gatewayOf))
                : Optional.empty();
    }

    /** The listener that the loads have to call: {@code other}, and what the measures need. */
    public OperationListener listener(OperationListener other) {
        return ledger.map(other::andThen).orElse(other);
    }

    /**
     * Creates the streams' user, and the streams that start complete; drives the simulation.
     *
     * @throws io.biplane.testbed.client.SetUpFailed when a statement is refused
     */
    public void setUp() {
        for (SimCluster cluster : clusters.all()) {
            if (scenario.streams().stream().anyMatch(stream -> stream.touches(cluster.name()))) {
                StreamSql.userSetUp(cluster.config().version())
                        .forEach(text -> new Statements(cluster).must("system", text));
            }
        }
        if (scenario.mayMoveClients()) {
            clusters.all().forEach(watch::watchFailures);
        }
        if (!scenario.streams().isEmpty()) {
            simulation.trace().onStateChange(this::onChange);
        }
        scenario.streams()
                .forEach(stream -> watch.watch(stream.name(), stream.from(), stream.to()));
        scenario.streams().stream()
                .filter(StreamSpec::startsComplete)
                .forEach(stream -> new Statements(clusters.of(stream.to()))
                        .must("system", sql.create(stream)));
    }

    /**
     * Now is the run's zero; each stream is created at its time.
     *
     * @param notes gets the time and text of each refusal
     */
    public void start(BiConsumer<Long, String> notes) {
        zeroNanos = simulation.nowNanos();
        scenario.streams().stream()
                .filter(stream -> !stream.startsComplete())
                .forEach(stream -> simulation.after(stream.atNanos(), () -> create(stream, notes)));
    }

    private void create(StreamSpec stream, BiConsumer<Long, String> notes) {
        operator.send(clusters.of(stream.to()), sql.create(stream), _ -> false)
                .then(result -> result.error().ifPresent(error -> {
                    String text = "stream " + stream.name() + " was refused: " + error.code() + " "
                            + error.message();
                    long atNanos = simulation.nowNanos() - zeroNanos;
                    refusals.put(stream.name(), Finding.broken(text, atNanos));
                    notes.accept(atNanos, text);
                }))
                .detach();
    }

    private void onChange(TraceEvent event) {
        if (event instanceof TraceEvent.StateChanged changed
                && changed.change() instanceof TestbedChange.BackendMarked mark) {
            String backend = mark.node() + " " + mark.virtualCluster();
            if (mark.isUp()) {
                markedDown.remove(backend);
            } else {
                markedDown.add(backend);
            }
        }
    }

    /** Whether a node serves a virtual cluster, and the load balancer would send clients to it. */
    public boolean takesClients(String virtualCluster) {
        String name = clusters.addressOf(virtualCluster);
        return clusters.of(virtualCluster).nodes().stream()
                .anyMatch(node -> node.isReady()
                        && node.served().contains(name)
                        && !markedDown.contains(node.name() + " " + name));
    }

    /**
     * Prepares the steps for a session. It has clients that no step can hold, and no horizon that
     * would cut off a step which cannot finish.
     */
    public void serveSession() {
        isOfSession = true;
    }

    public boolean isOfSession() {
        return isOfSession;
    }

    /** Whether a planned failover first stops the service of this source. */
    public boolean stopsBeforeSwitch(String source) {
        return isOfSession && !clusters.addressOf(source).equals("system");
    }

    public StreamWatch watch() {
        return watch;
    }

    public RestoreAudit restores() {
        return restores;
    }

    public StreamSql sql() {
        return sql;
    }

    public Operator operator() {
        return operator;
    }

    /** What a true clock shows at a time of the run. */
    public Timestamp timestamp(long sinceZeroNanos) {
        return Timestamp.of(simulation.wallEpochNanos() + zeroNanos + sinceZeroNanos);
    }

    /** Whether a stream has ever entered a phase. */
    public boolean hasEntered(String stream, StreamPhase phase) {
        ReplicationStatus status = switch (phase) {
            case INITIAL_SCAN -> ReplicationStatus.INITIAL_SCAN;
            case REPLICATING -> ReplicationStatus.REPLICATING;
            case FAILOVER_PENDING -> ReplicationStatus.PENDING_FAILOVER;
            case FAILING_OVER -> ReplicationStatus.FAILING_OVER;
        };
        return watch.legs(stream).stream()
                .anyMatch(leg -> leg.enteredAtNanos(status).isPresent());
    }

    /** @param endNanos of the run, since its zero */
    public Results results(long endNanos) {
        List<StreamCourse> courses = new ArrayList<>();
        List<Finding> findings = new ArrayList<>();
        for (StreamSpec stream : scenario.streams()) {
            List<String> loads = scenario.loads().stream()
                    .filter(load -> clusters.areSame(load.virtualCluster(), stream.from()))
                    .map(LoadSpec::name)
                    .toList();
            StreamAudit audit = new StreamAudit(
                    stream.name(),
                    watch,
                    ledger.orElseThrow(),
                    loads,
                    new StreamAudit.Zero(zeroNanos, timestamp(0).wallNanos()));
            courses.add(audit.course(endNanos));
            findings.add(
                    Optional.ofNullable(refusals.get(stream.name())).orElseGet(audit::finding));
        }
        return new Results(
                courses,
                ledger.map(operations ->
                                restores.courses(operations, timestamp(0).wallNanos()))
                        .orElse(List.of()),
                Finding.worst(findings)
                        .orElseGet(() -> Finding.held(findings.stream()
                                .map(Finding::detail)
                                .collect(Collectors.joining("; ")))));
    }
}
