package io.biplane.bench.cluster;

import io.biplane.cli.command.BiplaneCommand;
import io.biplane.runner.BiplaneEngine;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

/** Commands of {@code biplane} in this process, whose output is shown only if they fail. */
public final class Commands {
    private Commands() {}

    /**
     * Runs one.
     *
     * @throws IllegalStateException when it ends with another code than 0
     */
    public static void run(String... words) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int code = BiplaneCommand.execute(
                environment(new PrintStream(output, true, StandardCharsets.UTF_8)), words);
        if (code != 0) {
            throw new IllegalStateException(words[0] + " ended with " + code + ":\n"
                    + output.toString(StandardCharsets.UTF_8));
        }
    }

    private static CliEnvironment environment(PrintStream output) {
        return new CliEnvironment(
                InputStream.nullInputStream(),
                output,
                output,
                Map.of(),
                new Interruption(),
                Instant::now,
                System::nanoTime,
                BiplaneEngine::new,
                new Timings(System::nanoTime, () -> 0));
    }
}
