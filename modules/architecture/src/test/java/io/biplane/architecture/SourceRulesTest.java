package io.biplane.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Package pages, left-overs: rules that only the source text shows. */
class SourceRulesTest {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final int COLUMNS = 100;
    private static final Pattern COMMENT = Pattern.compile("^ *(?:/\\*|\\*|//).*");

    private static final Pattern OPEN_TASK =
            Pattern.compile("\\b(TODO|FIXME|XXX)\\b(?! \\(#\\d+\\))");

    @Test
    void every_package_has_a_page() {
        List<String> missing = new ArrayList<>();
        packages().forEach((folder, files) -> {
            if (files.stream().noneMatch(file -> file.endsWith("package-info.java"))) {
                missing.add(folder);
            }
        });
        assertThat(missing).as("packages without package-info.java").isEmpty();
    }

    /**
     * A class in a library's package would stand in the library's way for everybody who has our
     * jar.
     */
    @Test
    void every_package_is_our_own() {
        assertThat(packages().keySet())
                .allMatch(folder -> folder.contains("/src/main/java/io/biplane/"));
    }

    /**
     * The formatter keeps code within the column and Javadoc too; it breaks other comments, and
     * leaves drawings as they are.
     */
    @Test
    void comments_stay_within_the_column() {
        List<String> wide = new ArrayList<>();
        for (String set : List.of("main", "test")) {
            for (Path file : sources(set)) {
                List<String> lines = lines(file);
                for (int i = 0; i < lines.size(); i++) {
                    String line = lines.get(i);
                    // A single word, such as an address, cannot be broken.
                    boolean isOneWord = line.strip().split(" +").length <= 2;
                    if (line.codePointCount(0, line.length()) > COLUMNS
                            && COMMENT.matcher(line).matches()
                            && !isOneWord) {
                        wide.add(relative(file) + ":" + (i + 1));
                    }
                }
            }
        }
        assertThat(wide).as("comments wider than %d columns", COLUMNS).isEmpty();
    }

    @Test
    void tasks_left_in_code_name_their_issue() {
        List<String> found = new ArrayList<>();
        for (String set : List.of("main", "test")) {
            for (Path file : sources(set)) {
                if (file.endsWith("SourceRulesTest.java")) {
                    continue;
                }
                List<String> lines = lines(file);
                for (int i = 0; i < lines.size(); i++) {
                    if (OPEN_TASK.matcher(lines.get(i)).find()
                            || lines.get(i).contains("@Disabled")
                                    && !lines.get(i).contains("#")) {
                        found.add(relative(file) + ":" + (i + 1));
                    }
                }
            }
        }
        assertThat(found).as("TODO, FIXME or @Disabled without (#issue)").isEmpty();
    }

    @Test
    void the_top_level_holds_what_was_agreed() throws IOException {
        List<String> agreed = List.of(
                "CHANGELOG.md",
                "CONTRIBUTING.md",
                "LICENSE",
                "NOTICE",
                "README.md",
                "biplane",
                "docs",
                "examples",
                "modules",
                "pom.xml",
                "scenarios",
                "simulations",
                "store",
                "target");
        try (Stream<Path> entries = Files.list(ROOT)) {
            assertThat(entries.map(entry -> entry.getFileName().toString())
                            .filter(name -> !name.startsWith("."))
                            .toList())
                    .isSubsetOf(agreed);
        }
    }

    private static Map<String, List<Path>> packages() {
        Map<String, List<Path>> byFolder = new TreeMap<>();
        for (Path file : sources("main")) {
            byFolder.computeIfAbsent(relative(file.getParent()), folder -> new ArrayList<>())
                    .add(file);
        }
        return byFolder;
    }

    private static List<Path> sources(String set) {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> modules = Files.list(ROOT.resolve("modules"))) {
            for (Path module : modules.sorted().toList()) {
                Path folder = module.resolve("src").resolve(set).resolve("java");
                if (Files.isDirectory(folder)) {
                    try (Stream<Path> files = Files.walk(folder)) {
                        files.filter(file -> file.toString().endsWith(".java"))
                                .sorted()
                                .forEach(found::add);
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    private static String relative(Path file) {
        return ROOT.relativize(file).toString().replace('\\', '/');
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
