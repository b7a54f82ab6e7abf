package io.biplane.acceptance.delivered;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The bundled scenarios. */
final class DeliveredFiles {
    private static final Path SCENARIOS = Path.of("../../scenarios");

    private DeliveredFiles() {}

    /** All of them, or those whose paths start with a prefix in {@code -Dscenarios.only=a,b}. */
    static List<Path> all() throws IOException {
        return startingWith(List.of(System.getProperty("scenarios.only", "").split(",")));
    }

    /** Those whose paths start with one of the prefixes, each of which must match a file. */
    private static List<Path> startingWith(List<String> prefixes) throws IOException {
        try (Stream<Path> walk = Files.walk(SCENARIOS)) {
            List<Path> files =
                    walk.filter(path -> path.toString().endsWith(".yaml")).toList();
            return prefixes.stream()
                    .flatMap(prefix -> withPrefix(files, prefix).stream())
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    private static List<Path> withPrefix(List<Path> files, String prefix) {
        List<Path> found = files.stream()
                .filter(file -> SCENARIOS.relativize(file).toString().startsWith(prefix))
                .toList();
        assertThat(found).as("scenarios that start with '%s'", prefix).isNotEmpty();
        return found;
    }
}
