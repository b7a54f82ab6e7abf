package io.biplane.search.shrink;

import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.search.process.Dependent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Runs a scenario file in a virtual machine of its own, which shares nothing with the one that
 * shrank it.
 */
public final class FreshRun {
    /** Before each mark; whoever logs to standard output does not begin a line so. */
    private static final String MARK = "mark ";

    private FreshRun() {}

    /** What the new process does: prints the {@link #mark} of each of the file's runs. */
    public static void main(String[] arguments) throws IOException {
        Locale.setDefault(Locale.ROOT);
        String text = Files.readString(Path.of(arguments[0]), StandardCharsets.UTF_8);
        Judge judge =
                new Judge(ScenarioEngine.installed().orElseThrow(), arguments[0], arguments[1]);
        for (int i = 0; i < Integer.parseInt(arguments[2]); i++) {
            String mark = judge.run(text, () -> false)
                    .map(judged -> mark(judged.run()))
                    .orElse("no scenario");
            System.out.print(MARK + mark + "\n");
        }
        System.out.flush();
        System.exit(0);
    }

    /** One line, equal for two runs that took the same course. */
    static String mark(SeedRun run) {
        List<String> digests =
                run.variants().stream().map(SeedRun.Variant::digest).toList();
        return (digests + " " + run.crash() + " " + run.failures()).replaceAll("\\s+", " ");
    }

    /**
     * The marks of a file's runs, so many, in a new process with this one's flags; fewer if that
     * dies, or is ended.
     *
     * @param interrupted polled while it runs; once true, it is ended
     */
    static List<String> of(Path file, String buildId, int times, BooleanSupplier interrupted)
            throws IOException {
        List<String> arguments = List.of(file.toString(), buildId, String.valueOf(times));
        Path output = Files.createTempFile("biplane-marks", ".txt");
        try {
            Process process = Dependent.process(FreshRun.class.getName(), arguments)
                    .redirectOutput(output.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (Dependent.exitCode(process, waited -> interrupted.getAsBoolean())
                    .isEmpty()) {
                process.destroyForcibly();
            }
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(MARK))
                    .map(line -> line.substring(MARK.length()))
                    .toList();
        } finally {
            Files.deleteIfExists(output);
        }
    }
}
