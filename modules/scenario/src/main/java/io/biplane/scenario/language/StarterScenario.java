package io.biplane.scenario.language;

import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.script.Migrations;
import io.biplane.scenario.script.NamedRegions;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scenario that {@code biplane init} writes: three nodes per region, of which one dies under
 * load.
 *
 * @param setUp paths relative to the scenario, in the order in which they run
 * @param scripts paths relative to the scenario; without any, the load is the built-in {@code kv}
 * @param regions those that the set-up gives to databases
 */
@NullMarked
public record StarterScenario(List<String> setUp, List<String> scripts, List<String> regions) {
    public static final StarterScenario WITHOUT_SQL =
            new StarterScenario(List.of(), List.of(), List.of());

    private static final Pattern MIGRATION_NAME =
            Pattern.compile("(.*/)?(V[0-9._]+__|R__|[0-9]+[._/-]).*");
    private static final Pattern DATA_NAME =
            Pattern.compile("(?i)(.*/)?(seeds?|data|fixtures?)\\.sql");
    private static final Pattern SCHEMA_CHANGE =
            Pattern.compile("(?im)(^|;)[^a-z\\n-]*(CREATE|ALTER)\\s");

    public StarterScenario {
        setUp = List.copyOf(setUp);
        scripts = List.copyOf(scripts);
        regions = List.copyOf(regions);
    }

    /**
     * Sorts the SQL files below a folder. Numbered migrations and files that create or alter
     * something are set-up, followed by files such as {@code seed.sql}. All others are scripts.
     *
     * @param scenario the file that will be written
     */
    public static StarterScenario of(Path folder, Path scenario) throws IOException {
        List<String> names;
        try (Stream<Path> all = Files.walk(folder)) {
            names = Migrations.inOrder(all.filter(Files::isRegularFile)
                    .map(file -> slashed(folder.relativize(file)))
                    .toList());
        }
        Path base = scenario.toAbsolutePath().normalize().resolveSibling("");
        List<String> schema = new ArrayList<>();
        List<String> data = new ArrayList<>();
        List<String> scripts = new ArrayList<>();
        List<String> texts = new ArrayList<>();
        for (String name : names) {
            Path file = folder.resolve(name);
            // Only ASCII keywords matter here; loading the scenario checks the encoding.
            String text = Files.readString(file, StandardCharsets.ISO_8859_1).replace("\0", "");
            texts.add(text);
            boolean isSchema = MIGRATION_NAME.matcher(name).matches()
                    || SCHEMA_CHANGE.matcher(text).find();
            (isSchema ? schema : DATA_NAME.matcher(name).matches() ? data : scripts)
                    .add(slashed(base.relativize(file.toAbsolutePath().normalize())));
        }
        schema.addAll(data);
        return new StarterScenario(schema, scripts, NamedRegions.in(texts.stream()));
    }

    private static String slashed(Path path) {
        return path.toString().replace(path.getFileSystem().getSeparator(), "/");
    }

    /** Such as {@code with 1 set-up file and 4 scripts}, after a space; empty without SQL. */
    public String summary() {
        return equals(WITHOUT_SQL)
                ? ""
                : " with " + setUp.size()
                        + (setUp.size() == 1 ? " set-up file and " : " set-up files and ")
                        + scripts.size() + (scripts.size() == 1 ? " script" : " scripts");
    }

    /** The scenario file. */
    public String text() {
        String setUpBlock = setUp.isEmpty()
                ? ""
                : "# Runs once, in this order, before the load starts.\nsetup:\n"
                        + lines("  - ", setUp, "") + "\n";
        String workload = scripts.isEmpty()
                ? "    workload: kv # or sql, with scripts: { order.sql: 1 }\n"
                : "    workload: sql\n    max_tries: 5 # after 40001\n    scripts: # with their weights\n"
                        + lines("      ", scripts, ": 1");
        return """
                scenario: a node dies under load

                clusters:
                  east: %s

                %sload:
                  app:
                %s    rate: 20/s
                    slo: 500ms # slower operations count against availability

                timeline:
                  - { at: 5s, id: crash, kill: any_node, for: 10s }

                horizon: 25s

                expect:
                  # always:
                  #   - sql: SELECT count(*) = 0 FROM accounts WHERE balance < 0
                  overall: { app.availability: "> 70%%" }
                  during crash: { app.time_to_recover: < 12s }
                """.formatted(NamedRegions.cluster(regions, 3), setUpBlock, workload);
    }

    private static String lines(String before, List<String> paths, String after) {
        SourcePosition nowhere = new SourcePosition("", 1, 1, "");
        return paths.stream()
                .map(path -> before + TreeWriter.flow(new Tree.Scalar(path, false, nowhere)) + after
                        + "\n")
                .collect(Collectors.joining());
    }
}
