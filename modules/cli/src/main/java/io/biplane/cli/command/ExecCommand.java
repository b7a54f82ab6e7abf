package io.biplane.cli.command;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.runner.live.ExecRequest;
import io.biplane.runner.live.LiveEngine;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;

import org.jspecify.annotations.NullMarked;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;

/** {@code biplane exec}: runs a program in any language against the cluster of a scenario. */
@Command(
        name = "exec",
        description = "Run a command against a scenario's cluster in real time, with DATABASE_URL"
                + " set, and exit with its code.",
        customSynopsis = "biplane exec [OPTIONS] [FILE] -- COMMAND...")
@NullMarked
@SuppressWarnings("NullAway.Init") // Picocli sets the fields.
final class ExecCommand implements Callable<Integer> {
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern(
                    "uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final CliEnvironment environment;

    @Parameters(
            paramLabel = "[FILE] -- COMMAND",
            hideParamSyntax = true,
            description = "The scenario file, without which the cluster has one node. After --, the"
                    + " program and its arguments; no shell reads them.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--setup",
            paramLabel = "PATH",
            description =
                    "Run this SQL file or folder of migrations first, in place of the scenario's setup; repeatable.")
    private List<Path> setUp = new ArrayList<>();

    @Option(
            names = "--every-commit",
            description =
                    "Repeat the command on a fresh cluster for each fault at each of its commits, and exit with 1 on a finding.")
    private boolean strikes;

    @Option(
            names = "--point",
            paramLabel = "NAME",
            description = "With --every-commit, strike only this point.")
    private Optional<String> point = Optional.empty();

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            description =
                    "With --every-commit, begin no repetition after this real time, such as 5m.")
    private Optional<String> budget = Optional.empty();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of all random choices. Default: BIPLANE_SEED, the file's, or 1.")
    private Optional<Long> seed = Optional.empty();

    @Option(
            names = "--record",
            paramLabel = "FILE",
            description = "Record the session to this file. Default: a new file in the folder exec"
                    + " of BIPLANE_OUT, or of store.")
    private Optional<Path> recording = Optional.empty();

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    @Spec
    private CommandSpec spec;

    ExecCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        List<String> typed = spec.commandLine().getParseResult().originalArgs();
        List<String> command = typed.subList(typed.indexOf("--") + 1, typed.size());
        if (!typed.contains("--") || command.isEmpty() || words.size() > command.size() + 1) {
            throw CommandFailure.usage("write the scenario file, if any, then --, then the command:"
                    + " biplane exec outage.yaml -- node test.js");
        }
        if (strikes ? recording.isPresent() : point.isPresent() || budget.isPresent()) {
            throw CommandFailure.usage(
                    strikes
                            ? "--every-commit records no session: remove --record"
                            : "--point and --budget need --every-commit: add it");
        }
        Optional<Path> file = Optional.of(words.getFirst())
                .filter(_ -> words.size() > command.size())
                .map(Path::of);
        ScenarioFlags flags =
                ScenarioFlags.of(seed.map(given -> List.of("--seed=" + given)).orElse(List.of()));
        long runSeed = flags.seed(environment).orElse(1);
        try {
            if (file.isPresent()) {
                ScenarioFile scenario = flags.loadPlain(file.get(), environment);
                runSeed = scenario.seed();
                scenario.scenarios(runSeed);
            }
        } catch (InvalidScenario invalid) {
            return Problems.refuse(invalid, environment, consoleFlags).number();
        }
        ExecRequest request = new ExecRequest(
                BuildId.running(),
                file,
                setUp,
                runSeed,
                environment.variable("BIPLANE_DEMO_PASSWORD").orElse("demo"),
                recording.orElseGet(() -> inStore(".session")),
                command,
                strikes
                        ? Optional.of(new ExecRequest.EveryCommit(
                                point.orElse(""), budgetNanos(), inStore("")))
                        : Optional.empty());
        Interruption interruption = environment.interruption();
        try (Interruption.Polling polling = interruption.poll()) {
            OptionalInt code = DemoCommand.engine(environment)
                    .exec(request, DemoCommand.terminal(environment, interruption::isRequested));
            return code.isEmpty() || interruption.isRequested()
                    ? ExitCode.INTERRUPTED.number()
                    : code.getAsInt();
        } catch (LiveEngine.CannotServe reason) {
            throw CommandFailure.usage(String.valueOf(reason.getMessage()));
        }
    }

    private long budgetNanos() {
        try {
            return budget.isPresent() ? DurationText.parse(budget.get()) : Long.MAX_VALUE;
        } catch (BadValue bad) {
            throw CommandFailure.usage(
                    "--budget: " + bad.getMessage() + ", write it like 30s or 10m");
        }
    }

    private Path inStore(String suffix) {
        Path folder = Path.of(environment.variable("BIPLANE_OUT").orElse("store"), "exec");
        try {
            Files.createDirectories(folder);
        } catch (IOException failure) {
            throw CommandFailure.unwritable(
                    "the recording", failure, "name another file with --record");
        }
        return folder.resolve(STAMP.format(environment.now().get()) + "-"
                + ProcessHandle.current().pid() + suffix);
    }
}
