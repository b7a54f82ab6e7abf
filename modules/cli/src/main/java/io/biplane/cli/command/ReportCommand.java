package io.biplane.cli.command;

import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.MessageFlags;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.store.SourceFile;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunResult;
import io.biplane.scenario.language.InvalidScenario;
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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * {@code biplane report}: writes a past run's reports anew. A run is a function of its scenario,
 * seed and build, so it is run again for that, aside, and its trace has to equal the recorded one.
 */
@Command(
        name = "report",
        description = "Write the reports of a past run again. Repeats the run, and exits with 5 if"
                + " its trace differs.")
final class ReportCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(paramLabel = "RUN-DIR", description = "A run's folder.")
    private Path folder;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            split = ",",
            description =
                    "Any of html, timeline, svg, json, junit, hdr, csv, openmetrics. Default: all.")
    private List<String> formats = new ArrayList<>();

    @Mixin
    private MessageFlags messageFlags;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    ReportCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        List<ReportWriter> writers = writers();
        try {
            RunDirectory past = new SourceFile(
                            RunDirectory.read(folder), folder.toRealPath(), environment)
                    .withItsPositions();
            RepeatedRun repeated = new RepeatedRun(environment, past);
            RunResult result = repeated.run(
                    "to write its reports again",
                    Following.SLOWEST,
                    messageFlags.stepOf(repeated.header().first()));
            for (ReportWriter writer : writers) {
                writer.write(result, folder);
            }
            repeated.say("the trace equals the recorded one; wrote "
                    + String.join(
                            ", ", writers.stream().map(ReportWriter::format).toList())
                    + " into " + folder);
            return ExitCode.of(result).number();
        } catch (InvalidScenario invalid) {
            return Problems.refuse(invalid, environment, consoleFlags).number();
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable(
                    "the reports", unwritable, "copy the folder to another disk");
        }
    }

    private List<ReportWriter> writers() {
        List<ReportWriter> installed = ReportWriter.installed();
        List<String> known = installed.stream().map(ReportWriter::format).toList();
        for (String format : formats) {
            if (!known.contains(format)) {
                throw CommandFailure.usage("there is no report format '" + format + "'; known: "
                        + String.join(", ", known));
            }
        }
        return installed.stream()
                .filter(writer -> formats.isEmpty() || formats.contains(writer.format()))
                .toList();
    }
}
