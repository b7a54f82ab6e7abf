package io.biplane.cli.command;

import io.biplane.cli.explain.ExplanationJson;
import io.biplane.cli.explain.HistoryLine;
import io.biplane.cli.explain.PicturedRun;
import io.biplane.cli.explain.Told;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.OutputFormat;
import io.biplane.cli.flags.Problems;
import io.biplane.report.console.Style;
import io.biplane.report.export.JsonText;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.cone.Follow;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.explain.Narrator;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.store.RunDirectory;
import io.biplane.testbed.detail.Following;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * {@code biplane explain}: says in words why a past run went as it did. It is run again for that.
 */
@Command(
        name = "explain",
        description = "Explain a past run: its outages, its slowest operations, and a diagram of"
                + " the events that led to a failure. Can also show the state at an instant,"
                + " the path of one operation, or the activity of one transaction, range or"
                + " client. Repeats the run, and exits with 5 if its trace differs.")
final class ExplainCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(paramLabel = "RUN-DIR", description = "A run's folder.")
    private Path folder;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Show what was wrong at this virtual time, such as 45s.")
    private Optional<String> at = Optional.empty();

    @Option(
            names = "--op",
            paramLabel = "N",
            description =
                    "Show where the time went for the operation in line N of the run's history.jsonl.")
    private Optional<Integer> line = Optional.empty();

    @Option(
            names = "--follow",
            paramLabel = "WHAT",
            description = "Write a diagram of one transaction, range, client or operation: op=402,"
                    + " client=kv-3, range=main.kv/1, txn=txn-2.1.67.")
    private Optional<String> follow = Optional.empty();

    @Mixin
    private OutputFormat format;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    ExplainCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        if (Stream.of(at, line, follow).filter(Optional::isPresent).count() > 1) {
            throw CommandFailure.usage("--at, --op and --follow exclude each other");
        }
        try {
            if (at.isEmpty() && line.isEmpty()) {
                picture();
            } else {
                answer();
            }
            return ExitCode.OK.number();
        } catch (InvalidScenario invalid) {
            return Problems.refuse(invalid, environment, consoleFlags).number();
        }
    }

    /** What led to what is broken, or what somebody did. */
    private void picture() throws InvalidScenario, IOException {
        Optional<Follow> followed = follow.map(ExplainCommand::parse);
        PicturedRun run = PicturedRun.of(environment, folder);
        if (followed.filter(each -> each.subject() == Follow.Subject.OP).isPresent()) {
            HistoryLine.check(folder, number(followed.get()), "--follow");
        }
        List<Told> all = run.tell(followed);
        if (format.isJson()) {
            environment
                    .out()
                    .print(JsonText.of(all.stream().map(ExplanationJson::of).toList()));
            return;
        }
        Style style = consoleFlags.style(environment);
        for (Told told : all) {
            heading(told.label());
            told.lines(style.unicode()).forEach(text -> print(style, text));
        }
        environment.out().flush();
    }

    private static Follow parse(String text) {
        try {
            return Follow.parse(text);
        } catch (IllegalArgumentException wrong) {
            throw CommandFailure.usage("--follow: " + wrong.getMessage());
        }
    }

    private static int number(Follow operation) {
        try {
            return Integer.parseInt(operation.name());
        } catch (NumberFormatException wrong) {
            throw CommandFailure.usage("--follow " + operation + ": '" + operation.name()
                    + "' is not a line's number");
        }
    }

    private void heading(String variant) {
        if (!variant.isEmpty()) {
            environment.print("=== " + variant + " ===");
        }
    }

    private void print(Style style, String text) {
        environment.out().print(style.plain(text) + "\n");
    }

    private void answer() throws InvalidScenario, IOException {
        RepeatedRun repeated = new RepeatedRun(environment, RunDirectory.read(folder));
        OptionalLong instant = instant(repeated);
        if (line.isPresent()) {
            HistoryLine.check(folder, line.get(), "--op");
        }
        Following following =
                new Following(true, line.map(OptionalInt::of).orElse(OptionalInt.empty()), instant);
        RunResult result = repeated.run("to explain it", following);
        // One that an invariant has stopped is shorter than its file says.
        long ended = result.variants().stream()
                .mapToLong(variant -> variant.trace().endedAtNanos())
                .max()
                .orElse(0);
        instant.ifPresent(nanos -> checkWithin(nanos, ended));
        if (format.isJson()) {
            List<ExplanationJson> all = result.variants().stream()
                    .map(variant -> ExplanationJson.of(variant, line, instant))
                    .toList();
            environment.out().print(JsonText.of(all));
        } else {
            result.variants().forEach(variant -> print(variant, instant));
        }
    }

    /** The instant asked about, which has to lie within the run. */
    private OptionalLong instant(RepeatedRun repeated) throws InvalidScenario {
        if (at.isEmpty()) {
            return OptionalLong.empty();
        }
        long horizon = repeated.header().scenarios().stream()
                .mapToLong(Scenario::horizonNanos)
                .max()
                .orElse(0);
        try {
            long nanos = DurationText.parse(at.get());
            checkWithin(nanos, horizon);
            return OptionalLong.of(nanos);
        } catch (BadValue wrong) {
            throw CommandFailure.usage("--at: " + wrong.getMessage());
        }
    }

    private void checkWithin(long nanos, long endNanos) {
        if (Narrator.isBehind(nanos, endNanos)) {
            throw CommandFailure.usage(String.format(
                    Locale.ROOT,
                    "--at: %1$s is outside the run, which lasts from 0s to %2$.3fs; to see the"
                            + " events of a recovery after the horizon, use: %3$s",
                    at.orElseThrow(),
                    endNanos / 1e9,
                    ShellWord.biplane("replay", folder, "--step", "--from", at.orElseThrow())));
        }
    }

    private void print(VariantResult variant, OptionalLong instant) {
        heading(variant.variant().label());
        Style style = consoleFlags.style(environment);
        new Narrator(variant).tell(line, instant).forEach(text -> print(style, text));
        environment.out().flush();
    }
}
