package io.biplane.report.past;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the folder of a JUnit test has in place of {@code replay.txt}. The test's code leads its
 * run, so the scenario alone makes another one.
 */
public final class TestFolder {
    private static final String NAME = "test.txt";

    private TestFolder() {}

    /**
     * Says that a folder is a test's.
     *
     * @param command what to type to get the run again
     */
    public static void mark(Path folder, String command) throws IOException {
        Files.writeString(folder.resolve(NAME), command + "\n", StandardCharsets.UTF_8);
    }

    /** What to type to get a folder's run again; empty when it is no test's. */
    public static Optional<String> command(Path folder) throws IOException {
        Path file = folder.resolve(NAME);
        return Files.isRegularFile(file)
                ? Optional.of(Files.readString(file, StandardCharsets.UTF_8).strip())
                : Optional.empty();
    }
}
