package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.seeds.Corpus;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A build that is killed while seeds are kept leaves all that were. Seen to fail when the file is
 * written in its place: one of three kills finds it empty.
 */
@Tag("slow")
class KilledTest {
    @TempDir
    Path folder;

    /** The process that is killed: it keeps one seed after another. */
    static final class Victim {
        private Victim() {}

        public static void main(String... folder) {
            Corpus corpus = corpus(Path.of(folder[0]));
            for (long seed = 1; ; seed++) {
                corpus.keep(seed, "a kind of failure");
                corpus.keepOnly(seed, "steps=fault-" + seed);
                System.out.println(seed);
            }
        }
    }

    private static Corpus corpus(Path folder) {
        return new Corpus(folder.resolve("corpus").resolve("Fails.test.seeds"));
    }

    @Test
    void seeds_outlive_the_process_that_found_them() throws Exception {
        killAndRead(3);
    }

    @Test
    @Tag("nightly")
    void seeds_outlive_many_processes() throws Exception {
        killAndRead(60);
    }

    private void killAndRead(int rounds) throws IOException, InterruptedException {
        SimRandom random = new SimRandom(17, "kills");
        for (int round = 0; round < rounds; round++) {
            Path own = Files.createDirectory(folder.resolve("round-" + round));
            long told = killAfter(own, 1 + random.nextInt(200), random.nextInt(3_000_000));
            List<String> lines = Files.readAllLines(corpus(own).file());
            assertThat(lines)
                    .as("after seed %d", told)
                    .hasSizeBetween((int) told, (int) told + 1)
                    .allMatch(line -> line.matches("[0-9]+  \\S.*"));
            assertThat(corpus(own).keep(told + 2, "found later")).isTrue();
            assertThat(corpus(own).seeds()).contains(1L, told, told + 2);
        }
    }

    /** Kills it so long after it has told a seed; the result is the last that it told. */
    private static long killAfter(Path folder, long seed, long nanos)
            throws IOException, InterruptedException {
        Process victim = Launched.process(Victim.class, folder.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (BufferedReader told = new BufferedReader(
                new InputStreamReader(victim.getInputStream(), StandardCharsets.UTF_8))) {
            long last = 0;
            while (last < seed) {
                last = Long.parseLong(told.readLine());
            }
            TimeUnit.NANOSECONDS.sleep(nanos);
            // By its handle: the process itself would close what is still to be read.
            victim.toHandle().destroyForcibly();
            for (String line = told.readLine(); line != null; line = told.readLine()) {
                last = Long.parseLong(line);
            }
            return last;
        } finally {
            victim.destroyForcibly();
        }
    }
}
