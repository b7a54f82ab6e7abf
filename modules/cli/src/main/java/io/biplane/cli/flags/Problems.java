package io.biplane.cli.flags;

import io.biplane.checker.history.Visible;
import io.biplane.report.console.Annotation;
import io.biplane.report.console.ProblemPrinter;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.ExitCode;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Mistakes of one or more scenario files, printed to standard error together. */
public final class Problems {
    private final CliEnvironment environment;
    private final ConsoleFlags flags;
    private final List<Problem> all = new ArrayList<>();

    /** None yet. */
    public Problems(CliEnvironment environment, ConsoleFlags flags) {
        this.environment = environment;
        this.flags = flags;
    }

    /** Prints what may surprise about a sound file, to standard error. */
    public static void printNotes(ScenarioFile file, CliEnvironment environment) {
        printNotes(file.notes(), environment);
    }

    /** Prints notes to standard error. */
    public static void printNotes(List<Note> notes, CliEnvironment environment) {
        notes.forEach(note -> environment.err().print(Visible.line(note.render()) + "\n"));
        environment.err().flush();
    }

    /** Prints those of a file that stands alone; the result is how the command ends over them. */
    public static ExitCode refuse(
            InvalidScenario invalid, CliEnvironment environment, ConsoleFlags flags) {
        Problems problems = new Problems(environment, flags);
        problems.all.addAll(invalid.problems());
        problems.print();
        return ExitCode.BAD_SCENARIO;
    }

    /** Adds those of one among several files, or of one alone. */
    public void add(List<Problem> problems, Path file, boolean isAlone) {
        for (Problem problem : problems) {
            boolean isOfFlag = problem.position().file().equals(SourcePosition.COMMAND_LINE);
            all.add(
                    isAlone || !isOfFlag
                            ? problem
                            : new Problem(
                                    problem.position(),
                                    problem.kind(),
                                    "for " + file + ": " + problem.message(),
                                    problem.remedy()));
        }
    }

    /** Prints them; false when there are none. */
    public boolean print() {
        if (all.isEmpty()) {
            return false;
        }
        ProblemPrinter.print(
                all, flags.style(environment), line -> environment.err().print(line + "\n"));
        if (flags.isAnnotating()) {
            CodeHost.tell(
                    all.stream().map(Annotation::of).toList(),
                    environment,
                    line -> environment.out().print(line + "\n"));
        }
        environment.err().flush();
        return true;
    }

    /** Else a green gate would seem to vouch for all that its files expect. */
    public static void tellWhatSwarmsLeaveOut(
            List<ScenarioFile> scenarios, CliEnvironment environment) {
        List<String> names = scenarios.stream()
                .filter(ScenarioFile::hasAsWritten)
                .map(ScenarioFile::file)
                .toList();
        if (!names.isEmpty()) {
            String where =
                    names.get(0) + (names.size() > 1 ? " and " + (names.size() - 1) + " more" : "");
            environment.tell("a swarm does not check the expectations under 'as_written' in "
                    + Visible.lines(where) + "; 'biplane run FILE --seeds A..B' does");
        }
    }
}
