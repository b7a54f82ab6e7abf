package io.biplane.cli.command;

import io.biplane.cli.flags.BudgetText;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Jobs;
import io.biplane.cli.flags.OutputFormat;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.report.console.Style;
import io.biplane.report.picture.BlamePicture;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.grammar.KeyPath;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.model.Variant;
import io.biplane.search.blame.Blame;
import io.biplane.search.blame.Blaming;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.OutFile;
import io.biplane.search.shrink.Failing;
import io.biplane.search.shrink.Judge;
import io.biplane.search.store.RunDirectory;
import io.biplane.testbed.files.WholeFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code biplane blame}: the moment from which on a failed run had to fail. */
@Command(
        name = "blame",
        description = "Find the point of no return of a failed run: the time after which it fails"
                + " whatever the later random choices are. Reruns it from several points with"
                + " other random choices, charts the share that fails in the same way, and"
                + " lists the events where that share rises most.")
public final class BlameCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(
            paramLabel = "FILE|RUN-DIR",
            description = "A scenario file with a failing seed, or the folder of a failed run.")
    private Path target;

    @Option(
            names = "--variant",
            paramLabel = "LABEL",
            description =
                    "Variant to analyze in a file with 'compare', such as version=25.2. Default:"
                            + " the one with the worst failure.")
    private Optional<String> variant = Optional.empty();

    @Option(
            names = "--moments",
            paramLabel = "N",
            defaultValue = "8",
            description = "Number of points in time to try. Default: 8.")
    private int moments;

    @Option(
            names = "--futures",
            paramLabel = "N",
            defaultValue = "30",
            description = "Number of reruns from each point. Default: 30.")
    private int futures;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "5m",
            description =
                    "Real-time limit, with a unit; the remaining reruns are skipped. Default: 5m.")
    private String budget;

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "File for the chart. Default: <name>-s<seed>-blame.svg.")
    private Optional<Path> out = Optional.empty();

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Number of parallel reruns. Default: the number of processors.")
    private Optional<Integer> jobs = Optional.empty();

    @Mixin
    private ScenarioFlags scenarioFlags;

    @Mixin
    private OutputFormat format;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    public BlameCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        Blaming.Means means = means();
        try (Interruption.Polling polling = environment.interruption().poll()) {
            Failing failing = FailingRuns.of(target, "blame", scenarioFlags, environment);
            Path picture = picture(failing);
            String buildId = BuildId.running();
            Judge judge = new Judge(environment.engine().get(), failing.file().file(), buildId);
            Blaming.Found found = new Blaming(environment, judge)
                    .run(
                            failing,
                            FailingRuns.source(failing, environment),
                            failed -> named(failing, failed),
                            variant,
                            means);
            Optional<Path> drawn = Optional.empty();
            try {
                WholeFile.write(picture, draw(found.blame()));
                drawn = Optional.of(picture);
            } finally {
                // What was found is told on a full disk, too.
                print(found.blame(), drawn);
            }
            return (environment.interruption().isRequested()
                            ? ExitCode.INTERRUPTED
                            : found.isWhole() ? ExitCode.OK : ExitCode.INCONCLUSIVE)
                    .number();
        } catch (InvalidScenario invalid) {
            return Problems.refuse(invalid, environment, consoleFlags).number();
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable("the chart", unwritable, "name another --out");
        }
    }

    /** The run as {@code replay} takes it: its folder, or its file with all that changes it. */
    private String named(Failing failing, Variant failed) {
        boolean isFolder = Files.isDirectory(target);
        // Which faults a swarm leaves in depends on all values that are compared.
        boolean isDrawnForAll = !isFolder
                && failing.flags().contains("--swarm")
                && failed.choices().stream()
                        .anyMatch(choice -> choice.path().equals(ScenarioKeys.FAULTS.name()));
        List<String> choosing = isDrawnForAll ? List.of() : choosing(failed);
        if (failing.recorded().isPresent() && choosing.isEmpty()) {
            return ShellWord.of(target);
        }
        // A folder is replayed with all its variants, one of a crash not at all; its file has the
        // run's flags in it.
        List<String> words = new ArrayList<>(List.of(
                ShellWord.of(isFolder ? target.resolve(RunDirectory.SCENARIO) : target),
                "--seed",
                String.valueOf(failing.file().seed())));
        words.addAll(isFolder ? List.of() : failing.flags());
        choosing.stream().filter(flag -> !words.contains(flag)).forEach(words::add);
        return String.join(" ", words);
    }

    /**
     * Flags that leave this variant alone; none where paths overlap, as flags cannot say which goes
     * first.
     */
    private static List<String> choosing(Variant variant) {
        List<KeyPath> paths = variant.choices().stream()
                .map(choice -> KeyPath.parse(choice.path()))
                .toList();
        if (paths.stream().anyMatch(path -> paths.stream().filter(path::meets).count() > 1)) {
            return List.of();
        }
        return variant.choices().stream()
                .map(choice -> "--set " + ShellWord.of(choice.path() + "=" + choice.value()))
                .toList();
    }

    private Blaming.Means means() {
        int threads = Jobs.of(jobs);
        atLeast(1, "--moments", moments);
        atLeast(1, "--futures", futures);
        long nanos = BudgetText.nanos("--budget", budget, "0s; write --budget 5m");
        return new Blaming.Means(moments, futures, nanos, threads);
    }

    private static void atLeast(int least, String flag, int given) {
        if (given < least) {
            throw CommandFailure.usage(flag + " has to be " + least + " or more, is " + given);
        }
    }

    /** Where the picture goes; found out before anything takes time. */
    private Path picture(Failing failing) {
        Path path = out.orElseGet(
                () -> Path.of(failing.file().name() + "-s" + failing.file().seed() + "-blame.svg"));
        OutFile.check("--out", path, ".svg");
        return path;
    }

    private static String draw(Blame blame) {
        return BlamePicture.draw(
                blame.verdict(),
                FailureClass.inWords(blame.failure().toString()),
                blame.moments(),
                blame.around().faults());
    }

    private void print(Blame blame, Optional<Path> picture) {
        if (format.isJson()) {
            environment.out().print(blame.json());
            return;
        }
        Style style = consoleFlags.style(environment);
        blame.lines().forEach(line -> environment.out().print(style.plain(line) + "\n"));
        picture.ifPresent(path -> environment.print("picture " + path));
        environment.out().print("events   " + blame.replay() + "\n");
        environment.out().flush();
    }
}
