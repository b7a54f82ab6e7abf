package io.biplane.junit.seeds;

import io.biplane.storage.file.FileTrees;

import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Where a test's files go.
 *
 * @param reports a folder a test and seed
 * @param corpus a file a test, to be kept with the sources
 * @param jobs seeds that run at a time
 * @param shrinkRuns how many runs it may take to make a failure smaller; empty: as many as usual
 */
public record Folders(Path reports, Path corpus, int jobs, OptionalInt shrinkRuns) {
    /** Where build tools put what they make; the first that exists is taken. */
    private static final List<String> BUILD = List.of("target", "build");

    /** Our choice: more than a machine has processors for. */
    private static final int JOBS_MAX = 1_000;

    /** As the configuration says, else where build tools have them. */
    public static Folders of(ExtensionContext context) {
        Function<String, Optional<String>> settings = key -> Setting.text(context, key);
        long jobs = Setting.number(context, "biplane.jobs", 1, JOBS_MAX).orElse(1);
        OptionalLong shrinkRuns = Setting.number(context, "biplane.shrink", 0, Integer.MAX_VALUE);
        return new Folders(
                reports(settings),
                corpus(settings),
                (int) jobs,
                shrinkRuns.isPresent()
                        ? OptionalInt.of((int) shrinkRuns.getAsLong())
                        : OptionalInt.empty());
    }

    public static Path reports(Function<String, Optional<String>> settings) {
        return settings.apply("biplane.out")
                .map(Path::of)
                .orElseGet(() -> BUILD.stream()
                        .map(Path::of)
                        .filter(Files::isDirectory)
                        .findFirst()
                        .orElse(Path.of(BUILD.get(0)))
                        .resolve("biplane"));
    }

    public static Path corpus(Function<String, Optional<String>> settings) {
        return settings.apply("biplane.corpus")
                .map(Path::of)
                .orElse(Path.of("src", "test", "biplane"));
    }

    /** Of one seed of a test, whose name has its class and package. */
    public Path report(String test, long seed) {
        return reports.resolve(test).resolve("s" + seed);
    }

    /** Makes a report's folder, or removes what an earlier run left in it. */
    public static void makeEmpty(Path folder) throws IOException {
        Files.createDirectories(folder);
        FileTrees.deleteInside(folder);
    }
}
