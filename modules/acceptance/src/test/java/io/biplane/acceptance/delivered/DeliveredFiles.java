package io.biplane.acceptance.delivered;

import io.biplane.testbed.runner.fingerprint.RunFingerprint;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** The delivered scenarios, and what is recorded of their runs with seed 1. */
final class DeliveredFiles {
    static final Path SCENARIOS = Path.of("../../scenarios");
    static final Path OF_THE_README = SCENARIOS.resolve("operations/drain.yaml");
    static final Path DIGESTS = Path.of("src/test/resources/delivered/digests.txt");

    /** Name and checksum of each long file, as it was when its run was recorded. */
    static final Path LONG_FILES = Path.of("src/test/resources/delivered/long-files.txt");

    private static final long SHORT_EVENTS_MAX = 500_000;
    private static final Pattern KEPT = Pattern.compile(" variant | file \\S*(events|history)\\.");
    private static final Pattern EVENTS = Pattern.compile(" events (\\d+)$");

    private DeliveredFiles() {}

    static List<Path> all() throws IOException {
        try (Stream<Path> walk = Files.walk(SCENARIOS)) {
            return walk.filter(path -> path.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Those that only a slow test runs (docs/decisions/0427). One that was edited since its run was
     * recorded is not among them.
     */
    static List<Path> longAndUnchanged() throws IOException {
        List<String> recorded = Files.readAllLines(LONG_FILES);
        List<Path> files = new ArrayList<>();
        for (Path file : all()) {
            if (recorded.contains(nameAndChecksum(file))) {
                files.add(file);
            }
        }
        return files;
    }

    /** What {@link #LONG_FILES} holds of files whose runs have just passed. */
    static String longFiles(List<Path> passed) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Path file : passed) {
            if (!file.equals(OF_THE_README) && recordedEvents(file) > SHORT_EVENTS_MAX) {
                lines.append(nameAndChecksum(file)).append('\n');
            }
        }
        return lines.toString();
    }

    private static String nameAndChecksum(Path file) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(Files.readAllBytes(file));
        return file.getFileName() + " " + Long.toHexString(checksum.getValue());
    }

    /** Its lines of {@link #DIGESTS}; none for a new file. */
    static List<String> recordedLines(Path file) throws IOException {
        return Files.readAllLines(DIGESTS).stream()
                .filter(line -> line.startsWith(file.getFileName() + " "))
                .toList();
    }

    /** What is recorded of a run. */
    static List<String> lines(Path file, RunFingerprint run) {
        return FingerprintPrinter.lines(file, 1, run).stream()
                .filter(line -> KEPT.matcher(line).find())
                .toList();
    }

    /** Of all its variants. */
    static long recordedEvents(Path file) throws IOException {
        return recordedLines(file).stream()
                .map(EVENTS::matcher)
                .filter(Matcher::find)
                .mapToLong(line -> Long.parseLong(line.group(1)))
                .sum();
    }
}
