package io.biplane.scenario.language.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.grammar.VerbShape;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The page of faults says what can be written, and leaves no fault out. */
final class FaultsPageTest {
    /** The second column's first code: a step's verb. */
    private static final Pattern STEP = Pattern.compile("^\\| [^|]+ \\| `([a-z_]+: [^`]+)`");

    /** The same of a row with a file, and its last column. */
    private static final Pattern WITH_FILE = Pattern.compile(
            "^\\| [^|]+ \\| (?:`([a-z_]+): .*|none: .*) \\| \\[([a-z-]+)\\]\\(\\.\\./scenarios/faults/\\2\\.yaml\\) \\|$");

    private static final Path PAGE = Path.of("../../docs/faults.md");
    private static final Path FILES = Path.of("../../scenarios/faults");

    private static List<String> steps() throws IOException {
        return Files.readAllLines(PAGE).stream()
                .map(STEP::matcher)
                .filter(Matcher::find)
                .map(row -> row.group(1))
                .toList();
    }

    @Test
    void every_step_can_be_written() throws IOException, InvalidScenario {
        for (String step : steps()) {
            String scenario = """
                    scenario: a fault
                    clusters: { e: { nodes: 5, spare_nodes: 1, version: "25.2", virtual_clusters: { main: { ranges: 3 }, second: {} } } }
                    load: { kv: { virtual_cluster: main, workload: kv } }
                    horizon: 30s
                    timeline:
                      - { at: 1s, upgrade_binary: { node: n2, version: "25.4" } }
                      - { at: 2s, %s }
                    """.formatted(step);
            assertThat(ScenarioFile.parse(step, scenario, Overrides.NONE).scenarios(1))
                    .hasSize(1);
        }
    }

    @Test
    void every_fault_has_a_row() throws IOException {
        List<String> words = steps().stream()
                .map(step -> step.substring(0, step.indexOf(':')))
                .toList();
        assertThat(VerbKeys.FAULTS)
                .extracting(VerbShape::word)
                .filteredOn(word -> !List.of("heal", "resume").contains(word))
                .isSubsetOf(words);
    }

    /** The rows of the catalogue's tables, without their heads. */
    private static List<String> rows() throws IOException {
        List<String> lines = Files.readAllLines(PAGE);
        List<String> rows = new ArrayList<>();
        boolean isCatalogue = false;
        for (String line : lines) {
            isCatalogue = line.startsWith("| Fault |") || isCatalogue && line.startsWith("|");
            if (isCatalogue && !line.startsWith("| Fault |") && !line.startsWith("| ---")) {
                rows.add(line);
            }
        }
        return rows;
    }

    /** A file that does not do what its row says would be no example of it. */
    @Test
    void every_row_has_a_file_that_does_what_it_says() throws IOException, InvalidScenario {
        assertThat(rows()).hasSizeGreaterThan(50);
        for (String row : rows()) {
            Matcher cells = WITH_FILE.matcher(row);
            assertThat(cells.matches()).as(row).isTrue();
            Path file = FILES.resolve(cells.group(2) + ".yaml");
            if (cells.group(1) != null) {
                assertThat(ScenarioFile.load(file, Overrides.NONE)
                                .scenarios(1)
                                .get(0)
                                .timeline())
                        .as(row)
                        .extracting(step -> step.verb().facts().word())
                        .contains(cells.group(1));
            }
        }
    }

    @Test
    void every_file_has_one_row() throws IOException {
        List<String> named = rows().stream()
                .map(WITH_FILE::matcher)
                .filter(Matcher::matches)
                .map(cells -> cells.group(2) + ".yaml")
                .toList();
        try (Stream<Path> files = Files.list(FILES)) {
            assertThat(named)
                    .containsExactlyInAnyOrderElementsOf(
                            files.map(file -> file.getFileName().toString()).toList());
        }
    }
}
