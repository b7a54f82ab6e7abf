package io.biplane.cli.command;

import io.biplane.cli.flags.HelpFlag;
import io.biplane.runner.api.ShellWord;
import io.biplane.scenario.language.StarterScenario;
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
import java.util.Optional;
import java.util.concurrent.Callable;

/** {@code biplane init}: writes a scenario to start from. */
@NullMarked
@Command(
        name = "init",
        description = "Write a starting scenario, optionally for a folder of SQL files.")
final class InitCommand implements Callable<Integer> {
    private final CliEnvironment environment;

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
        StarterScenario starter = folder.map(this::read).orElse(StarterScenario.WITHOUT_SQL);
        try {
            Files.writeString(file, starter.text(), StandardOpenOption.CREATE_NEW);
        } catch (FileAlreadyExistsException _) {
            throw CommandFailure.usage(file + " exists already; name another file with --out");
        } catch (IOException unwritable) {
            throw CommandFailure.unwritable(file.toString(), unwritable, "name another --out");
        }
        environment
                .out()
                .print("Wrote " + file + starter.summary() + ".\n  check  biplane lint "
                        + ShellWord.of(file) + "\n  run    biplane run " + ShellWord.of(file)
                        + "\n");
        return ExitCode.OK.number();
    }

    private StarterScenario read(Path sql) {
        if (!Files.isDirectory(sql)) {
            throw CommandFailure.usage(
                    sql + " is no folder; name the folder that has your .sql files");
        }
        try {
            StarterScenario starter = StarterScenario.of(sql, file);
            if (starter.equals(StarterScenario.WITHOUT_SQL)) {
                throw CommandFailure.usage(
                        sql + " has no .sql files; leave it out for a built-in workload");
            }
            return starter;
        } catch (IOException unreadable) {
            throw CommandFailure.of("cannot read " + sql, unreadable);
        }
    }
}
