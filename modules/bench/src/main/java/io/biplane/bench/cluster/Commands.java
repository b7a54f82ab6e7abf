package io.biplane.bench.cluster;

import io.biplane.cli.command.BiplaneCommand;
import io.biplane.runner.BiplaneEngine;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

/** Commands of {@code biplane} in this process, whose output nobody reads. */
public final class Commands {
    private Commands() {}

    /**
     * Runs one.
     *
     * @throws IllegalStateException when it ends with another code than 0
     */
    public static void run(String... words) {
        int code = BiplaneCommand.execute(environment(), words);
        if (code != 0) {
            throw new IllegalStateException(words[0] + " ended with " + code);
        }
    }

    private static CliEnvironment environment() {
        PrintStream nowhere =
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return new CliEnvironment(
                InputStream.nullInputStream(),
                nowhere,
                nowhere,
                Map.of(),
                new Interruption(),
                Instant::now,
                System::nanoTime,
                BiplaneEngine::new,
                new Timings(System::nanoTime, () -> 0));
    }
}
