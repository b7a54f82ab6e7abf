package io.biplane.cli.seeds;

import io.biplane.cli.flags.CodeHost;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.RunFlags;
import io.biplane.report.console.Annotations;
import io.biplane.report.console.LiveConsole;
import io.biplane.report.console.Style;
import io.biplane.report.console.SweepConsole;
import io.biplane.report.sweep.SweepFiles;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.seeds.Sweeper;
import io.biplane.search.store.RunFolder;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Runs scenario files with many seeds: makes a folder for each, prints, and has the statistics
 * written.
 */
public final class SweepRunner {
    private final CliEnvironment environment;
    private final RunFlags flags;
    private final SeedList seeds;
    private final List<String> again;
    private final Style style;
    private final boolean isAnnotating;
    private final boolean isAlone;
    private final Annotations.OfFiles annotations = new Annotations.OfFiles();

    /**
     * A runner for some seeds.
     *
     * @param again flags that change the scenario, for the replay command, seed apart
     * @param isAlone whether the command runs one file alone
     */
    public SweepRunner(
            CliEnvironment environment,
            RunFlags flags,
            ConsoleFlags consoleFlags,
            SeedList seeds,
            List<String> again,
            boolean isAlone) {
        this.isAlone = isAlone;
        this.environment = environment;
        this.flags = flags;
        this.seeds = seeds;
        this.again = List.copyOf(again);
        this.style = consoleFlags.style(environment);
        this.isAnnotating = consoleFlags.isAnnotating();
        flags.check(environment, style);
        flags.refuseOfOneRun();
    }

    /**
     * Runs a scenario with every seed.
     *
     * @throws InvalidScenario when a seed draws what cannot happen; nothing has run then
     */
    public ExitCode run(ScenarioFile file) throws InvalidScenario {
        checkDraws(file);
        String buildId = BuildId.running();
        Sweeper.HeaderOf headers =
                seed -> new RunHeader(file.scenarios(seed), file.file(), buildId, again);
        LiveConsole.Options shown = flags.console(environment, style);
        SweepConsole console = new SweepConsole(environment.out(), shown);
        try (Interruption.Polling polling = environment.interruption().poll()) {
            // Before anything runs: a folder that cannot be written would cost all results.
            RunFolder folder = RunFolder.create(
                    flags.store(environment),
                    file.name(),
                    seeds.seeds().size() + "seeds",
                    environment.now().get());
            long startedAt = environment.nanos().getAsLong();
            Sweeper sweeper = new Sweeper(
                    environment.engine().get(),
                    flags.jobs(seeds.seeds().size()),
                    environment.interruption()::isRequested);
            if (!flags.isJson()) {
                console.started(headers.with(seeds.seeds().get(0)), seeds.text());
            }
            Sweep sweep = sweeper.run(seeds, headers, new Watch(console, startedAt));
            Optional<Path> report = Optional.empty();
            try {
                write(sweep, file, folder);
                report = Optional.of(folder.told(SweepFiles.PAGE, isAlone));
            } finally {
                // What was found is told on a full disk, too.
                print(sweep, report, console, environment.nanos().getAsLong() - startedAt);
            }
            return sweep.isPartial() ? ExitCode.INTERRUPTED : exitCode(sweep);
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable(
                    "results to " + flags.store(environment), unwritable, "name another --out");
        }
    }

    /** Prints each run that is over, and how many are left. */
    private final class Watch implements java.util.function.Consumer<SeedRun> {
        private final SweepConsole console;
        private final long startedAtNanos;
        private int done;
        private int notPassed;

        Watch(SweepConsole console, long startedAtNanos) {
            this.console = console;
            this.startedAtNanos = startedAtNanos;
        }

        @Override
        public void accept(SeedRun run) {
            done++;
            notPassed += run.ending() == SeedRun.Ending.PASSED ? 0 : 1;
            console.finished(run);
            console.progress(
                    done,
                    seeds.seeds().size(),
                    notPassed,
                    environment.nanos().getAsLong() - startedAtNanos);
        }
    }

    private void checkDraws(ScenarioFile file) throws InvalidScenario {
        for (long seed : seeds.seeds()) {
            try {
                file.scenarios(seed);
            } catch (InvalidScenario drawn) {
                environment
                        .err()
                        .print("biplane: seed " + seed
                                + " chooses an impossible value; nothing was run\n");
                throw drawn;
            }
        }
    }

    private void write(Sweep sweep, ScenarioFile file, RunFolder folder) throws IOException {
        SweepFiles.write(sweep, folder.path());
        SweepFiles.writeSource(file.text(), sweep.header(), folder.path());
        folder.log(
                environment.now().get(),
                sweep.runs().size() + " of " + sweep.seedCount() + " seeds (" + sweep.seeds()
                        + ") of " + sweep.header().file() + " build "
                        + sweep.header().buildId());
        folder.complete(environment.now().get());
    }

    private void print(Sweep sweep, Optional<Path> report, SweepConsole console, long wallNanos) {
        if (flags.isJson()) {
            environment.out().print(SweepFiles.summary(sweep));
        } else {
            console.summary(sweep, flags.summary(RunFlags.Amount.FULL) == RunFlags.Amount.FULL);
            console.end(sweep, report.map(Path::toString), wallNanos);
        }
        if (isAnnotating) {
            annotations.add(sweep);
            if (isAlone) {
                annotate();
            }
        }
    }

    private static ExitCode exitCode(Sweep sweep) {
        return ExitCode.worst(sweep.runs().stream()
                .map(run -> switch (run.ending()) {
                    case PASSED -> ExitCode.OK;
                    case INCONCLUSIVE -> ExitCode.INCONCLUSIVE;
                    case FAILED -> ExitCode.BROKEN;
                    case CRASHED -> ExitCode.INTERNAL;
                })
                .toList());
    }

    /** Tells a code host what all files have broken; a file that runs alone does so itself. */
    public void annotate() {
        CodeHost.tell(annotations.sorted(), environment, flags.isJson());
    }
}
