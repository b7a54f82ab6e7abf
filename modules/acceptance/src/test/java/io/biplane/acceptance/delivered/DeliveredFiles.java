package io.biplane.acceptance.delivered;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The bundled scenarios, and which build runs each. */
final class DeliveredFiles {
    static final Path SCENARIOS = Path.of("../../scenarios");

    /** The scenarios that only {@code -Pthorough} runs, one path below scenarios/ per line. */
    private static final Path THOROUGH = Path.of("src/test/resources/delivered/thorough.txt");

    private DeliveredFiles() {}

    static List<Path> all() throws IOException {
        try (Stream<Path> walk = Files.walk(SCENARIOS)) {
            return walk.filter(path -> path.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    static List<Path> thorough() throws IOException {
        return Files.readAllLines(THOROUGH).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(SCENARIOS::resolve)
                .toList();
    }
}
