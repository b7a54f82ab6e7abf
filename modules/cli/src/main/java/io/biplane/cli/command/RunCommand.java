package io.biplane.cli.command;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.RunFlags;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.cli.sweep.SweepRunner;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Timings;
import io.biplane.search.seeds.SeedList;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** {@code biplane run}: simulates, checks, reports. */
@Command(
        name = "run",
        description = "Simulate scenarios, check their expectations and write reports.")
final class RunCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Scenario files.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--seeds",
            paramLabel = "A..B|A,B,...",
            description = "Run once per seed and report the verdicts and the distribution of each"
                    + " measure. Writes summary.html, summary.json and seeds.tsv.")
    private Optional<String> seeds = Optional.empty();

    @Mixin
    private ScenarioFlags scenarioFlags;

    @Mixin
    private RunFlags runFlags;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    RunCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        environment.timings().enter(Timings.Phase.LANGUAGE);
        Optional<SeedList> many = seeds.map(SeedList::ofFlag);
        if (many.isPresent() && scenarioFlags.hasSeed()) {
            throw CommandFailure.usage("--seed and --seeds exclude each other");
        }
        many.ifPresent(list -> scenarioFlags.readWith(list.seeds().get(0)));
        List<ScenarioFile> scenarios = new ArrayList<>();
        Problems problems = new Problems(environment, consoleFlags);
        for (Path file : files) {
            try {
                scenarios.add(scenarioFlags.load(file, environment));
            } catch (InvalidScenario invalid) {
                problems.add(invalid.problems(), file, files.size() == 1);
            }
        }
        if (problems.print()) {
            return ExitCode.BAD_SCENARIO.number();
        }
        scenarios.forEach(scenario -> Problems.printNotes(scenario, environment));
        if (scenarioFlags.isSwarming()) {
            Problems.tellWhatSwarmsLeaveOut(scenarios, environment);
        }
        return many.isPresent() ? sweep(scenarios, many.get()) : runOnce(scenarios);
    }

    private int sweep(List<ScenarioFile> scenarios, SeedList many) {
        SweepRunner runner = new SweepRunner(
                environment,
                runFlags,
                consoleFlags,
                many,
                scenarioFlags.again(),
                scenarios.size() == 1);
        return each(
                scenarios,
                scenario -> {
                    try {
                        return runner.run(scenario);
                    } catch (InvalidScenario drawn) {
                        return Problems.refuse(drawn, environment, consoleFlags);
                    }
                },
                runner::annotate);
    }

    private int runOnce(List<ScenarioFile> scenarios) {
        ScenarioRunner runner =
                new ScenarioRunner(environment, runFlags, consoleFlags, scenarios.size() == 1);
        return each(
                scenarios,
                scenario -> ExitCode.of(runner.run(scenario, scenarioFlags.again())),
                runner::annotate);
    }

    /** What several files have broken is annotated at the end, however that comes. */
    private int each(
            List<ScenarioFile> scenarios, Function<ScenarioFile, ExitCode> run, Runnable annotate) {
        List<ExitCode> codes = new ArrayList<>();
        try {
            for (ScenarioFile scenario : scenarios) {
                codes.add(run.apply(scenario));
                if (environment.interruption().isRequested()) {
                    return ExitCode.INTERRUPTED.number();
                }
            }
            return ExitCode.worst(codes).number();
        } finally {
            if (scenarios.size() > 1) {
                annotate.run();
            }
        }
    }
}
