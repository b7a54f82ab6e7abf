package io.biplane.junit.sim;

import io.biplane.jdbc.thread.RunZone;
import io.biplane.jdbc.thread.Waits;
import io.biplane.junit.instance.AlsoFailed;
import io.biplane.junit.instance.TestBody;
import io.biplane.junit.instance.TestMistake;
import io.biplane.junit.shrink.Part;
import io.biplane.junit.shrink.TestTrace;
import io.biplane.junit.threads.SeedThread;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.driven.DrivenRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.StepReader;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The run that a test leads on this thread. */
public final class RunningTest {
    static final String DEFAULT_DATABASE = "defaultdb";

    private static final ThreadLocal<RunningTest> HERE = new ThreadLocal<>();

    /** Empty where a test has a simulation without clusters. */
    private final Optional<DrivenRun> run;

    private final Simulation simulation;
    private final Supplier<StepReader> steps;
    private final Claims claims;
    private final TestTrace trace;

    /** What fails the test though it returns: claims that were broken, waits without an end. */
    private final List<AssertionError> complaints = new ArrayList<>();

    private final RunClock.OpenTimes openTimes = new RunClock.OpenTimes();

    /** How many calls and sessions of {@link Sql} are open. */
    private int sqlUserCount;

    private boolean isApplication;
    private Migrations migrations = Migrations.ALL;

    /** That of the application's primary data source, once a framework has named it. */
    private Optional<String> database = Optional.empty();

    private Optional<StepReader> reader = Optional.empty();
    /** What the simulation threw; the test may have caught it. */
    private Optional<RuntimeException> crash = Optional.empty();

    private RunningTest(
            Optional<DrivenRun> run,
            Simulation simulation,
            Supplier<StepReader> steps,
            Claims claims,
            TestTrace trace) {
        this.run = run;
        this.simulation = simulation;
        this.steps = steps;
        this.claims = claims;
        this.trace = trace;
    }

    /**
     * Lets a test lead a run.
     *
     * @param steps makes what reads the words of {@link io.biplane.junit.sim.Chaos}
     * @param claims of this run
     * @param trace of this run
     * @param test says what it has thrown
     * @return that, or what else is wrong with it
     * @throws RuntimeException what the simulation threw meanwhile, whatever the test made of it
     */
    public static Optional<Throwable> lead(
            DrivenRun run,
            Supplier<StepReader> steps,
            Claims claims,
            TestTrace trace,
            Supplier<Optional<Throwable>> test) {
        Simulation simulation = run.clusters().all().get(0).simulation();
        return lead(new RunningTest(Optional.of(run), simulation, steps, claims, trace), test);
    }

    /**
     * Lets a test lead a simulation of its own actors.
     *
     * @param claims of this run
     * @param test says what it has thrown
     * @return that, or what else is wrong with it
     * @throws RuntimeException what the simulation threw meanwhile, whatever the test made of it
     */
    public static Optional<Throwable> lead(
            Simulation simulation, Claims claims, Supplier<Optional<Throwable>> test) {
        Supplier<StepReader> none = () -> {
            throw withoutClusters();
        };
        return lead(
                new RunningTest(
                        Optional.empty(),
                        simulation,
                        none,
                        claims,
                        new TestTrace(Part.WHOLE, List.of(), Long.MAX_VALUE)),
                test);
    }

    private static Optional<Throwable> lead(RunningTest here, Supplier<Optional<Throwable>> test) {
        HERE.set(here);
        Optional<Throwable> failure;
        try {
            failure = test.get();
        } finally {
            HERE.remove();
        }
        here.crash.ifPresent(thrown -> {
            throw thrown;
        });
        return AlsoFailed.firstOf(
                Stream.concat(failure.stream(), here.complaints.stream()).toList());
    }

    /** The same test with application threads and JDBC connections, for {@link #lead}. */
    public static Supplier<Optional<Throwable>> asApplication(
            Class<?> type, TestBody body, TestBody.Phases phases, Migrations migrations) {
        return () -> {
            RunningTest test = here();
            test.isApplication = true;
            test.migrations = migrations;
            Runnable started = () -> {
                test.migrations = Migrations.ALL;
                migrations.started();
            };
            return RunZone.during(
                    () -> Application.run(test, type, () -> body.run(phases, started)));
        };
    }

    Migrations migrations() {
        return migrations;
    }

    /** Null on a thread that is neither a run's own nor one of its application's. */
    private static RunningTest hereOrNull() {
        Application application = Application.current();
        return application == null ? HERE.get() : application.test();
    }

    /** An error to throw, which fails this thread's test whoever catches it, as Akka may. */
    static AssertionError broken(String claim) {
        AssertionError broken = new AssertionError(claim);
        Optional.ofNullable(hereOrNull())
                .ifPresentOrElse(
                        test -> test.complaints.add(broken),
                        () -> broken.addSuppressed(SeedThread.noRunHere()));
        return broken;
    }

    /**
     * A mistake that no state of the cluster can mend. It fails this thread's test whoever catches
     * it, as one does who expects that a statement gets no answer.
     */
    static TestMistake mistake(TestMistake mistake) {
        Optional.ofNullable(hereOrNull()).ifPresent(test -> test.complaints.add(mistake));
        return mistake;
    }

    /** Fails the test at its end, unless what is returned has run by then. */
    Runnable unfinished(String complaint) {
        TestMistake mistake = new TestMistake(complaint);
        complaints.add(mistake);
        return () -> complaints.remove(mistake);
    }

    /**
     * The run of this thread.
     *
     * @throws IllegalStateException when it leads none
     */
    static RunningTest here() {
        RunningTest test = hereOrNull();
        if (test == null) {
            throw SeedThread.noRunHere();
        }
        return test;
    }

    private static TestMistake withoutClusters() {
        return mistake(new TestMistake("a test with a parameter of the type Simulation has no"
                + " cluster: remove one of the two"));
    }

    /** To look at; time passes by {@link #runUntil}. */
    DrivenRun run() {
        return run.orElseThrow(RunningTest::withoutClusters);
    }

    /** Null where no test runs on this thread. */
    static Simulation simulationOrNull() {
        RunningTest test = hereOrNull();
        return test == null ? null : test.simulation;
    }

    /** Since the run's zero. */
    long nowNanos() {
        return run.map(DrivenRun::nowNanos).orElseGet(simulation::nowNanos);
    }

    StepReader steps() {
        if (reader.isEmpty()) {
            reader = Optional.of(steps.get());
        }
        return reader.get();
    }

    /** Lets time pass; the other threads of an application run meanwhile. */
    void runUntil(long atNanos) {
        if (Application.current() == null) {
            passTime(atNanos);
        } else {
            Waits.uninterruptibly("time to pass", () -> false, atNanos - nowNanos());
        }
    }

    /** Adds a step that no text describes to the timeline. It fires when time next passes. */
    void beginStep(String id, Verb verb, OptionalLong forNanos) {
        run().begin(trace.begins(new TimelineStep(
                id,
                id,
                new StepTrigger.At(nowNanos()),
                verb,
                forNanos,
                new SourcePosition("Chaos", 1, 1, ""))));
    }

    /** Lets the time pass in which a step fires. */
    void awaitStep() {
        runUntil(nowNanos() + TestTrace.STEP_NANOS);
    }

    /** Runs the simulation, and nothing else, up to an instant. */
    void passTime(long atNanos) {
        long end = trace.untilNanos();
        simulate(() -> run.ifPresentOrElse(
                driven -> driven.runUntil(Math.min(atNanos, end)),
                () -> simulation.runUntil(atNanos)));
        if (atNanos > end) {
            throw trace.cutShort();
        }
    }

    /** Keeps what the simulation throws, so that it fails the run even if the test catches it. */
    void simulate(Runnable events) {
        crash.ifPresent(thrown -> {
            throw thrown;
        });
        try {
            events.run();
        } catch (RuntimeException thrown) {
            crash = Optional.of(thrown);
            throw thrown;
        }
    }

    /** Makes {@link #usesSql} true until what is returned has run, once. */
    Runnable beginSql() {
        sqlUserCount++;
        return () -> sqlUserCount--;
    }

    /** Whether {@link Sql} depends on a node, which a random fault must then spare. */
    boolean usesSql() {
        return sqlUserCount > 0;
    }

    boolean hasCrashed() {
        return crash.isPresent();
    }

    /** What the test does to its run. */
    TestTrace trace() {
        return trace;
    }

    RunClock.OpenTimes openTimes() {
        return openTimes;
    }

    /** When the steps began that try the cluster, the file's and the test's. */
    LongStream faultsBeganAtNanos() {
        Set<String> disturbing = Stream.concat(
                        run().scenario().timeline().stream(), trace.begun().stream())
                .filter(TimelineStep::disturbs)
                .map(TimelineStep::id)
                .collect(Collectors.toCollection(TreeSet::new));
        return run().windows().stream()
                .filter(window -> disturbing.contains(window.step()))
                .mapToLong(FaultWindow::fromNanos);
    }

    /** The test asks how clients have fared; the file's steps go on when it has returned. */
    void judgesClients() {
        if (run().scenario().timeline().stream().anyMatch(TimelineStep::disturbs)) {
            claims.add(
                    "a fault had begun when the test asked what clients got",
                    faultsBeganAtNanos().findAny().isPresent());
        }
        trace.hasBudgetLetOneBegin(run())
                .ifPresent(hasBegun -> claims.add(
                        "the scenario's budget had let a fault of the test begin when it asked"
                                + " what clients got",
                        hasBegun));
        run().scenario()
                .environment()
                .fork()
                .ifPresent(fork -> claims.add(
                        "the mark of 'from', before which all seeds are one, had passed when the"
                                + " test asked what clients got",
                        nowNanos() > fork.atNanos()));
    }

    /** The same of the clients of one load, which may be the wrong one. */
    void judges(LoadSpec load) {
        judgesClients();
        faultsBeganAtNanos()
                .min()
                .ifPresent(firstNanos -> claims.add(
                        "a load that the test asks about still ran when the first fault began",
                        firstNanos < load.arrivals().untilNanos()));
    }

    /** A statement has succeeded, or is refused as the test expects. Without a load that counts. */
    void noteAnswer() {
        if (!run().scenario().loads().isEmpty()) {
            return;
        }
        trace.noteAnswerWithoutLoad();
        if (run().scenario().timeline().stream().anyMatch(TimelineStep::disturbs)) {
            claims.add(
                    "a fault had begun when a statement of the test was answered",
                    faultsBeganAtNanos().findAny().isPresent());
        }
    }

    Claims claims() {
        return claims;
    }

    /** Lets time pass until something is true; false when it is not after so long. */
    boolean runUntil(BooleanSupplier condition, long limitNanos, long lookEveryNanos) {
        long end = nowNanos() + limitNanos;
        while (!condition.getAsBoolean()) {
            long before = nowNanos();
            runUntil(Math.min(end, before + lookEveryNanos));
            if (nowNanos() == before) {
                return condition.getAsBoolean();
            }
        }
        return true;
    }

    /** A duration as scenario files have it. */
    static long nanos(String duration) {
        try {
            return DurationText.parse(duration);
        } catch (BadValue bad) {
            throw mistake(new TestMistake(bad.getMessage() + ", write it like 250ms or 10s", bad));
        }
    }

    /** What the scenario language reads; its complaints are the test's failure. */
    static <T> T read(Reading<T> reading) {
        try {
            return reading.read();
        } catch (InvalidScenario invalid) {
            StringBuilder all = new StringBuilder();
            invalid.problems()
                    .forEach(problem -> all.append(all.isEmpty() ? "" : "\n")
                            .append(problem.message())
                            .append(problem.remedy()
                                    .map(text -> " (" + text + ")")
                                    .orElse("")));
            throw mistake(new TestMistake(all.toString(), invalid));
        }
    }

    /** Something that is read. */
    interface Reading<T> {
        T read() throws InvalidScenario;
    }

    /**
     * The virtual cluster that is meant when none is named: that of the first load's clients, or
     * else an application's first.
     */
    String mainVirtualCluster() {
        return Optional.of(run().scenario().loads())
                .filter(loads -> !loads.isEmpty())
                .map(loads -> run().loads().load(loads.get(0).name()).virtualCluster())
                .or(this::firstOfApplication)
                .orElseGet(this::system);
    }

    /**
     * A framework has started an application in this thread's run. Only the first one counts.
     *
     * @param primary gives the database of the test's virtual cluster to which {@link Sql} and
     *     {@link Database} go from now on
     */
    public static void applicationStarted(Supplier<Optional<String>> primary) {
        RunningTest test = here();
        if (test.database.isEmpty()) {
            Optional.ofNullable(Application.current()).ifPresent(Application::excuseRefusals);
            test.database = primary.get();
        }
    }

    /** The database in which the test's statements run. */
    String databaseOf(String virtualCluster) {
        return database.filter(_ -> virtualCluster.equals(mainVirtualCluster()))
                .orElse(DEFAULT_DATABASE);
    }

    private Optional<String> firstOfApplication() {
        return run().scenario().clusters().get(0).virtualClusters().stream()
                .filter(any -> isApplication)
                .findFirst()
                .map(first -> run().clusters().all().get(0).fullName(first.name()));
    }

    /** The system virtual cluster of the first cluster. */
    String system() {
        return run().clusters().all().get(0).fullName("system");
    }
}
