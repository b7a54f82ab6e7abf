package io.biplane.runner;

import io.biplane.explain.cause.Voters;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.sim.SimulationBuilder;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.budget.ClusterHealth;
import io.biplane.runner.expect.LoadMeasures;
import io.biplane.runner.expect.StreamMeasures;
import io.biplane.runner.replication.Rehearsal;
import io.biplane.runner.step.Waiting;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.language.bind.LiveNames;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.client.ClientConfig;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.client.OperationListener;
import io.biplane.testbed.client.Pending;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.observe.RunRecorder;

import java.util.List;
import java.util.OptionalDouble;

/**
 * A scenario's world that somebody looks at and takes part in: it has no horizon and no verdict,
 * and steps are added while it goes on. Methods are control, to be called between {@code run…}
 * calls or from control events.
 *
 * <pre>
 *   create → setUp → start → (begin)* → close
 * </pre>
 */
public final class LiveRun implements AutoCloseable {
    private final Scenario scenario;
    private final RunObserver observer;
    private final World world;
    private final RunRecorder recorder;
    private final Voters voters = new Voters();
    private final TargetResolver targets;
    private final VerbExecutor executor;
    private long zeroNanos;
    private boolean hasStarted;
    private OperationListener operations = OperationListener.NONE;

    /**
     * The world of a scenario, with nothing booted.
     *
     * @param observer told of steps and notes, with times since {@link #start}
     */
    public LiveRun(Scenario scenario, RunObserver observer) {
        this(scenario, observer, SimulationBuilder.EPOCH_NANOS);
    }

    /** The same with clocks that start at {@code epochNanos} since 1970. */
    public LiveRun(Scenario scenario, RunObserver observer, long epochNanos) {
        this.scenario = scenario;
        this.observer = observer;
        this.world = new World(
                new World.Plan(scenario, false, false, epochNanos), new Operations(), made -> {});
        this.recorder = new RunRecorder(
                List.of(),
                scenario.environment().disk().sync().toString(),
                world.clusters()::machineOf,
                (atNanos, host, change) -> voters.change(atNanos, host, change, world.clusters()));
        this.targets = new TargetResolver(
                scenario,
                world.clusters(),
                world.loads(),
                world::coordinator,
                world.stagings()::gateway,
                simulation()::random);
        this.executor = new VerbExecutor(world, new Waiting(simulation()), targets);
    }

    public Scenario scenario() {
        return scenario;
    }

    public Simulation simulation() {
        return world.simulation();
    }

    /** The simulated clients. */
    public Loads loads() {
        return world.loads();
    }

    /** The replication streams, to which a session may add its own. */
    public Rehearsal streams() {
        return world.streams();
    }

    /** Adds a listener to the operations of all loads. */
    public void onOperation(OperationListener listener) {
        operations = operations.andThen(listener);
    }

    /** Passes operations to the listeners, which are added after the world is made. */
    private final class Operations implements OperationListener {
        @Override
        public void begins(ClientConfig client, Pending pending) {
            operations.begins(client, pending);
        }

        @Override
        public void ended(
                ClientConfig client,
                Pending pending,
                long atNanos,
                Samples.Outcome outcome,
                Entry entry) {
            operations.ended(client, pending, atNanos, outcome, entry);
        }
    }

    public SimClusters clusters() {
        return world.clusters();
    }

    /** What typed steps may name besides what the scenario configures. */
    public LiveNames names() {
        return new LiveNames(clusters()::rangeCount, clusters()::virtualClustersOf);
    }

    /**
     * Boots the clusters and makes the loads' tables; drives the simulation.
     *
     * @throws io.biplane.testbed.client.SetUpFailed when the clusters do not get ready
     */
    public void setUp() {
        world.setUp(() -> {});
        if (!scenario.loads().isEmpty()) {
            // Otherwise who comes first is a person, who is slower than that.
            world.settle();
        }
    }

    /** Starts loads and timeline: now is their zero. */
    public void start() {
        zeroNanos = simulation().nowNanos();
        hasStarted = true;
        boolean waits = scenario.timeline().stream()
                .anyMatch(step -> step.trigger() instanceof StepTrigger.When);
        if (waits) {
            // It keeps what it saw, which a session that goes on for days has no room for.
            simulation().trace().onStateChange(recorder);
            recorder.startAt(zeroNanos);
        }
        ClusterHealth health = new ClusterHealth(
                clusters(), targets::nameOf, scenario.loads(), world.loads()::samplesWithWaiting);
        Timeline timeline = timeline(scenario.timeline());
        // First, so that a window is judged before a fault that is due at its end.
        timeline.keep(
                scenario.budget().quiet(),
                window -> health.atEndOf(window, voters::changedAtNanos));
        timeline.start();
        world.loads().start();
        world.streams().start(observer::note);
        for (LoadSpec load : scenario.loads()) {
            // The cluster goes on, and would seem to feel nothing of later faults.
            long untilNanos = load.arrivals().untilNanos();
            simulation()
                    .after(
                            untilNanos,
                            () -> observer.note(untilNanos, "load " + load.name() + " has ended"));
        }
    }

    /**
     * Begins a step that came later; it fires when its trigger says so, at once if its time has
     * gone by.
     *
     * @param step of a scenario with the same clusters, with an id that no other step has
     */
    public void begin(TimelineStep step) {
        timeline(List.of(step)).start();
    }

    private Timeline timeline(List<TimelineStep> steps) {
        return new Timeline(
                simulation(),
                steps,
                executor,
                new Conditions(world, targets, recorder, zeroNanos),
                observer,
                zeroNanos);
    }

    /** Whether a state of nodes, versions or streams holds now. Events are not kept. */
    public boolean holds(Condition condition) {
        return new Conditions(world, targets, recorder, zeroNanos).holds("state", condition);
    }

    /** The machines that some targets mean now; none if no node has the role. */
    public List<String> resolve(List<Target> named) {
        return targets.resolve("state", List.of(named), any -> true)
                .map(sides -> sides.get(0))
                .orElse(List.of());
    }

    /** A load's metric in a window that has ended; empty if there was nothing to measure. */
    public OptionalDouble measure(Metric.OfLoad metric, Samples.Window window) {
        return LoadMeasures.soFar(
                metric, scenario.load(metric.load()).orElseThrow(), loads(), window);
    }

    /** The same for a stream. */
    public OptionalDouble measure(Metric.OfStream metric, Samples.Window window) {
        Rehearsal.Results results = world.streams().results(sinceZeroNanos());
        return new StreamMeasures(results.courses(), results.restores()).value(metric, window);
    }

    /** When the loads and the timeline began, in simulation time. */
    public long zeroNanos() {
        return zeroNanos;
    }

    /** Whether the set-up is over and {@link #start} was called. */
    public boolean hasStarted() {
        return hasStarted;
    }

    /** Virtual time since the zero; 0 during the set-up. */
    public long sinceZeroNanos() {
        return hasStarted ? simulation().nowNanos() - zeroNanos : 0;
    }

    /** Ends all processes. */
    @Override
    public void close() {
        world.simulation().close();
    }
}
