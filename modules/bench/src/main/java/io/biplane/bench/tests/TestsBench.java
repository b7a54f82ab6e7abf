package io.biplane.bench.tests;

import com.sun.management.OperatingSystemMXBean;

import io.biplane.bench.cluster.Commands;
import io.biplane.bench.cluster.Folders;
import io.biplane.bench.figure.Figure;
import io.biplane.bench.figure.Figures;
import io.biplane.bench.figure.Median;
import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.FreshJvm;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * How long a JVM takes to its first test, and what the extension costs beside {@code biplane run
 * --seeds} and beside the engine alone.
 *
 * <p>The second is CPU time of one warm process, by the median of rounds: each runs the same file
 * and seeds in all three ways, whichever first by turns.
 */
public final class TestsBench {
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final CompilationMXBean COMPILERS = ManagementFactory.getCompilationMXBean();
    private static final int STARTS = 5;
    private static final double FIRST_TEST_MAX_SECONDS = 2;
    private static final int SEEDS = MeasuredTests.WholeFile.SEEDS;
    private static final int ROUNDS = 45;
    private static final int ROUNDS_TO_WARM_UP = 9;
    private static final double RATIO_MAX = 1.02;

    private TestsBench() {}

    /** Measures both. */
    public static void run(Figures figures) {
        Path folder = Folders.temporary();
        try {
            figures.progress("the first test of a JVM, " + STARTS + " times");
            figures.add(Figure.of("from a JVM's start to its first test's end", first(folder), "s")
                    .atMost(FIRST_TEST_MAX_SECONDS));
            figures.progress(ROUNDS + " rounds of " + SEEDS + " seeds each way");
            rounds(figures, folder);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InvalidScenario invalid) {
            throw new IllegalStateException(invalid);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            Folders.remove(folder);
        }
    }

    /**
     * Median of fresh processes, in seconds. They are timed from outside: what an operating system
     * says of a process's start is exact to the second alone.
     */
    private static double first(Path folder) throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < STARTS; i++) {
            long startedAt = System.nanoTime();
            Process process = FreshJvm.plain()
                    .withFlags(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"))
                    .process(MeasuredTests.class.getName(), List.of(folder.toString()))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String printed = process.inputReader(StandardCharsets.UTF_8).readLine();
            seconds.add((System.nanoTime() - startedAt) / 1e9);
            if (process.waitFor() != 0 || !MeasuredTests.OVER.equals(printed)) {
                throw new IllegalStateException("the first test failed: " + printed);
            }
        }
        return Median.of(seconds);
    }

    /** The ways in which the same seeds of one file are run. */
    private enum Way {
        TEST,
        COMMAND,
        ENGINE
    }

    private static void rounds(Figures figures, Path folder) throws IOException, InvalidScenario {
        Path path = copy(folder);
        ScenarioFile file = ScenarioFile.load(path, Overrides.NONE);
        Map<Way, List<Double>> seconds = new EnumMap<>(Way.class);
        List<Way> order = new ArrayList<>(List.of(Way.values()));
        for (int round = 0; round < ROUNDS_TO_WARM_UP + ROUNDS; round++) {
            Collections.rotate(order, 1);
            for (Way way : order) {
                long before = cpuNanos();
                switch (way) {
                    case TEST -> MeasuredTests.run(MeasuredTests.WholeFile.class, folder);
                    case COMMAND ->
                        Commands.run(
                                "run",
                                "" + path,
                                "--seeds=1.." + SEEDS,
                                "--jobs=1",
                                "--out=" + folder);
                    case ENGINE -> engineAlone(file);
                }
                if (round >= ROUNDS_TO_WARM_UP) {
                    seconds.computeIfAbsent(way, first -> new ArrayList<>())
                            .add((cpuNanos() - before) / 1e9 / SEEDS);
                }
            }
        }
        figures.add(test(seconds, Way.COMMAND, "run --seeds").ratioAtMost(RATIO_MAX));
        figures.add(test(seconds, Way.ENGINE, "the engine alone"));
    }

    private static Figure test(Map<Way, List<Double>> seconds, Way baseline, String name) {
        List<Double> test = seconds.get(Way.TEST);
        List<Double> other = seconds.get(baseline);
        double ratio = Median.of(IntStream.range(0, ROUNDS)
                .mapToDouble(round -> test.get(round) / other.get(round))
                .toArray());
        double base = Median.of(other);
        return Figure.of("a seed as a test, beside " + name, base * ratio, "CPU s")
                .beside(name, base);
    }

    private static Path copy(Path folder) throws IOException {
        Path file = folder.resolve("one-node-dies.yaml");
        try (InputStream in =
                TestsBench.class.getResourceAsStream("/" + MeasuredTests.WholeFile.FILE)) {
            Files.write(file, in.readAllBytes());
        }
        return file;
    }

    private static void engineAlone(ScenarioFile file) throws InvalidScenario {
        for (long seed = 1; seed <= SEEDS; seed++) {
            RunHeader header = new RunHeader(file.scenarios(seed), file.file(), "bench", List.of());
            new BiplaneEngine().run(RunRequest.measuring(header, () -> false), RunObserver.NONE);
        }
    }

    /** Without the compilers: they work in bursts, on code that all ways share. */
    private static long cpuNanos() {
        return PROCESS.getProcessCpuTime()
                - TimeUnit.MILLISECONDS.toNanos(COMPILERS.getTotalCompilationTime());
    }
}
