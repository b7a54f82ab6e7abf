package io.biplane.runner;

import io.biplane.base.id.NodeId;
import io.biplane.explain.cause.Explainer;
import io.biplane.explain.cause.Reasons;
import io.biplane.explain.cause.RunFacts;
import io.biplane.explain.cause.Troubles;
import io.biplane.explain.cause.Voters;
import io.biplane.explain.path.Losses;
import io.biplane.explain.path.PathRecorder;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.Trace;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.audit.Audit;
import io.biplane.runner.budget.ClusterHealth;
import io.biplane.runner.budget.Convergence;
import io.biplane.runner.driven.DrivenRun;
import io.biplane.runner.driven.Driver;
import io.biplane.runner.driven.Stop;
import io.biplane.runner.expect.EarlyEnds;
import io.biplane.runner.step.StepWatch;
import io.biplane.runner.step.Waiting;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.RunTimes;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.detail.MessageLog;
import io.biplane.testbed.detail.Waited;
import io.biplane.testbed.files.Recording;
import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Ticker;
import io.biplane.testbed.metrics.RangeCensus;
import io.biplane.testbed.observe.DecisionReading;
import io.biplane.testbed.observe.MessageRecorder;
import io.biplane.testbed.observe.RunRecorder;
import io.biplane.testbed.observe.TraceReading;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Inspection;
import io.biplane.testbed.result.Lane;
import io.biplane.testbed.result.Tick;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** One variant of a scenario, from an empty world to its result. */
final class VariantRun implements AutoCloseable {
    /**
     * From the end of the loads until the final reads, at most, in which what was healed recovers.
     * Our choice: longer than a dead node's return takes.
     */
    private static final long RECOVERY_NANOS = 30_000_000_000L;

    /** Quiet time between the recovery and the final reads. Our choice. */
    private static final long CALM_NANOS = 2_000_000_000L;

    private static final long PROGRESS_NANOS = 100_000_000L;
    /**
     * How often it is looked who may serve which range. Our choice: well below any gap worth
     * telling.
     */
    private static final long LEASES_NANOS = 20_000_000L;

    /**
     * After so long without a fault or a change of a lease, leases are looked at once a second. Our
     * choice: ten times the life of a lease.
     */
    private static final long LEASES_SETTLED_NANOS = 60_000_000_000L;

    private static final long SECOND_NANOS = 1_000_000_000L;

    private final RunRequest request;
    private final Scenario scenario;
    private final RunObserver observer;
    private final World world;
    private final Loads loads;
    private final Recording recording;
    private final Stop stop;
    private final RunRecorder recorder;
    private final MessageRecorder messages;
    private final RunFacts facts;
    private final Scraper scraper;
    private final Voters voters = new Voters();
    private final StartRefusals refusals = new StartRefusals();
    private final Losses losses = new Losses();
    private final PathRecorder paths;
    private final Optional<DecisionReading> decisions;
    private final List<Tick> ticks = new ArrayList<>();
    // Rows are as far apart as the user likes; what pictures show is not.
    private final Ticker seconds;
    private final Ticker rows;

    VariantRun(RunRequest request, World.Plan plan, Optional<Path> folder, RunObserver observer) {
        this.request = request;
        this.scenario = plan.scenario();
        this.observer = observer;
        this.recording = new Recording(folder);
        this.seconds =
                new Ticker(recording.isKept() ? SECOND_NANOS : Ticker.NEVER_NANOS, ticks::add);
        this.rows = new Ticker(request.displayEveryNanos(), observer::tick);
        this.paths = new PathRecorder(
                losses, this::waited, this::processEnd, request.following(), this::machineOf);
        this.decisions =
                request.inspection().flatMap(Inspection::decisions).map(DecisionReading::new);
        this.world = new World(
                plan,
                new PathListener(paths, observer),
                made -> decisions.ifPresent(reading -> reading.listenTo(made)));
        this.loads = world.loads();
        this.scraper = new Scraper(recording.isKept() ? world.clusters().all() : List.of());
        recording.watch(world.clusters().all());
        recording.countFrom(world.midnightNanos());
        this.stop = new Stop(scenario.variant(), simulation());
        this.facts = new RunFacts(world.addresses());
        scenario.loads().forEach(load -> facts.regions(load.name(), load.regions()));
        this.recorder = new RunRecorder(
                world.clusters().all().stream().map(SimCluster::name).toList(),
                scenario.environment().disk().sync().toString(),
                world.clusters()::machineOf,
                (at, host, change) -> {
                    recording.change(at, simulation().nowNanos(), host, change);
                    facts.change(at, host, change);
                    voters.change(at, host, change, world.clusters());
                    if (at >= 0) {
                        observer.change(at, host, change);
                        refusals.change(host, change);
                        SelfEnded.words(host, change).ifPresent(note -> observer.note(at, note));
                    }
                });
        this.messages = recording.isKept()
                ? messagesOf(request.messagesOf())
                : MessageRecorder.idle(simulation().trace());
        simulation().trace().onStateChange(recorder);
    }

    private String machineOf(String host, NodeId node) {
        return world.clusters().machineOf(host, node);
    }

    private Optional<Long> processEnd(String host, long fromNanos, long untilNanos) {
        return facts.processEnd(host, fromNanos, untilNanos);
    }

    private Simulation simulation() {
        return world.simulation();
    }

    private MessageRecorder messagesOf(Optional<String> step) {
        Trace trace = simulation().trace();
        if (scenario.timeline().isEmpty()) {
            return new MessageRecorder(trace, hosts(), Optional.empty());
        }
        List<TimelineStep> wanted = step.map(scenario::steps).orElse(scenario.timeline());
        return new MessageRecorder(
                trace,
                hosts(),
                Optional.of(new MessageRecorder.Around(
                        wanted.stream().map(TimelineStep::id).toList(),
                        wanted.stream()
                                .map(TimelineStep::trigger)
                                .filter(StepTrigger.At.class::isInstance)
                                .mapToLong(trigger -> ((StepTrigger.At) trigger).atNanos())
                                .min(),
                        step.map(reference -> "step '" + reference + "'")
                                .orElse("the timeline's first step"))));
    }

    /** All machines, from the client inwards. */
    private List<String> hosts() {
        List<String> hosts = new ArrayList<>();
        scenario.loads().forEach(load -> hosts.addAll(Loads.hostsOf(load.name(), load.regions())));
        for (SimCluster cluster : world.clusters().all()) {
            hosts.add(Loads.balancerOf(cluster));
            cluster.nodes().forEach(node -> hosts.add(node.name()));
        }
        return hosts;
    }

    /**
     * Runs as far as the driver leads, or until the user interrupts; a cluster that cannot be set
     * up so is a result, too.
     *
     * @throws RunCrashed when an invariant broke, or code threw
     */
    VariantResult run(Driver driver) {
        VariantResult result;
        try {
            observer.variantStarted(scenario);
            observer.simulationMade(scenario, simulation());
            result = setUpAndRun(driver);
            observer.variantEnded(result);
        } catch (RuntimeException | Error failure) {
            throw stop.by(failure);
        }
        if (stop.crash().isPresent()) {
            throw stop.crash().get().with(List.of(result));
        }
        return result;
    }

    private VariantResult setUpAndRun(Driver driver) {
        world.clusters().all().forEach(driver::beforeBoot);
        try {
            world.setUp(() -> {
                observer.booted(scenario);
                observer.progress(scenario, -1);
            });
            world.settle();
        } catch (SetUpFailed failure) {
            return notSetUp(EarlyEnds.check(scenario, failure));
        } catch (RuntimeException | Error failure) {
            return notSetUp(
                    EarlyEnds.check(scenario, stop.hold(failure), world.clusters(), id -> id));
        }
        return runFromZero(driver);
    }

    private VariantResult notSetUp(CheckResult broken) {
        decisions.ifPresent(reading -> reading.startAt(simulation().nowNanos()));
        observer.simulated(scenario);
        recording.history(List.of());
        return VariantOutcome.ofFailedSetUp(scenario, simulation(), broken);
    }

    private VariantResult runFromZero(Driver driver) {
        long zero = simulation().nowNanos();
        stop.startAtZero();
        world.forkAfter(zero, request.reseeding());
        recorder.startAt(zero);
        recording.zero(zero);
        decisions.ifPresent(reading -> reading.startAt(zero));
        messages.startAt(zero);
        world.clusters().all().forEach(voters::begin);
        TargetResolver targets = targets();
        follow(zero, targets);
        VerbExecutor executor = new VerbExecutor(world, new Waiting(simulation()), targets);
        Timeline timeline = timeline(executor, targets, zero);
        stop.attempt(loads::start);
        world.streams().start(observer::note);
        world.invariants().start();
        Driven driven = new Driven(zero, timeline, targets, executor);
        stop.attempt(() -> driver.drive(driven));
        long ended = driven.end();
        scraper.scrape(ended);
        recorder.endAt(simulation().nowNanos());
        List<FaultWindow> faults = timeline.windows();
        boolean interrupted = driven.isCutShort;
        List<Lane> lanes = recording.isKept() ? recorder.lanes(targets::nameOf, ended) : List.of();
        MessageLog kept = messages.log(targets::nameOf, ended);
        List<String> withoutQuorum = Availability.withoutQuorum(world.clusters()).stream()
                .map(targets::nameOf)
                .sorted()
                .toList();
        facts.buggified(simulation().disruptiveFirings(), zero);
        Reasons reasons = new Reasons(
                new Troubles(facts, losses, faults, lanes, voters.named(targets::nameOf)), ended);
        timeline.end();
        if (!interrupted) {
            world.checkZones();
            stop.attempt(() -> loads.end(scenario.times().graceNanos()));
        }
        closeSamples(ended, interrupted);
        Optional<Audit> audit = interrupted || stop.crash().isPresent()
                ? Optional.empty()
                : Optional.of(new Audit(
                        new Audit.Subject(
                                scenario,
                                world.clusters(),
                                loads,
                                world.streams().watch(),
                                world.inventory(),
                                targets::nameOf,
                                zero),
                        timeline.fired(),
                        timeline.checks()));
        VariantOutcome outcome =
                new VariantOutcome(scenario, recorder, loads, timeline, faults, ended, audit);
        if (!interrupted) {
            stop.attempt(() -> recover(executor, targets));
        }
        driven.reading.ifPresent(TraceReading::close);
        observer.simulated(scenario);
        recording.history(loads.history().events());
        Optional<Explainer> explainer = recording.isKept()
                ? Optional.of(explainer(targets, reasons, ended))
                : Optional.empty();
        VariantOutcome.Seen seen = new VariantOutcome.Seen(
                world,
                targets::nameOf,
                ticks,
                lanes,
                kept,
                scraper.scrapes(),
                explainer,
                world.streams().results(ended),
                world.feeds().results(zero, ended),
                refusals,
                withoutQuorum);
        return stop.crash()
                .map(crash -> outcome.stopped(
                        seen, EarlyEnds.check(scenario, crash, world.clusters(), targets::nameOf)))
                .orElseGet(() -> outcome.result(seen, interrupted));
    }

    /** Who only looks at a run as far as an instant is not told of errors that it never had. */
    private void closeSamples(long endedNanos, boolean interrupted) {
        List<Samples> shown = interrupted && request.inspection().isPresent()
                ? loads.samples().stream().map(Samples::copy).toList()
                : loads.samples();
        if (interrupted || stop.crash().isPresent()) {
            loads.cutOff(scenario.times().graceNanos());
        }
        seconds.ended(endedNanos, loads.samples());
        rows.ended(endedNanos, shown);
    }

    private void follow(long zero, TargetResolver targets) {
        if (request.following().isOn()) {
            paths.startAt(zero, simulation().causes());
            simulation().trace().follow(paths);
        }
        request.following().causes().ifPresent(causes -> causes.begins(zero, targets::nameOf));
    }

    private Timeline timeline(VerbExecutor executor, TargetResolver targets, long zero) {
        Timeline timeline = new Timeline(
                simulation(),
                scenario.timeline(),
                executor,
                new Conditions(world, targets, recorder, zero),
                new StepWatch(observer, messages, paths::stepEdge),
                zero);
        // First, so that a window is judged before a fault that is due at its end.
        ClusterHealth health = health(targets);
        timeline.keep(scenario.budget().quiet(), window -> {
            world.compareRows();
            return health.atEndOf(window, voters::changedAtNanos);
        });
        timeline.start();
        return timeline;
    }

    private ClusterHealth health(TargetResolver targets) {
        return new ClusterHealth(
                world.clusters(), targets::nameOf, scenario.loads(), loads::samplesWithWaiting);
    }

    private TargetResolver targets() {
        return new TargetResolver(
                scenario,
                world.clusters(),
                loads,
                world::coordinator,
                world.stagings()::gateway,
                simulation()::random);
    }

    private Explainer explainer(TargetResolver targets, Reasons reasons, long endedNanos) {
        return new Explainer(
                paths.slowest(targets::nameOf),
                paths.slowestBetweenSteps(targets::nameOf),
                paths.wanted(targets::nameOf),
                reasons,
                endedNanos);
    }

    private void waited(Waited what, String host, long atNanos) {
        recorder.waited(what, host, atNanos);
    }

    /** The run from its zero on, led by somebody. */
    private final class Driven implements DrivenRun {
        private final long zero;
        private final Timeline timeline;
        private final TargetResolver targets;
        private final VerbExecutor executor;
        private final Optional<TraceReading> reading;
        private final List<Host> machines =
                world.clusters().machines().stream().map(SimNode::host).toList();
        // Lanes are for reports and causes, which a run without files has none of.
        private final boolean hasLanes = recording.isKept();
        private final boolean needsQuorums = scenario.thresholds().stream()
                .anyMatch(bound -> bound.metric() instanceof Metric.RangesWithoutQuorum);
        private final boolean needsReplication = scenario.asksForUnderreplication();
        private long at;
        /** Whether it did not get as far as it was led. */
        private boolean isCutShort;

        Driven(long zero, Timeline timeline, TargetResolver targets, VerbExecutor executor) {
            this.executor = executor;
            this.zero = zero;
            this.timeline = timeline;
            this.targets = targets;
            this.reading = request.inspection()
                    .map(inspection -> new TraceReading(inspection, simulation(), zero));
            recorder.lookAtMachines(0, machines, Availability.shown(clusters()));
            messages.reached(0);
            scraper.reached(0);
            observer.progress(scenario, 0);
        }

        @Override
        public Scenario scenario() {
            return scenario;
        }

        @Override
        public long nowNanos() {
            return at;
        }

        @Override
        public void begin(TimelineStep step) {
            timeline.begin(step);
        }

        @Override
        public void excuse(String step, StepOutcome.Ending ending) {
            timeline.excuse(step, ending);
        }

        @Override
        public List<FaultWindow> windows() {
            return timeline.windows();
        }

        @Override
        public boolean waitsForRole(String step) {
            return executor.waitsForRole(step);
        }

        @Override
        public boolean keepsNode(String step) {
            return executor.keepsNode(step);
        }

        @Override
        public boolean isInForce(String step) {
            return executor.isInForce(step);
        }

        @Override
        public List<String> nodes(List<Target> meant) {
            return targets.resolve("", List.of(meant), node -> true)
                    .map(sides -> sides.get(0))
                    .orElse(List.of());
        }

        @Override
        public long count(String kind) {
            return recorder.countSinceZero(kind);
        }

        @Override
        public boolean isServed(RangeRef range) {
            return targets.range(range)
                    .filter(placed -> placed.cluster().nodes().stream()
                            .filter(Availability::answers)
                            .anyMatch(node -> placed.cluster().serves(placed.id(), node.name())))
                    .isPresent();
        }

        @Override
        public SimClusters clusters() {
            return world.clusters();
        }

        @Override
        public Loads loads() {
            return loads;
        }

        @Override
        public void runUntil(long atNanos) {
            runUntil(() -> atNanos);
        }

        @Override
        public void runToHorizon() {
            RunTimes times = scenario.times();
            runUntil(() -> {
                OptionalLong ended =
                        times.isAuto() ? timeline.endedAtNanos() : OptionalLong.empty();
                return ended.isEmpty()
                        ? times.horizonNanos()
                        : Math.clamp(
                                ended.getAsLong() + RunTimes.AUTO_TAIL_NANOS,
                                times.lengthNanosMin(),
                                times.horizonNanos());
            });
        }

        /** @param untilNanos asked again whenever time has passed */
        private void runUntil(LongSupplier untilNanos) {
            long atNanos = untilNanos.getAsLong();
            while (at < reachable(atNanos) && !request.interrupted().getAsBoolean()) {
                long end = reachable(atNanos);
                long look = looksClosely() ? LEASES_NANOS : PROGRESS_NANOS;
                long boundary = at / PROGRESS_NANOS * PROGRESS_NANOS + PROGRESS_NANOS;
                long latest = Math.min(
                        Math.min(boundary, end),
                        Math.min(seconds.nextAtNanos(), rows.nextAtNanos()));
                long next = Math.min(messages.nextStop(at, latest), at + look);
                long from = at;
                at = reading.map(r -> r.nextStop(from, next)).orElse(next);
                simulation().runUntil(zero + at);
                atNanos = untilNanos.getAsLong();
                reached(at < atNanos);
            }
            isCutShort |= at < atNanos;
        }

        private long reachable(long atNanos) {
            return reading.map(r -> r.end(atNanos)).orElse(atNanos);
        }

        private boolean looksClosely() {
            return hasLanes && at - recorder.leasesStirredAtNanos() < LEASES_SETTLED_NANOS;
        }

        /** @param goesOn whether it is sure that more follows */
        private void reached(boolean goesOn) {
            messages.reached(at);
            scraper.reached(at);
            if (hasLanes && (looksClosely() || at % SECOND_NANOS == 0)) {
                recorder.lookAtLeases(at, world.clusters()::serves);
            }
            if (goesOn && at >= Math.min(seconds.nextAtNanos(), rows.nextAtNanos())) {
                seconds.reached(at, loads.samples());
                rows.reached(at, loads.samples());
            }
            if (at % SECOND_NANOS == 0) {
                world.sweep();
                if (needsReplication
                        && clusters().all().stream()
                                .anyMatch(cluster ->
                                        !RangeCensus.underreplicated(cluster).isEmpty())) {
                    recorder.underreplicated(at);
                }
                if (hasLanes || needsQuorums) {
                    recorder.lookAtQuorums(at, Availability.withoutQuorum(clusters()));
                }
            }
            if (at % PROGRESS_NANOS == 0) {
                observer.progress(scenario, at);
                if (hasLanes) {
                    recorder.lookAtMachines(at, machines, Availability.shown(clusters()));
                }
            }
        }

        /** Nothing more is to come; the result is where it ended. */
        private long end() {
            reading.ifPresent(isCutShort ? TraceReading::close : TraceReading::follow);
            return Math.min(at, simulation().nowNanos() - zero);
        }
    }

    /**
     * Heals, waits until all has recovered and what clients gave up is answered, and reads what is
     * there in the end.
     */
    private void recover(VerbExecutor executor, TargetResolver targets) {
        executor.end();
        ClusterHealth health = health(targets);
        long patienceNanos = RECOVERY_NANOS + scenario.environment().slackNanos();
        long latest = simulation().nowNanos() + patienceNanos;
        while (simulation().nowNanos() < latest && (loads.areAwaiting() || !health.isWhole())) {
            simulation().runFor(SECOND_NANOS);
        }
        Convergence convergence = new Convergence(world.clusters(), targets::nameOf);
        simulation().runUntil(Math.min(latest, simulation().nowNanos() + CALM_NANOS));
        world.speedUpFinalReads();
        loads.readFinalState();
        world.invariants().runAtEnd();
        world.await(convergence, patienceNanos);
        world.awaitSettings();
    }

    @Override
    public void close() {
        simulation().close();
        recording.close();
    }
}
