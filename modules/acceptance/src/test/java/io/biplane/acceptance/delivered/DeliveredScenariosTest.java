package io.biplane.acceptance.delivered;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.bench.determinism.RunFingerprint;
import io.biplane.bench.determinism.RunFingerprint.Ending;
import io.biplane.runner.BiplaneEngine;
import io.biplane.testkit.ChildJvm;
import io.biplane.testkit.Slice;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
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

/**
 * The bundled scenarios pass, and a second process repeats those of the {@link Slice} byte for
 * byte, reports included. The second process decodes every message between hosts from its bytes.
 *
 * <p>{@code -Dbiplane.seeds=N} runs all with seeds 1 to N, and {@code -Dbiplane.repeat=all} repeats
 * all.
 */
@Tag("slow")
final class DeliveredScenariosTest {
    /** The second process starts cold, so each event costs more. */
    private static final int REPEATED_COUNT = 6;

    private static final int SEEDS = Integer.getInteger("biplane.seeds", 1);
    /** For few runs the second compiler costs more than it saves. */
    private static final List<String> FEW_RUNS =
            List.of("-Xmx3g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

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

    private static void startSecondProcess() throws IOException {
        List<String> arguments = new ArrayList<>();
        arguments.add(folder.resolve("second").toString());
        arguments.add(String.valueOf(SEEDS));
        repeated = REPEATS_ALL ? files() : Slice.sample(files(), REPEATED_COUNT);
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
        return DeliveredFiles.all();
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
    @ExtendWith(Slice.class)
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

    private static RunFingerprint run(Path file, int seed) throws Exception {
        return RUNS.get(file + " " + seed).get();
    }
}
