package io.biplane.scenario.language;

import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.migration.Migration;
import io.biplane.scenario.migration.MigrationFiles;
import io.biplane.scenario.migration.MigrationFolder;
import io.biplane.scenario.script.NamedRegions;
import io.biplane.scenario.script.SqlFile;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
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

    private static final Pattern DATA_NAME =
            Pattern.compile("(?i)(.*/)?(seeds?|data|fixtures?)\\.sql");
    private static final Pattern SCHEMA_CHANGE =
            Pattern.compile("(?im)(^|;)[^a-z\\n-]*(CREATE|ALTER|DROP)\\s");

    public StarterScenario {
        setUp = List.copyOf(setUp);
        scripts = List.copyOf(scripts);
        regions = List.copyOf(regions);
    }

    /** Whether a file is a migration, or changes the schema. Others are data or scripts. */
    public static boolean isSchema(String path, SqlFile file) {
        return MigrationFolder.isMigration(path, file.text())
                || SCHEMA_CHANGE.matcher(file.text()).find();
    }

    /**
     * The migrations are set-up, followed by files such as {@code seed.sql}. Others are scripts.
     *
     * @param others the files that are not {@linkplain #isSchema of the schema}
     * @param scenario the file that will be written
     */
    public static StarterScenario of(
            MigrationFolder schema, Collection<SqlFile> others, Path scenario) {
        Path base = scenario.toAbsolutePath().normalize().resolveSibling("");
        Function<SqlFile, String> relative = file -> MigrationFiles.slashed(
                base.relativize(Path.of(file.name()).toAbsolutePath().normalize()));
        Predicate<SqlFile> isData = file -> DATA_NAME.matcher(file.name()).matches();
        List<SqlFile> setUp = Stream.concat(
                        schema.migrations().stream().map(Migration::file),
                        others.stream().filter(isData))
                .toList();
        return new StarterScenario(
                setUp.stream().map(relative).toList(),
                others.stream().filter(isData.negate()).map(relative).toList(),
                NamedRegions.in(setUp.stream().map(SqlFile::text)));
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
