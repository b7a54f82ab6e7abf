package io.biplane.cli.lint;

import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * A note or a problem of {@code lint}, for programs.
 *
 * @param code the SQLSTATE of a statement that was refused
 */
@NullMarked
public record RemarkJson(
        Optional<String> code,
        int column,
        int line,
        Optional<Problem.Kind> kind,
        String message,
        Optional<String> remedy) {
    public static RemarkJson of(Note note) {
        return new RemarkJson(
                Optional.empty(),
                note.position().column(),
                note.position().line(),
                Optional.empty(),
                note.text(),
                Optional.empty());
    }

    /** Of a scenario. */
    public static RemarkJson of(Problem problem) {
        return of(problem, Optional.empty(), Optional.of(problem.kind()));
    }

    static RemarkJson of(Problem problem, Optional<String> code, Optional<Problem.Kind> kind) {
        SourcePosition at = problem.position();
        return new RemarkJson(
                code, at.column(), at.line(), kind, problem.message(), problem.remedy());
    }
}
