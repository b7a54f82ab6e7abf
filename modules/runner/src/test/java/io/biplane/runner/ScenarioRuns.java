package io.biplane.runner;

import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.driven.Driver;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;

/** Runs scenario texts and files the way the command does, for tests. */
final class ScenarioRuns {
    private ScenarioRuns() {}

    static RunResult file(Path file, long seed, Path folder, RunObserver observer)
            throws Exception {
        return whole(
                ScenarioFile.load(file, Overrides.NONE), seed, folder, observer, Runnable::run);
    }

    /** The result of the only bound of a file in {@code src/test/resources/cases}. */
    static ThresholdResult boundOfCase(String name, long seed) throws Exception {
        ScenarioFile file = ScenarioFile.load(
                Path.of("../runner/src/test/resources/cases", name), Overrides.NONE);
        return driven(file, seed, Driver.TO_HORIZON).findings().thresholds().get(0);
    }

    static RunResult text(String text, long seed, Path folder) throws Exception {
        return text(text, seed, folder, RunObserver.NONE, Runnable::run);
    }

    static RunResult text(
            String text, long seed, Path folder, RunObserver observer, Executor executor)
            throws Exception {
        return whole(
                ScenarioFile.parse("test.yaml", text, Overrides.NONE),
                seed,
                folder,
                observer,
                executor);
    }

    private static RunResult whole(
            ScenarioFile file, long seed, Path folder, RunObserver observer, Executor executor)
            throws Exception {
        Files.createDirectories(folder);
        RunHeader header = new RunHeader(file.scenarios(seed), file.file(), "unnamed", List.of());
        RunRequest request = new RunRequest(header, folder, 1_000_000_000L, () -> false);
        return new BiplaneEngine(true).run(request.on(executor), observer);
    }

    /** Runs one file and prints what a person would look at: {@code FILE SEED FOLDER}. */
    public static void main(String[] arguments) throws Exception {
        long begin = System.nanoTime();
        RunResult result = file(
                Path.of(arguments[0]),
                Long.parseLong(arguments[1]),
                Path.of(arguments[2]),
                new RunObserver() {
                    @Override
                    public void tick(io.biplane.testbed.result.Tick tick) {
                        System.out.printf(
                                "%6.1fs %-10s ok %5d errors %4d p50 %8.2f p99 %8.2f max %8.2f ms%n",
                                tick.atNanos() / 1e9,
                                tick.load() + " " + tick.operation(),
                                tick.ok(),
                                tick.errorsTotal(),
                                tick.latency().p50Nanos() / 1e6,
                                tick.latency().p99Nanos() / 1e6,
                                tick.latency().maxNanos() / 1e6);
                    }

                    @Override
                    public void stepFired(io.biplane.testbed.result.FaultWindow window) {
                        System.out.println(
                                "--- " + window.fromNanos() / 1e9 + " " + window.label());
                    }

                    @Override
                    public void stepCompleted(io.biplane.testbed.result.FaultWindow window) {
                        System.out.println("--- " + window.untilNanos().orElse(-1) / 1e9 + " done "
                                + window.label());
                    }

                    @Override
                    public void note(long at, String text) {
                        System.out.println("--- " + at / 1e9 + " " + text);
                    }
                });
        result.variants().forEach(variant -> {
            System.out.println(variant.variant() + " " + variant.verdict() + " digest "
                    + variant.trace().digest() + " events " + variant.trace().eventCount());
            variant.findings()
                    .checks()
                    .forEach(check -> System.out.println(
                            "  " + check.outcome() + " " + check.name() + ": " + check.detail()));
            variant.findings()
                    .thresholds()
                    .forEach(threshold -> System.out.println("  " + threshold.outcome() + " "
                            + threshold.threshold().text() + " [" + threshold.step() + "]: "
                            + threshold.measured()));
            variant.findings().notes().forEach(note -> System.out.println("  note " + note));
        });
        System.out.printf(
                "%s in %.1f s wall%n", result.verdict(), (System.nanoTime() - begin) / 1e9);
    }

    /** The first variant of a file, led by a test; nothing is written. */
    static VariantResult driven(ScenarioFile file, long seed, Driver driver)
            throws InvalidScenario {
        RunHeader header = new RunHeader(file.scenarios(seed), file.file(), "test", List.of());
        return new BiplaneEngine()
                .drive(
                        RunRequest.measuring(header, () -> false),
                        header.first(),
                        driver,
                        RunObserver.NONE);
    }
}
