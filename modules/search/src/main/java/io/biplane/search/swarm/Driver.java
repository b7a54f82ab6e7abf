package io.biplane.search.swarm;

import io.biplane.clustered.coordinator.SwarmCoordinator;
import io.biplane.clustered.lease.Leases;
import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.system.HostPort;
import io.biplane.report.console.RunsConsole;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.seeds.SeedList;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Runs scenario files with many seeds, for {@code run --seeds}, {@code sweep} and {@code swarm}. It
 * spreads the runs over threads and remote workers, keeps their results, and prints progress. Each
 * seed runs with all files before the next, so an interrupted sweep still has a whole chart.
 */
@NullMarked
public final class Driver {
    /** So many seeds of each file are checked whatever the budget. Our choice. */
    private static final int CHECKED_MIN = 64;

    private final List<Source> sources;
    private final Orders orders;
    private final Means means;
    private final Swarm asked;
    private final List<SwarmRun> runs = new ArrayList<>();
    private volatile Optional<String> impossible = Optional.empty();
    private int failed;

    /** Runs of an earlier process, which took none of this one's time; -1 until runs begin. */
    private int resumed = -1;

    /**
     * A file to run.
     *
     * @param own the flags that a worker needs for it alone
     * @param typed all flags that change it, seed apart, for replay commands
     * @param isSwarm whether each seed gets a subset of its faults
     */
    public record Source(ScenarioFile file, List<String> own, List<String> typed, boolean isSwarm) {
        ToWorker.File forWorkers() {
            return Orders.forWorkers(file, own);
        }

        RunHeader header(ScenarioFile drawn, long seed) throws InvalidScenario {
            return new RunHeader(drawn.scenarios(seed), file.file(), BuildId.running(), typed);
        }
    }

    /**
     * What the runs are made with.
     *
     * @param bind where workers may join
     * @param startedAtNanos wall-clock time at which the command began
     * @param budgetNanos from then on; it bounds the estimate of the time left
     */
    public record Means(
            CliEnvironment environment,
            RunsConsole console,
            int threads,
            Optional<HostPort> bind,
            long startedAtNanos,
            long budgetNanos) {
        /** From now on, without a budget. */
        public Means(
                CliEnvironment environment,
                RunsConsole console,
                int threads,
                Optional<HostPort> bind) {
            this(
                    environment,
                    console,
                    threads,
                    bind,
                    environment.nanos().getAsLong(),
                    Long.MAX_VALUE);
        }
    }

    /**
     * Gets the runs, and has to pass each that counts to {@link #keep}.
     *
     * @param listening runs once workers can join
     * @param made gets a run of this process, on the thread that made it
     * @param received stores a worker's run before it is acknowledged; must be quick
     * @param settled gets the same run later, and may take long
     */
    public record Listener(
            Runnable listening,
            Consumer<SwarmRun> made,
            Consumer<SwarmRun> received,
            Consumer<SwarmRun> settled) {}

    /** @param sources valid with the first seed */
    public Driver(List<Source> sources, SeedList seeds, Means means) {
        this.sources = List.copyOf(sources);
        this.orders = new Orders(sources.stream().map(Source::file).toList(), seeds.seeds());
        this.means = means;
        this.asked = Swarm.before(
                sources.stream().map(this::heading).toList(), seeds.text(), orders.count());
    }

    /** What a file says, with all steps; in a swarm, without what no seed is judged by. */
    private Swarm.File heading(Source source) {
        ScenarioFile file = source.isSwarm() ? source.file().withoutAsWritten() : source.file();
        try {
            return new Swarm.File(source.forWorkers().name(), source.header(file, orders.seed(0)));
        } catch (InvalidScenario drawn) {
            throw new IllegalStateException("the file was checked with this seed", drawn);
        }
    }

    /**
     * Refuses a file with which a seed draws what cannot happen. Seeds that are left when the time
     * for it is over are checked when they run, if they do.
     */
    public static void checkDraws(
            ScenarioFile file, SeedList seeds, long untilNanos, CliEnvironment environment)
            throws InvalidScenario {
        int checked = 0;
        for (long seed : seeds.seeds()) {
            if (++checked > CHECKED_MIN && environment.nanos().getAsLong() > untilNanos) {
                return;
            }
            try {
                file.scenarios(seed);
            } catch (InvalidScenario drawn) {
                environment.tell(file.file() + " with seed " + seed
                        + " chooses an impossible value; nothing was run");
                throw drawn;
            }
        }
    }

    public Orders orders() {
        return orders;
    }

    /** The result before the first run. */
    public Swarm asked() {
        return asked;
    }

    /** The draw that has ended the runs, if one has. */
    public Optional<String> impossible() {
        return impossible;
    }

    public long wallNanos() {
        return means.environment().nanos().getAsLong() - means.startedAtNanos();
    }

    /** What a worker needs for {@link #runAll}. */
    public ToWorker.Order order() {
        List<String> names = asked.files().stream().map(Swarm.File::path).toList();
        return new ToWorker.Order(
                orders.id(BuildId.running(), List.of("sweep"), false, names),
                sources.stream().map(Source::forWorkers).toList(),
                List.of("--seed", String.valueOf(orders.seed(0))),
                Long.MAX_VALUE);
    }

    /** Makes all runs, unless the user interrupts. {@code ended} gets them one at a time. */
    public Swarm runAll(Consumer<SwarmRun> ended) {
        CliEnvironment environment = means.environment();
        Leases leases = new Leases(orders.count(), Set.of());
        leases.open(orders.count());
        Consumer<SwarmRun> keep = run -> keep(run, ended);
        run(
                new Workers(
                        environment.engine().get(),
                        environment.interruption()::isRequested,
                        environment.nanos(),
                        Long.MAX_VALUE),
                order(),
                leases,
                _ -> Lineage.NONE,
                new Listener(() -> {}, keep, keep, _ -> {}));
        return results();
    }

    /**
     * Makes the runs that can be leased, until all are over or the workers' budget is.
     *
     * @param drawsOf by number, what a run has of other seeds
     */
    public void run(
            Workers budgeted,
            ToWorker.Order order,
            Leases leases,
            IntFunction<Lineage> drawsOf,
            Listener listener) {
        synchronized (this) {
            resumed = runs.size();
        }
        AtomicBoolean isBroken = new AtomicBoolean();
        Workers workers = budgeted.until(() -> isBroken.get() || impossible().isPresent());
        IntFunction<Workers.Job> jobs = number -> job(number, drawsOf.apply(number));
        SwarmCoordinator.Work work = new SwarmCoordinator.Work(
                BuildId.running(), order, number -> leased(number, jobs.apply(number)), leases);
        try (Visitors visitors = new Visitors(
                means.environment().err(), listener.received(), listener.settled(), isBroken)) {
            means.bind().ifPresent(bind -> visitors.invite(bind, work));
            listener.listening().run();
            workers.run(jobs, leases, Math.min(means.threads(), orders.count()), listener.made());
            leases.awaitAll(workers.isOver());
        } catch (Workers.ImpossibleDraw drawn) {
            cannotGoOn(drawn);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while seeds ran", stopped);
        }
    }

    /** The run of a number. */
    public Workers.Job job(int number, Lineage drawsOf) {
        Source source = sources.get(number % sources.size());
        long seed = orders.seed(number);
        return new Workers.Job(
                source.forWorkers().name(),
                seed,
                drawsOf,
                () -> source.header(
                        source.isSwarm() ? source.file().swarming(drawsOf) : source.file(), seed));
    }

    private ToWorker.Job leased(int number, Workers.Job job) {
        // Its worker would end over it, and so would each that came next.
        Workers.impossible(job).ifPresent(this::cannotGoOn);
        return orders.job(number, job.drawsOf());
    }

    private void cannotGoOn(Workers.ImpossibleDraw drawn) {
        impossible = impossible.or(() -> Optional.of("draws: " + drawn.getMessage()));
    }

    /** Adds a local or remote run to the results and passes it on, one thread at a time. */
    public synchronized void keep(SwarmRun run, Consumer<SwarmRun> kept) {
        runs.add(run);
        failed += run.verdict() == SwarmRun.Verdict.BROKEN ? 1 : 0;
        kept.accept(run);
        if (resumed >= 0) {
            long wallNanos = wallNanos();
            long leftNanos = wallNanos / (runs.size() - resumed) * (orders.count() - runs.size());
            means.console()
                    .progress(
                            runs.size(),
                            orders.count(),
                            failed,
                            wallNanos,
                            Math.max(0, Math.min(leftNanos, means.budgetNanos() - wallNanos)));
        }
    }

    /** The runs that were kept so far. */
    public synchronized Swarm results() {
        boolean isInterrupted =
                impossible().isPresent() || means.environment().interruption().isRequested();
        return asked.with(
                runs,
                runs.size() == orders.count()
                        ? Swarm.Ending.COMPLETE
                        : isInterrupted ? Swarm.Ending.INTERRUPTED : Swarm.Ending.BUDGET);
    }
}
