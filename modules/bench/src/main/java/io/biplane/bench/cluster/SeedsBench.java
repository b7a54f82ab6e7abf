package io.biplane.bench.cluster;

import com.sun.management.OperatingSystemMXBean;

import io.biplane.bench.figure.Figure;
import io.biplane.bench.figure.Figures;
import io.biplane.report.console.LiveConsole;
import io.biplane.report.console.RunsConsole;
import io.biplane.report.console.Style;
import io.biplane.report.sweep.SweepFiles;
import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.swarm.Swarm;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.swarm.Driver;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What {@code run --seeds} costs beside the engine alone, in one warm process: CPU time of the
 * whole process, so that collecting, compiling and both threads are in it.
 */
public final class SeedsBench {
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    /**
     * Seeds in a round. Rounds of both kinds take turns, so that what slows the machine slows both.
     */
    private static final int SEEDS = 4;

    private static final int ROUNDS = 3;
    private static final int JOBS = 2;
    private static final double RATIO_MAX = 1.1;

    private SeedsBench() {}

    /** Measures with a scenario file. */
    public static void run(Figures figures, Path file) {
        figures.progress("scenario " + file.getFileName() + ", " + ROUNDS + " rounds of " + SEEDS
                + " seeds, each with the engine alone and as run --seeds");
        Path folder = Folders.temporary();
        try {
            ScenarioFile scenario = ScenarioFile.load(file, Overrides.NONE);
            SeedList warmUp = SeedList.parse("1.." + SEEDS);
            engineAlone(scenario, warmUp);
            sweep(scenario, warmUp, folder);
            double alone = 0;
            double swept = 0;
            for (int round = 1; round <= ROUNDS; round++) {
                SeedList seeds = SeedList.parse((round * SEEDS + 1) + ".." + ((round + 1) * SEEDS));
                alone += engineAlone(scenario, seeds);
                swept += sweep(scenario, seeds, folder);
            }
            int runs = SEEDS * ROUNDS;
            figures.add(Figure.of("run --seeds, per seed", swept / runs, "CPU s")
                    .beside("the engine alone", alone / runs)
                    .ratioAtMost(RATIO_MAX));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        } catch (InvalidScenario invalid) {
            throw new IllegalArgumentException(file + " is no valid scenario", invalid);
        } finally {
            Folders.remove(folder);
        }
    }

    private static RunHeader header(ScenarioFile scenario, long seed) throws InvalidScenario {
        return new RunHeader(scenario.scenarios(seed), scenario.file(), "bench", List.of());
    }

    /** CPU seconds of the engine's runs, one after another, without files and statistics. */
    private static double engineAlone(ScenarioFile scenario, SeedList seeds)
            throws InvalidScenario {
        long before = PROCESS.getProcessCpuTime();
        for (long seed : seeds.seeds()) {
            RunRequest request = RunRequest.measuring(header(scenario, seed), () -> false);
            new BiplaneEngine().run(request, RunObserver.NONE);
        }
        return (PROCESS.getProcessCpuTime() - before) / 1e9;
    }

    /** CPU seconds of the same as the command does it, statistics and files included. */
    private static double sweep(ScenarioFile scenario, SeedList seeds, Path folder)
            throws IOException {
        long before = PROCESS.getProcessCpuTime();
        CliEnvironment environment = new CliEnvironment(
                InputStream.nullInputStream(),
                System.out,
                System.err,
                new TreeMap<>(),
                new Interruption(),
                Instant::now,
                System::nanoTime,
                BiplaneEngine::new,
                new Timings(System::nanoTime, () -> 0));
        RunsConsole quiet = new RunsConsole(
                System.out,
                System.err,
                new LiveConsole.Options(
                        new Style(false, false), false, false, false, Optional.empty()));
        Swarm results = new Driver(
                        List.of(new Driver.Source(scenario, List.of(), List.of(), false)),
                        seeds,
                        new Driver.Means(environment, quiet, JOBS, Optional.empty()))
                .runAll(_ -> {});
        SweepFiles.write(results.asRun(results.files().getFirst()), folder);
        return (PROCESS.getProcessCpuTime() - before) / 1e9;
    }
}
