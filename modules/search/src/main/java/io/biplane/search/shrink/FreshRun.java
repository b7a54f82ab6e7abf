package io.biplane.search.shrink;

import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.search.process.Dependent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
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

    /** Takes a build id and files. Runs each file, and prints the {@link #mark} of its run. */
    public static void main(String[] arguments) throws IOException {
        Locale.setDefault(Locale.ROOT);
        ScenarioEngine engine = ScenarioEngine.installed().orElseThrow();
        for (String file : List.of(arguments).subList(1, arguments.length)) {
            String mark = new Judge(engine, file, arguments[0])
                    .run(Files.readString(Path.of(file), StandardCharsets.UTF_8), () -> false)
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
        List<String> arguments = new ArrayList<>(List.of(buildId));
        arguments.addAll(Collections.nCopies(times, file.toString()));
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
