package io.biplane.acceptance.delivered;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.testbed.runner.BiplaneEngine;
import io.biplane.testbed.runner.fingerprint.RunFingerprint;
import io.biplane.testbed.runner.fingerprint.RunFingerprint.Ending;
import io.biplane.testkit.ChildJvm;
import io.biplane.testkit.Golden;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Every delivered scenario holds what it promises, and gives the digests, events and histories that
 * another process recorded. The long ones are left to {@link LongScenariosTest}, unless the record
 * is written anew or more is asked for: seeds {@code 1} up to {@code -Dbiplane.seeds}, or
 * {@code -Dbiplane.repeat=all}. A second process repeats a tenth byte for byte, reports too; with
 * that property all of them. Messages between hosts are read from their bytes in the second
 * process; {@link WireCheckedScenariosTest} does so in all.
 */
final class DeliveredScenariosTest {
    private static final Pattern README_DIGEST = Pattern.compile(" variant .* digest (\\w+)");
    private static final int REPEATED_ONE_IN = 10;
    private static final long REPEATED_EVENTS_MAX = 250_000;
    private static final int SEEDS = Integer.getInteger("biplane.seeds", 1);
    /** For few runs the second compiler costs more than it saves. */
    private static final List<String> FEW_RUNS =
            List.of("-Xmx3g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private static final boolean REWRITES = Boolean.getBoolean("golden.rewrite");
    private static final boolean REPEATS_ALL = "all".equals(System.getProperty("biplane.repeat"));

    /**
     * Runs share nothing, so two at a time are as good as one after another. With one seed it is
     * one until the second process is over: a second would take the compiler's processor, and both
     * would run slow code for longer.
     */
    private static final ThreadPoolExecutor THREADS = new ThreadPoolExecutor(
            Math.min(2, SEEDS), 2, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());

    @TempDir
    private static Path folder;

    private static Process second;

    private static List<Path> repeated;

    private static Path printed;

    /** All tests look at the same runs. */
    private static final Map<String, Future<RunFingerprint>> RUNS = new TreeMap<>();

    @BeforeAll
    static void beginAllRuns() throws IOException {
        BiplaneEngine engine = new BiplaneEngine(false);
        for (Path file : files()) {
            for (int seed = 1; seed <= SEEDS; seed++) {
                Path own = folder.resolve("first").resolve(String.valueOf(RUNS.size()));
                int ofSeed = seed;
                RUNS.put(
                        file + " " + seed,
                        THREADS.submit(
                                () -> RunFingerprint.of(engine, file, ofSeed, own, Runnable::run)));
            }
        }
        startSecondProcess();
        second.onExit().thenRun(() -> THREADS.setCorePoolSize(2));
    }

    /**
     * Others whenever a recorded digest changes. They are drawn from the shorter ones, at a quarter
     * of the cost (docs/decisions/0400).
     */
    private static List<Path> drawn() throws IOException {
        SimRandom random =
                new SimRandom(Files.readString(DeliveredFiles.DIGESTS).hashCode(), "wire-checked");
        List<Path> files = new ArrayList<>();
        for (Path file : files()) {
            if (DeliveredFiles.recordedEvents(file) <= REPEATED_EVENTS_MAX) {
                files.add(file);
            }
        }
        List<Path> drawn = new ArrayList<>();
        while (drawn.size() * REPEATED_ONE_IN < DeliveredFiles.all().size()) {
            drawn.add(files.remove(random.nextInt(files.size())));
        }
        return drawn;
    }

    private static void startSecondProcess() throws IOException {
        List<String> arguments = new ArrayList<>();
        arguments.add(folder.resolve("second").toString());
        arguments.add(String.valueOf(SEEDS));
        repeated = REPEATS_ALL ? files() : drawn();
        repeated.forEach(file -> arguments.add(file.toString()));
        printed = folder.resolve("second.txt");
        second = ChildJvm.of(FingerprintPrinter.class, FEW_RUNS, arguments)
                .redirectOutput(printed.toFile())
                .redirectError(folder.resolve("second.err").toFile())
                .start();
    }

    @AfterAll
    static void endRuns() {
        second.destroy();
        THREADS.shutdownNow();
    }

    static List<Path> files() throws IOException {
        List<Path> files = new ArrayList<>(DeliveredFiles.all());
        if (!REWRITES && !REPEATS_ALL && SEEDS == 1) {
            files.removeAll(DeliveredFiles.longAndUnchanged());
        }
        return files;
    }

    @ParameterizedTest
    @MethodSource("files")
    void each_delivered_scenario_passes(Path file) throws Exception {
        for (int seed = 1; seed <= SEEDS; seed++) {
            RunFingerprint run = run(file, seed);

            assertThat(run.complaints()).as("%s with seed %d", file, seed).isEmpty();
            assertThat(run.ending()).as("%s with seed %d", file, seed).isEqualTo(Ending.PASSED);
        }
    }

    @Test
    void a_second_process_repeats_runs_byte_for_byte() throws Exception {
        List<String> lines = new ArrayList<>();
        for (Path file : repeated) {
            for (int seed = 1; seed <= SEEDS; seed++) {
                lines.addAll(FingerprintPrinter.lines(file, seed, run(file, seed)));
            }
        }

        assertThat(second.waitFor())
                .as(Files.readString(folder.resolve("second.err")))
                .isZero();
        assertThat(Files.readAllLines(printed)).isEqualTo(lines);
        assertThat(lines).hasSizeGreaterThanOrEqualTo(2 * SEEDS);
    }

    /**
     * Moves and renames leave digests, events and histories as they are; what changes one says so
     * in CHANGELOG.
     */
    @Test
    void digests_events_and_histories_are_those_of_the_build_before() throws Exception {
        List<Path> made = files();
        StringBuilder lines = new StringBuilder();
        for (Path file : DeliveredFiles.all()) {
            List<String> ofFile = made.contains(file)
                    ? DeliveredFiles.lines(file, run(file, 1))
                    : DeliveredFiles.recordedLines(file);
            ofFile.forEach(line -> lines.append(line).append('\n'));
        }
        try {
            Golden.check(DeliveredFiles.DIGESTS, lines.toString());
        } finally {
            if (REWRITES) {
                Files.writeString(DeliveredFiles.LONG_FILES, DeliveredFiles.longFiles(passed()));
            }
        }
    }

    /** A long file that fails stays in each build, also when its run is recorded. */
    private static List<Path> passed() throws Exception {
        List<Path> passed = new ArrayList<>();
        for (Path file : files()) {
            RunFingerprint run = run(file, 1);
            if (run.ending() == Ending.PASSED && run.complaints().isEmpty()) {
                passed.add(file);
            }
        }
        return passed;
    }

    /** The digests that the README shows of its command are those of the command. */
    @Test
    void the_readme_shows_the_digests_of_its_run() throws Exception {
        Path file = DeliveredFiles.OF_THE_README;
        List<String> digests = FingerprintPrinter.lines(file, 1, run(file, 1)).stream()
                .map(README_DIGEST::matcher)
                .filter(Matcher::find)
                .map(matcher -> matcher.group(1))
                .toList();
        String shown = "trace " + String.join(",", digests);
        assertThat(Files.readString(Path.of("../../README.md"))).contains(shown);
        assertThat(Files.readString(Path.of("../../docs/first-run.md"))).contains(shown);
    }

    private static RunFingerprint run(Path file, int seed) throws Exception {
        return RUNS.get(file + " " + seed).get();
    }
}
