package io.biplane.cli.command;

import io.biplane.cli.flags.BudgetText;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Jobs;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.Interruption;
import io.biplane.search.shrink.Failing;
import io.biplane.search.shrink.Judge;
import io.biplane.search.shrink.Result;
import io.biplane.search.shrink.Shrinking;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code biplane shrink}: the smallest scenario that still fails in the same way. */
@Command(
        name = "shrink",
        description = "Reduce a failing run to the fewest faults, operations and nodes and the"
                + " shortest time that still fail in the same way. Writes the result as a"
                + " scenario file and prints a summary of it.")
public final class ShrinkCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(
            paramLabel = "FILE|RUN-DIR",
            description = "A scenario file with a failing seed, or the folder of a failed run.")
    private Path target;

    @Option(
            names = "--variant",
            paramLabel = "LABEL",
            description =
                    "Variant to shrink in a file with 'compare', such as version=25.2. Default:"
                            + " the one with the worst failure.")
    private Optional<String> variant = Optional.empty();

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "60s",
            description =
                    "Real-time limit, with a unit; the smallest scenario so far is the result. Default: 60s.")
    private String budget;

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "File for the result. Default: <name>-s<seed>-shrunk.yaml.")
    private Optional<Path> out = Optional.empty();

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Number of scenarios tried in parallel. It affects the result only through"
                            + " the budget. Default: the number of processors.")
    private Optional<Integer> jobs = Optional.empty();

    @Mixin
    private ScenarioFlags scenarioFlags;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    public ShrinkCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        long budgetNanos = BudgetText.nanos("--budget", budget, "0s; write --budget 60s");
        int threads = Jobs.of(jobs);
        try (Interruption.Polling polling = environment.interruption().poll()) {
            Failing failing = FailingRuns.of(target, "shrink", scenarioFlags, environment);
            Result result = new Result(out.orElseGet(failing::defaultOut), target);
            String buildId = BuildId.running();
            Judge judge = new Judge(environment.engine().get(), failing.file().file(), buildId);
            return new Shrinking(environment, judge, result)
                    .run(failing, variant, new Shrinking.Means(budgetNanos, threads))
                    .number();
        } catch (InvalidScenario invalid) {
            return Problems.refuse(invalid, environment, consoleFlags).number();
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable("the result", unwritable, "name another --out");
        }
    }
}
