package io.biplane.cli.sweep;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.ManyRunsFlags;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.RunFlags;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.report.console.SweepConsole;
import io.biplane.report.sweep.ValueSweepFiles;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.sweep.ValueSweep;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.swarm.Driver;
import io.biplane.search.swarm.Visitors;
import io.biplane.sql.parse.Secrets;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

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

    @Mixin
    private final ManyRunsFlags many = new ManyRunsFlags();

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
    public Integer call() {
        if (scenarioFlags.hasSeed() || scenarioFlags.isSwarming()) {
            throw CommandFailure.usage("a sweep takes --seeds, and neither --seed nor --swarm");
        }
        VariedKey key = VariedKey.parse(vary);
        SeedList seedList = SeedList.ofFlag(seeds);
        if ((long) key.values().size() * seedList.seeds().size() > RUNS_MAX) {
            throw CommandFailure.usage(
                    "a sweep has at most " + RUNS_MAX + " runs; give fewer values or seeds");
        }
        Map<String, Driver.Source> values = new LinkedHashMap<>();
        for (String value : key.values()) {
            try {
                Driver.Source source = load(key.path(), value, seedList);
                String set = source.own().getLast();
                if (values.put(set.substring(set.indexOf('=') + 1), source) != null) {
                    throw CommandFailure.usage("--vary: two values differ only in a secret that"
                            + " nothing else uses, so they give the same run; leave one out");
                }
            } catch (InvalidScenario invalid) {
                environment.tell("nothing was run: " + file + " is invalid with " + key.path() + "="
                        + Secrets.redactText(value));
                return Problems.refuse(invalid, environment, consoleFlags).number();
            }
        }
        List<Driver.Source> sources = List.copyOf(values.values());
        Problems.printNotes(
                sources.stream()
                        .flatMap(source -> source.file().notes().stream())
                        .distinct()
                        .toList(),
                environment);
        return run(key.path(), List.copyOf(values.keySet()), sources, seedList).number();
    }

    private Driver.Source load(String path, String value, SeedList seedList)
            throws InvalidScenario {
        ScenarioFlags flags = ScenarioFlags.of(scenarioFlags.arguments());
        flags.set(path, value);
        flags.readWith(seedList.seeds().getFirst());
        ScenarioFile loaded = flags.load(file, environment);
        for (long seed : seedList.seeds()) {
            loaded.scenarios(seed);
        }
        return new Driver.Source(loaded, flags.arguments(), flags.again(), false);
    }

    private ExitCode run(
            String path, List<String> values, List<Driver.Source> sources, SeedList seedList) {
        boolean isJson = format == RunFlags.Format.JSON;
        SweepConsole console = new SweepConsole(
                environment.out(),
                environment.err(),
                ManyRunsFlags.console(environment, consoleFlags.style(environment), false));
        Driver driver = new Driver(
                sources,
                seedList,
                new Driver.Means(environment, console, many.threads(), many.bind()));
        many.bind().ifPresent(bind -> Visitors.check(bind, driver.order()));
        // Values may name different SQL files.
        List<String> texts =
                sources.stream().map(source -> source.file().text()).toList();
        return SweepRunner.inFolder(
                environment,
                many.store(environment),
                sources.getFirst().file(),
                "sweep",
                folder -> {
                    if (!isJson) {
                        console.started(byValue(path, values, driver.asked()));
                    }
                    ValueSweep sweep = byValue(path, values, driver.runAll(_ -> {}));
                    Optional<String> page = Optional.empty();
                    try {
                        ValueSweepFiles.write(sweep, texts, folder.path());
                        folder.complete(environment.now().get());
                        page = Optional.of(
                                folder.told(ValueSweepFiles.PAGE, true).toString());
                    } finally {
                        // The result is printed on a full disk, too.
                        if (isJson) {
                            environment.out().print(ValueSweepFiles.json(sweep));
                        } else {
                            console.summary(sweep, page, driver.wallNanos());
                        }
                    }
                    return sweep.isPartial()
                            ? ExitCode.INTERRUPTED
                            : sweep.hasCrashed() ? ExitCode.INTERNAL : ExitCode.of(sweep.verdict());
                });
    }

    private static ValueSweep byValue(String path, List<String> values, Swarm results) {
        return new ValueSweep(
                path,
                IntStream.range(0, values.size())
                        .mapToObj(i -> new ValueSweep.Point(
                                values.get(i), results.asRun(results.files().get(i))))
                        .toList());
    }
}
