package io.biplane.cli.command;

import io.biplane.checker.history.Visible;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.HelpFlag;
import io.biplane.cli.flags.OutputFormat;
import io.biplane.cli.flags.Problems;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.cli.lint.CostCheck;
import io.biplane.cli.lint.MigrationLint;
import io.biplane.report.export.JsonText;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Timings;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/** {@code biplane lint}: checks scenario files and shows every mistake at once. */
@Command(
        name = "lint",
        description = "Check scenarios, lessons or SQL migrations and report all errors.")
final class LintCommand implements Callable<Integer> {
    /** Our choice: one of five choices is missed in one file of a thousand. */
    private static final int OTHER_SEEDS = 32;

    private final CliEnvironment environment;

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description =
                    "Scenario or lesson files; or .sql files and folders, which are applied to an"
                            + " empty cluster as their migration tool would.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--database",
            paramLabel = "NAME",
            description = "Database that is created for the SQL files. Default: defaultdb.")
    private Optional<String> database = Optional.empty();

    @Option(
            names = "--expanded",
            description = "Print each file as its seed expands it, with random values chosen and"
                    + " defaults filled in.")
    private boolean expanded;

    @Mixin
    private ScenarioFlags scenarioFlags;

    @Mixin
    private OutputFormat format;

    @Mixin
    private ConsoleFlags consoleFlags;

    @Mixin
    private HelpFlag help;

    LintCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        environment.timings().enter(Timings.Phase.LANGUAGE);
        if (files.stream().anyMatch(MigrationLint::takes)) {
            if (expanded) {
                throw CommandFailure.usage("--expanded is for scenarios, not for SQL files");
            }
            return new MigrationLint(files, environment)
                    .run(scenarioFlags, database, format.isJson(), consoleFlags)
                    .number();
        }
        if (database.isPresent()) {
            throw CommandFailure.usage("--database is for SQL files, not for scenarios");
        }
        if (format.isJson()) {
            return json().number();
        }
        Problems problems = new Problems(environment, consoleFlags);
        for (Path file : files) {
            try {
                ScenarioFile sound = load(file);
                Problems.printNotes(notes(sound), environment);
                show(sound);
            } catch (InvalidScenario invalid) {
                problems.add(invalid.problems(), file, files.size() == 1);
            }
        }
        return (problems.print() ? ExitCode.BAD_SCENARIO : ExitCode.OK).number();
    }

    /** An object a file: its variants, or its problems; notes of sound ones. */
    private ExitCode json() {
        List<LintJson> all = new ArrayList<>();
        for (Path file : files) {
            try {
                ScenarioFile sound = load(file);
                all.add(LintJson.of(sound, notes(sound), expanded));
            } catch (InvalidScenario invalid) {
                all.add(LintJson.of(file, invalid));
            }
        }
        environment.out().print(JsonText.of(all));
        return all.stream().allMatch(LintJson::isSound) ? ExitCode.OK : ExitCode.BAD_SCENARIO;
    }

    /** Only the choice that a seed draws is held against the cluster, so further seeds draw. */
    private ScenarioFile load(Path path) throws InvalidScenario {
        LessonCommand.read(path, Overrides.NONE);
        ScenarioFile file = scenarioFlags.load(path, environment);
        Set<Problem> found = new TreeSet<>(Problem.IN_FILE_ORDER);
        for (Scenario scenario : file.scenarios(file.seed())) {
            HeapCheck.check(scenario, Runtime.getRuntime().maxMemory());
            found.addAll(environment.engine().get().problems(scenario));
        }
        if (!found.isEmpty()) {
            throw new InvalidScenario(List.copyOf(found));
        }
        new CostCheck(file.scenarios(file.seed())).check(Runtime.getRuntime().maxMemory());
        int others = file.hasChoices() ? OTHER_SEEDS : 0;
        for (long seed = 1; seed <= others; seed++) {
            try {
                file.scenarios(seed);
            } catch (InvalidScenario drawn) {
                String with = "with seed " + seed + " ";
                throw new InvalidScenario(drawn.problems().stream()
                        .map(one -> new Problem(
                                one.position(), one.kind(), with + one.message(), one.remedy()))
                        .toList());
            }
        }
        return file;
    }

    /** What the file's own words give, and what its topology does. */
    private List<Note> notes(ScenarioFile file) throws InvalidScenario {
        Set<Note> notes = new LinkedHashSet<>(file.notes());
        for (Scenario scenario : file.scenarios(file.seed())) {
            notes.addAll(environment.engine().get().notes(scenario));
        }
        notes.addAll(new CostCheck(file.scenarios(file.seed()))
                .notes(Runtime.getRuntime().maxMemory()));
        return notes.stream().sorted(Note.IN_FILE_ORDER).toList();
    }

    private void show(ScenarioFile file) throws InvalidScenario {
        environment
                .out()
                .print(
                        expanded
                                ? file.expanded(file.seed())
                                : Visible.line(file.file()) + ": ok, "
                                        + file.scenarios(file.seed()).size() + " variant(s), "
                                        + new CostCheck(file.scenarios(file.seed())).text() + "\n");
    }
}
