package io.biplane.search.shrink;

import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.Dependent;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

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
        print(List.of(arguments), System.out);
        System.out.flush();
        System.exit(0);
    }

    /** Does what {@link #main} does, and returns. */
    public static void print(List<String> arguments, PrintStream out) throws IOException {
        ScenarioEngine engine = ScenarioEngine.installed().orElseThrow();
        for (String file : arguments.subList(1, arguments.size())) {
            String mark = new Judge(engine, file, arguments.getFirst())
                    .run(Files.readString(Path.of(file), StandardCharsets.UTF_8), () -> false)
                    .map(judged -> mark(judged.run()))
                    .orElse("no scenario");
            out.print(MARK + mark + "\n");
        }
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
     * @param environment starts the process; an interruption ends it
     */
    static List<String> of(Path file, String buildId, int times, CliEnvironment environment)
            throws IOException {
        List<String> arguments = new ArrayList<>(List.of(buildId));
        arguments.addAll(Collections.nCopies(times, file.toString()));
        Path output = Files.createTempFile("biplane-marks", ".txt");
        try {
            Process process = environment
                    .children()
                    .start(Dependent.process(FreshRun.class.getName(), arguments)
                            .redirectOutput(output.toFile())
                            .redirectError(ProcessBuilder.Redirect.DISCARD));
            if (Dependent.exitCode(process, waited -> environment.interruption().isRequested())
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
