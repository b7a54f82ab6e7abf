package io.biplane.cli.sweep;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Jobs;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.RunFlags;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.report.console.ValueSweepConsole;
import io.biplane.report.sweep.ValueSweepFiles;
import io.biplane.runner.sweep.ValueSweep;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.store.RunFolder;
import io.biplane.search.swarm.Visitors;
import io.biplane.sql.parse.Secrets;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code biplane sweep}: runs a scenario with each of several values of one key. */
@Command(
        name = "sweep",
        description =
                "Run a scenario with several values of one key, and chart its metrics against the value.")
public final class SweepCommand implements Callable<Integer> {
    /** The limit of {@code run --seeds}, since every result stays in memory. */
    private static final int RUNS_MAX = 50_000;

    private final CliEnvironment environment;

    @Parameters(paramLabel = "FILE", description = "Scenario file.")
    private Path file = Path.of("");

    @Option(
            names = "--vary",
            required = true,
            paramLabel = "PATH=VALUES",
            description =
                    "The key, as for --set, and a list or a range of values: nodes=3,5,7 or"
                            + " timeline.crash.for=2s..20s:2s. A range without a step has at most 21 values.")
    private String vary = "";

    @Option(
            names = "--seeds",
            paramLabel = "A..B|A,B,...",
            description = "Seeds to run with each value. Default: 1..5.")
    private String seeds = "1..5";

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Number of parallel runs; it does not affect results. With --bind, 0 leaves"
                            + " all runs to workers. Default: the number of processors.")
    private Optional<Integer> jobs = Optional.empty();

    @Option(
            names = "--bind",
            paramLabel = "HOST:PORT",
            description =
                    "Listen on this address for workers ('biplane worker --join'), as a swarm does.")
    private Optional<String> bind = Optional.empty();

    @Option(
            names = {"-o", "--out"},
            paramLabel = "DIR",
            description = "Folder for results. Default: BIPLANE_OUT, or store.")
    private Optional<Path> out = Optional.empty();

    @Option(
            names = "--format",
            paramLabel = "text|json",
            description = "json prints sweep.json and nothing else.")
    private RunFlags.Format format = RunFlags.Format.TEXT;

    @Mixin
    private final ScenarioFlags scenarioFlags = new ScenarioFlags();

    @Mixin
    private final ConsoleFlags consoleFlags = new ConsoleFlags();

    @Mixin
    private final HelpFlag help = new HelpFlag();

    public SweepCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (scenarioFlags.hasSeed() || scenarioFlags.isSwarming()) {
            throw CommandFailure.usage("a sweep takes --seeds, and neither --seed nor --swarm");
        }
        VariedKey key = VariedKey.parse(vary);
        SeedList seedList = SeedList.ofFlag(seeds);
        if ((long) key.values().size() * seedList.seeds().size() > RUNS_MAX) {
            throw CommandFailure.usage(
                    "a sweep has at most " + RUNS_MAX + " runs; give fewer values or seeds");
        }
        List<SweepRuns.Value> values = new ArrayList<>();
        for (String value : key.values()) {
            try {
                SweepRuns.Value loaded = load(key.path(), value, seedList);
                if (values.stream().anyMatch(other -> other.text().equals(loaded.text()))) {
                    throw CommandFailure.usage("--vary: two values differ only in a secret that"
                            + " nothing else uses, so they give the same run; leave one out");
                }
                values.add(loaded);
            } catch (InvalidScenario invalid) {
                environment.tell("nothing was run: " + file + " is invalid with " + key.path() + "="
                        + Secrets.redactText(value));
                return Problems.refuse(invalid, environment, consoleFlags).number();
            }
        }
        Problems.printNotes(
                values.stream()
                        .flatMap(value -> value.file().notes().stream())
                        .distinct()
                        .toList(),
                environment);
        return run(
                        new SweepRuns(environment, key.path(), values, seedList),
                        values.getFirst().file())
                .number();
    }

    private SweepRuns.Value load(String path, String value, SeedList seedList)
            throws InvalidScenario {
        ScenarioFlags flags = ScenarioFlags.of(scenarioFlags.arguments());
        flags.set(path, value);
        flags.readWith(seedList.seeds().getFirst());
        ScenarioFile loaded = flags.load(file, environment);
        for (long seed : seedList.seeds()) {
            loaded.scenarios(seed);
        }
        String set = flags.arguments().getLast();
        return new SweepRuns.Value(set.substring(set.indexOf('=') + 1), loaded, flags);
    }

    private ExitCode run(SweepRuns runs, ScenarioFile first) throws InterruptedException {
        boolean isJson = format == RunFlags.Format.JSON;
        boolean hasTerminal = environment.isTerminal(2) && !environment.isBuildServer();
        int threads = bind.isPresent() && jobs.equals(Optional.of(0)) ? 0 : Jobs.of(jobs);
        var address = bind.map(Visitors::address);
        address.ifPresent(some -> Visitors.check(some, runs.order()));
        ValueSweepConsole console = new ValueSweepConsole(
                environment.out(),
                Optional.of(environment.err()).filter(_ -> hasTerminal && !isJson),
                consoleFlags.style(environment));
        Path store =
                out.orElseGet(() -> Path.of(environment.variable("BIPLANE_OUT").orElse("store")));
        try (Interruption.Polling _ = environment.interruption().poll()) {
            RunFolder folder = RunFolder.create(
                    store, first.name(), "sweep", environment.now().get());
            long startedAt = environment.nanos().getAsLong();
            if (!isJson) {
                console.started(runs.results());
            }
            runs.run(
                    threads,
                    address,
                    hasTerminal && !isJson ? Optional.of(console::progress) : Optional.empty());
            ValueSweep sweep = runs.results();
            Optional<String> page = Optional.empty();
            try {
                ValueSweepFiles.write(sweep, runs.sources(), folder.path());
                folder.complete(environment.now().get());
                page = Optional.of(folder.told(ValueSweepFiles.PAGE, true).toString());
            } finally {
                // The result is printed on a full disk, too.
                if (isJson) {
                    environment.out().print(ValueSweepFiles.json(sweep));
                } else {
                    console.summary(sweep, page, environment.nanos().getAsLong() - startedAt);
                }
            }
            return sweep.isPartial()
                    ? ExitCode.INTERRUPTED
                    : sweep.hasCrashed() ? ExitCode.INTERNAL : ExitCode.of(sweep.verdict());
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable(
                    "results to " + store, unwritable, "name another --out");
        }
    }
}
