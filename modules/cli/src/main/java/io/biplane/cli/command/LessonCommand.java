package io.biplane.cli.command;

import io.biplane.checker.history.Visible;
import io.biplane.cli.flags.AccessFlags;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.Problems;
import io.biplane.runner.live.DemoRequest;
import io.biplane.runner.live.LiveEngine;
import io.biplane.runner.live.Terminal;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.lesson.BundledLessons;
import io.biplane.scenario.lesson.LessonFile;
import io.biplane.scenario.source.Problem;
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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code biplane lesson}: lists the lessons, or opens or plays one. */
@NullMarked
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
@Command(name = "lesson", description = "List the lessons, or open one in the web console.")
final class LessonCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(
            paramLabel = "NAME|FILE",
            arity = "0..1",
            description = "The name or number of a bundled lesson, or a lesson file.")
    private Optional<String> wanted = Optional.empty();

    @Option(
            names = "--headless",
            description =
                    "Play the lesson at full speed and print its text and values. Exits with 1"
                            + " if a step fails, a value is not as the lesson expects, the"
                            + " exercise's answer misses its goals, or a wrong answer reaches them.")
    private boolean isHeadless;

    @Option(names = "--source", description = "Print the file of a bundled lesson, to copy it.")
    private boolean printsSource;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed of all random choices. Default: the lesson's own.")
    private Optional<Long> seed = Optional.empty();

    @Mixin
    private AccessFlags access;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    @Spec
    private CommandSpec spec;

    LessonCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        if (wanted.isEmpty() && (isHeadless || printsSource)) {
            throw CommandFailure.usage("name a lesson; 'biplane lesson' lists them");
        }
        if (isHeadless && access.recording().isPresent()) {
            throw CommandFailure.usage(
                    "--headless records nothing; leave out one of it and --record");
        }
        try {
            if (wanted.isEmpty()) {
                list();
            } else if (printsSource) {
                String name = wanted.get();
                environment
                        .out()
                        .print(BundledLessons.text(BundledLessons.find(name)
                                .orElseThrow(() -> unknown("bundled lesson", name))));
            } else {
                return start(load(wanted.get())).number();
            }
            return ExitCode.OK.number();
        } catch (InvalidScenario invalid) {
            return Problems.refuse(invalid, environment, consoleFlags).number();
        }
    }

    private void list() throws InvalidScenario {
        int number = 0;
        for (String name : BundledLessons.NAMES) {
            environment
                    .out()
                    .print(String.format(
                            Locale.ROOT,
                            "%d  %-20s%s\n",
                            ++number,
                            name,
                            load(name).lesson().title()));
        }
        environment.out().print("\nOpen one by its number or name: biplane lesson 1\n");
    }

    /**
     * The lesson in a file; empty if the file is no lesson or cannot be read, which reading it as a
     * scenario reports.
     */
    static Optional<LessonFile> read(Path file, Overrides overrides) throws InvalidScenario {
        try {
            return Files.isRegularFile(file)
                    ? LessonFile.parseAt(file, Files.readString(file), overrides)
                    : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    private LessonFile load(String name) throws InvalidScenario {
        Overrides overrides = seed.map(Overrides.NONE::withSeed).orElse(Overrides.NONE);
        Optional<String> bundled = BundledLessons.find(name);
        if (bundled.isPresent()) {
            return LessonFile.parse(bundled.get(), BundledLessons.text(bundled.get()), overrides)
                    .orElseThrow();
        }
        Path file = Path.of(name);
        if (!Files.isRegularFile(file)) {
            throw unknown("lesson or file", name);
        }
        Optional<LessonFile> lesson = read(file, overrides);
        if (lesson.isPresent()) {
            return lesson.get();
        }
        try {
            ScenarioFile.load(file, overrides);
        } catch (IOException unreadable) {
            throw CommandFailure.of("cannot read the lesson", unreadable);
        }
        throw CommandFailure.usage(file + " is a scenario without the key 'lesson';"
                + " 'biplane lesson 1 --source' prints an example");
    }

    private static CommandFailure unknown(String what, String name) {
        return CommandFailure.usage("there is no " + what + " '" + name + "'"
                + Suggestion.hint(name, BundledLessons.NAMES)
                + "; 'biplane lesson' lists the lessons");
    }

    private ExitCode start(LessonFile lesson) throws InvalidScenario {
        LiveEngine engine = DemoCommand.engine(environment);
        List<Problem> problems = environment.engine().get().problems(lesson.scenario());
        if (!problems.isEmpty()) {
            throw new InvalidScenario(problems);
        }
        DemoRequest request = new DemoRequest(
                BuildId.running(),
                String.join(" ", spec.commandLine().getParseResult().originalArgs()),
                DemoRequest.Cluster.ofSeed(lesson.scenario().seed()),
                access.access(environment, Optional.empty(), Optional.empty()),
                List.of(),
                access.recording());
        Terminal terminal =
                DemoCommand.terminal(environment, environment.interruption()::isRequested);
        boolean isAsExpected = true;
        try (Interruption.Polling polling = environment.interruption().poll()) {
            if (isHeadless) {
                environment.out().print(Visible.line(lesson.lesson().title()) + "\n");
                isAsExpected = engine.playLesson(lesson, request, terminal);
            } else {
                engine.lesson(lesson, request, terminal);
            }
        } catch (LiveEngine.CannotServe reason) {
            throw CommandFailure.usage(reason.getMessage());
        }
        if (environment.interruption().isRequested()) {
            return ExitCode.INTERRUPTED;
        }
        if (!isAsExpected) {
            environment.tell(
                    "the lesson did not go as it expects; see UNEXPECTED or 'stopped' above");
        }
        return isAsExpected ? ExitCode.OK : ExitCode.BROKEN;
    }
}
