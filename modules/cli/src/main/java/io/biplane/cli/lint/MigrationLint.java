package io.biplane.cli.lint;

import io.biplane.checker.history.Visible;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.report.export.JsonText;
import io.biplane.runner.MigrationCheck;
import io.biplane.runner.sql.SqlLint;
import io.biplane.runner.sql.SqlSetUp;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.migration.MigrationFiles;
import io.biplane.scenario.migration.MigrationFolder;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.SetUpSpec;
import io.biplane.scenario.script.NamedRegions;
import io.biplane.scenario.script.SqlStatement;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.sql.error.SqlError;
import io.biplane.testbed.client.SetUpFailed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Applies SQL files to an empty cluster, and reports every statement that is refused. */
public final class MigrationLint {
    private static final long PROGRESS_NANOS = 2_000_000_000L;

    private final CliEnvironment environment;
    private final List<MigrationFolder> folders;

    /** By name, in the order in which the files are applied; then the others of each folder. */
    private final Map<String, FileReport> files = new LinkedHashMap<>();

    /** @throws CommandFailure unless the paths are SQL files, or folders that have some */
    public MigrationLint(List<Path> paths, CliEnvironment environment) {
        this.environment = environment;
        MigrationFiles reader = new MigrationFiles();
        try {
            for (Path path : paths) {
                check(path);
            }
            folders = reader.read(paths);
        } catch (IOException unreadable) {
            throw CommandFailure.of("cannot read the SQL files", unreadable);
        }
        for (MigrationFolder folder : folders) {
            Function<SourcePosition, FileReport> report = at ->
                    files.computeIfAbsent(at.file(), name -> new FileReport(name, folder.layout()));
            folder.migrations()
                    .forEach(one -> report.apply(one.file().position()).choose(one));
            folder.problems().forEach(one -> report.apply(one.position()).add(one));
            folder.allNotes().forEach(note -> report.apply(note.position()).add(note));
            folder.unread().forEach(note -> report.apply(note.position()).add(note));
        }
        reader.problems().forEach(one -> file(one.position()).add(one));
        if (chosenCount() == 0 && unreadCount() == 0 && isSound()) {
            throw CommandFailure.usage("these files only undo migrations; name their folder");
        }
    }

    private FileReport file(SourcePosition position) {
        return Objects.requireNonNull(files.get(position.file()));
    }

    /** Prints the layout, and each file or section that is not applied, to standard error. */
    public static void printLayout(MigrationFolder folder, CliEnvironment environment) {
        environment.tell("layout: " + folder.layout());
        Problems.printNotes(folder.allNotes(), environment);
        Problems.printNotes(folder.unread(), environment);
    }

    /** Whether a path is for this class, and not a scenario. */
    public static boolean takes(Path path) {
        return Files.isDirectory(path)
                || path.toString().toLowerCase(Locale.ROOT).endsWith(".sql");
    }

    private static void check(Path path) throws IOException {
        if (!Files.exists(path)) {
            throw CommandFailure.usage("there is no file or folder " + path);
        }
        if (!takes(path)) {
            throw CommandFailure.usage(
                    path + " is no .sql file; lint scenarios and SQL files in separate commands");
        }
        if (Files.isDirectory(path) && MigrationFiles.in(path).isEmpty()) {
            throw CommandFailure.usage(
                    path + " has no .sql files to apply; to lint scenarios, name their files");
        }
    }

    /** @param database in which the files run; empty for the default one */
    public ExitCode run(
            ScenarioFlags flags, Optional<String> database, boolean isJson, ConsoleFlags console) {
        if (!isJson) {
            folders.forEach(folder -> printLayout(folder, environment));
        }
        // Without one file, later ones would be refused only for what it creates.
        boolean isApplied = isSound();
        if (isApplied && chosenCount() > 0) {
            try {
                ScenarioFile cluster = flags.parse("lint", scenario(), environment);
                apply(cluster.scenarios(cluster.seed()).getFirst(), database);
            } catch (InvalidScenario invalid) {
                return Problems.refuse(invalid, environment, console);
            } catch (SetUpFailed failed) {
                printProblems(console);
                throw new CommandFailure(ExitCode.INCONCLUSIVE, "stopped: " + failed.getMessage());
            }
        }
        if (isJson) {
            List<FileReport.Json> all =
                    files.values().stream().map(file -> file.json(isApplied)).toList();
            environment.out().print(JsonText.of(all));
        } else {
            printProblems(console);
            environment.out().print(isApplied ? summary() : "no statement was applied\n");
        }
        if (!isSound()) {
            return ExitCode.BAD_SCENARIO;
        }
        return unreadCount() > 0 ? ExitCode.INCONCLUSIVE : ExitCode.OK;
    }

    /**
     * One node per region with its store on the heap is the fastest, and refuses the same
     * statements. Flags can change it.
     */
    private String scenario() {
        List<String> regions = NamedRegions.in(files.values().stream()
                .flatMap(file -> file.statements().stream())
                .map(SqlStatement::text));
        return "scenario: lint\nhorizon: 1s\nclusters: { east: "
                + NamedRegions.cluster(regions, 1).replace(" }", ", storage: heap }") + " }\n";
    }

    private void apply(Scenario scenario, Optional<String> database) {
        String virtualCluster =
                scenario.clusters().getFirst().virtualClusters().getFirst().name();
        List<SetUpSpec> specs = files.values().stream()
                .filter(file -> !file.statements().isEmpty())
                .map(file -> new SetUpSpec(virtualCluster, database, true, file.statements()))
                .toList();
        MigrationCheck.run(scenario, specs, new Progress());
    }

    private boolean isSound() {
        return files.values().stream().allMatch(file -> file.problems().isEmpty());
    }

    private void printProblems(ConsoleFlags console) {
        Problems problems = new Problems(environment, console);
        files.values().forEach(file -> problems.add(file.problems(), Path.of(file.name()), true));
        problems.print();
    }

    private String summary() {
        int refused =
                files.values().stream().mapToInt(file -> file.problems().size()).sum();
        long unread = unreadCount();
        return (refused > 0 ? "refused: " + refused + " of " : unread > 0 ? "incomplete: " : "ok: ")
                + count(statementCount(), "statement") + " in " + count(chosenCount(), "file")
                + (unread > 0 ? "; " + count(unread, "file") + " could not be read" : "") + "\n";
    }

    private long chosenCount() {
        return files.values().stream().filter(FileReport::isChosen).count();
    }

    private long unreadCount() {
        return folders.stream().mapToLong(folder -> folder.unread().size()).sum();
    }

    private int statementCount() {
        return files.values().stream()
                .mapToInt(file -> file.statements().size())
                .sum();
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private final class Progress implements SqlSetUp.Observer {
        private long printedAtNanos = environment.nanos().getAsLong();
        private int started;

        @Override
        public void starting(SqlStatement statement) {
            started++;
            long nowNanos = environment.nanos().getAsLong();
            if (nowNanos - printedAtNanos >= PROGRESS_NANOS) {
                printedAtNanos = nowNanos;
                environment.tell("statement " + started + " of " + statementCount() + ", "
                        + Visible.line(statement.place()));
            }
        }

        @Override
        public void refused(SqlStatement statement, SqlError error) {
            file(statement.file().position())
                    .refused(SqlLint.refusal(statement, error), error.code());
        }
    }
}
