package io.biplane.cli.command;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.OutputFormat;
import io.biplane.report.console.Style;
import io.biplane.report.past.Comparison;
import io.biplane.report.past.ComparisonJson;
import io.biplane.report.past.ComparisonText;
import io.biplane.report.past.PastRun;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** {@code biplane compare}: two past runs side by side, and what differs. */
@Command(name = "compare", description = "Compare two past runs, or two runs of many seeds.")
final class CompareCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(index = "0", paramLabel = "RUN-DIR", description = "A run's folder.")
    private Path first;

    @Parameters(index = "1", paramLabel = "RUN-DIR", description = "Another one's.")
    private Path second;

    @Mixin
    private OutputFormat format;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    CompareCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        PastRun one = read(first);
        PastRun other = read(second);
        if (one.kind() != other.kind()) {
            throw CommandFailure.usage("one folder holds a single run and the other statistics over"
                    + " seeds, which cannot be compared: " + first + ", " + second);
        }
        Comparison comparison = Comparison.of(one, other);
        if (format.isJson()) {
            environment.out().print(ComparisonJson.of(comparison));
        } else {
            Style style = consoleFlags.style(environment);
            ComparisonText.of(comparison, style)
                    .forEach(line -> environment.out().print(style.line(line) + "\n"));
        }
        return ExitCode.OK.number();
    }

    private static PastRun read(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw CommandFailure.usage("there is no folder " + folder);
        }
        if (!PastRun.isIn(folder)) {
            throw CommandFailure.usage(
                    folder + " is no run's folder: it has neither results.json nor summary.json");
        }
        try {
            return PastRun.read(folder);
        } catch (IOException unreadable) {
            throw CommandFailure.usage(
                    "cannot read the results in " + folder + ": " + unreadable.getMessage());
        }
    }
}
