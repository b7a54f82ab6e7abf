package io.biplane.cli.command;

import io.biplane.checker.history.Visible;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.lint.MigrationLint;
import io.biplane.runner.api.ShellWord;
import io.biplane.scenario.language.StarterScenario;
import io.biplane.scenario.migration.MigrationFiles;
import io.biplane.scenario.migration.MigrationFolder;
import io.biplane.scenario.script.SqlFile;
import io.biplane.scenario.source.Problem;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;

import org.jspecify.annotations.NullMarked;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/** {@code biplane init}: writes a scenario to start from. */
@NullMarked
@Command(
        name = "init",
        description = "Write a starting scenario, optionally for a folder of SQL files.")
final class InitCommand implements Callable<Integer> {
    private final CliEnvironment environment;
    private final MigrationFiles files = new MigrationFiles();

    @Parameters(
            paramLabel = "SQL-DIR",
            arity = "0..1",
            description =
                    "Folder with the schema or migrations, and with scripts in pgbench's language.")
    private Optional<Path> folder = Optional.empty();

    @Option(
            names = {"-o", "--out"},
            paramLabel = "FILE",
            description = "The file to write; it must not exist. Default: scenario.yaml.")
    private Path file = Path.of("scenario.yaml");

    @Mixin
    private final HelpFlag help = new HelpFlag();

    InitCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        return folder.map(this::writeFor)
                .orElseGet(() -> write(StarterScenario.WITHOUT_SQL))
                .number();
    }

    private ExitCode write(StarterScenario starter) {
        try {
            Files.writeString(file, starter.text(), StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException _) {
            throw CommandFailure.usage(file + " exists already; name another file with --out");
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable(file.toString(), unwritable, "name another --out");
        }
        environment
                .out()
                .print("Wrote " + Visible.line(file + starter.summary()) + ".\n  check  "
                        + ShellWord.biplane("lint", file) + "\n  run    "
                        + ShellWord.biplane("run", file) + "\n");
        return ExitCode.OK;
    }

    private ExitCode writeFor(Path sql) {
        SortedMap<String, SqlFile> migrations = new TreeMap<>();
        List<SqlFile> others = new ArrayList<>();
        read(sql).forEach((path, found) -> {
            if (StarterScenario.isSchema(path, found)) {
                migrations.put(path, found);
            } else {
                others.add(found);
            }
        });
        MigrationFolder schema = MigrationFolder.of(migrations);
        List<Problem> problems = new ArrayList<>(files.problems());
        problems.addAll(schema.problems());
        if (!migrations.isEmpty()) {
            MigrationLint.printLayout(schema, environment);
        }
        if (!problems.isEmpty()) {
            problems.forEach(problem -> environment.tell(Visible.lines(problem.render())));
            return ExitCode.BAD_SCENARIO;
        }
        StarterScenario starter = StarterScenario.of(schema, others, file);
        if (!starter.equals(StarterScenario.WITHOUT_SQL)) {
            write(starter);
        } else if (schema.unread().isEmpty()) {
            throw CommandFailure.usage(
                    sql + " has no .sql files; leave it out for a built-in workload");
        }
        if (!schema.unread().isEmpty()) {
            throw new CommandFailure(
                    ExitCode.INCONCLUSIVE,
                    "the set-up is incomplete without the migrations that were not read; dump the"
                            + " schema into a .sql file, and name that under 'setup'");
        }
        return ExitCode.OK;
    }

    private SortedMap<String, SqlFile> read(Path sql) {
        if (!Files.isDirectory(sql)) {
            throw CommandFailure.usage(
                    sql + " is no folder; name the folder that has your .sql files");
        }
        try {
            return files.folder(sql);
        } catch (IOException unreadable) {
            throw CommandFailure.of("cannot read the SQL files of " + sql, unreadable);
        }
    }
}
