package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What {@code docs/reference/cli.md} promises to programs is there. */
class CliPageTest {
    private static final Pattern COMMAND = Pattern.compile("\\./biplane ([a-z]+)");
    private static final Pattern FIELD = Pattern.compile("(?m)^\\| `([a-z\\[\\].]+)` \\|");

    @TempDir
    private Path folder;

    private static String page() throws IOException {
        return Files.readString(Path.of("..", "..", "docs", "reference", "cli.md"));
    }

    private static TreeSet<String> named(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void every_command_that_is_named_exists() throws IOException {
        assertThat(named(COMMAND, page()))
                .hasSizeGreaterThan(6)
                .allSatisfy(command ->
                        assertThat(new Session().run(command, "--help")).isZero());
    }

    @Test
    void every_field_that_is_named_is_in_the_result() throws IOException {
        Path file = Files.writeString(folder.resolve("small.yaml"), """
                scenario: a step, an outage, a check and a bound
                clusters: { e: { nodes: 1, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 5, timeout: 200ms } }
                timeline: [{ at: 1s, pause: n1, for: 1500ms }]
                horizon: 3s
                expect: { always: [raft_safety], overall: { kv.errors: at least 1 } }
                """);
        Session session =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        assertThat(session.run("run", file.toString(), "--format", "json"))
                .as(session.err())
                .isZero();
        String section = page().split("## `results.json`")[1].split("\n## ")[0];
        assertThat(named(FIELD, section)).isNotEmpty().isSubsetOf(paths(session.out()));
    }

    @Test
    void the_result_of_several_seeds_has_what_the_page_says() throws IOException {
        Path file = Files.writeString(folder.resolve("small.yaml"), """
                scenario: a bound that breaks
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 10/s, keys: 5 } }
                horizon: 1s
                expect: { overall: { kv.max: < 1us } }
                """);
        Session session =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        assertThat(session.run("run", file.toString(), "--seeds", "1..2", "--format", "json"))
                .as(session.err())
                .isEqualTo(1);
        assertThat(paths(session.out())).contains("verdict", "not_passed[].replay");
    }

    /** Every field as the page writes it: {@code variants[].checks[].outcome}. */
    private static TreeSet<String> paths(String json) throws IOException {
        TreeSet<String> paths = new TreeSet<>();
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken() == JsonToken.FIELD_NAME) {
                    paths.add(parser.getParsingContext()
                            .pathAsPointer()
                            .toString()
                            .substring(1)
                            .replaceAll("/\\d+/", "[].")
                            .replace('/', '.'));
                }
            }
        }
        return paths;
    }
}
