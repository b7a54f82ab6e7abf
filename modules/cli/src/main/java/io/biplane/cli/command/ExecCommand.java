package io.biplane.cli.command;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.runner.live.ExecRequest;
import io.biplane.runner.live.LiveEngine;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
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
        customSynopsis = "biplane exec [--seed=N] [--record=FILE] FILE -- COMMAND...")
@NullMarked
@SuppressWarnings("NullAway.Init") // Picocli sets the fields.
final class ExecCommand implements Callable<Integer> {
    private static final DateTimeFormatter STAMP = DateTimeFormatter.ofPattern(
                    "uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final CliEnvironment environment;

    @Parameters(index = "0", paramLabel = "FILE", description = "The scenario file.")
    private Path file;

    @Parameters(
            index = "1..*",
            paramLabel = "COMMAND",
            description = "The program and its arguments, after --. No shell reads them.")
    private List<String> command = new ArrayList<>();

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
        if (command.isEmpty() || typed.indexOf("--") != typed.size() - command.size() - 1) {
            throw CommandFailure.usage("write the scenario file, then --, then the command:"
                    + " biplane exec outage.yaml -- node test.js");
        }
        ScenarioFile scenario;
        try {
            scenario = ScenarioFlags.of(
                            seed.map(given -> List.of("--seed=" + given)).orElse(List.of()))
                    .loadPlain(file, environment);
            scenario.scenarios(scenario.seed());
        } catch (InvalidScenario invalid) {
            return Problems.refuse(invalid, environment, consoleFlags).number();
        }
        ExecRequest request = new ExecRequest(
                BuildId.running(),
                file,
                scenario.seed(),
                environment.variable("BIPLANE_DEMO_PASSWORD").orElse("demo"),
                recording.orElseGet(this::inStore),
                command);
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

    private Path inStore() {
        Path folder = Path.of(environment.variable("BIPLANE_OUT").orElse("store"), "exec");
        try {
            Files.createDirectories(folder);
        } catch (IOException failure) {
            throw CommandFailure.unwritable(
                    "the recording", failure, "name another file with --record");
        }
        return folder.resolve(STAMP.format(environment.now().get()) + "-"
                + ProcessHandle.current().pid() + ".session");
    }
}
