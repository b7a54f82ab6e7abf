package io.biplane.bench.tests;

import com.sun.management.OperatingSystemMXBean;

import io.biplane.bench.cluster.Folders;
import io.biplane.bench.figure.Figure;
import io.biplane.bench.figure.Figures;
import io.biplane.bench.figure.Median;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testbed.runner.BiplaneEngine;
import io.biplane.testbed.runner.api.RunHeader;
import io.biplane.testbed.runner.api.RunObserver;
import io.biplane.testbed.runner.api.RunRequest;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * How long a JVM takes to its first test, and what the extension costs beside the engine alone.
 *
 * <p>The second is CPU time of the whole process in one warm process, by the median of pairs: each
 * pair runs the same file and seeds in both ways, whichever first by turns.
 */
public final class TestsBench {
    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private static final int STARTS = 5;
    private static final double FIRST_TEST_MAX_SECONDS = 2;
    private static final int PAIRS = 40;
    private static final int PAIRS_TO_WARM_UP = 4;
    private static final double RATIO_MAX = 1.02;

    private TestsBench() {}

    /** Measures both. */
    public static void run(Figures figures) {
        Path folder = Folders.temporary();
        try {
            figures.progress("the first test of a JVM, " + STARTS + " times");
            figures.add(Figure.of("from a JVM's start to its first test's end", first(folder), "s")
                    .atMost(FIRST_TEST_MAX_SECONDS));
            figures.progress(
                    PAIRS + " pairs of " + MeasuredTests.WholeFile.SEEDS + " seeds each way");
            pairs(figures, folder);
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
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            MeasuredTests.class.getName(),
                            folder.toString())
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

    private static void pairs(Figures figures, Path folder) throws IOException, InvalidScenario {
        ScenarioFile file = scenario(folder);
        List<Double> alone = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        for (int i = 0; i < PAIRS_TO_WARM_UP + PAIRS; i++) {
            boolean isEngineFirst = i % 2 == 0;
            double first = isEngineFirst ? engineAlone(file) : asTest(folder);
            double second = isEngineFirst ? asTest(folder) : engineAlone(file);
            if (i >= PAIRS_TO_WARM_UP) {
                alone.add(isEngineFirst ? first : second);
                ratios.add(isEngineFirst ? second / first : first / second);
            }
        }
        double engine = Median.of(alone);
        figures.add(Figure.of("a seed as a test", engine * Median.of(ratios), "CPU s")
                .beside("the engine alone", engine)
                .ratioAtMost(RATIO_MAX));
    }

    private static ScenarioFile scenario(Path folder) throws IOException, InvalidScenario {
        Path file = folder.resolve("one-node-dies.yaml");
        try (InputStream in =
                TestsBench.class.getResourceAsStream("/" + MeasuredTests.WholeFile.FILE)) {
            Files.write(file, in.readAllBytes());
        }
        // As a test has it: the other engine needs flags of the virtual machine.
        return ScenarioFile.load(file, Overrides.NONE.with("storage", "heap", "bench"));
    }

    /** CPU seconds a seed. */
    private static double engineAlone(ScenarioFile file) throws InvalidScenario {
        long before = PROCESS.getProcessCpuTime();
        for (long seed = 1; seed <= MeasuredTests.WholeFile.SEEDS; seed++) {
            RunHeader header = new RunHeader(file.scenarios(seed), file.file(), "bench", List.of());
            new BiplaneEngine().run(RunRequest.measuring(header, () -> false), RunObserver.NONE);
        }
        return perSeed(before);
    }

    private static double asTest(Path folder) {
        long before = PROCESS.getProcessCpuTime();
        MeasuredTests.run(MeasuredTests.WholeFile.class, folder);
        return perSeed(before);
    }

    private static double perSeed(long before) {
        return (PROCESS.getProcessCpuTime() - before) / 1e9 / MeasuredTests.WholeFile.SEEDS;
    }
}
