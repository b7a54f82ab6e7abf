package io.biplane.cli.sweep;

import io.biplane.cli.flags.CodeHost;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.RunFlags;
import io.biplane.report.console.Annotations;
import io.biplane.report.console.Style;
import io.biplane.report.console.SweepConsole;
import io.biplane.report.sweep.SweepFiles;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.store.RunFolder;
import io.biplane.search.swarm.Driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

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
        Driver.checkDraws(file, seeds, Long.MAX_VALUE, environment);
        SweepConsole console = new SweepConsole(
                environment.out(), environment.err(), flags.console(environment, style));
        Driver driver = new Driver(
                List.of(new Driver.Source(file, List.of(), again, false)),
                seeds,
                new Driver.Means(
                        environment, console, flags.jobs(seeds.seeds().size()), Optional.empty()));
        Swarm.File only = driver.asked().files().getFirst();
        return inFolder(
                environment,
                flags.store(environment),
                file,
                seeds.seeds().size() + "seeds",
                folder -> {
                    if (!flags.isJson()) {
                        console.started(only.header(), seeds.text());
                    }
                    Sweep sweep = runInOrder(driver, console).asRun(only);
                    Optional<Path> report = Optional.empty();
                    try {
                        write(sweep, file, folder);
                        report = Optional.of(folder.told(SweepFiles.PAGE, isAlone));
                    } finally {
                        // Print the findings even if the disk is full.
                        print(sweep, report, console, driver.wallNanos());
                    }
                    return sweep.isPartial() ? ExitCode.INTERRUPTED : exitCode(sweep);
                });
    }

    /** Makes runs and writes their results. */
    interface InFolder {
        ExitCode run(RunFolder folder) throws IOException;
    }

    /** Makes the folder before anything runs: one that cannot be written would cost all results. */
    static ExitCode inFolder(
            CliEnvironment environment, Path store, ScenarioFile file, String what, InFolder work) {
        try (Interruption.Polling _ = environment.interruption().poll()) {
            return work.run(
                    RunFolder.create(store, file.name(), what, environment.now().get()));
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable(
                    "results to " + store, unwritable, "name another --out");
        }
    }

    /** Prints the runs in order of their seeds, whatever order they end in. */
    private Swarm runInOrder(Driver driver, SweepConsole console) {
        Deque<Long> due = new ArrayDeque<>(seeds.seeds());
        TreeMap<Long, SeedRun> early = new TreeMap<>();
        Swarm results = driver.runAll(run -> {
            run.run().ifPresent(made -> early.put(run.seed(), made));
            while (!due.isEmpty() && early.containsKey(due.element())) {
                console.finished(early.remove(due.remove()));
            }
        });
        early.values().forEach(console::finished);
        return results;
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
