package io.biplane.cli.command;

import io.biplane.checker.history.Visible;
import io.biplane.cli.flags.CodeHost;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.RunFlags;
import io.biplane.cli.store.Checkpoints;
import io.biplane.kernel.trace.ReplayDiverged;
import io.biplane.report.console.Annotations;
import io.biplane.report.console.LiveConsole;
import io.biplane.report.console.ShortSummary;
import io.biplane.report.console.Style;
import io.biplane.report.console.Summary;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.ReportWriter;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;
import io.biplane.search.store.ReplayLine;
import io.biplane.search.store.RunDirectory;
import io.biplane.search.store.RunFolder;
import io.biplane.search.threads.VariantThreads;
import io.biplane.search.threads.WritingThreads;
import io.biplane.testbed.result.Outcome;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Runs one scenario file: makes its folder, prints, and has the reports written. */
final class ScenarioRunner {
    private static final String RESULTS = "results.json";
    private static final String REPORT = "report.html";

    private final CliEnvironment environment;
    private final RunFlags flags;
    private final ConsoleFlags consoleFlags;
    private final Style style;
    private final boolean isAlone;
    private final Annotations.OfFiles annotations = new Annotations.OfFiles();
    private final Checkpoints checkpoints = new Checkpoints();

    /**
     * A runner.
     *
     * @param isAlone whether the command runs one file alone
     */
    ScenarioRunner(
            CliEnvironment environment,
            RunFlags flags,
            ConsoleFlags consoleFlags,
            boolean isAlone) {
        this.isAlone = isAlone;
        this.environment = environment;
        this.flags = flags;
        this.consoleFlags = consoleFlags;
        this.style = consoleFlags.style(environment);
        flags.check(environment, style);
    }

    /**
     * Runs a scenario.
     *
     * @param again flags for the replay command, seed apart
     * @return as far as it came, if it has stopped
     * @throws CommandFailure when it has stopped and left no result
     * @throws RunCrashed of a divergence
     */
    RunResult run(ScenarioFile file, List<String> again) {
        return run(file, again, (header, folder) -> header.replayCommand());
    }

    /** Runs the scenario that a folder has kept; its file may say something else by now. */
    RunResult run(RunDirectory past) {
        return run(
                past.file(),
                past.line().overrides(),
                (header, folder) -> ShellWord.biplane("replay", folder.path()));
    }

    private RunResult run(
            ScenarioFile file,
            List<String> again,
            BiFunction<RunHeader, RunFolder, String> replay) {
        try (Interruption.Polling polling = environment.interruption().poll()) {
            RunHeader header = header(file, again);
            flags.messages().stepOf(header.first());
            RunFolder folder = newFolder(file);
            return runIn(folder, header, file, replay.apply(header, folder));
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable(
                    "results to " + flags.store(environment), unwritable, "name another --out");
        } catch (InvalidScenario drawn) {
            throw new IllegalStateException("the file was checked with this very seed", drawn);
        }
    }

    private RunFolder newFolder(ScenarioFile file) throws IOException {
        return RunFolder.create(
                flags.store(environment),
                file.name(),
                file.seed(),
                environment.now().get());
    }

    /** Digests of the run on its way. */
    Checkpoints checkpoints() {
        return checkpoints;
    }

    /** What is known of a run before it begins. */
    static RunHeader header(ScenarioFile file, List<String> again) throws InvalidScenario {
        String buildId = BuildId.running();
        return new RunHeader(file.scenarios(file.seed()), file.file(), buildId, again);
    }

    private RunResult runIn(RunFolder folder, RunHeader header, ScenarioFile file, String replay)
            throws IOException {
        environment.timings().enter(Timings.Phase.BOOT);
        folder.write(RunDirectory.SCENARIO, file.expanded(file.seed()));
        folder.log(
                environment.now().get(),
                "start " + header.replayCommand() + " build " + header.buildId());
        long startedAt = environment.nanos().getAsLong();
        LiveConsole console =
                new LiveConsole(environment.out(), flags.consoleOfRun(environment, style));
        RunObserver observer = flags.isJson() ? RunObserver.NONE : console;
        RunResult result;
        try {
            result = simulate(
                    folder,
                    header,
                    new NotingObserver(observer, environment.timings(), checkpoints));
        } catch (RunCrashed crash) {
            if (RunCrashed.origin(crash) instanceof UncheckedIOException unwritable) {
                throw unwritable
                        .getCause(); // Simulated disks are no files: it is the run's folder.
            }
            log(crash, folder);
            if (ReplayDiverged.in(crash).isPresent()) {
                throw crash; // No fault of the simulator's; who gives the exit code says it.
            }
            String words = words(crash, header, folder);
            result = crash.result(header)
                    .orElseThrow(() -> new CommandFailure(ExitCode.INTERNAL, words));
            end(result, folder, console, replay, startedAt);
            if (crash.kind() == CheckResult.Kind.CRASH) {
                environment.out().flush();
                environment.err().print("biplane: " + Visible.lines(words) + "\n");
            }
            return result;
        }
        end(result, folder, console, replay, startedAt);
        return result;
    }

    private void end(
            RunResult result, RunFolder folder, LiveConsole console, String replay, long startedAt)
            throws IOException {
        long wallNanos = environment.nanos().getAsLong() - startedAt;
        environment.timings().enter(Timings.Phase.REPORTS);
        Optional<String> report = Optional.empty();
        try {
            writeReports(result, folder);
            environment.timings().enter(Timings.Phase.REST);
            folder.log(
                    environment.now().get(),
                    result.verdict() + " in " + wallNanos / 1_000_000 + " ms");
            folder.complete(environment.now().get());
            report = report(folder);
        } finally {
            // What was found is told on a full disk, too.
            print(result, folder, report, console, replay, wallNanos);
        }
    }

    private RunResult simulate(RunFolder folder, RunHeader header, RunObserver observer)
            throws IOException {
        ScenarioEngine engine = environment.engine().get();
        try (VariantThreads threads =
                VariantThreads.of(flags.jobs(header.scenarios().size()))) {
            RunRequest request = new RunRequest(
                            header,
                            folder.path(),
                            flags.displayEveryNanos(),
                            environment.interruption()::isRequested)
                    .on(threads.executor())
                    .keepingMessagesOf(flags.messages().stepOf(header.first()));
            return engine.run(request, observer);
        } catch (RunCrashed crash) {
            throw crash;
        } catch (RuntimeException failure) {
            // Outside any event: setting a variant up, or closing its files.
            throw new RunCrashed(header.first().variant(), 0, 0, failure);
        }
    }

    /** Before any report is written, which may fail, too. */
    private void log(RunCrashed crash, RunFolder folder) throws IOException {
        StringWriter trace = new StringWriter();
        crash.printStackTrace(new PrintWriter(trace));
        folder.log(environment.now().get(), RunFolder.STOPPED + crash.place() + "\n" + trace);
    }

    private static String words(RunCrashed crash, RunHeader header, RunFolder folder) {
        String variant = crash.variant().label().isEmpty() ? "" : "  variant " + crash.variant();
        return String.join(
                "\n",
                "the simulator failed: " + crash.getMessage()
                        + CommandFailure.remedyIfOutOfMemory(crash)
                                .map(remedy -> "\n  fix      " + remedy)
                                .orElse(""),
                "  scenario " + Visible.line(header.file()) + variant,
                "  seed     " + header.first().seed(),
                "  time     " + crash.place(),
                "  build    " + header.buildId(),
                "  log      " + folder.path().resolve("biplane.log"),
                "  replay   " + header.replayCommand(),
                "  explain  " + ShellWord.biplane("explain", folder.path()));
    }

    private void writeReports(RunResult result, RunFolder folder) throws IOException {
        ReplayLine.of(result).write(folder);
        checkpoints.write(folder);
        WritingThreads.write(ReportWriter.installed(), result, folder.path());
    }

    private void print(
            RunResult result,
            RunFolder folder,
            Optional<String> report,
            LiveConsole console,
            String replay,
            long wallNanos) {
        Path results = folder.path().resolve(RESULTS);
        if (flags.isJson()) {
            if (Files.isRegularFile(results)) {
                environment.out().print(read(results));
            }
        } else if (!flags.hasJsonRows()) {
            RunFlags.Amount amount = flags.summary(RunFlags.Amount.SHORT);
            Summary summary = new Summary(style, amount == RunFlags.Amount.FULL, console::line);
            if (amount == RunFlags.Amount.SHORT) {
                ShortSummary.of(result, style).forEach(console::line);
            } else {
                summary.print(result);
            }
            summary.end(result, report, replay, wallNanos);
            if (result.stops().contains(CheckResult.Kind.INVARIANT) || hasBrokenPromise(result)) {
                console.line("  explain " + ShellWord.biplane("explain", folder.path()));
            }
        }
        if (consoleFlags.isAnnotating()) {
            annotations.add(result);
            if (isAlone) {
                annotate();
            }
        }
    }

    /** The report shows why a bound is broken; what led to a broken check takes a picture. */
    private static boolean hasBrokenPromise(RunResult result) {
        return result.variants().stream()
                .flatMap(variant -> variant.findings().checks().stream())
                .anyMatch(check -> check.outcome() == Outcome.BROKEN
                        && FailureClass.of(check).kind() == FailureClass.Kind.CHECK);
    }

    /** The report, if it was written. */
    private Optional<String> report(RunFolder folder) {
        return Optional.of(folder.told(REPORT, isAlone))
                .filter(Files::isRegularFile)
                .map(Path::toString);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Tells a code host what all files have broken; a file that runs alone does so itself. */
    void annotate() {
        CodeHost.tell(annotations.sorted(), environment, flags.isJson() || flags.hasJsonRows());
    }
}
