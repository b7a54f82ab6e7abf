package io.biplane.cli.command;

import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Jobs;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.kv.api.LeaseKind;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.failover.Cell;
import io.biplane.search.failover.Departure;
import io.biplane.search.failover.DepartureRun;
import io.biplane.search.failover.DepartureTable;
import io.biplane.search.failover.FailoverFiles;
import io.biplane.search.failover.FailoverRun;
import io.biplane.search.failover.FailoverTable;
import io.biplane.search.failover.Failure;
import io.biplane.search.failover.Kinds;
import io.biplane.search.failover.PhaseRows;
import io.biplane.search.failover.Takeover;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.OutFile;
import io.biplane.search.threads.VariantThreads;
import io.biplane.testbed.files.WholeFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * {@code biplane failover}: how long ranges are without a leaseholder when its node fails, and what
 * clients feel when nodes go.
 */
@Command(
        name = "failover",
        description = "Fail leaseholders in several ways, and compare the failover times with"
                + " published ones. Then measure what clients see during drains, rolling"
                + " restarts and the loss of a zone, with and without virtual clusters.")
public final class FailoverCommand implements Callable<Integer> {
    private static final int FAILURES_MAX = 10_000;
    /** So many leases of the table a node has, at least as a rule. */
    private static final int LEASES_OF_A_NODE = 3;

    private final CliEnvironment environment;

    @Option(
            names = "--failures",
            paramLabel = "N",
            defaultValue = "20",
            description =
                    "Trials per kind of failure and kind of lease (a third as many for expiration"
                            + " leases), and the number of drains, restarts and lost zones. Each range of"
                            + " the failed node is one sample. Default: ${DEFAULT-VALUE}.")
    private int failures;

    @Option(
            names = "--only",
            paramLabel = "KIND",
            split = ",",
            completionCandidates = Kinds.class,
            description = "Kinds of failure to try: ${COMPLETION-CANDIDATES}. Default: all.")
    private List<String> only = Kinds.all();

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "Seed of the first trial; each later trial adds 1.")
    private long seed;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Number of parallel runs; it does not affect results. Default: the number of processors.")
    private Optional<Integer> jobs = Optional.empty();

    @Option(
            names = "--csv",
            paramLabel = "FILE",
            description = "Also write one CSV line per measurement.")
    private Optional<Path> csv = Optional.empty();

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE.html",
            description = "Also write a page with a chart for each block of the tables.")
    private Optional<Path> out = Optional.empty();

    @Mixin
    private HelpFlag help;

    /** A command whose progress goes to standard error. */
    public FailoverCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        if (failures < 1 || failures > FAILURES_MAX) {
            throw CommandFailure.usage(
                    "--failures " + failures + " is not between 1 and " + FAILURES_MAX);
        }
        if (ScenarioFlags.checked(seed, "--seed") > Long.MAX_VALUE - FAILURES_MAX) {
            throw CommandFailure.usage(
                    "--seed " + seed + " leaves no seeds for the later trials; use "
                            + (Long.MAX_VALUE - FAILURES_MAX) + " at most");
        }
        int threadCount = Jobs.of(jobs);
        List<Failure> failing = Kinds.among(Failure.values(), only);
        List<Departure> going = Kinds.among(Departure.values(), only);
        csv.ifPresent(file -> OutFile.check("--csv", file, ".csv"));
        out.ifPresent(file -> OutFile.check("--out", file, ".html"));
        if (csv.isPresent()
                && csv.map(FailoverCommand::whole).equals(out.map(FailoverCommand::whole))) {
            throw CommandFailure.usage("--csv and --out name the same file; name two");
        }
        FailoverTable ranges = new FailoverTable();
        DepartureTable clients = new DepartureTable();
        try (Interruption.Polling polling = environment.interruption().poll();
                VariantThreads threads = VariantThreads.of(threadCount)) {
            // All runs are begun before any is waited for: no thread idles at the end of a cell.
            List<Runnable> entries = new ArrayList<>();
            for (Failure failure : failing) {
                for (LeaseKind kind :
                        List.of(LeaseKind.LEADER, LeaseKind.EXPIRATION, LeaseKind.EPOCH)) {
                    entries.add(begin(failure, kind, threads, ranges));
                }
            }
            for (Departure departure : going) {
                entries.add(begin(departure, true, threads, clients));
                entries.add(begin(departure, false, threads, clients));
            }
            entries.forEach(Runnable::run);
        }
        List<PhaseRows> tables = List.of(ranges.rows(), clients.rows());
        String text = tables.stream()
                .map(PhaseRows::text)
                .filter(table -> !table.isEmpty())
                .collect(Collectors.joining("\n"));
        environment.out().print(text);
        environment.out().flush();
        List<Cell> cells =
                tables.stream().flatMap(table -> table.cells().stream()).toList();
        if (!cells.isEmpty()) {
            csv.ifPresent(file -> write(file, FailoverFiles.csv(cells)));
            out.ifPresent(file -> write(file, FailoverFiles.page(text, cells)));
        }
        if (environment.interruption().isRequested()) {
            return ExitCode.INTERRUPTED.number();
        }
        return (tables.stream().allMatch(PhaseRows::isExplained) ? ExitCode.OK : ExitCode.BROKEN)
                .number();
    }

    /** Begins the runs of a cell; what it returns waits for them and fills it in. */
    private Runnable begin(
            Failure failure, LeaseKind kind, VariantThreads threads, FailoverTable table) {
        SeededRun<List<Takeover>> run = (engine, runSeed) -> {
            FailoverRun watch = new FailoverRun(runSeed, kind);
            run(engine, header(failure.scenario(kind), runSeed), watch, watch::isOver);
            return watch.takeovers();
        };
        // A third as many keep the table's time; its docs say what that costs.
        int each = kind == LeaseKind.EXPIRATION ? LEASES_OF_A_NODE : 1;
        return begin(
                failure.words() + ", " + kind.name().toLowerCase(Locale.ROOT),
                threads,
                (failures + each - 1) / each,
                run,
                runs -> table.add(
                        failure, kind, runs.stream().flatMap(List::stream).toList()));
    }

    private Runnable begin(
            Departure departure,
            boolean isVirtualized,
            VariantThreads threads,
            DepartureTable table) {
        SeededRun<DepartureRun> run = (engine, runSeed) -> {
            DepartureRun watch = new DepartureRun(runSeed, departure.watchedNanos());
            run(engine, header(departure.scenario(isVirtualized), runSeed), watch, watch::isOver);
            watch.end();
            return watch;
        };
        return begin(
                departure.words() + (isVirtualized ? ", virtualized" : ", not virtualized"),
                threads,
                (failures + departure.departures() - 1) / departure.departures(),
                run,
                runs -> table.add(departure, isVirtualized, runs));
    }

    /**
     * @param table gets what each seed's run gives, in order of seeds. Runs that an interrupt has
     *     cut short are left out; it gets nothing when all were
     */
    private <T> Runnable begin(
            String what,
            VariantThreads threads,
            int count,
            SeededRun<T> run,
            Consumer<List<T>> table) {
        ScenarioEngine engine = environment.engine().get();
        List<FutureTask<Optional<T>>> runs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long runSeed = seed + i;
            FutureTask<Optional<T>> task = new FutureTask<>(() -> {
                if (environment.interruption().isRequested()) {
                    return Optional.empty();
                }
                if (runSeed == seed) {
                    tell(what);
                }
                return Optional.of(run.of(engine, runSeed))
                        .filter(whole -> !environment.interruption().isRequested());
            });
            runs.add(task);
            threads.executor().execute(task);
        }
        return () -> {
            List<T> results = runs.stream()
                    .map(VariantThreads::result)
                    .flatMap(Optional::stream)
                    .toList();
            if (!results.isEmpty()) {
                table.accept(results);
            }
        };
    }

    private void tell(String what) {
        environment.err().print("failover: " + what + "\n");
        environment.err().flush();
    }

    /** Something to measure. */
    private interface SeededRun<T> {
        T of(ScenarioEngine engine, long seed) throws InvalidScenario;
    }

    private void run(
            ScenarioEngine engine, RunHeader header, RunObserver watch, BooleanSupplier isOver) {
        BooleanSupplier stops =
                () -> environment.interruption().isRequested() || isOver.getAsBoolean();
        engine.run(RunRequest.measuring(header, stops), watch);
    }

    /** Names the version alone: no file of such a run is written that would need the jars' hash. */
    private static RunHeader header(String scenario, long runSeed) throws InvalidScenario {
        ScenarioFile file =
                ScenarioFile.parse("failover", scenario, Overrides.NONE.withSeed(runSeed));
        return new RunHeader(file.scenarios(runSeed), file.file(), BuildId.version(), List.of());
    }

    private static Path whole(Path file) {
        return file.toAbsolutePath().normalize();
    }

    /** A part of the table takes no earlier one's place. */
    private void write(Path named, String text) {
        Path file = named;
        if (environment.interruption().isRequested() && Files.isRegularFile(named)) {
            file = named.resolveSibling("partial-" + named.getFileName());
            environment
                    .err()
                    .print("biplane: " + named + " is unchanged; the measurements are in " + file
                            + "\n");
        }
        try {
            WholeFile.write(file, text);
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable("the table", unwritable, "name another file");
        }
    }
}
